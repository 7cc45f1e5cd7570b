#pragma once
// Platforms in the state: where a cluster shall run, and where its nodes are (decision 0057). Pure.

#include <set>
#include <string_view>

#include "core/model/platforms.h"
#include "core/state/state.pb.h"

namespace esaas::event {
class ClusterPlatformChanged;
class Event;
class PlaceAddressed;
class PlaceScheduled;
class VolumeStatusChanged;
}  // namespace esaas::event

namespace esaas::state {

/// Those on which it shall run or still has something, without its nodes outside. Borrowed of the cluster.
std::set<std::string_view> platforms_of(const Cluster& cluster);

/// It has a place that its platform's scheduler has not confirmed: no machine and no address to count on.
bool is_unscheduled(const Node& node);

/// Its place is on another platform than the one that its cluster shall run on.
bool is_elsewhere(const Cluster& cluster, const Node& node);

/// A proxy that a move has left behind for the clients that still use it. It is no member of its group.
bool is_former_proxy(const Cluster& cluster, const Node& node);

void apply(Cluster& cluster, const event::ClusterPlatformChanged& payload, const event::Event& event);
void apply(Node& node, const event::PlaceScheduled& payload, const event::Event& event);
void apply(Node& node, const event::PlaceAddressed& payload, const event::Event& event);
void apply(Node& node, const event::VolumeStatusChanged& payload, const event::Event& event);

}  // namespace esaas::state
