#pragma once
// SettingAnswer: what Elasticsearch said last to a setting that follows from the nodes. Kept in memory only: it is
// asked again until it is in force.

#include <optional>
#include <string>

#include "core/base/time.h"
#include "core/events/fwd.h"

namespace esaas::reconcile {

struct SettingAnswer {
  int intent = 0;       ///< the payload case of the effect's intent: one answer for each is kept
  std::string setting;  ///< and its value, as `setting_of` tells it; empty before the first answer
  std::string refusal;  ///< the status and Elasticsearch's own words; empty: it was taken
  std::optional<Time> unconfirmed_since = {};  ///< it was sent, and neither taken nor refused since
};

/// "cluster.routing.allocation.enable = primaries": what an ExclusionsIntended, MinimumMasterNodesIntended,
/// AllocationIntended or VotingExclusionsIntended asks for. Empty for any other event.
std::string setting_of(const event::Event& intent);

}  // namespace esaas::reconcile
