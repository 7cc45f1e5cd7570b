#include "reconcilers/nodes/placement/usable_place.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "core/model/ids.h"
#include "reconcilers/plan/mesos_answer.h"

namespace esaas::reconcile {
namespace {

/// An agent that is busy or was restarted makes offers again within this time.
constexpr Duration kAwayForLong = std::chrono::minutes{5};

}  // namespace

bool UsablePlace::has(const Quantities& needed) const {
  return part == nullptr ||
         (part->quantities.cpus_milli >= needed.cpus_milli && part->quantities.mem_mib >= needed.mem_mib &&
          part->quantities.disk_mib >= needed.disk_mib);
}

std::optional<UsablePlace> find_usable_place(const View& view, const Draft& draft, const state::Node& node) {
  const std::string& id = node.place().volume_id();
  if (draft.is_ready(id)) return UsablePlace{id};
  const OfferSet& offers = view.input().offers;
  for (const std::uint32_t i : offers.of_agent(node.place().agent_id())) {
    if (!draft.is_free(i)) continue;
    for (const ReservedPart& part : offers[i].reserved) {
      if (part.place == id) return UsablePlace{id, &offers[i], &part, i};
    }
  }
  return std::nullopt;
}

bool shows_place(const UsablePlace& own, const model::Resources& size) {
  return own.has_volume() && own.has(to_quantities(size));
}

std::string why_nothing_is_offered(const View& view) {
  std::string refusal(view.input().role_refusal);
  if (refusal.empty()) return {};
  // The master lists all roles of the request, and so names other tenants.
  const std::size_t list = refusal.find('{');
  if (list != std::string::npos) {
    const std::size_t end = std::min(refusal.find('}', list), refusal.size());
    refusal.replace(list + 1, end - list - 1, " " + model::role_of_tenant(view.cluster().tenant()) + " ");
  }
  return "Mesos offers nothing to tenant " + view.cluster().tenant() + ": " + refusal;
}

void hold_for_platform(const View& view, Draft& draft, const state::Node& node) {
  const auto ledger = view.input().ledger;
  const auto line = std::ranges::find(ledger, node.place().volume_id(), &LedgerLine::place);
  const std::string why(line == ledger.end() || line->obstacle.empty() ? view.input().platform_problem
                                                                       : line->obstacle);
  if (why.empty()) return draft.check_soon();
  draft.hold(rule::kWaitsForPlatform, node.name(), {why, {}}, view.now() + std::chrono::seconds{30});
}

void hold_for_own_agent(const View& view, Draft& draft, const state::Node& node) {
  if (!model::platform_kind(node.place()).makes_offers) return hold_for_platform(view, draft, node);
  if (std::string refused = why_nothing_is_offered(view); !refused.empty()) {
    return draft.hold(rule::kWaitsForOwnAgent, node.name(), {std::move(refused), {}},
                      view.now() + std::chrono::seconds{30});
  }
  std::string why = "The reservation of the node on " + node.place().hostname() + " has not been offered yet.";
  if (was_ended_by_drain(node))
    why += " An operator drained that agent in Mesos: it offers nothing until it is reactivated.";
  if (view.now() >= last_progress(view, node) + kAwayForLong) {
    why += " If the machine never comes back, give it up: esaas agent lost " + node.place().agent_id();
  }
  Refusal refusal{std::move(why),
                  {figure("agent_id", node.place().agent_id()), figure("offers", view.input().offers.on_hand())}};
  draft.hold(rule::kWaitsForOwnAgent, node.name(), std::move(refusal), view.now() + std::chrono::seconds{30});
}

}  // namespace esaas::reconcile
