#pragma once
// KnownEnds: where operations ended, as the index answered lately. A page of the audit asks that of each entry, and the
// next page of the same ones. A log only grows, so the first end from some event on stays the first. Thread-safe.

#include <cstddef>
#include <cstdint>
#include <mutex>
#include <optional>
#include <string>
#include <unordered_map>

#include "store/log/event_log.h"

namespace esaas::store {

class KnownEnds {
 public:
  /// With so many, all are forgotten: about 1 MB.
  static constexpr std::size_t kEndsMax = 16'384;

  /// The one seq that the index answers to the query; nothing when it has to be asked.
  [[nodiscard]] std::optional<std::uint64_t> find(const IndexQuery& query) const {
    if (!asks_for_first_end(query)) return std::nullopt;
    const std::lock_guard lock(mutex_);
    const auto found = ends_.find(query.from_seq);
    if (found == ends_.end() || found->second.operation != query.value || found->second.seq > query.to_seq) {
      return std::nullopt;
    }
    return found->second.seq;
  }

  /// The answer to the query began with `seq`.
  void note(const IndexQuery& query, std::uint64_t seq) {
    if (!asks_for_first_end(query)) return;
    const std::lock_guard lock(mutex_);
    if (ends_.size() >= kEndsMax) ends_.clear();
    ends_[query.from_seq] = {query.value, seq};
  }

 private:
  struct End {
    std::string operation;
    std::uint64_t seq = 0;
  };

  static bool asks_for_first_end(const IndexQuery& query) {
    return query.kind == IndexKind::kOperationEnd && !query.newest_first && query.limit == 1;
  }

  mutable std::mutex mutex_;
  std::unordered_map<std::uint64_t, End> ends_;  // by the seq from which it was looked for
};

}  // namespace esaas::store
