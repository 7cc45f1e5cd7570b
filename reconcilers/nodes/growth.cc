#include "reconcilers/nodes/growth.h"

#include <algorithm>
#include <chrono>

#include "core/events/event.pb.h"
#include "core/model/ids.h"
#include "core/model/resources.h"
#include "core/state/fleet_state.h"
#include "reconcilers/facts/answer_age.h"
#include "reconcilers/facts/growing.h"
#include "reconcilers/facts/master_count.h"
#include "reconcilers/facts/shard_facts.h"
#include "reconcilers/offers/disks.h"
#include "reconcilers/placement/own_offers.h"
#include "reconcilers/plan/held.h"
#include "reconcilers/plan/mesos_answer.h"
#include "reconcilers/rollout/recovery_guard.h"
#include "reconcilers/rollout/write_stop.h"
#include "reconcilers/rules/operation_rules.h"
#include "reconcilers/rules/stop_rules.h"

namespace esaas::reconcile {
namespace {

using state::Node;

constexpr std::string_view kMustHaveJoined = "growing_node_must_have_joined";
constexpr std::string_view kNotShown = "growth_is_not_on_offer";
constexpr std::string_view kReleaseRefused = "release_is_refused";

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

bool is_wanted(const View& view, const Node& node) {
  const model::Resources* wanted = wanted_size(view.cluster(), node);
  return wanted != nullptr && equal(*wanted, node.growth().after());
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
  draft.act("refuse_growth", std::move(event));
}

void grown(Draft& draft, const Node& node, const model::Resources& after) {
  event::Event event;
  name(*event.mutable_place_grown(), node);
  *event.mutable_place_grown()->mutable_resources() = after;
  draft.act("note_growth", std::move(event));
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

std::optional<Obstacle> obstacle_to_restart(const View& view, const Node& node) {
  if (view.is_companion(node)) return std::nullopt;  // one node of a cluster grows at a time anyway
  auto refusal = first_refusal(is_red_and_full(view, node) ? kFullNodeRules : kRestartRules, view, node);
  if (!refusal) return std::nullopt;
  Passing passing = Passing::kPasses;
  if (refusal->rule == kKeepsLastCopy) passing = passing_of_last_copy(view, node);
  if (refusal->rule == kKeepsQuorum && count_masters(view).planned <= 2) passing = Passing::kNeverPasses;
  return Obstacle{std::move(*refusal), passing};
}

/// Held, unless it does not pass or has not passed for too long: then why the node can not grow.
std::optional<std::string> wait_or_give_up(const View& view, Draft& draft, const Node& node, Obstacle obstacle) {
  const Duration patience = view.settings().growth_patience;
  const bool over =
      obstacle.passing == Passing::kNeverPasses ||
      (obstacle.passing == Passing::kMayNeverPass && held_for(view, obstacle.refused.rule, node) >= patience);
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

void intend(const View& view, Draft& draft, const Node& node, const model::Resources& after, std::size_t index) {
  const Offer& offer = view.input().offers[index];
  const Quantities room = room_on(offer, node.place());
  event::Event event;
  event::PlaceGrowthIntended& payload = *event.mutable_place_growth_intended();
  name(payload, node);
  *payload.mutable_before() = node.place().resources();
  *payload.mutable_after() = after;
  payload.set_reserve_operation(model::mesos_operation_id(view.cluster().name(), node.name(), "reserve",
                                                          draft.next_seq(), view.input().incarnation));
  payload.set_offer_id(offer.id);
  for (model::Figure& one : figures_of(lack_of(node.place(), after))) *payload.add_basis() = std::move(one);
  *payload.add_basis() = figure("offers_cpus_milli", static_cast<std::uint64_t>(room.cpus_milli));
  *payload.add_basis() = figure("offers_mem_mib", static_cast<std::uint64_t>(room.mem_mib));
  *payload.add_basis() = figure("offers_disk_mib", static_cast<std::uint64_t>(room.disk_mib));
  draft.use(index);
  draft.act("grow_place", std::move(event));
}

bool take_room(const View& view, Draft& draft, const Node& node, const model::Resources& after) {
  const OfferSet& offers = view.input().offers;
  for (const std::uint32_t i : offers.of_agent(node.place().agent_id())) {
    if (!draft.is_free(i) || !covers(room_on(offers[i], node.place()), lack_of(node.place(), after))) continue;
    intend(view, draft, node, after, i);
    return true;
  }
  return false;
}

void look_for_room(const View& view, Draft& draft, const Node& node, const model::Resources& after) {
  if (take_room(view, draft, node, after)) return;
  const Quantities lacking = lack_of(node.place(), after);
  const Duration patience = view.settings().growth_patience;
  const Duration waited = held_for(view, kWaitsForRoom, node);
  if (waited >= patience)
    return refuse(draft, node, after, "Its agent does not offer the additional resources for that size.");
  draft.hold(kWaitsForRoom, node.name(),
             {"The node is resized in place if its agent, " + node.place().hostname() +
                  ", offers the additional resources; otherwise it is replaced.",
              figures_of(lacking)},
             view.now() + patience - waited);
}

// ---- What was begun ----

/// An offer of the node's agent that shows the volume and all that was added, or, while the task runs, the addition.
std::optional<OwnOffer> find_addition(const View& view, const Draft& draft, const Node& node) {
  const auto own = find_own_offer(view, draft, node);
  if (!own) return std::nullopt;
  Quantities needed = lack_of(node.place(), node.growth().after());
  if (own->part->has_volume) add(needed, to_quantities(node.place().resources()));
  return covers(own->part->quantities, needed) ? own : std::nullopt;
}

/// GROW_VOLUME took effect, and the word of it was lost.
bool has_grown(const Node& node, const OwnOffer& own) {
  const model::Resources& after = node.growth().after();
  return lack_of(node.place(), after).disk_mib > 0 && own.part->volume_mib >= after.disk_mib();
}

/// Somebody else took away what was added: offers of the agent do not show it, for too long to be chance.
bool is_lost(const View& view, const Draft& draft, const Node& node) {
  if (held_for(view, kNotShown, node) < view.settings().growth_patience) return false;
  if (is_stopped(node)) {
    const auto own = find_own_offer(view, draft, node);
    return own && own->part->has_volume;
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
      kNotShown, node.name(),
      {"The additional reservation of the node on " + node.place().hostname() + " has not been offered yet.", {}},
      view.now() + std::chrono::seconds{30});
}

void give_back(const View& view, Draft& draft, const Node& node, std::string why) {
  if (const auto own = find_own_offer(view, draft, node); own && has_grown(node, *own)) {
    draft.use(own->index);  // no launch in this plan knows of the new size
    return grown(draft, node, node.growth().after());
  }
  const auto own = find_addition(view, draft, node);
  if (!own) return wait_for_addition(view, draft, node, why);
  event::Event event;
  event::PlaceGrowthReleaseIntended& payload = *event.mutable_place_growth_release_intended();
  name(payload, node);
  payload.set_unreserve_operation(model::mesos_operation_id(view.cluster().name(), node.name(), "unreserve",
                                                            draft.next_seq(), view.input().incarnation));
  payload.set_offer_id(own->offer->id);
  payload.set_why(std::move(why));
  draft.use(own->index);
  draft.act("give_growth_back", std::move(event));
}

/// Tried again now and then. The node does not wait for it: its place is there in the old size, for a launch.
void give_back_again(const View& view, Draft& draft, const Node& node) {
  const Duration patience = view.settings().growth_patience;
  const Duration held = held_for(view, kReleaseRefused, node);
  const auto own = find_own_offer(view, draft, node);
  const bool is_due = held >= patience || (own && has_grown(node, *own));
  draft.hold(kReleaseRefused, node.name(),
             {"Mesos did not release the additional reservation of the node on " + node.place().hostname() +
                  ": this is retried, and the node keeps its old size.",
              {figure("mesos_operation", node.growth().unreserve_operation())}},
             view.now() + (is_due ? patience : patience - held));
  if (is_due) give_back(view, draft, node, node.growth().why());
}

void stop(const View& view, Draft& draft, const Node& node) {
  if (!may_run(node) || is_out_of_sight(node)) return draft.check_soon();  // recovery.h holds it
  if (node.task().kill_intended()) return;
  if (view.is_paused()) return hold_paused(view, draft);
  if (is_crashing(view, node)) return draft.check_soon();  // it grows when it has ended by itself
  if (auto obstacle = obstacle_to_restart(view, node)) {
    NamedRefusal refused = obstacle->refused;
    if (auto why = wait_or_give_up(view, draft, node, std::move(*obstacle))) {
      // Held on while what was added is waited for: else its time would begin anew, and so for ever.
      draft.hold(refused.rule, node.name(), std::move(refused.refusal));
      give_back(view, draft, node, std::move(*why));
    }
    return;
  }
  if (is_from_before_request(view)) return draft.check_soon();
  if (!wait_for_guard(view, draft, node)) return;
  const bool asks_cluster = !view.is_companion(node);
  if ((asks_cluster && !view.knows_of_last_change()) || draft.has_action("stop_node")) return draft.check_soon();
  if (!wait_for_writes_to_end(view, draft, node)) return;
  event::Event event;
  event::TaskKillIntended& payload = *event.mutable_task_kill_intended();
  payload.set_node(node.name());
  payload.set_task_id(node.task().task_id());
  payload.set_why("It is resized in place, from " + model::text_of(node.place().resources()) + " to " +
                  model::text_of(node.growth().after()) + ".");
  draft.act("stop_node", std::move(event));
}

void grow_volume(const View& view, Draft& draft, const Node& node) {
  const model::Resources& after = node.growth().after();
  if (lack_of(node.place(), after).disk_mib == 0) return grown(draft, node, after);
  if (const auto own = find_own_offer(view, draft, node); own && has_grown(node, *own)) {
    return grown(draft, node, after);
  }
  const auto own = find_addition(view, draft, node);
  if (!own || !own->part->has_volume) return wait_for_addition(view, draft, node, "The volume could not grow.");
  event::Event event;
  event::VolumeGrowthIntended& payload = *event.mutable_volume_growth_intended();
  name(payload, node);
  payload.set_grow_operation(model::mesos_operation_id(view.cluster().name(), node.name(), "grow", draft.next_seq(),
                                                       view.input().incarnation));
  payload.set_offer_id(own->offer->id);
  draft.use(own->index);
  draft.act("grow_volume", std::move(event));
}

void go_on(const View& view, Draft& draft, const Node& node) {
  switch (node.growth().status()) {
    case state::GROWTH_STATUS_RESERVED:
      if (!is_wanted(view, node)) return give_back(view, draft, node, "The group's requested size has changed again.");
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
  if (lack_of(node.place(), *after).disk_mib > 0 && node.place().disk_source().type() == kMountDisk) return;
  if (view.is_paused() || !(is_crashing(view, node) || is_red_and_full(view, node))) return;
  if (draft.has_action("grow_place") || draft.has_action("refuse_growth") || draft.has_hold(kWaitsForRoom, node.name()))
    return;
  const bool is_due = may_grow(node, *after) || held_for(view, kWaitsForRoom, node) >= view.settings().growth_patience;
  if (is_due && take_room(view, draft, node, *after)) return;
  draft.hold(kWaitsForRoom, node.name(),
             {"The node is too small to hand its data over. It is resized in place when its agent, " +
                  node.place().hostname() + ", offers the additional resources.",
              figures_of(lack_of(node.place(), *after))});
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
  if (lacking.disk_mib > 0 && node.place().disk_source().type() == kMountDisk) {
    refuse(draft, node, after, "It uses a whole disk, which cannot grow.");
    return true;
  }
  if (!is_joined(node)) {
    const Obstacle obstacle{{kMustHaveJoined, {"A node can grow only while it is a cluster member.", {}}},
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
    if (!one_grows) grow_if_undrainable(view, draft, node);
  }
}

bool wants_offer_to_grow(const state::Cluster& cluster) {
  if (cluster.phase() != state::CLUSTER_PHASE_RUNNING) return false;
  const auto lacks_offer = [](const state::Hold& hold) {
    return hold.rule() == kNotShown || hold.rule() == kWaitsForRoom;
  };
  if (std::ranges::any_of(cluster.holds(), lacks_offer)) return true;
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
