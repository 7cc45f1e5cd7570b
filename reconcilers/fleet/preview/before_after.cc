#include "reconcilers/fleet/preview/before_after.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>
#include <set>

#include "core/model/node_memory.h"
#include "core/state/fleet_state.h"
#include "reconcilers/clusters/policies/policy_snapshots.h"
#include "reconcilers/plan/requests/index_replicas.h"

namespace esaas::reconcile {
namespace {

constexpr std::size_t kSnapshotsNamedMax = 100;

/// By the names that the API has for them.
using NamedValues = std::map<std::string_view, std::string>;

NamedValues named_values(const model::Policies& policies) {
  NamedValues values;
  values["correct"] = policies.correct() ? "true" : "false";
  if (policies.has_replicas_min()) values["replicas_min"] = std::to_string(policies.replicas_min());
  if (policies.has_shards_per_node_max())
    values["shards_per_node_max"] = std::to_string(policies.shards_per_node_max());
  if (policies.has_node_start_s()) values["node_start_s"] = std::to_string(policies.node_start_s());
  if (policies.has_node_stop_s()) values["node_stop_s"] = std::to_string(policies.node_stop_s());
  if (!policies.has_snapshots()) return values;
  const model::SnapshotSchedule& schedule = policies.snapshots();
  values["snapshots.repository"] = schedule.repository();
  values["snapshots.every_s"] = std::to_string(schedule.every_s());
  values["snapshots.keep"] = std::to_string(schedule.keep());
  if (schedule.has_drill_every_s()) values["snapshots.drill_every_s"] = std::to_string(schedule.drill_every_s());
  return values;
}

NamedValues named_values(const model::ProxyAccess& access) {
  std::set<std::string> users;
  for (const model::ProxyUser& user : access.users()) users.insert(user.name());
  NamedValues values;
  if (!users.empty()) values["access.users"] = fmt::format("{}", fmt::join(users, ", "));
  if (!access.allowed().empty()) values["access.allowed"] = fmt::format("{}", fmt::join(access.allowed(), ", "));
  return values;
}

std::vector<std::string> changed_values(const NamedValues& before, const NamedValues& after) {
  std::vector<std::string> sentences;
  for (const auto& [name, value] : before) {
    const auto next = after.find(name);
    if (next == after.end()) {
      sentences.push_back(fmt::format("{} was {} and is removed.", name, value));
    } else if (next->second != value) {
      sentences.push_back(fmt::format("{} was {} and becomes {}.", name, value, next->second));
    }
  }
  for (const auto& [name, value] : after) {
    if (!before.contains(name)) sentences.push_back(fmt::format("{} was not set and becomes {}.", name, value));
  }
  return sentences;
}

}  // namespace

std::vector<std::string> policy_changes(const model::Policies& before, const model::Policies& after) {
  std::vector<std::string> sentences = changed_values(named_values(before), named_values(after));
  if (before.has_snapshots() && !after.has_snapshots())
    sentences.emplace_back("No more snapshots are taken; the existing ones stay.");
  if (after.has_snapshots() && after.snapshots().keep() < before.snapshots().keep())
    sentences.push_back(
        fmt::format("Scheduled snapshots beyond the newest {} are deleted for good.", after.snapshots().keep()));
  if (before.node_stop_s() != after.node_stop_s())
    sentences.emplace_back("A node gets the new stop time when it next starts; none restarts for it.");
  return sentences;
}

std::string snapshots_that_go(const std::string& cluster, const model::SnapshotSchedule& schedule,
                              const Observation* seen, Time now) {
  if (seen == nullptr) return "The snapshots could not be listed, so it is not known which would be deleted.";
  std::vector<SnapshotInfo> snapshots = seen->snapshots;
  snapshots.push_back({.repository = schedule.repository(),
                       .name = scheduled_name(cluster, now + std::chrono::seconds{1}),
                       .state = "SUCCESS",
                       .reason = {}});
  std::vector<std::string> names;
  for (const SnapshotInfo* one : expired_snapshots(snapshots, cluster, schedule.repository(), schedule.keep()))
    names.push_back(one->name);
  if (names.empty()) return "The next scheduled snapshot deletes no older one.";
  return "Deleted after the next scheduled snapshot: " + listed(names, kSnapshotsNamedMax) + ".";
}

std::vector<std::string> access_changes(const model::ProxyAccess& before, const model::ProxyAccess& after) {
  return changed_values(named_values(before), named_values(after));
}

std::vector<std::string> memory_warnings(const state::Cluster* before, const model::Request& request) {
  const model::ClusterSpec& spec = before == nullptr ? request.create().spec() : before->spec();
  const std::string& version = request.has_upgrade() ? request.upgrade().version() : spec.version();
  std::vector<std::string> warnings;
  for (const model::NodeGroup& group : spec.node_groups()) {
    std::uint32_t mem_mib = request.has_create() || request.has_upgrade() ? group.resources().mem_mib() : 0;
    if (request.resize().group() == group.name()) mem_mib = request.resize().resources().mem_mib();
    if (mem_mib == 0 || group.count() == 0 || state::is_companion(group)) continue;
    std::string warning = model::memory_warning(version, group.name(), mem_mib);
    if (!warning.empty()) warnings.push_back(std::move(warning));
  }
  return warnings;
}

}  // namespace esaas::reconcile
