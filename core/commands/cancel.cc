#include "core/commands/cancel.h"

#include <algorithm>
#include <map>
#include <ranges>

#include "core/commands/begin.h"
#include "core/commands/checks.h"
#include "core/commands/companions.h"
#include "core/commands/contents.h"
#include "core/commands/corrections.h"
#include "core/commands/groups.h"
#include "core/commands/keystore.h"
#include "core/commands/operation_holds.h"
#include "core/commands/placement.h"
#include "core/commands/platforms.h"
#include "core/commands/second_chance.h"
#include "core/events/event.pb.h"
#include "core/model/request.h"
#include "core/state/close_blocks.h"
#include "core/state/companions.h"
#include "core/state/following.h"
#include "core/state/launch_inputs.h"
#include "core/state/removals.h"

namespace esaas::command {
namespace {

using state::Node;

/// An upgrade looks at the indices and takes a snapshot first. Until it has changed the version nothing is different
/// from before, and what it waits for may never come.
bool has_changed_nothing(const state::Operation& operation, const state::Cluster& cluster) {
  return operation.request().has_upgrade() && cluster.spec().version() != operation.request().upgrade().version();
}

Events cancelled(const state::Operation& operation, const Context& context, const std::string& what_was_done) {
  std::string detail = "cancelled by " + context.caller.actor();
  if (!what_was_done.empty()) detail += ": " + what_was_done;
  return {finished(operation.id(), model::OPERATION_STATUS_CANCELLED, std::move(detail))};
}

// ---- A restart ----

/// Of the restart that this operation asked for; 0: the node is not in it.
std::uint64_t asked_of(const state::Cluster& cluster, const state::Operation& operation, const Node& node) {
  const std::uint64_t seq = state::wanted_inputs(cluster, node).restart_seq();
  return seq > operation.started_seq() ? seq : 0;
}

bool is_past_its_stop(const Node& node) {
  return node.task().kill_intended() || node.task().launch_seq() > node.restart().seq();
}

std::string restarted_so_far(const state::Cluster& cluster, const state::Operation& operation) {
  std::size_t asked = 0;
  std::size_t done = 0;
  std::string in_step;
  for (const Node& node : cluster.nodes()) {
    const std::uint64_t seq = asked_of(cluster, operation, node);
    if (seq == 0 || node.removing() || node.attempt() == 0) continue;
    ++asked;
    if (node.has_restart() && is_past_its_stop(node)) {
      in_step += (in_step.empty() ? "" : ", ") + node.name();
    } else if (node.task().inputs().restart_seq() == seq) {
      ++done;
    }
  }
  std::string told = std::to_string(done) + " of " + std::to_string(asked) + " nodes were restarted";
  if (!in_step.empty()) told += ", " + in_step + " will finish its restart";
  return told + (done == asked ? "." : ", the others keep running unchanged.");
}

Result<Events> cancel_restart(const state::Operation& operation, const state::Cluster& cluster,
                              const Context& context) {
  if (!operation.request().restart().full() || !cluster.has_full_restart()) {
    return cancelled(operation, context, restarted_so_far(cluster, operation));
  }
  if (is_stopping_all(cluster)) {
    return fail(ErrorCode::kConflict,
                operation.id() + " is already stopping all nodes; they will start again automatically", "",
                "stop_of_all_has_begun");
  }
  Events events(1);
  events.front().mutable_full_restart_ended()->set_why(operation.id() + " was cancelled.");
  for (event::Event& event : cancelled(operation, context, "no node was restarted.")) {
    events.push_back(std::move(event));
  }
  return events;
}

// ---- One that runs beside others ----

std::string line_of(const state::ElasticsearchRequest& request) {
  constexpr std::size_t kPathBytesMax = 200;
  std::string line = request.method() + " " + request.path().substr(0, request.path().find('?'));
  if (line.size() <= kPathBytesMax) return line;
  line.resize(kPathBytesMax);
  line += "...";
  return line;
}

struct Asked {
  std::string told;
  const state::ElasticsearchRequest* unanswered = nullptr;
};

Asked asked_of_elasticsearch(const state::Cluster& cluster, const state::Operation& operation) {
  constexpr std::size_t kToldMax = 5;
  Asked asked;
  std::size_t count = 0;
  for (const state::ElasticsearchRequest& request : cluster.requests()) {
    if (request.operation() != operation.id()) continue;
    if (!request.answered()) asked.unanswered = &request;
    if (++count > kToldMax) continue;
    asked.told += (count == 1 ? "" : "; ") + line_of(request) +
                  (!request.answered()  ? " was sent and not answered: whether it took effect is not known"
                   : request.accepted() ? " took effect"
                                        : " was refused");
  }
  if (count > kToldMax) asked.told += "; and " + std::to_string(count - kToldMax) + " more";
  if (count == 0) asked.told = "no request was sent to Elasticsearch";
  asked.told += ".";
  return asked;
}

bool is_held(const state::Cluster& cluster, const state::Operation& operation) {
  return std::ranges::any_of(cluster.holds(),
                             [&](const state::Hold& hold) { return holds_operation(hold, operation, cluster); });
}

/// The copier's requests are not in the state.
std::string what_stays_of_switch(const state::Operation& operation, const state::Cluster& cluster) {
  if (!cluster.has_following()) {
    const bool has_switched = std::ranges::count(operation.steps(), "switch", &state::Step::name) != 0;
    return has_switched ? "the switch was made already, and stays." : "nothing was copied.";
  }
  if (state::follows_url(cluster)) {
    return state::is_first_copy(cluster.following())
               ? "the source is not changed, and what was copied stays."
               : "the cluster keeps following its source, deletions too, until `esaas cluster follower delete " +
                     cluster.name() + " --detach`.";
  }
  const bool is_blocked = !cluster.following().blocked().empty() && !state::has_own_blocks(cluster.following());
  return "the address stays with " + cluster.following().source() +
         (is_blocked ? "; its write block is being lifted." : ".");
}

Result<Events> cancel_beside(const state::Operation& operation, const state::Cluster& cluster, const Context& context) {
  const bool is_about_user = operation.request().has_set_user() || operation.request().has_remove_user();
  // The engine would have a user that the log does not list, and that nobody could remove.
  if (is_about_user &&
      std::ranges::count(cluster.requests(), operation.id(), &state::ElasticsearchRequest::operation) != 0) {
    return fail(ErrorCode::kConflict,
                operation.id() + " has sent its request, which may have taken effect: set or remove the user instead",
                "", "answer_is_awaited");
  }
  const Asked asked = asked_of_elasticsearch(cluster, operation);
  if (asked.unanswered != nullptr && !is_held(cluster, operation)) {
    return fail(ErrorCode::kConflict,
                operation.id() + " has sent " + line_of(*asked.unanswered) +
                    " and expects the answer shortly: try to cancel it again in a moment",
                "", "answer_is_awaited");
  }
  if (operation.request().has_copy() || operation.request().has_switch_over())
    return cancelled(operation, context, what_stays_of_switch(operation, cluster));
  if (state::close_blocks_of(cluster, operation.id()).empty()) return cancelled(operation, context, asked.told);
  if (!is_held(cluster, operation)) {
    return fail(ErrorCode::kConflict,
                operation.id() + " has blocked writes, and ends after a flush: open the indices again after that", "",
                "answer_is_awaited");
  }
  Events events;
  leave_close_blocks(cluster, operation.id(), events);
  events.push_back(
      cancelled(operation, context, asked.told + " Its write blocks are lifted when the cluster answers.").front());
  return events;
}

// ---- One that changed what is wanted ----

template <typename Items>
bool are_same_items(const Items& left, const Items& right) {
  const auto is_equal = [](const auto& one, const auto& other) {
    return one.SerializeAsString() == other.SerializeAsString();
  };
  return std::ranges::equal(left, right, is_equal);
}

void group_back(const state::Cluster& cluster, const model::NodeGroup& now, const model::NodeGroup* before,
                Events& events) {
  if (!state::is_companion(now)) {
    if (before == nullptr || before->removed()) {
      if (!now.removed()) events.push_back(group_removed(now));
      return;
    }
    change_placement(cluster, now, placement_of(*before), events);
  }
  // A companion that was added stays as a group of no nodes.
  const std::uint32_t count = before == nullptr ? 0 : before->count();
  if (before != nullptr && !same(now.resources(), before->resources())) {
    events.push_back(resized(now.name(), now.resources(), before->resources()));
  }
  if (before != nullptr && now.has_companion() && !state::is_same_definition(now, *before)) {
    events.push_back(redefined(now, *before));
  }
  if (now.count() != count || now.removed()) events.push_back(scaled(now.name(), now.count(), count));
  if (before == nullptr || are_same_items(now.settings(), before->settings())) return;
  event::NodeGroupConfigured& payload = *events.emplace_back().mutable_node_group_configured();
  payload.set_group(now.name());
  *payload.mutable_before() = now.settings();
  *payload.mutable_after() = before->settings();
}

/// The specification as it was when the operation began. Nobody else has changed it since, except for policies, which
/// have operations of their own.
Events specification_back(const state::Cluster& cluster, const model::ClusterSpec& before) {
  const model::ClusterSpec& now = cluster.spec();
  Events events;
  for (const model::NodeGroup& group : now.node_groups()) {
    group_back(cluster, group, state::find_group(before, group.name()), events);
  }
  if (!are_same_items(now.plugins(), before.plugins())) {
    event::PluginsChanged& payload = *events.emplace_back().mutable_plugins_changed();
    *payload.mutable_before() = now.plugins();
    *payload.mutable_after() = before.plugins();
  }
  if (now.keystore().SerializeAsString() != before.keystore().SerializeAsString())
    events.push_back(keystore_changed(cluster, before.keystore()));
  if (now.security() != before.security())
    events.emplace_back().mutable_security_changed()->set_enabled(before.security());
  const bool keeps_proxies = now.platform() != before.platform() || cluster.keeps_former_proxies();
  if (now.platform() != before.platform() || (now.outside() && !before.outside()))
    events.push_back(platform_changed(cluster, model::platform_of(before), keeps_proxies));
  if (before.outside() && !now.outside()) events.push_back(platform_changed(cluster, model::kOutside, keeps_proxies));
  if (now.access().SerializeAsString() != before.access().SerializeAsString()) {
    event::ProxyAccessChanged& payload = *events.emplace_back().mutable_proxy_access_changed();
    *payload.mutable_before() = now.access();
    *payload.mutable_after() = before.access();
  }
  return events;
}

Events policies_back(const state::Cluster& cluster, const model::ClusterSpec& before) {
  Events events(1);
  event::PoliciesChanged& payload = *events.front().mutable_policies_changed();
  if (cluster.spec().has_policies()) *payload.mutable_before() = cluster.spec().policies();
  if (before.has_policies()) *payload.mutable_after() = before.policies();
  return events;
}

Events suspension_back(const model::Request& request) {
  Events events(1);
  if (request.has_suspend()) {
    events.front().mutable_cluster_resumed();
  } else {
    events.front().mutable_cluster_suspended();
  }
  return events;
}

std::string told(const event::Event& event) {
  switch (event.payload_case()) {
    case event::Event::kNodeGroupScaled:
      if (event.node_group_scaled().removed())
        return "Group " + event.node_group_scaled().group() + " is removed again.";
      return "The " + model::count_of(event.node_group_scaled().group()) + " is " +
             std::to_string(event.node_group_scaled().count_after()) + " again.";
    case event::Event::kNodeGroupResized:
      if (event.node_group_resized().has_placement())
        return "The " + model::placement_of_group(event.node_group_resized().group()) + " is as it was before.";
      return "The " + model::size_of(event.node_group_resized().group()) + " is as it was before.";
    case event::Event::kNodeGroupConfigured:
      return "The settings of group " + event.node_group_configured().group() + " are as they were before.";
    case event::Event::kCompanionChanged:
      return "The " + model::definition_of(event.companion_changed().group()) + " is as it was before.";
    case event::Event::kPluginsChanged: return "The plugins are as they were before.";
    case event::Event::kProxyAccessChanged: return "Access through the proxies is as it was before.";
    case event::Event::kKeystoreChanged: return "The keystore is as it was before.";
    case event::Event::kSecurityChanged: return "Security is as it was before.";
    case event::Event::kClusterPlatformChanged:
      return "Nodes that have moved return to platform " + event.cluster_platform_changed().after() + ".";
    case event::Event::kLifecycleChanged:
    case event::Event::kPoliciesChanged: return "The policies are as they were before.";
    case event::Event::kClusterVersionChanged:
      return "The version is " + event.cluster_version_changed().after() + " again.";
    case event::Event::kClusterResumed: return "The cluster is no longer suspended: stopped nodes start again.";
    case event::Event::kClusterSuspended: return "The cluster is suspended again: started nodes stop.";
    default: return {};
  }
}

std::uint32_t members_of(const state::Cluster& cluster, const model::NodeGroup& group) {
  return static_cast<std::uint32_t>(std::ranges::count_if(
      cluster.nodes(), [&](const Node& node) { return node.group() == group.name() && !node.removing(); }));
}

/// What the nodes still have to go through; `cluster` has everything back.
std::string what_remains(const state::Cluster& cluster) {
  if (cluster.phase() != state::CLUSTER_PHASE_RUNNING) return {};
  std::vector<std::string> leaving;
  std::vector<std::string> moved;
  std::vector<std::string> resized;
  std::vector<std::string> restarting;
  std::uint32_t surplus = 0;
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    const std::uint32_t members = members_of(cluster, group);
    if (members > group.count()) surplus += members - group.count();
    const std::vector<const Node*> staying = state::reusable_nodes(cluster, group);
    for (const Node& node : cluster.nodes()) {
      if (node.group() != group.name()) continue;
      if (node.removing()) {
        if (members + staying.size() < group.count() && std::ranges::count(staying, &node) == 0)
          leaving.push_back(node.name());
      } else if (node.place().has_outdated()) {
        moved.push_back(node.name());
      } else if (!same(node.resources(), group.resources())) {
        resized.push_back(node.name());
      } else if (!state::runs_as_wanted(cluster, node)) {
        restarting.push_back(node.name());
      }
    }
  }
  std::string told = surplus == 0 ? "" : " Nodes to be removed again: " + std::to_string(surplus) + ".";
  if (!leaving.empty()) told += " Already leaving, to be replaced by new nodes: " + joined(leaving) + ".";
  if (!moved.empty()) told += " Leaving, because they do not fit it: " + joined(moved) + ".";
  if (!resized.empty()) told += " Reverted to the previous size: " + joined(resized) + ".";
  if (!restarting.empty()) told += " Restarted once more: " + joined(restarting) + ".";
  return told;
}

/// `events` take the change back; the operation ends with them.
Events taken_back(const state::FleetState& state, const state::Operation& operation, const state::Cluster& cluster,
                  const Context& context, Events events) {
  state::FleetState after;
  after.head = state.head;
  after.clusters.emplace(cluster.name(), cluster);
  std::string detail;
  for (const event::Event& event : events) {
    const std::string sentence = told(event);
    if (!sentence.empty()) detail += (detail.empty() ? "" : " ") + sentence;
    event::Event folded = event;
    folded.set_cluster(cluster.name());
    folded.set_seq(after.seq() + 1);
    state::evolve(after, folded);
  }
  detail += what_remains(after.clusters.begin()->second);
  for (event::Event& event : cancelled(operation, context, detail)) events.push_back(std::move(event));
  return events;
}

std::string running_versions(const state::Cluster& cluster) {
  std::map<std::string, int> nodes;
  for (const Node& node : cluster.nodes()) {
    if (node.task().joined() && !node.task().inputs().version().empty()) ++nodes[node.task().inputs().version()];
  }
  std::string told;
  for (const auto& [version, count] : nodes) {
    told += (told.empty() ? "" : ", ") + std::to_string(count) + (count == 1 ? " node runs " : " nodes run ") + version;
  }
  return told.empty() ? "no node runs" : told;
}

Result<Events> cancel_upgrade(const state::FleetState& state, const state::Operation& operation,
                              const state::Cluster& cluster, const Context& context) {
  if (has_changed_nothing(operation, cluster)) return cancelled(operation, context, "");
  auto back = go_back_to(cluster, operation.spec_before().version());
  if (back) return taken_back(state, operation, cluster, context, std::move(*back));
  return fail(ErrorCode::kConflict,
              operation.id() + " has changed the version, which cannot be undone (" + back.error().detail +
                  "): " + running_versions(cluster) + "; it can only continue or be paused",
              "", "no_way_back");
}

/// Its end would stop a master that may vote already.
Result<void> check_no_master_joins(const state::FleetState& state, const state::Operation& operation,
                                   const state::Cluster& cluster, Time now) {
  if (!model::may_add_masters(operation.request())) return {};
  const Node* joining = joining_master(cluster);
  if (joining == nullptr || !why_stuck(state, cluster, operation, now).empty()) return {};
  return fail(ErrorCode::kConflict,
              joining->name() + " is joining and is master-eligible: cancel " + operation.id() + " when it has joined",
              "", "joining_master_is_waited_for");
}

/// Nothing leads back from these.
std::string_view why_not_cancelled(const model::Request& request) {
  if (request.delete_().keep_s() > 0) return "undelete the cluster instead";
  if (request.has_delete_()) return "deleted data cannot be recovered";
  if (request.has_undelete()) return "delete the cluster instead";
  return "to remove the cluster, delete it; if nodes do not start, change their size, count or settings";
}

}  // namespace

Events configuration_back(const state::Cluster& cluster, const state::Operation& operation) {
  const model::Request& request = operation.request();
  const bool configures =
      request.has_configure() || request.has_install_plugin() || request.has_remove_plugin() || request.has_keystore();
  return configures && operation.has_spec_before() ? specification_back(cluster, operation.spec_before()) : Events();
}

Result<Events> cancel(const state::FleetState& state, const state::Operation& operation, const Context& context) {
  if (operation.status() == model::OPERATION_STATUS_QUEUED) return cancelled(operation, context, "");
  const model::Request& request = operation.request();
  const state::Cluster* cluster = state.find_cluster(operation.cluster());
  if (cluster == nullptr || model::is_rehearsal_only(request)) return cancelled(operation, context, "");
  if (request.has_create() || request.has_delete_() || request.has_undelete()) {
    return fail(ErrorCode::kConflict,
                operation.id() + " has begun and cannot be cancelled: " + std::string(why_not_cancelled(request)), "",
                "only_queued_operations_cancel");
  }
  if (request.has_restart()) return cancel_restart(operation, *cluster, context);
  if (request.has_upgrade()) return cancel_upgrade(state, operation, *cluster, context);
  if (request.has_suspend() || request.has_resume()) {
    return taken_back(state, operation, *cluster, context, suspension_back(request));
  }
  if (request.has_policies()) {
    return taken_back(state, operation, *cluster, context, policies_back(*cluster, operation.spec_before()));
  }
  if (request.has_lifecycle()) {
    return taken_back(state, operation, *cluster, context,
                      {lifecycle_changed(*cluster, operation.spec_before().lifecycle().rules())});
  }
  if (model::runs_alongside(request)) return cancel_beside(operation, *cluster, context);
  ESAAS_CHECK(check_no_master_joins(state, operation, *cluster, context.now));
  Events events = specification_back(*cluster, operation.spec_before());
  for (event::Event& event : cancel_restore(*cluster, request.restore_kept())) events.push_back(std::move(event));
  return taken_back(state, operation, *cluster, context, std::move(events));
}

void leave_close_blocks(const state::Cluster& cluster, std::string_view operation, Events& events) {
  for (const state::ElasticsearchRequest* block : state::close_blocks_of(cluster, operation)) {
    event::WriteBlocksLeft& left = *events.emplace_back().mutable_write_blocks_left();
    for (const auto name : std::views::split(block->subject(), ',')) left.add_indices(name.data(), name.size());
  }
}

}  // namespace esaas::command
