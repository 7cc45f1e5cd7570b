#include "reconcilers/plan/facts/logins.h"

#include <algorithm>
#include <string>

namespace esaas::reconcile {

bool awaits_logins(const View& view) { return view.fresh() != nullptr && !view.fresh()->without_logins.empty(); }

std::optional<Refusal> refuse_before_logins(const View& view, const state::Node& node) {
  if (!awaits_logins(view)) return std::nullopt;
  const auto& nodes = view.fresh()->without_logins;
  // One that serves nobody never waits: its restart may be the correction (law 14).
  if (std::ranges::count(nodes, node.name()) != 0) return std::nullopt;
  return Refusal{nodes.front() + " has not loaded its users: until it has, no other node may stop.", {}};
}

}  // namespace esaas::reconcile
