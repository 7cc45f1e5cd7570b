#pragma once
// Rehearsals: before a change of version, settings, plugins or Java stops a running node, a throwaway node tries
// exactly that configuration: on an agent that the group may use, with an empty data directory, alone, and with a small
// heap. Nothing is reserved for it, and it ends by itself (es::LaunchInput::is_rehearsal).
//
//   not needed   a member runs the same configuration already, as after an undo or before a plain restart
//   passed       the rollout goes on
//   failed       the operation fails with Elasticsearch's own words. Nothing was stopped, and what the operation had
//                changed is taken back (take_back.h)
//   unknown      no agent has room for it, or it was lost: the first node's restart is the trial, and a configuration
//                that fails there is taken back too
//
// Each distinct configuration is tried once for an operation. What came of it is in the state as long as the operation
// is open, so that a restart of the controller repeats nothing.

#include <optional>
#include <string>
#include <string_view>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// What is known of a configuration.
struct Rehearsed {
  bool is_over = false;                ///< every part was tried, could not be, or need not be
  std::optional<std::string> failure;  ///< no node starts with it, and why
};

/// Tries what nodes would be launched with by the specification `after`, as far as nodes that run now would be stopped
/// for it. Holds the operation while it waits.
Rehearsed rehearse(const View& view, Draft& draft, const state::Operation& operation, const model::ClusterSpec& after);

/// Of the active operation, as far as its change is in the specification already; and brings to an end whatever
/// rehearsals there are. Works in every phase of the cluster.
void reconcile_rehearsals(const View& view, Draft& draft);

/// Nothing that the active operation wants is still to be tried before a node of the group is stopped or started for
/// it.
bool is_rehearsed(const View& view, std::string_view group);

/// An operation that changes nothing (model::REHEARSAL_ONLY): ends with what came of it.
void reconcile_rehearsal_alone(const View& view, Draft& draft, const state::Operation& operation);

/// One waits for an offer.
bool wants_offer_to_rehearse(const state::Cluster& cluster);

}  // namespace esaas::reconcile
