#pragma once
// What lifecycle rules want of each index now. The policy carries it out, and previews show it. Pure.

#include <optional>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/state/state.pb.h"
#include "reconcilers/plan/observation.h"

namespace esaas::reconcile {

/// An index that a rule selects. It points into the cluster and the observation.
struct IndexStage {
  const IndexInfo* index = nullptr;
  const model::LifecycleRule* rule = nullptr;
  IndexUse use = {};
  std::string left_alone = {};           ///< why, as a phrase; then nothing below is set
  std::optional<Time> finished_at = {};  ///< its age counts from then; nothing: it takes writes
  std::string rollover_name = {};        ///< the alias or data stream by which it takes them
  bool rolls_over = false;
  std::string tier = {};  ///< that it should be on; empty: any
  bool merges = false;
  std::optional<Time> deletes_at = {};              ///< by its age
  std::string deleted_because = {};                 ///< a sentence, if it is to go now
  const model::LifecycleRule* overruled = nullptr;  ///< the next rule that selects it too
  std::optional<Time> spared_until = {};            ///< it would go now, but has just arrived or was written to
};

inline constexpr char kDatedAhead[] = "its date is in the future";

/// In the order of the names. Ages go by the earlier of `now` and the engine's clock (law 18).
/// Precondition: the observation has the uses. kResourceExhausted: the patterns are too much work.
Result<std::vector<IndexStage>> lifecycle_stages(const state::Cluster& cluster, const Observation& seen, Time now);

/// Those that no rule will ever delete, because none selects them. The engine's own are left out.
std::vector<const IndexInfo*> indices_without_rule(const Observation& seen, const std::vector<IndexStage>& stages);

/// Why no rule is carried out in this cluster at present; empty: they are.
std::string why_lifecycle_rests(const state::Cluster& cluster);

/// How many nodes the cluster is to have in the tier.
std::uint32_t nodes_in_tier(const state::Cluster& cluster, std::string_view tier);

}  // namespace esaas::reconcile
