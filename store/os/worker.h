#pragma once
// Background work: the one place that starts threads. Each has a name of at most 15 bytes, which `top -H` and debuggers
// show. api/manual/architecture.md lists them.

#include <condition_variable>
#include <deque>
#include <functional>
#include <future>
#include <mutex>
#include <thread>
#include <vector>

#include "core/base/time.h"

namespace esaas::store {

/// Destroying the result asks the thread to stop, and waits for it: so make it the last member of its owner.
[[nodiscard]] std::jthread start_thread(const char* name, std::move_only_function<void(const std::stop_token&)> body);

/// Waits so long, or until a stop is requested. True when the thread is to go on.
bool rest(const std::stop_token& stop, std::chrono::nanoseconds duration);

/// Threads that do what they are given, in order. One is started only when work would have to wait. Thread-safe.
class WorkPool {
 public:
  using Work = std::move_only_function<void()>;

  /// Precondition: `threads_max` is not 0.
  WorkPool(const char* name, std::size_t threads_max) : name_(name), threads_max_(threads_max) {}
  /// Waits for what was begun. What was not is dropped, and its future breaks.
  ~WorkPool() { stop(); }

  void post(Work work, bool first = false);
  /// As post, with the result.
  template <typename Function>
  std::future<std::invoke_result_t<Function&>> queue(Function function, bool first = false) {
    std::packaged_task<std::invoke_result_t<Function&>()> task(std::move(function));
    auto done = task.get_future();
    post(std::move(task), first);
    return done;
  }
  /// Waits until all is done, also what is posted meanwhile. Then as stop().
  void finish();
  /// Nothing more is begun.
  void stop();

 private:
  void run();

  const char* const name_;
  const std::size_t threads_max_;
  std::mutex mutex_;
  std::condition_variable more_;
  std::condition_variable done_;
  std::deque<Work> queued_;
  std::size_t busy_ = 0;
  bool is_stopped_ = false;
  std::vector<std::jthread> threads_;  // the last member: they use the others
};

}  // namespace esaas::store
