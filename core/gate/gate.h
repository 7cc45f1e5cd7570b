#pragma once
// The gate that everything irreversible passes (decision 0044). Pure.

#include <cstdint>
#include <optional>
#include <string_view>

#include "core/base/result.h"
#include "core/gate/warrants.h"
#include "core/state/fleet_state.h"

namespace esaas::gate {

enum class Act : std::uint8_t {
  kDestroyVolume,
  kGiveUpVolume,
  kDeleteIndex,
  kEmptyShard,
  kDeleteSnapshot,
  kDropLogCopy,
  kReplaceKey,
  kMoveAddress,
};

/// Only `pass` makes one. A function whose effect no event causes takes it as a parameter.
class Permit {
  Permit() = default;
  friend Result<Permit> pass(Act act, const model::Warrant& warrant);
};

/// Checks the warrant by itself: that it has a ground, and that its evidence is not older than the event in question.
Result<Permit> pass(Act act, const model::Warrant& warrant);

/// What cannot be taken back about the event, if anything. `cluster` is the one that it is about, or null.
std::optional<Act> act_of(const state::Fleet& head, const state::Cluster* cluster, const event::Event& event);

/// Refuses an irreversible event whose warrant does not pass, or claims what the state does not show.
Result<void> check(const state::FleetState& state, std::string_view cluster, const event::Event& event);

}  // namespace esaas::gate
