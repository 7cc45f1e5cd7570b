#include "reconcilers/nodes/launching.h"

#include "core/events/event.pb.h"
#include "core/model/address.h"
#include "core/model/capabilities.h"
#include "core/model/ids.h"
#include "core/state/following.h"
#include "core/state/isolation.h"
#include "core/state/launch_inputs.h"
#include "core/state/outside.h"
#include "core/state/policies.h"
#include "reconcilers/before7/minimum_master_nodes.h"
#include "reconcilers/before7/write_stop.h"
#include "reconcilers/engines/launch/launch.h"
#include "reconcilers/nodes/placement/confinement.h"
#include "reconcilers/nodes/placement/containerizer.h"
#include "reconcilers/nodes/placement/usable_place.h"
#include "reconcilers/nodes/proxies/companions.h"
#include "reconcilers/nodes/restarts/rehearsal.h"
#include "reconcilers/nodes/restarts/renewal.h"
#include "reconcilers/nodes/restoring.h"
#include "reconcilers/nodes/rules/operation_rules.h"
#include "reconcilers/nodes/stopping/stop.h"
#include "reconcilers/plan/facts/certificates.h"
#include "reconcilers/plan/facts/growing.h"
#include "reconcilers/plan/facts/returning.h"
#include "reconcilers/plan/facts/votes.h"
#include "reconcilers/plan/facts/warrants.h"

namespace esaas::reconcile {
namespace {

using state::Node;

/// Those that elect the first master of a cluster that never had one. Told to a cluster that has, they could elect a
/// second one. So a member that is leaving counts while it runs, or a lost master's empty successor could elect itself.
std::vector<std::string> first_masters(const View& view) {
  std::vector<std::string> names;
  for (const Node& node : view.cluster().nodes()) {
    const bool counts = !node.removing() || (node.ever_joined() && may_run(node));
    if (counts && view.is_master_eligible(node)) names.push_back(node.name());
  }
  return names;
}

/// From 7 on the votes are in a master's data, except where nobody has voted yet: in a new cluster, and in one of 6.x
/// that is upgraded. There the nodes of 7.x make themselves voters when a master of 6.x led them until it went, which
/// no node of 6.x does for a cluster of one master, or when too many start anew at once. They are told too: who has
/// votes does not look at it, and nobody elects anyone while a node of 6.x is seen. An empty node is told only
/// when most masters are lost: with another empty one it would found a second cluster.
bool may_lack_votes(const View& view, const Node& node, const std::string& version) {
  if (!view.has_formed()) return true;
  if (!keeps_voting_configuration(version) || !node.ever_joined()) return false;
  const bool has_voters = view.fresh() != nullptr && view.fresh()->voting_configuration.has_value() &&
                          !view.fresh()->voting_configuration->empty();
  if (has_voters) return false;
  const bool was_of_6x = !keeps_voting_configuration(node.task().inputs().version());
  const bool has_new_volume = !has_place(node) || node.place_seq() > node.task().launch_seq();
  const bool may_be_empty = has_new_volume || (!node.lost_volume_id().empty() && !was_of_6x);
  if (may_be_empty && !node.has_kept_volume() && !gate::loses_most_masters(view.cluster(), node)) return false;
  return was_of_6x || !node.task().joined();
}

es::LaunchInput launch_input(const View& view, const Node& node, const model::LaunchInputs& inputs,
                             std::span<const PlannedPlace> planned) {
  es::LaunchInput input;
  input.cluster = state::engine_name(view.cluster());
  input.tenant = state::unshared_tenant_name(view.cluster());
  input.node = node.name();
  input.version = inputs.version();
  input.master_eligible = view.is_master_eligible(node);
  input.holds_data = view.holds_data(node);
  input.secure = inputs.secure();
  if (inputs.has_files_seq()) input.files_seq = inputs.files_seq();
  input.created_seq = view.cluster().created_seq();
  input.has_keystore = inputs.has_keystore();
  input.is_confined = confines(view);
  if (const auto* group = state::find_group(view.cluster().spec(), node.group())) input.tier = state::tier_of(*group);
  input.resources = node.resources();
  input.place = *place_of(node, planned);
  input.has_snapshot_folder = view.settings().platforms.has_snapshot_folder(model::platform_of(input.place));
  const model::Policies& policies = state::policies_in_force(view.cluster(), view.input().tenant);
  if (policies.has_node_stop_s()) input.stop_s = policies.node_stop_s();
  input.is_full_restart = view.cluster().has_full_restart();
  input.zone_aware = true;
  for (const Node& other : view.cluster().nodes()) {
    const model::Place* place = place_of(other, planned);
    if (place != nullptr && place->zone().empty() && !view.keeps_nothing(other)) input.zone_aware = false;
    if (view.holds_data(other) && other.ever_joined() && other.drain() != state::DRAIN_STATUS_FINISHED &&
        (place != nullptr || other.has_kept_volume()))
      ++input.nodes_with_shards;
    if (place == nullptr || !view.is_master_eligible(other)) continue;
    // One that leaves may be the elected master still, or the only one. After an undelete it may start again.
    if (other.removing() && !may_run(other) && !must_start_again(view, other) && !other.has_kept_volume()) continue;
    input.seed_hosts.push_back(model::address_of(*place) + ":" + std::to_string(place->transport_port()));
  }
  input.minimum_master_nodes = minimum_master_nodes_at_launch(view, node);
  input.settings.assign(inputs.settings().begin(), inputs.settings().end());
  input.plugins.assign(inputs.plugins().begin(), inputs.plugins().end());
  if (may_lack_votes(view, node, input.version)) input.initial_master_nodes = first_masters(view);
  return input;
}

/// Also notes in `inputs` what the launch depends on.
Result<model::LaunchSpec> render_engine(const View& view, const Node& node, model::LaunchInputs& inputs,
                                        std::span<const PlannedPlace> planned) {
  const es::LaunchInput input = launch_input(view, node, inputs, planned);
  inputs.set_program(es::program_of(view.settings().catalogue, inputs.version()));
  inputs.clear_awaited_data_nodes();
  if (const std::uint32_t awaited = es::awaited_data_nodes(input); awaited != 0) inputs.set_awaited_data_nodes(awaited);
  if (can::kLoseWritesInShutdown.contains(input.version) && !can::kPromoteStaleCopies.contains(input.version))
    inputs.set_ignores_sigterm(true);
  return es::render_launch(input, view.settings().catalogue);
}

bool starts_before_stop(const View& view, const Node& node) {
  return view.fresh() == nullptr && !view.keeps_nothing(node) && node.task().has_inputs() && node.ever_joined() &&
         must_heal_before_stop(view.cluster());
}

/// A node that starts before a stop of all nodes has to fit those that still run, so it starts as it last did. If it
/// keeps failing so, it gets the present configuration: the last one may have been taken back.
model::LaunchInputs inputs_at_launch(const View& view, const Node& node) {
  model::LaunchInputs wanted = state::wanted_inputs(view.cluster(), node);
  if (!starts_before_stop(view, node)) return wanted;
  model::LaunchInputs last = node.task().inputs();
  if (node.failures() < 2 || last.version() != wanted.version()) return last;
  last.mutable_settings()->Swap(wanted.mutable_settings());
  last.mutable_plugins()->Swap(wanted.mutable_plugins());
  return last;
}

/// Nothing, and a hold, when the version can not be rendered.
std::optional<event::Event> launch_intended(const View& view, Draft& draft, const Node& node,
                                            std::span<const PlannedPlace> planned, const std::string& offer_id,
                                            std::uint64_t seq) {
  const model::Place& place = *place_of(node, planned);
  model::LaunchInputs inputs = inputs_at_launch(view, node);
  auto spec = view.is_companion(node) ? render_companion(view, node, inputs, planned)
                                      : render_engine(view, node, inputs, planned);
  if (!spec) {
    if (view.is_companion(node)) {
      hold_unrendered_companion(view, draft, node, spec.error());
    } else {
      draft.hold(rule::kVersionCanBeLaunched, node.name(), {spec.error().detail, {}});
    }
    return std::nullopt;
  }
  if (inputs.secure() && !view.is_companion(node)) inputs.set_renew_at_us(to_us(renewal_due(view)));
  if (spec->has_container() && !model::platform_kind(place).isolates_tasks) {
    inputs.set_containerizer(choose_containerizer(view.cluster(), node, place, view.settings().isolation));
    spec->mutable_container()->set_containerizer(inputs.containerizer());
  }
  // Older engines need the controller to order their starts, and a proxy needs it to serve.
  if (model::platform_kind(place).restarts_tasks && !view.is_companion(node) &&
      keeps_voting_configuration(inputs.version()))
    spec->set_may_restart(true);
  event::Event event;
  event::TaskLaunchIntended& payload = *event.mutable_task_launch_intended();
  payload.set_node(node.name());
  payload.set_task_id(model::task_id(view.cluster().name(), node.name(), seq, view.input().incarnation));
  payload.set_agent_id(place.agent_id());
  *payload.mutable_launch() = std::move(*spec);
  payload.set_offer_id(offer_id);
  *payload.mutable_inputs() = std::move(inputs);
  confine(view, !view.is_companion(node), payload);
  *payload.add_basis() = figure("attempt", node.attempt() + 1);
  *payload.add_basis() = figure("failures", node.failures());
  return event;
}

event::Event place_intended(const View& view, PlannedPlace& planned, std::uint64_t seq) {
  const std::string& cluster = view.cluster().name();
  const std::string& name = planned.node->name();
  const bool is_new = planned.place.volume_id().empty();
  if (is_new) planned.place.set_volume_id(model::volume_id(cluster, name, seq, view.input().incarnation));
  event::Event event;
  event::PlaceIntended& payload = *event.mutable_place_intended();
  payload.set_node(name);
  *payload.mutable_place() = planned.place;
  if (!planned.place.transient()) {
    payload.set_reserve_operation(model::mesos_operation_id(cluster, name, "reserve", seq, view.input().incarnation));
    if (is_new)
      payload.set_create_operation(model::mesos_operation_id(cluster, name, "create", seq, view.input().incarnation));
  }
  payload.set_offer_id(planned.offer_id);
  for (model::Figure& one : planned.basis) *payload.add_basis() = std::move(one);
  return event;
}

void relaunch(const View& view, Draft& draft, const Node& node, std::span<const PlannedPlace> planned) {
  if (view.is_paused() && node.attempt() == 0) return hold_paused(view, draft);
  // It crashed while its next configuration is tried: for that moment it waits.
  if (node.ever_joined() && !is_rehearsed(view, node.group())) return draft.check_soon();
  if (!may_launch(view, draft, {node, planned, starts_before_stop(view, node)})) return;
  const auto own = find_usable_place(view, draft, node);
  if (!own || !shows_place(*own, node.place().resources())) return hold_for_own_agent(view, draft, node);
  if (auto event = launch_intended(view, draft, node, planned, own->offer_id(), draft.next_seq())) {
    own->use(draft);
    draft.act(action::kLaunchNode, std::move(*event));
  }
}

/// Companions that run trust only the former authority.
void replace_keys(const View& view, Draft& draft) {
  event::Event event;
  event.mutable_cluster_keys_replaced();
  *event.mutable_warrant() = asked_by(*view.input().operation);
  stop_nodes(view, draft, nodes_to_stop(view, [&](const Node& node) { return view.is_companion(node); }),
             {Before::kHarmlessStop, "The cluster's keys are replaced.", action::kRestartCompanion});
  draft.act(action::kReplaceKeys, std::move(event));
}

}  // namespace

bool wants_launch(const View& view, const Node& node) {
  if (!is_reserved(node) || !is_stopped(node)) return false;
  if (!state::shall_run(view.cluster(), node) && !starts_before_stop(view, node)) return false;
  if (is_given_up(node) || (swaps_its_volume(node) && node.task().kill_intended())) return false;
  if (keeps_from_launch(node)) return false;
  if (state::is_released(view.cluster()) && !view.is_proxy(node) && !view.has_kind(node)) return false;
  return !node.removing() || must_start_again(view, node);
}

void reconcile_launches(const View& view, Draft& draft, std::vector<PlannedPlace> planned) {
  for (PlannedPlace& one : planned) {
    const Node& node = *one.node;
    std::vector<event::Event> events;
    events.push_back(place_intended(view, one, draft.next_seq()));
    if (model::platform_kind(one.place).makes_offers && !may_have_stale_copies(view, node) &&
        may_launch(view, draft, {node, planned})) {
      auto launch = launch_intended(view, draft, node, planned, one.offer_id, draft.next_seq() + 1);
      if (launch) events.push_back(std::move(*launch));
    }
    // Where nothing is reserved there is no place without a task.
    if (one.place.transient() && events.size() == 1) continue;
    draft.act(action::kPlaceNode, std::move(events));
  }
  for (const Node& node : view.cluster().nodes()) {
    if (wants_launch(view, node) && !draft.has_action(action::kKeepVolume)) relaunch(view, draft, node, planned);
  }
  if (has_lost_keys(view) && may_replace_keys(view) && (draft.has_action(action::kLaunchNode) || !planned.empty()))
    replace_keys(view, draft);
}

}  // namespace esaas::reconcile
