#include "reconcilers/nodes/placement/placement.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <set>
#include <utility>

#include "core/base/assert.h"
#include "core/model/resources.h"
#include "core/state/fleet_state.h"
#include "core/state/following.h"
#include "reconcilers/nodes/placement/usable_place.h"
#include "reconcilers/nodes/placement/zone_spread.h"
#include "reconcilers/nodes/rules/operation_rules.h"
#include "reconcilers/plan/facts/other_copy.h"
#include "reconcilers/plan/mesos_answer.h"
#include "reconcilers/plan/offers/refusal_tally.h"
#include "reconcilers/plan/offers/revocable.h"

namespace esaas::reconcile {
namespace {

using state::Node;

/// In the figures of a choice: a cluster that has waited longer has claimed the agent (waiting.h).
constexpr std::string_view kKeptForLongerWait = "agent_kept_for_a_longer_wait";

/// Which offers are of agents that have one of some nodes of the cluster. A companion may share one with Elasticsearch.
class AgentsInUse {
 public:
  template <typename Counts>
  AgentsInUse(const View& view, Counts counts) : offers_(view.input().offers), in_use_(offers_.size()) {
    for (const Node& node : view.cluster().nodes()) {
      if (!has_place(node) || !counts(node)) continue;
      add(node.place().agent_id());
      add_successor(node.place());
    }
  }
  [[nodiscard]] bool has(std::size_t offer) const { return in_use_[offer]; }
  /// Those offers.
  [[nodiscard]] const std::vector<std::uint32_t>& offers() const { return list_; }

  void add(std::string_view agent_id) {
    for (const std::uint32_t offer : offers_.of_agent(agent_id)) {
      if (in_use_[offer]) continue;
      in_use_[offer] = true;
      list_.push_back(offer);
    }
  }

 private:
  /// An agent that registers anew has another id, and can make offers before it has shown the node's volume.
  void add_successor(const model::Place& place) {
    if (place.agent_port() == 0) return;
    for (const std::uint32_t i : offers_.of_host(place.hostname())) {
      const Offer& offer = offers_[i];
      if (offer.address == place.address() && offer.agent_port == place.agent_port()) add(offer.agent_id);
    }
  }

  const OfferSet& offers_;
  std::vector<bool> in_use_;
  std::vector<std::uint32_t> list_;
};

/// The choice of places in one plan. Made when the first node needs one.
class Chooser {
 public:
  Chooser(const View& view, Draft& draft)
      : view_(view),
        draft_(draft),
        values_(view.input().offers, view.cluster()),
        spread_(view, values_),
        agents_of_nodes_(view, [&](const Node& node) { return !view.is_companion(node); }),
        agents_of_companions_(view, [&](const Node& node) { return view.is_companion(node) && !view.has_kind(node); }),
        kept_(kept_for_others(view)),
        with_other_copy_(agents_with_the_other_copy(view)) {
    for (const Node& node : view.cluster().nodes()) {
      if (region_.empty() && has_place(node)) region_ = node.place().region();
    }
  }

  /// Whether some offer suits the node; if none does, `tally` says why.
  bool has_offer_for(const Node& node, RefusalTally& tally) {
    GroupConstraints& constraints = look_for(node);
    const JudgedOffers& judged = view_.input().offers.judged_by(demand_of(node, constraints));
    if (choose(judged, constraints)) return true;
    tally = tally_of(judged, constraints);
    return false;
  }

  /// Nothing, and a hold, when no offer suits.
  std::optional<PlannedPlace> place(const Node& node) {
    GroupConstraints& constraints = look_for(node);
    const Demand demand = demand_of(node, constraints);
    const JudgedOffers& judged = view_.input().offers.judged_by(demand);
    const auto chosen = choose(judged, constraints);
    const RefusalTally tally = tally_of(judged, constraints);
    if (!chosen) {
      hold(node, tally);
      return std::nullopt;
    }
    const Offer& offer = view_.input().offers[*chosen];
    draft_.use(*chosen);
    agents_->add(offer.agent_id);
    constraints.add(node, *chosen);
    spread_.add(node, *chosen);
    if (region_.empty()) region_ = offer.region;
    const ChosenDisk disk = *choose_disk(offer, demand.disk_type, node.resources().disk_mib());
    PlannedPlace planned{&node, place_on(view_.cluster(), offer, node.resources(), disk), offer.id, basis(tally)};
    planned.place.set_transient(is_transient(node));
    if (judged.revocable_parts_of(*chosen) > 0) {
      *planned.place.mutable_revocable() = revocable_of(node.resources(), revocable_parts(offer, node.resources()));
    }
    return planned;
  }

 private:
  GroupConstraints& look_for(const Node& node) {
    agents_ = view_.is_companion(node) ? &agents_of_companions_ : &agents_of_nodes_;
    const model::NodeGroup* group = state::find_group(view_.cluster().spec(), node.group());
    GroupConstraints& constraints =
        constraints_.try_emplace(node.group(), group, view_.cluster(), values_).first->second;
    constraints.look_for(node.replaces());
    spread_.look_for(node, constraints);
    if (view_.has_kind(node)) spread_instances(node, constraints);
    return constraints;
  }

  /// Instances of a companion share an agent only when no other one suits.
  void spread_instances(const Node& node, const GroupConstraints& constraints) {
    agents_ = &agents_of_instances_.emplace(view_, [&](const Node& other) { return other.group() == node.group(); });
    if (choose(view_.input().offers.judged_by(demand_of(node, constraints)), constraints)) return;
    agents_ = &agents_of_instances_.emplace(view_, [](const Node&) { return false; });
  }

  /// A proxy keeps nothing but its address, and that is what it is for.
  [[nodiscard]] bool is_transient(const Node& node) const { return view_.keeps_nothing(node) && !view_.is_proxy(node); }

  [[nodiscard]] Demand demand_of(const Node& node, const GroupConstraints& constraints) const {
    const model::NodeGroup* group = state::find_group(view_.cluster().spec(), node.group());
    return {.resources = node.resources(),
            .disk_type = group == nullptr ? "" : group->disk_type(),
            .region = region_,
            .any_region = constraints.asks_about(kRegion),
            .preemptible = group != nullptr && is_transient(node) && group->preemptible(),
            .now = view_.now()};
  }

  /// The offers of agents that another cluster has claimed, because it has waited longer.
  static std::set<std::size_t> kept_for_others(const View& view) {
    std::set<std::size_t> kept;
    if (view.input().claims == nullptr) return kept;
    for (const auto& [agent_id, claim] : *view.input().claims) {
      if (claim.cluster == view.cluster().name()) continue;
      for (const std::uint32_t offer : view.input().offers.of_agent(agent_id)) kept.insert(offer);
    }
    return kept;
  }

  [[nodiscard]] bool is_allowed(std::size_t offer, const GroupConstraints& constraints) const {
    return !spread_.refuses(offer) && constraints.allows(offer) && !kept_.contains(offer);
  }

  /// The best of those that lend the most and are in the zone with the fewest nodes, and there apart from the
  /// cluster's source or follower.
  [[nodiscard]] std::optional<std::size_t> choose(const JudgedOffers& judged,
                                                  const GroupConstraints& constraints) const {
    const auto crowd_of = [&](std::size_t offer) {
      return std::pair(spread_.crowd_of(offer), with_other_copy_.contains(view_.input().offers[offer].agent_id));
    };
    std::optional<std::size_t> best;
    for (const std::uint32_t i : judged.suitable()) {
      if (best && judged.revocable_parts_of(i) < judged.revocable_parts_of(*best)) break;
      if (!draft_.is_free(i) || agents_->has(i) || !is_allowed(i, constraints)) continue;
      if (!best || crowd_of(i) < crowd_of(*best)) best = i;
      if (crowd_of(*best) == std::pair(spread_.least_crowd(), false)) break;
    }
    return best;
  }

  /// Why the free offers are refused.
  [[nodiscard]] RefusalTally tally_of(const JudgedOffers& judged, const GroupConstraints& constraints) const {
    const auto suits = [&](std::size_t offer) { return judged.refusals(offer).none(); };
    const bool is_counted = kept_.empty() && constraints.empty() && std::ranges::all_of(agents_->offers(), suits) &&
                            std::ranges::all_of(draft_.used(), suits);
    return is_counted ? known_tally(judged) : new_tally(judged, constraints);
  }

  /// From what is counted for all clusters: it differs only in what this one uses.
  [[nodiscard]] RefusalTally known_tally(const JudgedOffers& judged) const {
    RefusalTally tally = judged.tally();
    std::uint64_t crowded = spread_.refused_on_hand();
    for (const std::uint32_t i : agents_->offers()) {
      if (view_.input().offers.is_taken(i)) continue;
      if (spread_.refuses(i)) --crowded;
      if (draft_.is_free(i)) tally.count(kAgentInUse, judged.subject(i));
    }
    for (const std::size_t i : draft_.used()) {
      if (!agents_->has(i) && spread_.refuses(i)) --crowded;
    }
    tally.count(kMastersSpreadOverZones, crowded);
    return tally;
  }

  [[nodiscard]] RefusalTally new_tally(const JudgedOffers& judged, const GroupConstraints& constraints) const {
    RefusalTally tally;
    for (std::size_t i = 0; i < view_.input().offers.size(); ++i) {
      if (!draft_.is_free(i)) continue;
      if (agents_->has(i)) {
        tally.count(kAgentInUse, judged.subject(i));
        continue;
      }
      tally.count(judged.refusals(i), judged.subject(i));
      constraints.for_each_refusal(i, [&](std::string_view name) { tally.count(name); });
      if (spread_.refuses(i)) tally.count(kMastersSpreadOverZones);
      if (kept_.contains(i)) tally.count(kKeptForLongerWait);
    }
    return tally;
  }

  [[nodiscard]] std::vector<model::Figure> basis(const RefusalTally& tally) const {
    std::vector<model::Figure> figures;
    figures.push_back(figure("offers", view_.input().offers.on_hand()));
    tally.add_to(figures);
    return figures;
  }

  void hold(const Node& node, const RefusalTally& tally) {
    Time next_check = view_.now() + std::chrono::seconds{30};
    // A queued correction takes over once the node has waited a few seconds (corrections.h).
    if (draft_.wait(Timer::OFFER, node.name()) < std::chrono::seconds{10} &&
        !view_.cluster().queued_operations().empty())
      next_check = view_.now() + view_.settings().poll_interval;
    if (const auto until = spread_.patient_until()) next_check = std::min(next_check, *until);
    std::string why = why_nothing_is_offered(view_);
    if (why.empty()) {
      why = "No agent has room for the node, which needs " + model::text_of(node.resources()) + ".";
      const model::NodeGroup* group = state::find_group(view_.cluster().spec(), node.group());
      if (group != nullptr && !group->disk_type().empty())
        why += " Its disk has to be of type " + group->disk_type() + ".";
      const auto takes_disk = [](const model::Kept& kept) { return kept.has_volume() && kept.purge_seq() == 0; };
      if (std::ranges::any_of(view_.cluster().kept().items(), takes_disk))
        why += " Kept volumes take disk until they are purged: esaas kept list " + view_.cluster().name();
    }
    draft_.hold(rule::kWaitsForOffer, node.name(), {std::move(why), basis(tally)}, next_check);
  }

  const View& view_;
  Draft& draft_;
  ValuesByAttribute values_;
  ZoneSpread spread_;
  AgentsInUse agents_of_nodes_;
  AgentsInUse agents_of_companions_;
  std::optional<AgentsInUse> agents_of_instances_;
  AgentsInUse* agents_ = &agents_of_nodes_;  ///< those that the node at hand may not be on
  std::set<std::size_t> kept_;               ///< offers that are not for this cluster
  std::set<std::string> with_other_copy_;
  std::string region_;  ///< of the cluster's first node that has one
  std::map<std::string, GroupConstraints> constraints_;
};

/// Mesos refused its last place, and is asked for another one after a pause.
void hold_for_refusal(const View& view, Draft& draft, const Node& node) {
  const Time again = from_us(node.not_before_at_us());
  if (!tells_of_refusal(view, node.place_refusal(), again)) return;
  draft.hold(rule::kWaitsAfterFailure, node.name(),
             {"Its last reservation failed, so the next placement is delayed: " + node.place_refusal(),
              {figure("failures", node.failures())}},
             std::max(again, view.now() + view.settings().poll_interval));
}

/// The platform's scheduler chooses the machine, and is given the constraints. Every node gets a lasting place there,
/// since its address has to exist before its task does.
std::optional<PlannedPlace> ask_for_place(const View& view, Draft& draft, const Node& node) {
  const std::string_view platform = model::platform_of(view.cluster().spec());
  if (view.input().ready.platforms.contains(platform))
    return PlannedPlace{&node, model::unscheduled_place(platform, node.resources()), {}, {}};
  hold_for_platform(view, draft, node);
  return std::nullopt;
}

/// Clients and silent proxies go on using an address that a cluster has left. If every cluster took the lowest ports,
/// the next one on that agent would be sure to get their writes. Only an installation's first clusters do, because
/// scripts for a new demo count on it.
std::uint64_t choice_of_ports(const state::Cluster& cluster) {
  constexpr std::uint64_t kFirstEvents = 32;
  constexpr std::uint64_t kScatter = 7'919;  // a prime
  return cluster.created_seq() < kFirstEvents ? 0 : cluster.created_seq() * kScatter;
}

}  // namespace

bool may_be_placed(const View& view, Draft& draft, const Node& node) {
  if (view.is_paused() && node.attempt() == 0) {
    hold_paused(view, draft);
    return false;
  }
  if (!is_stopped(node)) {
    draft.check_soon();  // Mesos has yet to say what became of a task on the place before
    return false;
  }
  // A node that can go anywhere must not take the machine of a volume that an undelete needs.
  const auto awaits_its_volume = [&](const Node& other) {
    return other.has_kept_volume() && !is_reserved(other) && !view.keeps_nothing(other);
  };
  const state::Operation* operation = view.input().operation;
  if (operation != nullptr && operation->request().has_undelete() && !node.has_kept_volume() &&
      !view.is_companion(node) && std::ranges::any_of(view.cluster().nodes(), awaits_its_volume))
    return false;
  hold_for_refusal(view, draft, node);
  const Time again = from_us(node.not_before_at_us());
  if (view.now() >= again) return true;
  draft.hold(
      rule::kWaitsAfterFailure, node.name(),
      {"Its last reservation or task failed, so the next placement is delayed.", {figure("failures", node.failures())}},
      again);
  return false;
}

model::Place place_on(const state::Cluster& cluster, const Offer& offer, const model::Resources& resources,
                      const ChosenDisk& disk) {
  model::Place place;
  const auto ports = two_ports(offer, choice_of_ports(cluster));
  place.set_agent_id(offer.agent_id);
  place.set_hostname(offer.hostname);
  place.set_address(offer.address);
  place.set_agent_port(offer.agent_port);
  place.set_http_port(ports->first);
  place.set_transport_port(ports->second);
  *place.mutable_resources() = resources;
  place.mutable_resources()->set_disk_mib(static_cast<std::uint32_t>(disk.mib));
  if (disk.disk != nullptr) *place.mutable_disk_source() = disk.disk->source;
  place.set_zone(offer.zone);
  place.set_region(offer.region);
  for (const auto& [key, value] : offer.attributes) {
    model::Label& label = *place.add_attributes();
    label.set_key(key);
    label.set_value(value);
  }
  return place;
}

bool has_room_for_replacement(const View& view, Draft& draft, const Node& old, RefusalTally& tally) {
  // Only a request that waits makes a scheduler's autoscaler add a machine.
  if (!model::platform_kind(view.cluster().spec()).makes_offers) return true;
  const model::NodeGroup* group = state::find_group(view.cluster().spec(), old.group());
  Node wanted;
  wanted.set_group(old.group());
  wanted.set_replaces(old.name());
  *wanted.mutable_resources() = group == nullptr ? old.resources() : group->resources();
  return Chooser(view, draft).has_offer_for(wanted, tally);
}

bool wants_place(const state::Cluster& cluster, const Node& node) {
  return !node.removing() && !has_place(node) && !node.has_kept_volume() && state::shall_run(cluster, node);
}

std::vector<PlannedPlace> choose_places(const View& view, Draft& draft, CompanionCheck may_start,
                                        std::vector<PlannedPlace> planned) {
  // Their sizes are about to change.
  if (draft.has_action(action::kResizeNode)) return planned;
  std::optional<Chooser> chooser;
  // What keeps data or votes chooses first. The others have a place only while they run, so one that may not be
  // launched gets none.
  for (const bool keeps_nothing : {false, true}) {
    for (const Node& node : view.cluster().nodes()) {
      if (view.keeps_nothing(node) != keeps_nothing) continue;
      if (node.place_status() == state::PLACE_STATUS_INTENDED) hold_for_refusal(view, draft, node);
      if (!wants_place(view.cluster(), node)) continue;
      if (!may_be_placed(view, draft, node)) continue;
      if (keeps_nothing && !may_launch(view, draft, {node, planned})) continue;
      if (view.is_companion(node) && !view.is_proxy(node) && !may_start(view, draft, node)) continue;
      if (!chooser && model::platform_kind(view.cluster().spec()).makes_offers) chooser.emplace(view, draft);
      if (auto place = chooser ? chooser->place(node) : ask_for_place(view, draft, node))
        planned.push_back(std::move(*place));
    }
  }
  return planned;
}

}  // namespace esaas::reconcile
