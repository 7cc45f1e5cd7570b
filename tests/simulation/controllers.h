#pragma once
// Controllers: what users and faults see of whoever controls a simulated installation: one process with a log of its
// own (controller_process.h), or two that share a topic (replicated/replica_pair.h). One thread.

#include <functional>
#include <string>

#include "tests/reconcilers/loop/on_mesos.h"

namespace esaas::simulation {

class Controllers {
 public:
  using Input = std::function<void(loop::ControllerOnMesos&)>;

  virtual ~Controllers() = default;

  virtual void start() = 0;
  /// The one in charge ends at once, as by kill -9, and starts again after `down`.
  virtual void crash(const std::string& why, Duration down) = 0;
  /// The one in charge; null while there is none.
  [[nodiscard]] virtual loop::ControllerOnMesos* controller() = 0;
  /// Gives it an input and lets it have its turn; nothing happens while there is none. A paused process takes the input
  /// later, so it must own what it refers to.
  virtual void input(const Input& input) = 0;
  /// A client's request, which may never be answered.
  virtual void submit(const loop::Submission& submission, loop::Front::Answers answers) = 0;
  virtual void set_writable(bool writable) = 0;
  /// Whether the one in charge could open a connection to Mesos now.
  [[nodiscard]] virtual bool reaches_mesos() const = 0;
};

}  // namespace esaas::simulation
