#pragma once
// Scope: the callbacks of something that lives in a simulated process. They end with the scope, and wait while its
// thread is paused. One thread.

#include <deque>
#include <functional>
#include <memory>
#include <utility>

#include "tests/support/simulation_clock.h"

namespace esaas::simulation {

/// A thread that can be stopped, as by SIGSTOP. It outlives its scopes.
class ModelThread {
 public:
  void pause() { is_paused_ = true; }
  /// What came meanwhile runs now, in order.
  void resume() {
    is_paused_ = false;
    while (!is_paused_ && !held_.empty()) {
      const auto function = std::move(held_.front());
      held_.pop_front();
      function();
    }
  }
  [[nodiscard]] bool is_paused() const { return is_paused_; }
  void hold(std::function<void()> function) { held_.push_back(std::move(function)); }

 private:
  bool is_paused_ = false;
  std::deque<std::function<void()>> held_;
};

class Scope {
 public:
  /// Without a thread it is never paused.
  Scope(test::SimulationClock& clock, ModelThread* thread)
      : clock_(clock), thread_(std::make_shared<ModelThread*>(thread)) {}
  Scope(const Scope&) = delete;
  Scope& operator=(const Scope&) = delete;

  /// A callback that may be given to whoever outlives the scope.
  template <typename Function>
  [[nodiscard]] auto bind(Function function) const {
    return [scope = std::weak_ptr(thread_), function = std::move(function)](const auto&... arguments) {
      if (scope.expired()) return;
      ModelThread* thread = *scope.lock();
      if (thread == nullptr || !thread->is_paused()) return function(arguments...);
      thread->hold([scope, function, arguments...] {
        if (!scope.expired()) function(arguments...);
      });
    };
  }

  template <typename Function>
  test::SimulationClock::Ticket after(Duration delay, Function function) const {
    return clock_.after(delay, bind(std::move(function)));
  }

 private:
  test::SimulationClock& clock_;
  const std::shared_ptr<ModelThread*> thread_;
};

}  // namespace esaas::simulation
