#pragma once
// Adopted clusters, and the nodes that their owners run (decision 0062). Pure.

#include <string>
#include <string_view>
#include <vector>

#include "core/model/platforms.h"
#include "core/state/state.pb.h"

namespace esaas::event {
class Event;
class OutsideNodeChanged;
class OutsideNodeFound;
}  // namespace esaas::event

namespace esaas::state {

inline bool is_outside(const Node& node) { return model::platform_of(node.place()) == model::kOutside; }
bool has_outside_nodes(const Cluster& cluster);
/// Some node of its engine is one of ESaaS.
bool has_own_engine(const Cluster& cluster);

/// All of its engine is outside, and stays there.
inline bool is_watched(const Cluster& cluster) { return cluster.spec().outside() && !has_own_engine(cluster); }

/// Its `cluster.name`.
const std::string& engine_name(const Cluster& cluster);

/// Old nodes could still join: the engine was not upgraded, and has the security that it was adopted with.
bool has_way_back(const Cluster& cluster);

/// Null when there is none.
const FormerNode* find_former_node(const Cluster& cluster, std::string_view name);
/// The names of the former nodes, for as long as they must get no shards. Sorted.
std::vector<std::string> shut_out_nodes(const Cluster& cluster);
/// Some other node than those is excluded from allocation, or is about to be.
bool excludes_for_a_while(const Cluster& cluster);

void apply(Cluster& cluster, const event::OutsideNodeFound& payload, const event::Event& event);
void apply(Cluster& cluster, const event::OutsideNodeChanged& payload, const event::Event& event);

}  // namespace esaas::state
