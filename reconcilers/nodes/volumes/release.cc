#include "reconcilers/nodes/volumes/release.h"

#include <algorithm>
#include <optional>

#include "core/events/event.pb.h"
#include "core/model/ids.h"
#include "core/state/kept.h"
#include "reconcilers/nodes/placement/usable_place.h"
#include "reconcilers/nodes/rules/node_rules.h"
#include "reconcilers/nodes/volumes/kept.h"
#include "reconcilers/plan/facts/growing.h"
#include "reconcilers/plan/facts/returning.h"
#include "reconcilers/plan/facts/warrants.h"
#include "reconcilers/plan/mesos_answer.h"

namespace esaas::reconcile {
namespace {

using state::Node;

event::Event release_intended(const View& view, const Node& node, const UsablePlace& own, std::uint64_t seq) {
  const std::string& cluster = view.cluster().name();
  event::Event event;
  event::PlaceReleaseIntended& payload = *event.mutable_place_release_intended();
  payload.set_node(node.name());
  payload.set_volume_id(node.place().volume_id());
  // A release that came half-way has destroyed the volume already.
  if (own.has_volume()) {
    payload.set_destroy_operation(
        model::mesos_operation_id(cluster, node.name(), "destroy", seq, view.input().incarnation));
  }
  payload.set_unreserve_operation(
      model::mesos_operation_id(cluster, node.name(), "unreserve", seq, view.input().incarnation));
  payload.set_offer_id(own.offer_id());
  return event;
}

/// What was added to a place that grows is given back with it: one offer must show all, unless it never does.
bool shows_all(const View& view, const Node& node, const UsablePlace& own) {
  if (!node.has_growth() || shows_place(own, node.growth().after())) return true;
  return view.now() >= last_progress(view, node) + view.settings().growth_patience;
}

/// Mesos did not give it back, and is asked again after a pause.
void hold_for_refusal(const View& view, Draft& draft, const Node& node) {
  const Time again = from_us(node.release_not_before_at_us());
  if (!tells_of_refusal(view, node.release_refusal(), again)) return;
  draft.hold(
      rule::kWaitsForMesosAnswer, node.name(),
      {"Mesos did not release the node's reservation on " + node.place().hostname() + ": " + node.release_refusal(),
       {figure("volume_id", node.place().volume_id()), figure("refusals", node.release_failures())}},
      std::max(again, view.now() + view.settings().poll_interval));
}

/// It may have to start again, for its shards or its vote.
bool may_be_needed(const View& view, Draft& draft, const Node& node) {
  if (view.cluster().phase() != state::CLUSTER_PHASE_RUNNING) return node.ever_joined();
  if (!node.ever_joined()) {
    if (!may_have_joined_unseen(view, node)) return false;
    if (auto refusal = refuse_unseen(view)) draft.hold(rule::kHealthUnknown, node.name(), std::move(*refusal));
    return true;
  }
  if (must_start_again(view, node) || (view.holds_data(node) && node.drain() != state::DRAIN_STATUS_FINISHED))
    return true;
  // With its place, a master would count towards the quorum, and block a new one that may bring the missing shard.
  const bool is_in_the_way = !view.holds_data(node) && stays_red(view) && !checks::masters_have_joined(view, node);
  return (!is_in_the_way && !is_allowed(Before::kRelease, view, draft, node)) || !view.answers_without(node);
}

void end_retirement(const View& view, Draft& draft, const Node& node) {
  if (!view.is_companion(node) && may_be_needed(view, draft, node)) return;
  if (!state::may_hold_data(view.cluster(), node) || !is_reserved(node) || awaits_growth_answer(node))
    return release_place(view, draft, node, gate::without_data("The node never stored anything."));
  const bool has_unused_volume = !node.ever_joined() && node.has_kept_volume();
  const gate::Doubt doubt = view.doubt_about(node);
  if (doubt == gate::Doubt::kNone && !has_unused_volume)
    return release_place(
        view, draft, node,
        seen_since(view, node.task().state_since_at_us(), "The cluster answers without the node, which has left."));
  if (view.fresh() != nullptr && !view.answers_without(node)) return;
  if (doubt == gate::Doubt::kMetadataIsNewer)
    return keep_place(draft, node, view.now(), false,
                      "The masters were lost, and the new ones may not list the indices on this volume.");
  if (shows_every_shard(view) && !has_unused_volume && !is_overridden(view, rule::kHealthUnknown, node.name())) {
    return draft.hold(rule::kHealthUnknown, node.name(),
                      {"The node's volume is kept until every node with a primary shard has answered.", {}});
  }
  keep_place(draft, node, view.now() + (node.ever_joined() ? Duration{} : view.settings().keep_for), false,
             "Node " + node.name() +
                 (node.ever_joined() ? " left before the cluster showed every shard. Any shards on it may be outdated."
                                     : " left before it was seen to join, and may have held data."));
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
      return draft.act(action::kForgetNode, std::move(event));
    }
    case state::PLACE_STATUS_RESERVED: {
      if (awaits_growth_answer(node)) return wait_for_mesos_answer(view, draft, node, growth_operation(node));
      hold_for_refusal(view, draft, node);
      if (view.now() < from_us(node.release_not_before_at_us())) return;
      const auto own = find_usable_place(view, draft, node);
      if (!own || !shows_all(view, node, *own)) return hold_for_own_agent(view, draft, node);
      own->use(draft);
      event::Event event = release_intended(view, node, *own, draft.next_seq());
      *event.mutable_warrant() = is_given_up(node) ? gate::as_decided(node.release_seq()) : warrant;
      draft.act(action::kReleasePlace, std::move(event));
      // After an undelete it stays listed until its node joins, which one that has left never does.
      if (state::find_kept(view.cluster(), node.place().volume_id()) != nullptr)
        draft.act(action::kEndKeeping, kept_ended(node.place().volume_id(), "Its node has left the cluster."));
      return;
    }
    default: {
      hold_for_refusal(view, draft, node);
      return wait_for_mesos_answer(view, draft, node, unanswered_operation(node));
    }
  }
}

void reconcile_release(const View& view, Draft& draft) {
  if (draft.has_action(action::kKeepNodes) || draft.has_action(action::kGiveUpLostPlace)) return;
  for (const Node& node : view.cluster().nodes()) {
    const NodePhase phase = phase_of(node);
    if (phase == NodePhase::kRetired && has_place(node)) end_retirement(view, draft, node);
    // After an undelete, a former member gets its kept volume back first, to be drained.
    const bool has_nothing = phase == NodePhase::kRetired && !has_place(node) && !node.ever_joined();
    if (has_nothing || (phase == NodePhase::kReleased && node.removing())) release_place(view, draft, node, {});
  }
}

}  // namespace esaas::reconcile
