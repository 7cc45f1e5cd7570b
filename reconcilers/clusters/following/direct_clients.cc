#include "reconcilers/clusters/following/direct_clients.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "core/model/platforms.h"
#include "core/model/rule_ids.h"
#include "core/state/following.h"
#include "core/state/node_facts.h"
#include "reconcilers/engines/copy/index_names.h"

namespace esaas::reconcile {
namespace {

std::vector<const state::Cluster*> clusters_of_address(const View& view) {
  std::vector<const state::Cluster*> clusters = state::followers_of(*view.input().fleet, *view.source());
  clusters.push_back(view.source());
  return clusters;
}

/// A node's loop that fetches files, and the readiness probe of Kubernetes.
std::int64_t routines_of_nodes(const state::Cluster& cluster) {
  const auto fetches = [](const state::Node& node) { return node.task().inputs().has_files_seq(); };
  const auto is_probed = [](const state::Node& node) { return model::platform_kind(node.place()).probes_nodes; };
  return (std::ranges::any_of(cluster.nodes(), fetches) ? 1 : 0) +
         (std::ranges::any_of(cluster.nodes(), is_probed) ? 1 : 0);
}

}  // namespace

CopyOrder guard_order(const View& view, const state::Operation* operation) {
  CopyOrder order{.task = CopyTask::kGuard};
  order.guard.is_overridden =
      is_overridden(view, rule::kDirectClientsAreSeen, "") ||
      (operation != nullptr &&
       std::ranges::count(operation->overrides(), rule::kDirectClientsAreSeen, &state::RuleOverride::rule) != 0);
  order.guard.was_written_to =
      std::ranges::contains(view.cluster().following().findings(), std::string(copy::kDirectWritesAreKept));
  order.guard.routines = routines_of_nodes(view.cluster());
  for (const state::Cluster* one : clusters_of_address(view)) state::add_companion_hosts(*one, order.guard.own_hosts);
  return order;
}

bool is_used_by_companions(const View& view) {
  return std::ranges::any_of(clusters_of_address(view), [&](const state::Cluster* owner) {
    return std::ranges::any_of(owner->nodes(), [&](const state::Node& node) {
      const model::NodeGroup* group = state::find_group(owner->spec(), node.group());
      if (group == nullptr || !state::may_run(node) || state::is_out_of_sight(node)) return false;
      return (state::is_kibana(*group) ? owner->name() : node.task().inputs().upstream().cluster()) ==
             view.cluster().name();
    });
  });
}

std::string why_it_stays_blocked(const state::Cluster& former, const DirectClients& clients) {
  const std::string who = !clients.names.empty() ? fmt::format("Direct clients: {}.", fmt::join(clients.names, ", "))
                          : clients.connections > 0
                              ? fmt::format("Open connections of clients: {}.", clients.connections)
                              : "They keep no connection open.";
  const std::string if_dead =
      clients.connections > 0
          ? fmt::format(" If a connection from a dead machine stays open, restart {}.", former.name())
          : "";
  return fmt::format(
      "Clients still use the nodes of {0}, so it refuses writes and does not follow {1} yet. {2} Point them to the "
      "address, or restart them.{3}\nTo follow anyway, override this rule for: esaas cluster follower create {1} {0} "
      "--standby",
      former.name(), former.following().source(), who, if_dead);
}

}  // namespace esaas::reconcile
