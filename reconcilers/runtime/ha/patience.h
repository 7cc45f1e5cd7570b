#pragma once
// How `esaas log move` and `esaas log refill` wait for Kafka, and tell a person of it.

#include <chrono>
#include <functional>
#include <string>
#include <thread>

#include "core/base/result.h"
#include "reconcilers/runtime/kafka/deadline.h"

namespace esaas::ha {

/// Told of each step, as a sentence for a person.
using Progress = std::function<void(const std::string&)>;

/// For Kafka to answer at all, and for the next message of a topic that is known to have more.
inline constexpr std::chrono::seconds kPatience{30};
inline constexpr std::chrono::milliseconds kPause{100};

/// For controllers to tell of themselves: nothing shows that one is not there.
inline void listen_for(Duration time) { std::this_thread::sleep_for(time); }

/// Asks until the answer is true, or an error that is not kUnavailable. `what` is the error when it stays false.
inline Result<void> wait_until(const std::string& what, Duration patience, const std::function<Result<bool>()>& is_so) {
  for (const kafka::Deadline deadline = kafka::within(patience);; std::this_thread::sleep_for(kPause)) {
    const Result<bool> answer = is_so();
    if (answer.value_or(false)) return {};
    if (!answer && (answer.error().code != ErrorCode::kUnavailable || kafka::is_over(deadline))) {
      return std::unexpected(answer.error());
    }
    if (kafka::is_over(deadline)) return fail(ErrorCode::kUnavailable, what);
  }
}

}  // namespace esaas::ha
