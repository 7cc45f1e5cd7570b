#include "reconcilers/fleet/preview/before_after.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "core/base/network.h"
#include "core/model/node_memory.h"
#include "core/state/fleet_state.h"
#include "core/state/security.h"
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
  const model::AddressOptions& address = access.address();
  if (!address.names().empty()) values["access.address.names"] = fmt::format("{}", fmt::join(address.names(), ", "));
  if (address.tls()) values["access.address.tls"] = "true";
  if (address.transport()) values["access.address.transport"] = "true";
  if (address.request_timeout_s() != 0)
    values["access.address.request_timeout_s"] = std::to_string(address.request_timeout_s());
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

bool has_nodes_of(const state::Cluster& cluster, bool (*is_kind)(const model::NodeGroup&)) {
  return std::ranges::any_of(cluster.spec().node_groups(),
                             [&](const model::NodeGroup& group) { return is_kind(group) && group.count() > 0; });
}

/// An empty list admits all.
bool admits_more(const auto& before, const auto& after, const auto& covers) {
  const auto is_new = [&](const auto& one) {
    return std::ranges::none_of(before, [&](const auto& old) { return covers(old, one); });
  };
  return !before.empty() && (after.empty() || std::ranges::any_of(after, is_new));
}

int host_bits_of(const std::string& network) {
  const std::size_t slash = network.find('/');
  return slash == std::string::npos ? 0 : (network.contains(':') ? 128 : 32) - std::stoi(network.substr(slash + 1));
}

bool covers_network(const std::string& outer, const std::string& inner) {
  const auto large = Network::parse(outer);
  return large && Network::parse(inner) && large->contains(inner.substr(0, inner.find('/'))) &&
         host_bits_of(inner) <= host_bits_of(outer);
}

}  // namespace

std::vector<std::string> policy_changes(const model::Policies& before, const model::Policies& after) {
  std::vector<std::string> sentences = changed_values(named_values(before), named_values(after));
  if (before.has_snapshots() && !after.has_snapshots())
    sentences.emplace_back("No more snapshots are taken; the existing ones stay.");
  if (after.has_snapshots() && after.snapshots().keep() < before.snapshots().keep())
    sentences.push_back(
        fmt::format("Scheduled snapshots beyond the newest {} are deleted for good.", after.snapshots().keep()));
  if (after.snapshots().has_drill_every_s() && !before.snapshots().has_drill_every_s())
    sentences.emplace_back("Each drill creates a temporary cluster of the same size, which needs room and is billed.");
  if (before.node_stop_s() != after.node_stop_s())
    sentences.emplace_back("A node gets the new stop time when it next starts; none restarts for it.");
  return sentences;
}

const model::Policies& policies_after(const model::SetPolicies& request, const state::Tenant* tenant) {
  return request.has_policies() || tenant == nullptr ? request.policies() : tenant->policies();
}

bool may_expire_more(const model::Policies& before, const model::Policies& after) {
  return after.has_snapshots() && (after.snapshots().repository() != before.snapshots().repository() ||
                                   after.snapshots().keep() < before.snapshots().keep());
}

std::string snapshots_that_go(const std::string& cluster, const model::SnapshotSchedule& schedule,
                              const Observation* seen, Time now, Impact& impact) {
  if (seen == nullptr ||
      std::ranges::count(seen->asked.snapshots, std::pair(schedule.repository(), std::string())) == 0) {
    impact.doubt_deletions();
    return "The snapshots could not be listed, so it is not known which would be deleted.";
  }
  std::vector<SnapshotInfo> snapshots = seen->snapshots;
  snapshots.push_back({.repository = schedule.repository(),
                       .name = scheduled_name(cluster, now + std::chrono::seconds{1}),
                       .state = "SUCCESS",
                       .reason = {}});
  std::vector<std::string> names;
  for (const SnapshotInfo* one : expired_snapshots(snapshots, cluster, schedule.repository(), schedule.keep()))
    names.push_back(one->name);
  for (const std::string& name : names) impact.delete_for_good("snapshot", schedule.repository() + "/" + name);
  if (names.empty()) return "The next scheduled snapshot deletes no older one.";
  return "Deleted after the next scheduled snapshot: " + listed(names, kSnapshotsNamedMax) + ".";
}

bool widens_access(const state::Cluster& before, const state::Cluster& after) {
  const auto gains = [&](const model::ClusterUser& user) {
    const model::ClusterUser* known = state::find_user(before, user.name());
    return known == nullptr || known->role() < user.role() || (user.publish() && !known->publish());
  };
  if (before.spec().security() && (!after.spec().security() || std::ranges::any_of(after.users().items(), gains)))
    return true;
  // The first proxy and Kibana are new ways in.
  if (has_nodes_of(after, state::is_kibana) && !has_nodes_of(before, state::is_kibana)) return true;
  if (!has_nodes_of(after, state::is_proxy)) return false;
  const model::ProxyAccess& old = before.spec().access();
  const model::ProxyAccess& now = after.spec().access();
  if ((now.address().transport() && !old.address().transport()) || (old.address().tls() && !now.address().tls()))
    return true;
  return !has_nodes_of(before, state::is_proxy) || admits_more(old.allowed(), now.allowed(), covers_network) ||
         admits_more(old.users(), now.users(), [](const auto& a, const auto& b) { return a.name() == b.name(); });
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
  if (const model::ScaleNodeGroup& scale = request.scale(); scale.has_add()) {
    std::string warning = model::memory_warning(version, scale.group(), scale.add().resources().mem_mib());
    if (!warning.empty()) warnings.push_back(std::move(warning));
  }
  return warnings;
}

}  // namespace esaas::reconcile
