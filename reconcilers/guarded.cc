#include "reconcilers/guarded.h"

#include <exception>

#include "core/base/assert.h"
#include "core/base/text.h"
#include "core/commands/set_aside.h"
#include "core/events/event.pb.h"
#include "reconcilers/reconcile.h"

namespace esaas::reconcile {
namespace {

constexpr Duration kPlannedAgainAfter = std::chrono::seconds{10};
constexpr std::size_t kCauseBytesMax = 500;

}  // namespace

Plan reconcile_guarded(const Input& input, Planner planner) {
  if (const state::Hold* hang = command::hang_of(input.cluster))
    return {.actions = {}, .holds = {{hang->rule(), "", hang->why(), {}, input.now}}, .repeats = {}, .next_check = {}};
  try {
    const AssertionsThrow contained;
    return planner == nullptr ? reconcile(input) : planner(input);
  } catch (const std::exception& thrown) {
    return set_aside(thrown.what(), input.now);
  }
}

Plan set_aside(std::string_view cause, Time now) {
  const Time again = now + kPlannedAgainAfter;
  Hold hold{
      .rule = std::string(command::kPlanningFailed),
      .node = {},
      .why = "The controller cannot plan this cluster, and leaves its nodes as they are. Please report this fault: " +
             to_valid_utf8(cause.substr(0, kCauseBytesMax)),
      .basis = {},
      .next_check = again};
  return {.actions = {}, .holds = {std::move(hold)}, .repeats = {}, .next_check = again};
}

}  // namespace esaas::reconcile
