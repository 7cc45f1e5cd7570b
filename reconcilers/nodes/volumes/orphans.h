#pragma once
// What becomes of a reservation of ours that is no node's place, and that no node lacks. Pure.

#include <cstdint>

#include "core/base/time.h"
#include "core/state/fleet_state.h"
#include "reconcilers/nodes/volumes/adoption.h"
#include "reconcilers/plan/offers/offer.h"

namespace esaas::reconcile {

struct OrphanFate {
  enum Kind : std::uint8_t {
    kLeave,
    kKeep,     ///< it goes on its cluster's list of kept data
    kTrim,     ///< it is kept, and all but its volume is given back
    kRelease,  ///< all is given back, and the volume destroyed
  };
  Kind kind = kLeave;
  model::Warrant warrant = {};
};

/// Of a part that this log made, or that is kept.
OrphanFate fate_of(const state::FleetState& state, const ReservedPart& part, OrphanPolicy policy, Duration keep_for);

/// It has processors, memory, ports, or disk beside its volume.
bool has_more_than_its_volume(const ReservedPart& part);

}  // namespace esaas::reconcile
