#pragma once
// What a refill of Kafka decides: whose copy is written, how much of it, and what the gate says meanwhile. Pure.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "reconcilers/runtime/ha/topic/copy_reading.h"

namespace esaas::loop {

struct RefillWish {
  std::string from = {};  ///< a controller; empty: the one with the best copy
  bool accepts_loss = false;
};

/// The controllers that one of `running` remembers, and that do not run. By name.
std::vector<std::string> absent_controllers(std::span<const store::topic::Presence> running);

/// The best copy is the longest, then that of the newest filling, then that with the most secrets. kConflict, unless
/// the wish accepts a loss: a copy may have something that this one lacks. kNotFound: there is no such copy.
Result<store::topic::Presence> choose_copy(std::span<const store::topic::Presence> running, const RefillWish& wish);

/// The gate that asks `chosen`, one of `running`, to make this filling.
store::topic::Gate asking_gate(store::topic::Gate gate, std::span<const store::topic::Presence> running,
                               const store::topic::Presence& chosen, const RefillWish& wish, std::uint64_t filling);
/// Whether the gate asks this controller to refill.
bool is_asked(const store::topic::Gate& gate, const std::string& controller);

/// For a copy that has read the topic from its beginning, to the end or to a failure. Answers with how many of the
/// copy's events the topic begins; nothing: it cannot be continued. kConflict: it has others, and no loss is accepted.
Result<std::optional<std::uint64_t>> events_held(const store::topic::CopyReading& copy,
                                                 const store::topic::Gate& asking);

/// The gate after that refill. `begins_anew`: the whole log was appended again.
store::topic::Gate refilled_gate(store::topic::Gate asking, bool begins_anew);

}  // namespace esaas::loop
