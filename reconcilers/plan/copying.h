#pragma once
// What a follower asks of the copier, and what came of it. Kept in memory only: the log has the stages. Plain values.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/events/fwd.h"

namespace esaas::reconcile {

/// Do the work of the follower's stage.
struct CopyOrder {
  std::vector<model::SearchQuery> queries = {};       ///< besides the recorded ones
  std::vector<event::ClusterUserChanged> users = {};  ///< that the follower lacks
};

struct CopyResult {
  std::uint64_t documents = 0;
  std::uint64_t queries = 0;  ///< that were compared
  std::uint64_t lost_writes = 0;
  std::vector<std::string> writable = {};  ///< indices of the source
  std::vector<std::string> notes = {};
  std::vector<std::string> differences = {};
  std::string source_uuid = {};
};

struct CopyReport {
  std::uint64_t stage_seq = 0;  ///< of the stage that it was ordered in
  Time ended_at = {};
  Result<CopyResult> result = {};
  std::optional<Time> complete_at = {};  ///< the follower has all that its source acknowledged before then
};

}  // namespace esaas::reconcile
