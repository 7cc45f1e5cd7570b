#pragma once
// What the state knows of a cluster's contents: lifecycle rules, declared definitions, drills, and reads. Pure.

#include <optional>
#include <string_view>

#include "core/base/time.h"
#include "core/events/fwd.h"
#include "core/state/state.pb.h"

namespace esaas::event {
class ContentChanged;
class DocumentsRead;
class DrillChanged;
class IndicesSpared;
class LifecycleChanged;
}  // namespace esaas::event

namespace esaas::state {

/// Names of policy runs, and the purposes of their requests.
inline constexpr std::string_view kLifecycleMerge = "policy_lifecycle_merge";
inline constexpr std::string_view kLifecycleSnapshot = "policy_lifecycle_snapshot";
inline constexpr std::string_view kLifecycleDelete = "policy_lifecycle_delete";
/// The purpose of a request that takes a declared definition away.
inline constexpr std::string_view kRemoveContent = "remove_content";
/// The engine's user and role by which the controller reads documents for people.
inline constexpr char kSearchUser[] = "esaas-companion-console";

bool deletes(const model::LifecycleRule& rule);
/// Until when the lifecycle leaves the index alone, which may have passed.
std::optional<Time> spared_until(const Cluster& cluster, std::string_view index);
/// An index that takes late writes would otherwise be merged again after each.
void note_merged(Cluster& cluster, const std::string& index);
/// It is the temporary cluster of a drill.
bool is_drill_twin(const Cluster& cluster);
/// It was one until the drill ended, and is protected: an ordinary cluster.
bool is_kept_drill_twin(const Cluster& cluster);

void apply(Cluster& cluster, const event::DrillChanged& payload, const event::Event& event);
void apply(Cluster& cluster, const event::LifecycleChanged& payload, const event::Event& event);
void apply(Cluster& cluster, const event::IndicesSpared& payload, const event::Event& event);
void apply(Cluster& cluster, const event::ContentChanged& payload, const event::Event& event);
void apply(Cluster& cluster, const event::DocumentsRead& payload, const event::Event& event);

}  // namespace esaas::state
