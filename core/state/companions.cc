#include "core/state/companions.h"

#include <algorithm>

#include "core/model/companion_kind.h"
#include "core/model/resources.h"
#include "core/state/node_facts.h"
#include "core/state/platforms.h"

namespace esaas::state {

model::NodeGroup companion_definition(const model::NodeGroup& group) {
  model::NodeGroup definition;
  *definition.mutable_companion() = group.companion();
  definition.set_preemptible(group.preemptible());
  *definition.mutable_constraints() = group.constraints();
  return definition;
}

bool is_same_definition(const model::NodeGroup& left, const model::NodeGroup& right) {
  const auto is_alike = [](const auto& one, const auto& other) {
    return one.SerializeAsString() == other.SerializeAsString();
  };
  return left.preemptible() == right.preemptible() && is_alike(left.companion(), right.companion()) &&
         std::ranges::equal(left.constraints(), right.constraints(), is_alike);
}

bool needs_replacement(const Cluster& cluster, const model::NodeGroup& group, const Node& node) {
  if (cluster.spec().outside() && !is_companion(group)) return false;  // only its owner can start one there
  if (is_elsewhere(cluster, node)) return !is_former_proxy(cluster, node) && !is_unscheduled(node);
  if (node.place().has_outdated() || !model::equal(node.resources(), group.resources())) return true;
  const model::LaunchInputs& inputs = node.task().inputs();
  return group.count() == 1 && inputs.has_definition() && is_joined(node) && !node.task().kill_intended() &&
         !is_same_definition(inputs.definition(), group);
}

std::string_view parameter_of(const model::Companion& companion, std::string_view name) {
  const auto found = std::ranges::find(companion.parameters(), name, &model::Label::key);
  return found == companion.parameters().end() ? std::string_view() : found->value();
}

bool is_paused_indexer(const model::NodeGroup& group) {
  return group.companion().kind() == model::kIndexerKind && parameter_of(group.companion(), "paused") == "yes";
}

bool should_consume(const Cluster& cluster, const model::NodeGroup& group) {
  return cluster.phase() == CLUSTER_PHASE_RUNNING && cluster.bootstrapped() && !is_paused_indexer(group);
}

bool restarts_companions(const Cluster& cluster, const model::Request& request) {
  const model::NodeGroup* group = find_group(cluster.spec(), request.restart().group());
  return group != nullptr && is_companion(*group);
}

const model::NodeGroup* companion_of(const Cluster& cluster, const model::Request& request) {
  const std::string& name = request.has_set_companion()      ? request.set_companion().name()
                            : request.has_remove_companion() ? request.remove_companion().name()
                            : request.has_scale()            ? request.scale().group()
                                                             : request.restart().group();
  const model::NodeGroup* group = find_group(cluster.spec(), name);
  return group != nullptr && group->has_companion() ? group : nullptr;
}

void note_companion_grant(Cluster& cluster, const ElasticsearchRequest& request) {
  const bool grants = request.purpose() == kGrantCompanion;
  if (!grants && request.purpose() != kRevokeCompanion) return;
  auto& subjects = *cluster.mutable_companion_grants()->mutable_subjects();
  subjects.erase(std::remove(subjects.begin(), subjects.end(), request.subject()), subjects.end());
  if (grants) *subjects.Add() = request.subject();
  if (subjects.empty()) cluster.clear_companion_grants();
}

}  // namespace esaas::state
