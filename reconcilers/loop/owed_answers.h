#pragma once
// OwedAnswers: the answers that a leader still owes. When its term ends, each caller is told at once instead of waiting
// for a controller that will never run again. Thread-safe.

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <utility>

#include "core/base/result.h"

namespace esaas::loop {

/// For a change that was handed to a leader whose term then ended: the next leader's log may have it or not.
inline Error outcome_unknown() {
  return {ErrorCode::kDeadlineExceeded,
          "the leader was lost before it confirmed the request, which may or may not be applied: repeat it with the "
          "same Idempotency-Key",
          "", "outcome_unknown"};
}

/// For a request that no leader has seen.
inline Error no_leader() {
  return {ErrorCode::kUnavailable, "no controller leads at the moment, and nothing was changed: try again", "",
          "no_leader"};
}

class OwedAnswers {
 public:
  /// Returns the callback to answer with; at most one answer reaches `answer`. `refusal` makes an answer of an error.
  /// Null when the term is over, and `answer` was told so.
  template <typename T, typename Refusal>
  std::function<void(T)> owe(std::function<void(T)> answer, Refusal refusal) {
    auto shared = std::make_shared<std::function<void(T)>>(std::move(answer));
    std::unique_lock lock(mutex_);
    if (is_over_) {
      lock.unlock();
      (*shared)(refusal(no_leader()));
      return nullptr;
    }
    const std::uint64_t id = next_id_++;
    owed_.emplace(id, [shared, refusal] { (*shared)(refusal(outcome_unknown())); });
    return [this, id, shared](T value) {
      if (settle(id)) (*shared)(std::move(value));
    };
  }

  void end_term() {
    std::unique_lock lock(mutex_);
    is_over_ = true;
    const auto owed = std::exchange(owed_, {});
    lock.unlock();
    for (const auto& [id, refuse] : owed) refuse();
  }

 private:
  bool settle(std::uint64_t id) {
    const std::lock_guard lock(mutex_);
    return owed_.erase(id) > 0;
  }

  std::mutex mutex_;
  std::map<std::uint64_t, std::function<void()>> owed_;
  std::uint64_t next_id_ = 0;
  bool is_over_ = false;
};

}  // namespace esaas::loop
