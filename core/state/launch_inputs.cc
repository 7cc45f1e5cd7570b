#include "core/state/launch_inputs.h"

#include <algorithm>

#include "core/model/capabilities.h"
#include "core/model/upgrade_path.h"
#include "core/state/companions.h"
#include "core/state/fleet_state.h"
#include "core/state/node_facts.h"
#include "core/state/node_files.h"
#include "core/state/outside.h"
#include "core/state/security.h"

namespace esaas::state {
namespace {

/// Without a copy: what is compared for every node in every pass.
struct Wanted {
  const std::string& version;
  const google::protobuf::RepeatedPtrField<model::Setting>& settings;
  const google::protobuf::RepeatedPtrField<model::Plugin>& plugins;
  std::uint64_t restart_seq;
  const model::NodeGroup& group;
};

Wanted wanted_of(const Cluster& cluster, const Node& node) {
  const auto& groups = cluster.spec().node_groups();
  const auto found = std::ranges::find(groups, node.group(), &model::NodeGroup::name);
  const bool is_known = found != groups.end();
  const model::NodeGroup& group = is_known ? *found : model::NodeGroup::default_instance();
  const auto index = static_cast<int>(found - groups.begin());
  const bool is_own = is_companion(group);
  const auto& nothing = model::ClusterSpec::default_instance();
  const std::uint64_t group_seq = is_known && index < cluster.restart_seqs_size() ? cluster.restart_seqs(index) : 0;
  return {.version = is_own ? group.version() : cluster.spec().version(),
          .settings = group.settings(),
          .plugins = is_own ? nothing.plugins() : cluster.spec().plugins(),
          .restart_seq = std::max(group_seq, node.restart_seq()),
          .group = group};
}

bool equal(const model::Setting& a, const model::Setting& b) { return a.key() == b.key() && a.value() == b.value(); }

bool equal(const model::Plugin& a, const model::Plugin& b) {
  return a.name() == b.name() && a.uri() == b.uri() && a.sha256() == b.sha256();
}

bool needs_newer_proxy(const model::ClusterSpec& spec) {
  const auto runs_kibana = [](const model::NodeGroup& group) { return is_kibana(group) && group.count() > 0; };
  return spec.access().has_limits() || (spec.security() && std::ranges::any_of(spec.node_groups(), runs_kibana));
}

/// Such a proxy also defers bulk requests. An older one would pass a switch's refused items to shippers that drop them.
bool needs_gateway_proxy(const Cluster& cluster) {
  return cluster.spec().access().has_address() || cluster.defers_bulks();
}

constexpr auto kEqual = [](const auto& a, const auto& b) { return equal(a, b); };

}  // namespace

model::LaunchInputs wanted_inputs(const Cluster& cluster, const Node& node) {
  const Wanted wanted = wanted_of(cluster, node);
  model::LaunchInputs inputs;
  inputs.set_version(wanted.version);
  *inputs.mutable_settings() = wanted.settings;
  *inputs.mutable_plugins() = wanted.plugins;
  inputs.set_restart_seq(wanted.restart_seq);
  if (cluster.spec().security()) inputs.set_secure(true);
  if (cluster.has_authority_steps()) inputs.set_authority_steps(cluster.authority_steps());
  if (is_proxy(wanted.group) && needs_newer_proxy(cluster.spec())) inputs.set_can_limit(true);
  if (is_proxy(wanted.group) && needs_gateway_proxy(cluster)) inputs.set_serves_gateways(true);
  if (!is_companion(wanted.group) && has_node_files(cluster.spec())) {
    inputs.set_files_seq(cluster.files_seq());
    if (can::kRefuseLegacyTemplates.contains(wanted.version)) inputs.set_reads_component_parcels(true);
    if (cluster.spec().has_keystore()) *inputs.mutable_keystore() = cluster.spec().keystore();
  }
  if (wanted.group.has_companion()) *inputs.mutable_definition() = companion_definition(wanted.group);
  return inputs;
}

bool runs_as_wanted(const Cluster& cluster, const Node& node) {
  if (!node.has_task() || !node.task().has_inputs() || is_outside(node)) return true;
  if (node.readdressed_seq() > node.task().launch_seq()) return false;
  const Wanted wanted = wanted_of(cluster, node);
  const model::LaunchInputs& inputs = node.task().inputs();
  if (wanted.group.has_companion() && !is_same_definition(inputs.definition(), wanted.group)) return false;
  if (is_proxy(wanted.group) && needs_newer_proxy(cluster.spec()) && !inputs.can_limit()) return false;
  if (is_proxy(wanted.group) && needs_gateway_proxy(cluster) && !inputs.serves_gateways()) return false;
  if (!is_companion(wanted.group) && !can_fetch_files(cluster.spec(), inputs)) return false;
  return inputs.version() == wanted.version && inputs.restart_seq() == wanted.restart_seq &&
         inputs.secure() == cluster.spec().security() &&
         std::ranges::equal(inputs.settings(), wanted.settings, kEqual) &&
         std::ranges::equal(inputs.plugins(), wanted.plugins, kEqual);
}

const std::string& running_version(const Cluster& cluster, const Node& node) {
  return node.task().has_inputs() ? node.task().inputs().version() : cluster.spec().version();
}

bool has_unsafe_shutdown(const Cluster& cluster, const Node& node) {
  if (is_outside(node)) return false;
  const model::NodeGroup* group = find_group(cluster.spec(), node.group());
  if (group == nullptr || !holds_data(*group) || !may_run(node) || node.task().inputs().ignores_sigterm()) return false;
  const std::string& version = running_version(cluster, node);
  return can::kLoseWritesInShutdown.contains(version) && !can::kPromoteStaleCopies.contains(version);
}

bool needs_full_restart(const Cluster& cluster, const Node& node) {
  if (is_outside(node)) return false;
  const std::string& runs = running_version(cluster, node);
  const std::string& wanted = cluster.spec().version();
  return runs_secured(cluster, node) != cluster.spec().security() ||
         (runs != wanted && model::upgrade_path(runs, wanted).kind == model::UpgradeKind::kFullRestart);
}

std::string oldest_version(const Cluster& cluster) {
  std::string oldest = cluster.spec().version();
  for (const Node& node : cluster.nodes()) {
    const model::NodeGroup* group = find_group(cluster.spec(), node.group());
    if (node.task().state() != model::TASK_STATE_RUNNING || (group != nullptr && is_companion(*group))) continue;
    const std::string& version = running_version(cluster, node);
    if (model::is_older(version, oldest)) oldest = version;
  }
  return oldest;
}

void settle_inputs(Cluster& cluster) {
  for (Node& node : *cluster.mutable_nodes()) {
    if (node.has_task() && !node.task().has_inputs()) {
      *node.mutable_task()->mutable_inputs() = wanted_inputs(cluster, node);
    }
  }
}

void note_version_joined(Cluster& cluster, const Node& node) {
  const model::NodeGroup* group = find_group(cluster.spec(), node.group());
  if (group == nullptr || is_companion(*group)) return;
  const std::string& runs = node.task().has_inputs() ? node.task().inputs().version() : cluster.spec().version();
  const auto known = model::parse_engine(cluster.version_joined());
  if (!known || model::parse_engine(runs) > known) cluster.set_version_joined(runs);
}

void withdraw_restarts(Cluster& cluster, std::uint64_t since_seq) {
  for (Node& node : *cluster.mutable_nodes()) {
    if (!node.has_task() || !node.task().has_inputs()) continue;
    const std::uint64_t asked = wanted_of(cluster, node).restart_seq;
    if (asked > since_seq) node.mutable_task()->mutable_inputs()->set_restart_seq(asked);
  }
}

}  // namespace esaas::state
