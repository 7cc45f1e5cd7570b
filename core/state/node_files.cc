#include "core/state/node_files.h"

#include <algorithm>

#include "core/events/event.pb.h"
#include "core/model/capabilities.h"
#include "core/model/content.h"
#include "core/state/launch_inputs.h"
#include "core/state/outside.h"

namespace esaas::state {

bool has_node_files(const model::ClusterSpec& spec) {
  return spec.has_keystore() || (!spec.content().items().empty() && model::is_file(spec.content().items(0)));
}

bool has_same_keys(const model::Keystore& one, const model::Keystore& other) {
  return std::ranges::equal(one.keys(), other.keys());
}

bool can_fetch_files(const model::ClusterSpec& spec, const model::LaunchInputs& inputs) {
  if (can::kKeysInSettings.contains(spec.version()) &&
      inputs.keystore().SerializeAsString() != spec.keystore().SerializeAsString())
    return false;
  return (inputs.has_files_seq() || !has_node_files(spec)) && has_same_keys(inputs.keystore(), spec.keystore());
}

std::optional<std::string> outcome_of_reload(const Cluster& cluster) {
  if (!cluster.has_files_seq() || is_watched(cluster)) return std::string();
  const auto run = std::ranges::find(cluster.policy_runs(), kPolicyNodeFiles, &PolicyRun::policy);
  if (run == cluster.policy_runs().end() || !run->finished() || run->subject() != std::to_string(cluster.files_seq()))
    return std::nullopt;
  return run->failure();
}

std::string keystore_id(const Cluster& cluster) { return "keystore/" + std::to_string(cluster.created_seq()); }

void apply(Cluster& cluster, const event::KeystoreChanged& payload, const event::Event& event) {
  settle_inputs(cluster);
  cluster.mutable_spec()->clear_keystore();
  if (!payload.after().keys().empty()) *cluster.mutable_spec()->mutable_keystore() = payload.after();
  cluster.set_files_seq(event.seq());
  cluster.set_revision(event.seq());
}

}  // namespace esaas::state
