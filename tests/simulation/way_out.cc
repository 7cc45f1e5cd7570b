#include "tests/simulation/way_out.h"

#include <algorithm>
#include <map>
#include <string>

#include "core/model/rule_ids.h"
#include "core/state/fleet_state.h"

namespace esaas::simulation {

void WayOut::help(const state::Cluster& cluster, int step) {
  journal_.note("HELP " + cluster.name() + ", step " + std::to_string(step));
  if (cluster.phase() == state::CLUSTER_PHASE_SUSPENDED) return resume(cluster);
  switch (step % 5) {
    case 0: return lift_quota(cluster);
    case 1:
      open_indices(cluster);
      accept_fewer_copies(cluster);
      correct_settings(cluster);
      return;
    case 2: return cancel(cluster);
    case 3:
      give_up_gone_nodes(cluster);
      do_without_missing_nodes(cluster);
      return lower_replicas(cluster);
    default: return keep_leaving_nodes(cluster);
  }
}

/// What waits says that it goes on then.
void WayOut::resume(const state::Cluster& cluster) {
  model::Request request;
  request.mutable_resume();
  workload_.ask(cluster.name(), std::move(request));
}

void WayOut::lift_quota(const state::Cluster& cluster) {
  workload_.ask(command::SetTenantQuota{
      .tenant = cluster.tenant(), .quota = {}, .method = "PUT", .url = "/v1/tenants/t/quota", .reason = "more room"});
}

bool WayOut::correct_settings(const state::Cluster& cluster) {
  bool is_any = false;
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    is_any |= workload_.correct(cluster.name(), group.name());
  }
  return is_any;
}

/// What is closed may keep a node from leaving.
void WayOut::open_indices(const state::Cluster& cluster) {
  ElectedCluster* led = elasticsearch_.led_cluster(cluster.name());
  if (led == nullptr) return;
  const std::map<std::string, IndexMetadata> indices = led->metadata().indices;  // each change makes new metadata
  for (const auto& [name, index] : indices) {
    if (index.closed && led->open_index(name)) journal_.note("HELP " + name + " is opened");
  }
}

/// 2.x starts a shard only with a majority of its copies, even if they never existed. The hold says what to do.
void WayOut::accept_fewer_copies(const state::Cluster& cluster) {
  ElectedCluster* led = elasticsearch_.led_cluster(cluster.name());
  const auto says_so = [](const state::Hold& hold) { return hold.why().contains("a majority of its copies"); };
  if (led == nullptr || std::ranges::none_of(cluster.holds(), says_so)) return;
  for (const std::string& name : cluster.unhealthy_indices().names()) {
    if (led->set_replicas(name, 1)) journal_.note("HELP " + name + " has one replica");
  }
}

/// Only where others wait for their copies. Their machines never return.
void WayOut::give_up_gone_nodes(const state::Cluster& cluster) {
  const auto waits_for_copies = [](const state::Hold& hold) {
    return hold.rule() == rule::kWaitsForNewestCopy ||
           (hold.rule() == rule::kWaitsForMaster && hold.why().contains("esaas cluster node-lost"));
  };
  if (std::ranges::none_of(cluster.holds(), waits_for_copies)) return;
  for (const state::Node& node : cluster.nodes()) {
    if (node.task().state() != model::TASK_STATE_GONE_BY_OPERATOR) continue;
    workload_.ask(command::DeclareLost{.agent = {}, .cluster = cluster.name(), .node = node.name(), .reason = "gone"});
  }
}

void WayOut::cancel(const state::Cluster& cluster) {
  if (cluster.active_operation().empty()) return;
  workload_.ask(command::ControlOperation{cluster.active_operation(), command::OperationVerb::kCancel});
}

void WayOut::do_without_missing_nodes(const state::Cluster& cluster) {
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    const auto joined = static_cast<std::uint32_t>(std::ranges::count_if(cluster.nodes(), [&](const auto& node) {
      return node.group() == group.name() && node.task().joined() && !node.removing();
    }));
    if (joined == 0 || joined >= group.count()) continue;
    model::Request request;
    request.mutable_scale()->set_group(group.name());
    request.mutable_scale()->set_count(joined);
    workload_.ask(cluster.name(), std::move(request));
  }
}

/// Their votes, say, may be needed until there are others.
void WayOut::keep_leaving_nodes(const state::Cluster& cluster) {
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    const auto leaving = static_cast<std::uint32_t>(std::ranges::count_if(
        cluster.nodes(), [&](const auto& node) { return node.group() == group.name() && node.removing(); }));
    if (leaving == 0) continue;
    model::Request request;
    request.mutable_scale()->set_group(group.name());
    request.mutable_scale()->set_count(group.count() + leaving);
    workload_.ask(cluster.name(), std::move(request));
  }
}

/// One node holds one copy of a shard, so the nodes that stay may be too few for all of them.
void WayOut::lower_replicas(const state::Cluster& cluster) {
  ElectedCluster* led = elasticsearch_.led_cluster(cluster.name());
  const auto staying = std::ranges::count_if(cluster.nodes(), [&](const state::Node& node) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    return state::holds_data(*group) && node.task().joined() && !node.removing();
  });
  if (led == nullptr || staying == 0) return;
  const auto most = static_cast<std::uint32_t>(staying) - 1;
  const std::map<std::string, IndexMetadata> indices = led->metadata().indices;  // each change makes new metadata
  for (const auto& [name, index] : indices) {
    if (index.replicas > most && led->set_replicas(name, most)) journal_.note("HELP " + name + " has fewer replicas");
  }
}

}  // namespace esaas::simulation
