#pragma once
// Whether a cluster needs a person, and why. Pure.

#include <boost/json/object.hpp>

#include <cstdint>
#include <optional>

#include "core/base/time.h"
#include "core/state/state.pb.h"

namespace esaas::api {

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
boost::json::object present(const Attention& attention, const state::Cluster& cluster);

}  // namespace esaas::api
