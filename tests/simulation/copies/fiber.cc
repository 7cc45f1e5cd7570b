#include "tests/simulation/copies/fiber.h"

#include <bit>
#include <cstdint>
#include <utility>

#include "core/base/assert.h"

// Null without AddressSanitizer, which has to be told of each change of stacks.
// NOLINTBEGIN(bugprone-reserved-identifier, readability-identifier-naming)
extern "C" [[gnu::weak]] void __sanitizer_start_switch_fiber(void** saved, const void* stack, std::size_t bytes);
extern "C" [[gnu::weak]] void __sanitizer_finish_switch_fiber(void* saved, const void** stack, std::size_t* bytes);
// NOLINTEND(bugprone-reserved-identifier, readability-identifier-naming)

namespace esaas::simulation {
namespace {

constexpr std::size_t kStackBytes = std::size_t{512} << 10U;

void leave_for(void** saved, const void* stack, std::size_t bytes) {
  if (__sanitizer_start_switch_fiber != nullptr) __sanitizer_start_switch_fiber(saved, stack, bytes);
}

void arrive_from(void* saved, const void** stack, std::size_t* bytes) {
  if (__sanitizer_finish_switch_fiber != nullptr) __sanitizer_finish_switch_fiber(saved, stack, bytes);
}

}  // namespace

Fiber::Fiber() : stack_(std::make_unique_for_overwrite<std::byte[]>(kStackBytes)) {
  getcontext(&own_);
  own_.uc_stack.ss_sp = stack_.get();
  own_.uc_stack.ss_size = kStackBytes;
  own_.uc_link = &caller_;
  // makecontext passes only ints.
  const auto address = std::bit_cast<std::uint64_t>(this);
  makecontext(&own_, reinterpret_cast<void (*)()>(&Fiber::enter), 2, static_cast<unsigned>(address >> 32U),
              static_cast<unsigned>(address));
}

Fiber::~Fiber() {
  ESAAS_ASSERT(is_idle(), "a fiber ends between two tasks");
  resume();
}

/// Returns when it is resumed without a task.
void Fiber::enter(unsigned high, unsigned low) {
  Fiber& self = *std::bit_cast<Fiber*>((std::uint64_t{high} << 32U) | low);
  arrive_from(nullptr, &self.caller_stack_, &self.caller_stack_bytes_);
  while (self.task_) {
    self.task_();
    self.task_ = nullptr;
    self.suspend();
  }
  leave_for(nullptr, self.caller_stack_, self.caller_stack_bytes_);
}

void Fiber::run(std::function<void()> task) {
  ESAAS_ASSERT(is_idle(), "a fiber runs one task at a time");
  task_ = std::move(task);
  resume();
}

void Fiber::resume() {
  void* saved = nullptr;
  leave_for(&saved, stack_.get(), kStackBytes);
  swapcontext(&caller_, &own_);
  arrive_from(saved, nullptr, nullptr);
}

void Fiber::suspend() {
  void* saved = nullptr;
  leave_for(&saved, caller_stack_, caller_stack_bytes_);
  swapcontext(&own_, &caller_);
  arrive_from(saved, &caller_stack_, &caller_stack_bytes_);
}

}  // namespace esaas::simulation
