#include "reconcilers/nodes/growth.h"

#include <algorithm>
#include <chrono>

#include "core/events/event.pb.h"
#include "core/model/ids.h"
#include "core/model/resources.h"
#include "core/state/fleet_state.h"
#include "reconcilers/nodes/placement/usable_place.h"
#include "reconcilers/nodes/restarts/rollout.h"
#include "reconcilers/nodes/rules/node_rules.h"
#include "reconcilers/nodes/rules/operation_rules.h"
#include "reconcilers/nodes/stopping/stop.h"
#include "reconcilers/plan/facts/growing.h"
#include "reconcilers/plan/facts/master_count.h"
#include "reconcilers/plan/facts/shard_facts.h"
#include "reconcilers/plan/facts/shard_limits.h"
#include "reconcilers/plan/mesos_answer.h"
#include "reconcilers/plan/offers/disks.h"

namespace esaas::reconcile {
namespace {

using state::Node;

std::int64_t lack(std::uint32_t after, std::uint32_t before) {
  return std::max(std::int64_t{after} - std::int64_t{before}, std::int64_t{0});
}

/// What the place lacks for a size. A place may have more disk than its node asked for: a disk that is taken whole.
Quantities lack_of(const model::Place& place, const model::Resources& after) {
  const model::Resources& before = place.resources();
  return {.cpus_milli = lack(after.cpus_milli(), before.cpus_milli()),
          .mem_mib = lack(after.mem_mib(), before.mem_mib()),
          .disk_mib = lack(after.disk_mib(), before.disk_mib())};
}

bool needs_more_of_whole_disk(const Node& node, const model::Resources& after) {
  return lack_of(node.place(), after).disk_mib > 0 && node.place().disk_source().type() == kMountDisk;
}

bool is_nothing(const Quantities& lacking) {
  return lacking.cpus_milli == 0 && lacking.mem_mib == 0 && lacking.disk_mib == 0;
}

bool covers(const Quantities& shown, const Quantities& needed) {
  return shown.cpus_milli >= needed.cpus_milli && shown.mem_mib >= needed.mem_mib && shown.disk_mib >= needed.disk_mib;
}

const model::Resources* wanted_size(const state::Cluster& cluster, const Node& node) {
  const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
  return group == nullptr ? nullptr : &group->resources();
}

template <typename Payload>
void name(Payload& payload, const Node& node) {
  payload.set_node(node.name());
  payload.set_volume_id(node.place().volume_id());
}

void refuse(Draft& draft, const Node& node, const model::Resources& after, std::string why) {
  event::Event event;
  event::PlaceGrowthFailed& payload = *event.mutable_place_growth_failed();
  name(payload, node);
  *payload.mutable_after() = after;
  payload.set_why(std::move(why));
  draft.act(action::kRefuseGrowth, std::move(event));
}

void grown(Draft& draft, const Node& node, const model::Resources& after) {
  event::Event event;
  name(*event.mutable_place_grown(), node);
  *event.mutable_place_grown()->mutable_resources() = after;
  draft.act(action::kNoteGrowth, std::move(event));
}

// ---- Nodes that are too small to be drained ----

/// An engine needs room to start a shard, and to write a log line about it.
constexpr std::int64_t kFullBelowMib = 16;
constexpr std::uint32_t kCrashesOfALoop = 2;

bool is_crashing(const View& view, const Node& node) {
  return view.holds_data(node) && !is_joined(node) && node.failures() >= kCrashesOfALoop;
}

bool is_red_and_full(const View& view, const Node& node) {
  if (view.fresh() == nullptr || view.fresh()->health.status() != model::HEALTH_STATUS_RED) return false;
  const auto info = std::ranges::find(view.fresh()->node_infos, node.name(), &NodeInfo::name);
  return info != view.fresh()->node_infos.end() && info->disk_total_mib > 0 &&
         info->disk_available_mib < kFullBelowMib &&
         lack_of(node.place(), *wanted_size(view.cluster(), node)).disk_mib > 0;
}

// ---- What stands in the way of a restart ----

enum class Passing : std::uint8_t { kPasses, kMayNeverPass, kNeverPasses };

struct Obstacle {
  NamedRefusal refused;
  Passing passing = Passing::kPasses;
};

/// Of the shards whose only copy in sync is on the node: will there be another?
Passing passing_of_last_copy(const View& view, const Node& node) {
  const auto& shards = view.fresh()->shards;
  struct Copies {
    int all = 0;
    int assigned = 0;
  };
  std::map<ShardKey, Copies> copies;
  for (const ShardCopy& copy : shards) {
    Copies& counted = copies[key_of(copy)];
    ++counted.all;
    if (copy.state != ShardState::kUnassigned) ++counted.assigned;
  }
  Passing worst = Passing::kPasses;
  for (const ShardCopy& copy : shards) {
    if (copy.node != node.name() || copy.state == ShardState::kUnassigned || copy.state == ShardState::kInitializing) {
      continue;
    }
    // One that is being copied will be in sync; one that is not assigned perhaps never is.
    const Copies& counted = copies[key_of(copy)];
    if (counted.assigned == 1)
      worst = std::max(worst, counted.all > 1 ? Passing::kMayNeverPass : Passing::kNeverPasses);
  }
  return worst;
}

Before step_to_grow(const View& view, const Node& node) {
  if (view.is_proxy(node) && is_joined(node)) return Before::kCompanionStop;
  if (view.is_companion(node)) return Before::kHarmlessStop;  // one node of a cluster grows at a time anyway
  return is_red_and_full(view, node) ? Before::kRescue : Before::kGrowth;
}

std::optional<Obstacle> obstacle_to_restart(const View& view, const Node& node) {
  auto refusal = first_refusal(step_to_grow(view, node), view, node);
  if (!refusal) return std::nullopt;
  Passing passing = Passing::kPasses;
  if (refusal->rule == rule::kKeepsLastStartedCopy) passing = passing_of_last_copy(view, node);
  if (refusal->rule == rule::kKeepsQuorumOfMasters && count_masters(view).planned <= 2) passing = Passing::kNeverPasses;
  return Obstacle{std::move(*refusal), passing};
}

/// Held, unless it does not pass or has not passed for too long: then why the node can not grow.
std::optional<std::string> wait_or_give_up(const View& view, Draft& draft, const Node& node, Obstacle obstacle) {
  const Duration patience = view.settings().growth_patience;
  const bool over = obstacle.passing == Passing::kNeverPasses ||
                    (obstacle.passing == Passing::kMayNeverPass && draft.wait(Timer::STOP, node.name()) >= patience);
  if (over) return std::move(obstacle.refused.refusal.why);
  draft.hold(obstacle.refused.rule, node.name(), std::move(obstacle.refused.refusal));
  return std::nullopt;
}

// ---- The beginning ----

/// Of the disk that the place's volume is on.
std::int64_t free_disk(const Offer& offer, const model::Place& place) {
  if (!place.has_disk_source()) return offer.unreserved.disk_mib;
  const auto found = std::ranges::find_if(
      offer.disks, [&](const OfferedDisk& disk) { return equal(disk.source, place.disk_source()); });
  return found == offer.disks.end() ? 0 : found->mib;
}

Quantities room_on(const Offer& offer, const model::Place& place) {
  return {.cpus_milli = offer.unreserved.cpus_milli,
          .mem_mib = offer.unreserved.mem_mib,
          .disk_mib = free_disk(offer, place)};
}

std::vector<model::Figure> figures_of(const Quantities& lacking) {
  return {figure("lacks_cpus_milli", static_cast<std::uint64_t>(lacking.cpus_milli)),
          figure("lacks_mem_mib", static_cast<std::uint64_t>(lacking.mem_mib)),
          figure("lacks_disk_mib", static_cast<std::uint64_t>(lacking.disk_mib))};
}

/// Without an offer, the platform finds out whether there is room.
void intend(const View& view, Draft& draft, const Node& node, const model::Resources& after, const Offer* offer) {
  event::Event event;
  event::PlaceGrowthIntended& payload = *event.mutable_place_growth_intended();
  name(payload, node);
  *payload.mutable_before() = node.place().resources();
  *payload.mutable_after() = after;
  payload.set_reserve_operation(model::mesos_operation_id(view.cluster().name(), node.name(), "reserve",
                                                          draft.next_seq(), view.input().incarnation));
  for (model::Figure& one : figures_of(lack_of(node.place(), after))) *payload.add_basis() = std::move(one);
  if (offer != nullptr) {
    const Quantities room = room_on(*offer, node.place());
    payload.set_offer_id(offer->id);
    *payload.add_basis() = figure("offers_cpus_milli", static_cast<std::uint64_t>(room.cpus_milli));
    *payload.add_basis() = figure("offers_mem_mib", static_cast<std::uint64_t>(room.mem_mib));
    *payload.add_basis() = figure("offers_disk_mib", static_cast<std::uint64_t>(room.disk_mib));
  }
  draft.act(action::kGrowPlace, std::move(event));
}

bool take_room(const View& view, Draft& draft, const Node& node, const model::Resources& after) {
  if (const std::string& place = node.place().volume_id(); draft.is_ready(place)) {
    draft.use(place);
    intend(view, draft, node, after, nullptr);
    return true;
  }
  const OfferSet& offers = view.input().offers;
  for (const std::uint32_t i : offers.of_agent(node.place().agent_id())) {
    if (!draft.is_free(i) || !covers(room_on(offers[i], node.place()), lack_of(node.place(), after))) continue;
    draft.use(i);
    intend(view, draft, node, after, &offers[i]);
    return true;
  }
  return false;
}

void hold_for_room(Draft& draft, const Node& node, const model::Resources& after, Time next_check) {
  draft.hold(rule::kWaitsForRoomToGrow, node.name(),
             {"The node is resized in place if its agent, " + node.place().hostname() +
                  ", offers the additional resources; otherwise it is replaced.",
              figures_of(lack_of(node.place(), after))},
             next_check);
}

void look_for_room(const View& view, Draft& draft, const Node& node, const model::Resources& after) {
  if (take_room(view, draft, node, after)) return;
  const Duration patience = view.settings().growth_patience;
  const Duration waited = draft.wait(Timer::ROOM_TO_GROW, node.name());
  if (waited >= patience)
    return refuse(draft, node, after, "Its agent does not offer the additional resources for that size.");
  hold_for_room(draft, node, after, view.now() + patience - waited);
}

// ---- What was begun ----

/// An offer of the node's agent that shows the volume and all that was added, or, while the task runs, the addition.
std::optional<UsablePlace> find_addition(const View& view, const Draft& draft, const Node& node) {
  const auto own = find_usable_place(view, draft, node);
  if (!own) return std::nullopt;
  Quantities needed = lack_of(node.place(), node.growth().after());
  if (own->has_volume()) add(needed, to_quantities(node.place().resources()));
  return own->has(needed) ? own : std::nullopt;
}

/// GROW_VOLUME took effect, and the word of it was lost.
bool has_grown(const Node& node, const UsablePlace& own) {
  const model::Resources& after = node.growth().after();
  return lack_of(node.place(), after).disk_mib > 0 && own.part != nullptr && own.part->volume_mib >= after.disk_mib();
}

/// Somebody else took away what was added: offers of the agent do not show it, for too long to be chance.
bool is_lost(const View& view, Draft& draft, const Node& node) {
  if (draft.wait(Timer::ADDITION, node.name()) < view.settings().growth_patience) return false;
  if (is_stopped(node)) {
    const auto own = find_usable_place(view, draft, node);
    return own && own->has_volume();
  }
  const OfferSet& offers = view.input().offers;
  return std::ranges::any_of(offers.of_agent(node.place().agent_id()),
                             [&](std::uint32_t offer) { return !offers.is_taken(offer); });
}

void wait_for_addition(const View& view, Draft& draft, const Node& node, const std::string& why) {
  if (is_lost(view, draft, node)) {
    return refuse(draft, node, node.growth().after(), why + " The added resources are no longer offered.");
  }
  draft.hold(
      rule::kGrowthIsNotOnOffer, node.name(),
      {"The additional reservation of the node on " + node.place().hostname() + " has not been offered yet.", {}},
      view.now() + std::chrono::seconds{30});
}

void give_back(const View& view, Draft& draft, const Node& node, std::string why) {
  if (const auto own = find_usable_place(view, draft, node); own && has_grown(node, *own)) {
    own->use(draft);  // no launch in this plan knows of the new size
    return grown(draft, node, node.growth().after());
  }
  const auto own = find_addition(view, draft, node);
  if (!own) return wait_for_addition(view, draft, node, why);
  event::Event event;
  event::PlaceGrowthReleaseIntended& payload = *event.mutable_place_growth_release_intended();
  name(payload, node);
  payload.set_unreserve_operation(model::mesos_operation_id(view.cluster().name(), node.name(), "unreserve",
                                                            draft.next_seq(), view.input().incarnation));
  payload.set_offer_id(own->offer_id());
  payload.set_why(std::move(why));
  own->use(draft);
  draft.act(action::kGiveGrowthBack, std::move(event));
}

/// Tried again now and then. The node does not wait for it: its place is there in the old size, for a launch.
void give_back_again(const View& view, Draft& draft, const Node& node) {
  const Duration patience = view.settings().growth_patience;
  const Duration held = draft.wait(Timer::RELEASE, node.name());
  const auto own = find_usable_place(view, draft, node);
  const bool is_due = held >= patience || (own && has_grown(node, *own));
  draft.hold(rule::kReleaseIsRefused, node.name(),
             {"Mesos did not release the additional reservation of the node on " + node.place().hostname() +
                  ": this is retried, and the node keeps its old size.",
              {figure("mesos_operation", node.growth().unreserve_operation())}},
             view.now() + (is_due ? patience : patience - held));
  if (is_due) give_back(view, draft, node, node.growth().why());
}

void stop(const View& view, Draft& draft, const Node& node) {
  if (!may_run(node) || is_out_of_sight(node)) return draft.check_soon();  // recovery.h holds it
  if (node.task().kill_intended() || phase_of(node) == NodePhase::kPreparing) return;
  if (view.is_paused()) return hold_paused(view, draft);
  if (is_crashing(view, node)) return draft.check_soon();  // it grows when it has ended by itself
  if (auto obstacle = obstacle_to_restart(view, node)) {
    if (auto why = wait_or_give_up(view, draft, node, std::move(*obstacle)))
      give_back(view, draft, node, std::move(*why));
    return;
  }
  const Before step = step_to_grow(view, node);
  std::string why = "It is resized in place, from " + model::text_of(node.place().resources()) + " to " +
                    model::text_of(node.growth().after()) + ".";
  // A full restart has made the preparations itself, and admits no restart of a single node.
  if (step != Before::kGrowth || !is_joined(node) || view.cluster().has_full_restart())
    return stop_nodes(view, draft, {&node}, {step, std::move(why)});
  if (!node.has_restart()) begin_restart(view, draft, node, std::move(why));
}

void grow_volume(const View& view, Draft& draft, const Node& node) {
  const model::Resources& after = node.growth().after();
  if (lack_of(node.place(), after).disk_mib == 0) return grown(draft, node, after);
  if (const auto own = find_usable_place(view, draft, node); own && has_grown(node, *own)) {
    return grown(draft, node, after);
  }
  const auto own = find_addition(view, draft, node);
  if (!own || !own->has_volume()) return wait_for_addition(view, draft, node, "The volume could not grow.");
  event::Event event;
  event::VolumeGrowthIntended& payload = *event.mutable_volume_growth_intended();
  name(payload, node);
  payload.set_grow_operation(model::mesos_operation_id(view.cluster().name(), node.name(), "grow", draft.next_seq(),
                                                       view.input().incarnation));
  payload.set_offer_id(own->offer_id());
  own->use(draft);
  draft.act(action::kGrowVolume, std::move(event));
}

void go_on(const View& view, Draft& draft, const Node& node) {
  switch (node.growth().status()) {
    case state::GROWTH_STATUS_RESERVED:
      if (!stops_to_grow(view.cluster(), node))
        return give_back(view, draft, node, "The group's requested size has changed again.");
      return is_stopped(node) ? grow_volume(view, draft, node) : stop(view, draft, node);
    case state::GROWTH_STATUS_REFUSED:
      if (was_release_refused(node)) return give_back_again(view, draft, node);
      return give_back(view, draft, node, node.growth().why());
    default: return wait_for_mesos_answer(view, draft, node, growth_operation(node));
  }
}

/// Its replacement would wait for ever, and so would its restart. The pause keeps a refusal of Mesos from being
/// repeated at once.
void grow_if_undrainable(const View& view, Draft& draft, const Node& node) {
  const model::Resources* after = wanted_size(view.cluster(), node);
  if (after == nullptr || is_nothing(lack_of(node.place(), *after)) || !could_grow(node, *after)) return;
  if (needs_more_of_whole_disk(node, *after)) return;
  if (view.is_paused() || !(is_crashing(view, node) || is_red_and_full(view, node))) return;
  if (draft.has_action(action::kGrowPlace) || draft.has_action(action::kRefuseGrowth) ||
      draft.has_hold(rule::kWaitsForRoomToGrow, node.name()))
    return;
  const bool is_due =
      may_grow(node, *after) || draft.wait(Timer::ROOM_TO_GROW, node.name()) >= view.settings().growth_patience;
  if (is_due && take_room(view, draft, node, *after)) return;
  draft.hold(rule::kWaitsForRoomToGrow, node.name(),
             {"The node is too small to hand its data over. It is resized in place when its agent, " +
                  node.place().hostname() + ", offers the additional resources.",
              figures_of(lack_of(node.place(), *after))});
}

bool replacement_lacks_agent(const View& view, const Node& node) {
  return std::ranges::any_of(view.cluster().nodes(), [&](const Node& other) {
    const auto since = state::timer_since(view.cluster(), Timer::OFFER, other.name());
    return other.replaces() == node.name() && since && view.now() >= *since + std::chrono::seconds{5};
  });
}

/// Without a spare machine, the rule that led to the replacement is shown, and the node grows once it passes or is
/// overridden. The timer records that it was a rule: what Mesos has refused must not restart the node again and again.
void grow_if_irreplaceable(const View& view, Draft& draft, const Node& node) {
  if (!node.has_growth_refused() || phase_of(node) != NodePhase::kServing || view.is_paused()) return;
  const model::Resources* after = wanted_size(view.cluster(), node);
  if (after == nullptr || !equal(*after, node.growth_refused()) || !replacement_lacks_agent(view, node)) return;
  if (needs_more_of_whole_disk(node, *after) || draft.has_action(action::kGrowPlace)) return;
  auto obstacle = obstacle_to_restart(view, node);
  const bool is_lasting = obstacle && obstacle->passing != Passing::kPasses;
  if (!is_lasting && !state::timer_since(view.cluster(), Timer::STOP, node.name())) return;
  draft.wait(Timer::STOP, node.name());
  if (obstacle) {
    obstacle->refused.refusal.why +=
        " Otherwise it could be resized in place, without another agent." + why_unassigned(view);
    draft.hold(obstacle->refused.rule, node.name(), std::move(obstacle->refused.refusal));
  } else if (!take_room(view, draft, node, *after)) {
    hold_for_room(draft, node, *after, view.now() + view.settings().growth_patience);
  }
}

}  // namespace

bool begin_growth(const View& view, Draft& draft, const Node& node, const model::NodeGroup& group) {
  const model::Resources& after = group.resources();
  if (!may_grow(node, after)) return false;
  const Quantities lacking = lack_of(node.place(), after);
  if (is_nothing(lacking)) {
    grown(draft, node, after);
    return true;
  }
  if (needs_more_of_whole_disk(node, after)) {
    refuse(draft, node, after, "It uses a whole disk, which cannot grow.");
    return true;
  }
  if (!is_joined(node)) {
    const Obstacle obstacle{
        {rule::kGrowingNodeMustHaveJoined, {"A node can grow only while it is a cluster member.", {}}},
        Passing::kMayNeverPass};
    if (auto why = wait_or_give_up(view, draft, node, obstacle)) refuse(draft, node, after, std::move(*why));
    return true;
  }
  if (auto obstacle = obstacle_to_restart(view, node)) {
    if (auto why = wait_or_give_up(view, draft, node, std::move(*obstacle))) {
      refuse(draft, node, after, std::move(*why));
    }
    return true;
  }
  look_for_room(view, draft, node, after);
  return true;
}

void reconcile_growth(const View& view, Draft& draft) {
  const bool one_grows = std::ranges::any_of(view.cluster().nodes(), &Node::has_growth);
  for (const Node& node : view.cluster().nodes()) {
    // The place of one that leaves is given back as a whole (release.h).
    if (!is_reserved(node) || node.removing()) continue;
    if (node.has_growth()) go_on(view, draft, node);
    if (one_grows) continue;
    grow_if_undrainable(view, draft, node);
    grow_if_irreplaceable(view, draft, node);
  }
}

bool wants_offer_to_grow(const state::Cluster& cluster) {
  if (cluster.phase() != state::CLUSTER_PHASE_RUNNING) return false;
  const auto lacks_offer = [](const state::Hold& hold) { return hold.rule() == rule::kWaitsForRoomToGrow; };
  const auto lacks_addition = [&](const Node& node) {
    return state::timer_since(cluster, Timer::ADDITION, node.name()).has_value();
  };
  if (std::ranges::any_of(cluster.holds(), lacks_offer) || std::ranges::any_of(cluster.nodes(), lacks_addition))
    return true;
  bool busy = false;
  bool waits = false;
  for (const Node& node : cluster.nodes()) {
    if (node.removing()) busy = true;
    const model::Resources* wanted = wanted_size(cluster, node);
    if (wanted == nullptr) continue;
    if (node.has_growth()) {
      const bool unwanted = !equal(node.growth().after(), *wanted);
      const auto status = node.growth().status();
      const bool given_back = status == state::GROWTH_STATUS_REFUSED || status == state::GROWTH_STATUS_RESERVED;
      if (given_back && (unwanted || status == state::GROWTH_STATUS_REFUSED)) return true;
      busy = true;
    } else if (!equal(node.resources(), *wanted) && may_grow(node, *wanted)) {
      waits = true;
    }
  }
  return waits && !busy;
}

}  // namespace esaas::reconcile
