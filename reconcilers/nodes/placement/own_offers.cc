#include "reconcilers/nodes/placement/own_offers.h"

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

std::optional<OwnOffer> find_own_offer(const View& view, const Draft& draft, const state::Node& node) {
  const OfferSet& offers = view.input().offers;
  for (const std::uint32_t i : offers.of_agent(node.place().agent_id())) {
    if (!draft.is_free(i)) continue;
    for (const ReservedPart& part : offers[i].reserved) {
      if (part.place == node.place().volume_id()) return OwnOffer{i, &offers[i], &part};
    }
  }
  return std::nullopt;
}

bool shows_place(const OwnOffer& own, const model::Resources& size) {
  const Quantities& shown = own.part->quantities;
  return own.part->has_volume && shown.cpus_milli >= size.cpus_milli() && shown.mem_mib >= size.mem_mib() &&
         shown.disk_mib >= size.disk_mib();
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

std::optional<std::size_t> find_room(const View& view, const Draft& draft, std::string_view platform) {
  const OfferSet& offers = view.input().offers;
  for (const std::uint32_t i : offers.of_agent(model::agent_id_on(platform, ""))) {
    if (draft.is_free(i) && offers[i].reserved.empty()) return i;
  }
  return std::nullopt;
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
  if (model::is_scheduled(node.place())) return hold_for_platform(view, draft, node);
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
