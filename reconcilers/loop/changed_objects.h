#pragma once
// ChangedObjects: which objects of the state a run of events has changed, so that only those are published anew.
// Snapshots are made of what is published, so it must not miss one; the simulation checks that.

#include <set>
#include <string>

#include "core/events/fwd.h"
#include "core/state/fleet_state.h"
#include "reconcilers/loop/published_state.h"

namespace esaas::loop {

class ChangedObjects {
 public:
  /// `state` has folded the event.
  void note(const event::Event& event, const state::FleetState& state);
  /// Every event moves the head on, which readers need not see and a snapshot must.
  void note_head() { head_ = true; }
  /// Copies of what was noted, as `state` has it.
  [[nodiscard]] PublishedState::Change copy_from(const state::FleetState& state) const;

 private:
  std::set<std::string> clusters_;    // by name
  std::set<std::string> operations_;  // by id
  bool head_ = false;                 // tokens, tenants, the framework
};

}  // namespace esaas::loop
