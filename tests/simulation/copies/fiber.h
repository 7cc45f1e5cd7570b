#pragma once
// Fiber: runs blocking code on a stack of its own, on the caller's thread, so that it can wait in virtual time and a
// seed still decides everything. It runs one task after another. One thread.

#include <ucontext.h>

#include <cstddef>
#include <functional>
#include <memory>

namespace esaas::simulation {

class Fiber {
 public:
  Fiber();
  /// Precondition: it is idle.
  ~Fiber();
  Fiber(const Fiber&) = delete;
  Fiber& operator=(const Fiber&) = delete;

  /// Runs `task` until it suspends or returns. Precondition: it is idle.
  void run(std::function<void()> task);
  /// From outside: the task goes on until it suspends again or returns.
  void resume();
  /// From within the task.
  void suspend();
  [[nodiscard]] bool is_idle() const { return !task_; }

 private:
  static void enter(unsigned high, unsigned low);

  std::unique_ptr<std::byte[]> stack_;
  ucontext_t own_{};
  ucontext_t caller_{};
  const void* caller_stack_ = nullptr;  // for AddressSanitizer
  std::size_t caller_stack_bytes_ = 0;
  std::function<void()> task_;
};

}  // namespace esaas::simulation
