#pragma once
// Which clusters need somebody's attention, and for what. Pure.

#include <optional>

#include "core/base/time.h"
#include "core/state/state.pb.h"

namespace esaas::reports {

struct Attention {
  /// Most urgent first.
  enum class Kind : std::uint8_t { kRed, kNodeFails, kUnreachable, kNodeDown, kAlert, kBlocked, kYellow, kScaling };

  Kind kind = Kind::kRed;
  const state::Node* node = nullptr;  ///< that fails or is down; points into the cluster
  const state::Hold* hold = nullptr;  ///< that blocks; points into the cluster
  const model::Alert* alert = nullptr;
  const state::Scaler* scaler = nullptr;  ///< whose advice waits
};

std::optional<Attention> attention_of(const state::Cluster& cluster, Time now);

/// Lower is more urgent: critical, others, silenced.
int alert_urgency(const model::Alert& alert, const state::Monitoring& monitoring, Time now);

/// Null if all are silenced.
const model::Alert* most_urgent_alert(const state::Monitoring& monitoring, Time now);

}  // namespace esaas::reports
