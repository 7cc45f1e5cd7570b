#pragma once
// What a follower asks of the copier, and what came of it. Kept in memory only: the log has the stages. Plain values.

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/events/fwd.h"
#include "reconcilers/plan/copy_meter.h"

namespace esaas::reconcile {

enum class CopyTask : std::uint8_t {
  kStage,   ///< the work of the follower's stage
  kRecall,  ///< no pass: the follower is asked when it was last complete
  kMark,    ///< no rescue yet: the source is marked as the one that leads
  kGuard,   ///< no pass yet: the former source keeps or lifts its write block
};

struct GuardOrder {
  bool is_overridden = false;            ///< the block is lifted whoever is seen
  bool was_written_to = false;           ///< a pass has found writes of clients
  std::int64_t routines = 0;             ///< of each node, that connect to it every few seconds
  std::set<std::string> own_hosts = {};  ///< of proxies and companions
};

/// What a former source has shown of clients that use its nodes, since its watch began.
struct DirectClients {
  bool are_seen = false;
  std::int64_t connections = 0;      ///< the most that were open at once
  std::set<std::string> names = {};  ///< where the engine tells them
};

struct CopyOrder {
  CopyTask task = CopyTask::kStage;
  std::vector<model::SearchQuery> queries = {};       ///< besides the recorded ones
  std::vector<event::ClusterUserChanged> users = {};  ///< that the follower lacks
  std::vector<model::Kept> kept = {};                 ///< indices of the follower that passes leave alone
  std::string restore = {};                           ///< the one of them that is to be copied to the source
  std::string restore_for = {};                       ///< the operation that asks for that
  std::vector<std::string> tiers = {};                ///< that the follower has nodes of
  std::shared_ptr<copy::Meter> meter = {};            ///< added by the loop; a plan leaves it null
  GuardOrder guard = {};
};

struct CopyResult {
  std::uint64_t documents = 0;
  std::uint64_t queries = 0;  ///< that were compared
  std::uint64_t lost_writes = 0;
  std::vector<std::string> writable = {};  ///< indices of the source; after a switch, of the former source
  std::vector<std::string> notes = {};
  std::vector<std::string> differences = {};
  std::string source_uuid = {};
  std::vector<std::string> obstacles = {};  ///< what a switch would lose, change or break, besides `differences`
  std::vector<std::string> troubles = {};   ///< why an index was not copied, one for each
  bool is_complete = true;                  ///< the follower has all that the source acknowledged before the pass
  std::vector<model::Kept> to_keep = {};    ///< indices of the follower that never were copies
  std::vector<std::string> kept_gone = {};  ///< uuids of kept indices that are no longer there
  std::optional<Result<void>> restored = {};
  std::string restored_for = {};
  std::optional<Time> recalled = {};
  std::uint64_t changes = 0;                         ///< documents that the pass wrote or deleted
  std::optional<DirectClients> direct_clients = {};  ///< of a kGuard that has not lifted the block
};

/// A sample of the first copy that is running.
struct CopyProgress {
  std::uint64_t bytes = 0;
  std::uint64_t bytes_total = 0;
  std::uint64_t bytes_per_s = 0;  ///< since the previous sample
};

struct CopyReport {
  std::uint64_t stage_seq = 0;  ///< of the stage that it was ordered in
  Time ended_at = {};
  Result<CopyResult> result = {};
  std::optional<Time> complete_at = {};  ///< the follower has all that its source acknowledged before then
  std::optional<CopyProgress> progress = {};
};

}  // namespace esaas::reconcile
