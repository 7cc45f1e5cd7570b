#pragma once
// FleetState: all that decisions need, as a fold of the log. Owned by the controller's thread; not thread-safe. Copies
// of single clusters are what other threads read (reconcilers/loop/published_state.h).

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/time.h"
#include "core/events/fwd.h"
#include "core/state/state.pb.h"

namespace esaas::state {

struct FleetState {
  Fleet head;
  std::map<std::string, Cluster, std::less<>> clusters;      ///< by name; the deleted are gone
  std::map<std::string, Operation, std::less<>> operations;  ///< by id; queued and running ones only
  /// An index of `clusters`, kept by `evolve` and `decode_fleet`. It is not encoded.
  std::map<std::string, std::set<std::string>, std::less<>> cluster_names_by_tenant{};

  /// The last event folded; 0 before any.
  [[nodiscard]] std::uint64_t seq() const { return head.seq(); }
  [[nodiscard]] const Cluster* find_cluster(std::string_view name) const;
  [[nodiscard]] const Operation* find_operation(std::string_view id) const;
  [[nodiscard]] const Tenant* find_tenant(std::string_view name) const;
  [[nodiscard]] const Token* find_token(std::string_view token_id) const;
  /// One that was deleted and whose last month is not closed.
  [[nodiscard]] const FormerTenant* find_former_tenant(std::string_view name) const;
  /// In the order of their names.
  [[nodiscard]] std::vector<const Cluster*> clusters_of_tenant(std::string_view tenant) const;
};

/// The operations that run beside the cluster's active one, in the order of their start.
std::vector<const Operation*> side_operations_of(const FleetState& state, const Cluster& cluster);

/// Null: the agent is not being made safe to stop.
const Evacuation* find_downtime(const Fleet& head, std::string_view agent_id);
/// The same, unless it is only for other places on that agent.
const Evacuation* find_downtime(const Fleet& head, const model::Place& place);

/// The node with this name, also one of a rehearsal, or null.
const Node* find_node(const Cluster& cluster, std::string_view name);
Node* find_node(Cluster& cluster, std::string_view name);
/// The node whose latest task has this id, or null.
const Node* find_node_by_task(const Cluster& cluster, std::string_view task_id);
/// The group with this name, or null.
const model::NodeGroup* find_group(const model::ClusterSpec& spec, std::string_view name);
/// True when nodes of the group may be elected master (or hold data).
bool is_master_eligible(const model::NodeGroup& group);
bool holds_data(const model::NodeGroup& group);
/// "hot", "warm" or "cold"; empty for a group without a data tier.
std::string_view tier_of(const model::NodeGroup& group);
/// True when the group's nodes are no Elasticsearch: proxies, Kibana, or a companion of any other kind.
bool is_companion(const model::NodeGroup& group);
bool is_proxy(const model::NodeGroup& group);
bool is_kibana(const model::NodeGroup& group);

/// Applies one event. Total and pure: it never refuses, and takes time only from the event. Events about what is no
/// longer there (a late status of an old task) change nothing but the head. Precondition: event.seq() == seq() + 1.
void evolve(FleetState& state, const event::Event& event);

/// The state's bytes: equal states give equal bytes (for one version of the state schema).
std::string encode(const FleetState& state);
/// kDataLoss when the bytes are not what `encode` writes.
Result<FleetState> decode_fleet(std::string_view bytes);

}  // namespace esaas::state
