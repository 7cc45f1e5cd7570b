#pragma once
// FakeTopic: the log's topic in memory. Offsets have gaps, as Kafka's have.

#include <map>
#include <optional>
#include <string>

#include "reconcilers/runtime/ha/topic/follower.h"
#include "reconcilers/runtime/ha/topic/topic_log.h"

namespace esaas::store::testing {

class FakeTopic final : public topic::Writer {
 public:
  Result<std::int64_t> send(std::span<const std::string> sent) override {
    const std::int64_t first = messages.empty() ? 0 : messages.rbegin()->first + 2;
    const std::size_t kept = std::min(fails_after.value_or(sent.size()), sent.size());
    for (std::size_t i = 0; i < kept; ++i) messages[first + static_cast<std::int64_t>(i)] = sent[i];
    if (std::exchange(fails_after, std::nullopt)) return fail(ErrorCode::kUnavailable, "timed out");
    return first;
  }

  Result<void> read_into(topic::Follower& follower, std::int64_t from = 0) const {
    for (auto each = messages.lower_bound(from); each != messages.end(); ++each) {
      ESAAS_CHECK(follower.take(each->first, each->second));
    }
    return follower.check_end();
  }
  Result<void> read_into(RecordLog& copy, std::int64_t from = 0) const {
    topic::Follower follower(copy);
    return read_into(follower, from);
  }

  std::map<std::int64_t, std::string> messages;
  std::optional<std::size_t> fails_after;  ///< the next send keeps so many of its messages, and fails
};

}  // namespace esaas::store::testing
