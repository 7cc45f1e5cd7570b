#include "reconcilers/runtime/ha/rules/refill_rules.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <tuple>

namespace esaas::loop {
namespace {

using store::topic::Gate;
using store::topic::Presence;

auto worth_of(const Presence& one) { return std::tuple(one.copy().seq(), one.copy().filling(), one.copy().secrets()); }

std::unexpected<Error> would_lose(const std::string& why, const std::string& remedy) {
  return fail(ErrorCode::kConflict, why + ". " + remedy, "", "refill_would_lose");
}

}  // namespace

std::vector<std::string> absent_controllers(std::span<const Presence> running) {
  std::set<std::string> names;
  for (const Presence& one : running) names.insert(one.knows().begin(), one.knows().end());
  for (const Presence& one : running) names.erase(one.controller());
  return {names.begin(), names.end()};
}

Result<Presence> choose_copy(std::span<const Presence> running, const RefillWish& wish) {
  const auto best = std::ranges::max_element(running, {}, worth_of);
  const auto chosen = wish.from.empty() ? best : std::ranges::find(running, wish.from, &Presence::controller);
  if (chosen == running.end() || chosen->copy().seq() == 0) {
    return fail(ErrorCode::kNotFound, "no running controller " + (wish.from.empty() ? "" : "named " + wish.from + " ") +
                                          "has a copy of the log. If none is left, restore a backup");
  }
  const auto other_branch = std::ranges::find_if(running, [](const Presence& one) { return one.copy().differs(); });
  if (other_branch != running.end() && (wish.from.empty() || !wish.accepts_loss)) {
    return would_lose("the log has gone on in Kafka without some events of the copy of " + other_branch->controller(),
                      "Ask each controller for `esaas audit`, then name the copy to keep: --from NAME --accept-loss");
  }
  const auto newer = std::ranges::find_if(
      running, [&](const Presence& one) { return one.copy().filling() > chosen->copy().filling(); });
  if (newer != running.end() && (wish.from.empty() || !wish.accepts_loss)) {
    return would_lose(chosen->controller() + " has missed a refill that " + newer->controller() +
                          " has, so its newest events may have been given up",
                      "Ask each controller for `esaas audit`, then name the copy to keep: --from NAME --accept-loss");
  }
  if (wish.accepts_loss) return *chosen;
  if (const auto absent = absent_controllers(running); !absent.empty()) {
    return would_lose(
        fmt::format("a better copy may be with a controller that does not run: {}", fmt::join(absent, ", ")),
        "Start it, or add --accept-loss if its disk is gone");
  }
  if (chosen->copy().seq() < best->copy().seq()) {
    return would_lose(best->controller() + " has a better copy than " + chosen->controller(),
                      "Leave out --from, or add --accept-loss");
  }
  if (std::ranges::all_of(running, [](const Presence& one) { return one.copy().secrets() == 0; })) {
    return would_lose(chosen->controller() + " has no secrets",
                      "Restore a backup that has them, or add --accept-loss and set all passwords anew");
  }
  return *chosen;
}

Gate asking_gate(Gate gate, std::span<const Presence> running, const Presence& chosen, const RefillWish& wish,
                 std::uint64_t filling) {
  gate.set_state(Gate::REFILLING);
  gate.set_controller(chosen.controller());
  gate.clear_refill();
  gate.mutable_refill()->set_filling(filling);
  gate.mutable_refill()->set_accepts_loss(wish.accepts_loss);
  *gate.mutable_refill()->mutable_copy() = chosen.copy();
  for (const Presence& one : running) {
    const bool is_alike =
        one.has_copy() && one.copy().log() == chosen.copy().log() && !one.copy().differs() && !chosen.copy().differs();
    if (is_alike && one.controller() != chosen.controller()) gate.mutable_refill()->add_helpers(one.controller());
  }
  return gate;
}

bool is_asked(const Gate& gate, const std::string& controller) {
  return gate.state() == Gate::REFILLING && gate.controller() == controller && gate.refill().refusal().empty();
}

Result<std::optional<std::uint64_t>> events_held(const store::topic::CopyReading& copy, const Gate& asking) {
  const auto& failure = copy.failure();
  if (!failure) return copy.follower().first_seq() == 1 ? std::optional(copy.follower().topic_seq()) : std::nullopt;
  if (failure->code != ErrorCode::kDataLoss) return std::unexpected(*failure);
  const bool has_others = failure->rule == store::topic::kCopyDiverged || failure->rule == store::topic::kOtherLog;
  if (!has_others || asking.refill().accepts_loss()) return std::nullopt;
  return fail(ErrorCode::kConflict, "the topic has other events than the copy of " + asking.controller());
}

Gate refilled_gate(Gate asking, bool begins_anew) {
  const std::uint64_t filling = asking.refill().filling();
  asking.set_state(Gate::OPEN);
  asking.set_filling(filling);
  if (begins_anew) asking.set_beginning(filling);
  if (asking.refill().accepts_loss()) asking.set_discards_before(filling);
  asking.clear_refill();
  return asking;
}

}  // namespace esaas::loop
