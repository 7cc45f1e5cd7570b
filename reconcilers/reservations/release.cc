#include "reconcilers/reservations/release.h"

#include <algorithm>
#include <optional>

#include "core/events/event.pb.h"
#include "core/model/ids.h"
#include "core/state/kept.h"
#include "reconcilers/facts/growing.h"
#include "reconcilers/facts/returning.h"
#include "reconcilers/facts/warrants.h"
#include "reconcilers/placement/own_offers.h"
#include "reconcilers/plan/held.h"
#include "reconcilers/plan/mesos_answer.h"
#include "reconcilers/reservations/kept.h"
#include "reconcilers/rules/stop_rules.h"

namespace esaas::reconcile {
namespace {

using state::Node;

/// A new index makes a cluster red for a moment.
constexpr Duration kRedPassesWithin = std::chrono::seconds{10};

event::Event release_intended(const View& view, const Node& node, const OwnOffer& own, std::uint64_t seq) {
  const std::string& cluster = view.cluster().name();
  event::Event event;
  event::PlaceReleaseIntended& payload = *event.mutable_place_release_intended();
  payload.set_node(node.name());
  payload.set_volume_id(node.place().volume_id());
  // A release that came half-way has destroyed the volume already.
  if (own.part->has_volume) {
    payload.set_destroy_operation(
        model::mesos_operation_id(cluster, node.name(), "destroy", seq, view.input().incarnation));
  }
  payload.set_unreserve_operation(
      model::mesos_operation_id(cluster, node.name(), "unreserve", seq, view.input().incarnation));
  payload.set_offer_id(own.offer->id);
  return event;
}

bool is_drained(const View& view, const Node& node) {
  return !view.holds_data(node) || node.drain() == state::DRAIN_STATUS_FINISHED;
}

/// Holds by the rule that refuses.
bool may_give_up(const View& view, Draft& draft, const Node& node) {
  if (is_given_up(node) || view.is_companion(node)) return true;
  if (!node.ever_joined()) {
    if (view.cluster().phase() != state::CLUSTER_PHASE_RUNNING || !may_have_joined_unseen(view, node)) return true;
    if (auto refusal = refuse_unseen(view)) {
      draft.hold(kHealthKnown, node.name(), std::move(*refusal));
    } else {
      draft.check_soon();
    }
    return false;
  }
  if (view.cluster().phase() != state::CLUSTER_PHASE_RUNNING) return false;
  if (must_start_again(view, node)) return false;
  if (!is_drained(view, node)) return false;
  if (auto refusal = first_refusal(kReleaseRules, view, node)) {
    draft.hold(refusal->rule, node.name(), std::move(refusal->refusal));
    return false;
  }
  // Until it has answered without the node, the node may be the vote that its next election lacks.
  if (view.answers_without(node)) return true;
  draft.check_soon();
  return false;
}

/// It has left, and has its place only because the cluster stays red.
bool is_left_behind(const View& view, const Node& node) {
  if (view.keeps_nothing(node) || !node.ever_joined() || !is_drained(view, node)) return false;
  if (!is_reserved(node) || is_given_up(node) || awaits_growth_answer(node)) return false;
  const state::Cluster& cluster = view.cluster();
  if (cluster.phase() != state::CLUSTER_PHASE_RUNNING || !view.answers_without(node)) return false;
  return !view.is_known_and_not_red() && cluster.health().status() == model::HEALTH_STATUS_RED &&
         view.now() >= from_us(cluster.health_since_at_us()) + kRedPassesWithin;
}

/// What was added to a place that grows is given back with it: one offer must show all, unless it never does.
bool shows_all(const View& view, const Node& node, const OwnOffer& own) {
  if (!node.has_growth() || shows_place(own, node.growth().after())) return true;
  return held_for(view, kWaitsForOwnAgent, node) >= view.settings().growth_patience;
}

/// Mesos did not give it back, and is asked again after a pause.
void hold_for_refusal(const View& view, Draft& draft, const Node& node) {
  const Time again = from_us(node.release_not_before_at_us());
  if (!tells_of_refusal(view, node.release_refusal(), again)) return;
  draft.hold(
      kWaitsForMesosAnswer, node.name(),
      {"Mesos did not release the node's reservation on " + node.place().hostname() + ": " + node.release_refusal(),
       {figure("volume_id", node.place().volume_id()), figure("refusals", node.release_failures())}},
      std::max(again, view.now() + view.settings().poll_interval));
}

/// Nothing: neither the log nor the cluster shows that the volume can be spared.
std::optional<model::Warrant> warrant_to_destroy(const View& view, const Node& node) {
  if (is_given_up(node)) return gate::as_decided(node.release_seq());
  if (!state::may_hold_data(view.cluster(), node)) return gate::without_data("The node never stored anything.");
  // For one that has joined, may_give_up has asked the rules, which a person may have overridden.
  if (!node.ever_joined() && (node.has_kept_volume() || !view.answers_without(node) || !shows_every_shard(view)))
    return std::nullopt;
  return seen_since(view, node.task().state_since_at_us(), "The cluster answers without the node, which has left.");
}

void release_or_keep(const View& view, Draft& draft, const Node& node) {
  const auto warrant = warrant_to_destroy(view, node);
  if (warrant || !is_reserved(node) || awaits_growth_answer(node))
    return release_place(view, draft, node, warrant.value_or(model::Warrant()));
  if (view.fresh() != nullptr && !view.answers_without(node)) return draft.check_soon();
  keep_place(draft, node, view.now() + view.settings().keep_for, false,
             "Node " + node.name() + " left before it was seen to join, and may have held data.");
}

/// Of the place itself, while it is being reserved or given back.
const std::string& unanswered_operation(const Node& node) {
  if (node.place_status() == state::PLACE_STATUS_INTENDED) {
    return node.reserve_finished() ? node.create_operation() : node.reserve_operation();
  }
  return node.destroy_finished() ? node.unreserve_operation() : node.destroy_operation();
}

}  // namespace

void release_place(const View& view, Draft& draft, const Node& node, const model::Warrant& warrant) {
  switch (node.place_status()) {
    case state::PLACE_STATUS_NONE: {
      event::Event event;
      event.mutable_node_removed()->set_node(node.name());
      return draft.act("forget_node", std::move(event));
    }
    case state::PLACE_STATUS_RESERVED: {
      if (awaits_growth_answer(node)) return wait_for_mesos_answer(view, draft, node, growth_operation(node));
      hold_for_refusal(view, draft, node);
      if (view.now() < from_us(node.release_not_before_at_us())) return;
      const auto own = find_own_offer(view, draft, node);
      if (!own || !shows_all(view, node, *own)) return hold_for_own_agent(view, draft, node);
      draft.use(own->index);
      event::Event event = release_intended(view, node, *own, draft.next_seq());
      *event.mutable_warrant() = is_given_up(node) ? gate::as_decided(node.release_seq()) : warrant;
      draft.act("release_place", std::move(event));
      // After an undelete it stays listed until its node joins, which one that has left never does.
      if (state::find_kept(view.cluster(), node.place().volume_id()) != nullptr)
        draft.act("end_keeping", kept_ended(node.place().volume_id(), "Its node has left the cluster."));
      return;
    }
    default: {
      hold_for_refusal(view, draft, node);
      return wait_for_mesos_answer(view, draft, node, unanswered_operation(node));
    }
  }
}

void reconcile_release(const View& view, Draft& draft) {
  for (const Node& node : view.cluster().nodes()) {
    if (!node.removing() || !is_stopped(node)) continue;
    if (!has_place(node)) {
      // After an undelete it may start again, to be drained.
      if (!node.has_kept_volume() || !node.ever_joined()) release_place(view, draft, node, {});
    } else if (is_left_behind(view, node) && !first_refusal(kKeepRules, view, node)) {
      keep_place(draft, node, view.now(), false,
                 "Node " + node.name() + " left before the cluster turned red. Any shards on it may be outdated.");
    } else if (may_give_up(view, draft, node)) {
      release_or_keep(view, draft, node);
    }
  }
}

}  // namespace esaas::reconcile
