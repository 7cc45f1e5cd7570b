#include "reconcilers/nodes/restarts/temporary_node.h"

#include "core/events/event.pb.h"
#include "core/model/ids.h"
#include "core/model/platforms.h"
#include "core/state/network_trial.h"
#include "reconcilers/nodes/placement/confinement.h"
#include "reconcilers/nodes/placement/containerizer.h"
#include "reconcilers/nodes/placement/group_constraints.h"
#include "reconcilers/nodes/placement/placement.h"
#include "reconcilers/plan/offers/disks.h"

namespace esaas::reconcile {
namespace {

std::optional<std::size_t> choose_offer(const View& view, const Draft& draft, const model::NodeGroup& group,
                                        const model::Resources& resources) {
  const OfferSet& offers = view.input().offers;
  if (offers.on_hand() == 0) return std::nullopt;
  ValuesByAttribute values(offers, view.cluster());
  const GroupConstraints constraints(&group, view.cluster(), values);
  const JudgedOffers& judged = offers.judged_by({.resources = resources,
                                                 .disk_type = {},
                                                 .region = {},
                                                 .any_region = true,
                                                 .preemptible = false,
                                                 .now = view.now()});
  for (const std::uint32_t i : judged.suitable()) {
    if (draft.is_free(i) && constraints.may_ever_use(i)) return i;
  }
  return std::nullopt;
}

}  // namespace

std::optional<TemporaryNode> place_temporary_node(const View& view, const Draft& draft, std::string_view platform,
                                                  const model::NodeGroup& group, const model::Resources& resources) {
  TemporaryNode node{"rehearsal-" + std::to_string(draft.next_seq()), model::unscheduled_place(platform, resources)};
  if (model::platform_kind(platform).makes_offers) {
    node.offer = choose_offer(view, draft, group, resources);
    if (!node.offer) return std::nullopt;
    const Offer& offer = view.input().offers[*node.offer];
    node.place = place_on(view.cluster(), offer, resources, *choose_disk(offer, {}, resources.disk_mib()));
  } else if (!view.input().ready.platforms.contains(platform)) {
    return std::nullopt;
  }
  node.place.set_transient(true);
  if (model::platform_kind(node.place).isolates_tasks) node.place.set_address(state::kUnreachedAddress);
  node.place.set_volume_id(
      model::volume_id(view.cluster().name(), node.name, draft.next_seq(), view.input().incarnation));
  return node;
}

void start_temporary_node(const View& view, Draft& draft, const state::Operation& operation, TemporaryNode node,
                          const std::string& group, const model::LaunchInputs& inputs, model::LaunchSpec spec) {
  event::Event event;
  event.set_operation_id(operation.id());
  event::RehearsalIntended& payload = *event.mutable_rehearsal_intended();
  payload.set_node(node.name);
  payload.set_group(group);
  event::TaskLaunchIntended& launch = *payload.mutable_launch();
  launch.set_node(node.name);
  launch.set_task_id(model::task_id(view.cluster().name(), node.name, draft.next_seq(), view.input().incarnation));
  launch.set_agent_id(node.place.agent_id());
  *launch.mutable_launch() = std::move(spec);
  if (node.offer) launch.set_offer_id(view.input().offers[*node.offer].id);
  *launch.mutable_inputs() = inputs;
  if (launch.launch().has_container() && !model::platform_kind(node.place).isolates_tasks) {
    launch.mutable_inputs()->set_containerizer(
        choose_containerizer(view.cluster(), state::Node::default_instance(), node.place, view.settings().isolation));
    launch.mutable_launch()->mutable_container()->set_containerizer(launch.inputs().containerizer());
  }
  confine(view, !group.empty(), launch);
  *payload.mutable_place() = std::move(node.place);
  if (node.offer) draft.use(*node.offer);
  draft.act("rehearse", std::move(event));
}

}  // namespace esaas::reconcile
