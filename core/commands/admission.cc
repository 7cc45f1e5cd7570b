#include "core/commands/admission.h"

#include <algorithm>
#include <array>
#include <tuple>

#include "core/definition/outcome.h"
#include "core/state/companions.h"
#include "core/state/platforms.h"

namespace esaas::command {
namespace {

/// One resource of the three, wherever it is found.
struct Kind {
  const char* name;
  std::uint64_t Amounts::* amount;
  bool (model::Quantities::*is_set)() const;
  std::uint64_t (model::Quantities::*limit)() const;
};
constexpr std::array kKinds{
    Kind{"cpus_milli", &Amounts::cpus_milli, &model::Quantities::has_cpus_milli, &model::Quantities::cpus_milli},
    Kind{"mem_mib", &Amounts::mem_mib, &model::Quantities::has_mem_mib, &model::Quantities::mem_mib},
    Kind{"disk_mib", &Amounts::disk_mib, &model::Quantities::has_disk_mib, &model::Quantities::disk_mib},
};

Amounts wanted_by(const state::Cluster& cluster, const model::NodeGroup& group) {
  Amounts held;
  Amounts largest_outdated;
  bool outdated = false;
  std::uint64_t nodes = 0;
  for (const state::Node& node : cluster.nodes()) {
    if (node.group() != group.name()) continue;
    held = held + to_amounts(node.resources());
    ++nodes;
    if (!state::needs_replacement(cluster, group, node)) continue;
    outdated = true;
    largest_outdated = most_of(largest_outdated, to_amounts(node.resources()));
  }
  const Amounts steady = to_amounts(group.resources(), group.count());
  // After a move its new proxies run beside all the old ones.
  if (state::is_proxy(group) && cluster.keeps_former_proxies() && !outdated) {
    const auto is_former = [&](const state::Node& node) { return state::is_former_proxy(cluster, node); };
    const auto former = static_cast<std::uint64_t>(std::ranges::count_if(cluster.nodes(), is_former));
    return most_of(held, steady + to_amounts(group.resources(), former));
  }
  if (!outdated) return most_of(held, steady);
  // The first replacement comes beside all the old nodes, the last beside all the new ones.
  if (nodes <= group.count()) held = held + to_amounts(group.resources());
  return most_of(held, steady + largest_outdated);
}

/// A request that does not apply to the cluster now changes nothing. It is admitted again when its turn comes.
Amounts wanted_after(state::Cluster cluster, model::Request request) {
  request.clear_rehearsal();
  std::ignore = definition::imagine_success(cluster, request);
  return command::wanted_by(cluster);
}

/// A tenant's total once one cluster wants `after` instead of `before`. A resource that does not grow counts as 0: to
/// ask for less is always allowed.
Amounts grown_total(Amounts total, const Amounts& before, const Amounts& after) {
  for (const Kind& kind : kKinds) {
    const bool grows = after.*kind.amount > before.*kind.amount;
    total.*kind.amount = grows ? total.*kind.amount + after.*kind.amount - before.*kind.amount : 0;
  }
  return total;
}

const state::Tenant* tenant_with_quota(const state::FleetState& state, std::string_view name) {
  const state::Tenant* tenant = state.find_tenant(name);
  return tenant != nullptr && (tenant->has_quota() || tenant->has_quota_intended()) ? tenant : nullptr;
}

Result<void> check_limit(const state::Tenant& tenant, const Amounts& wanted) {
  const std::string excess = excess_over(binding_limit(tenant), wanted);
  if (excess.empty()) return {};
  return fail(ErrorCode::kResourceExhausted, "the quota of tenant " + tenant.name() + " would be exceeded: " + excess,
              "", "tenant_quota");
}

}  // namespace

Amounts operator+(const Amounts& left, const Amounts& right) {
  return {left.cpus_milli + right.cpus_milli, left.mem_mib + right.mem_mib, left.disk_mib + right.disk_mib};
}

Amounts to_amounts(const model::Resources& resources, std::uint64_t count) {
  return {resources.cpus_milli() * count, resources.mem_mib() * count, resources.disk_mib() * count};
}

Amounts most_of(const Amounts& left, const Amounts& right) {
  return {std::max(left.cpus_milli, right.cpus_milli), std::max(left.mem_mib, right.mem_mib),
          std::max(left.disk_mib, right.disk_mib)};
}

Amounts wanted_by(const state::Cluster& cluster) {
  Amounts sum;
  if (cluster.phase() == state::CLUSTER_PHASE_DELETING) {
    for (const state::Node& node : cluster.nodes()) sum = sum + to_amounts(node.resources());
    return sum;
  }
  for (const model::NodeGroup& group : cluster.spec().node_groups()) sum = sum + wanted_by(cluster, group);
  return cluster.has_deleted() ? Amounts{.disk_mib = sum.disk_mib} : sum;
}

Amounts wanted_by_tenant(const state::FleetState& state, std::string_view tenant) {
  Amounts sum;
  for (const state::Cluster* cluster : state.clusters_of_tenant(tenant)) sum = sum + wanted_by(*cluster);
  return sum;
}

model::Quantities binding_limit(const state::Tenant& tenant) {
  model::Quantities limit = tenant.quota().limit();
  const model::Quantities& coming = tenant.quota_intended().limit();
  if (coming.has_cpus_milli() && (!limit.has_cpus_milli() || coming.cpus_milli() < limit.cpus_milli())) {
    limit.set_cpus_milli(coming.cpus_milli());
  }
  if (coming.has_mem_mib() && (!limit.has_mem_mib() || coming.mem_mib() < limit.mem_mib())) {
    limit.set_mem_mib(coming.mem_mib());
  }
  if (coming.has_disk_mib() && (!limit.has_disk_mib() || coming.disk_mib() < limit.disk_mib())) {
    limit.set_disk_mib(coming.disk_mib());
  }
  return limit;
}

std::string excess_over(const model::Quantities& limit, const Amounts& wanted) {
  std::string text;
  for (const Kind& kind : kKinds) {
    if (!(limit.*kind.is_set)()) continue;
    const std::uint64_t most = (limit.*kind.limit)();
    const std::uint64_t amount = wanted.*kind.amount;
    if (amount <= most) continue;
    text += std::string(text.empty() ? "" : ", ") + kind.name + " by " + std::to_string(amount - most) + " (" +
            std::to_string(amount) + " wanted, the limit is " + std::to_string(most) + ")";
  }
  return text;
}

Result<void> admit(const state::FleetState& state, const state::Cluster* cluster, const model::Request& request) {
  const bool grows = request.has_create() || request.has_scale() || request.has_resize() || request.has_resume() ||
                     request.has_proxies() || request.has_install_kibana() || request.has_set_companion() ||
                     request.has_undelete() || request.has_move();
  if (!grows || (cluster == nullptr && !request.has_create())) return {};
  const std::string& name = request.has_create() ? request.create().tenant() : cluster->tenant();
  const state::Tenant* tenant = tenant_with_quota(state, name);
  if (tenant == nullptr) return {};
  Amounts wanted = wanted_by_tenant(state, name);
  if (request.has_create()) {
    for (const model::NodeGroup& group : request.create().spec().node_groups()) {
      wanted = wanted + to_amounts(group.resources(), group.count());
    }
  } else if (!request.has_resume()) {
    wanted = grown_total(wanted, wanted_by(*cluster), wanted_after(*cluster, request));
  }
  return check_limit(*tenant, wanted);
}

Result<void> admit_outcome(const state::FleetState& state, state::Cluster to_be) {
  const state::Tenant* tenant = tenant_with_quota(state, to_be.tenant());
  if (tenant == nullptr) return {};
  to_be.clear_nodes();  // those that leave or are replaced are gone by then
  const state::Cluster* cluster = state.find_cluster(to_be.name());
  const Amounts before = cluster == nullptr ? Amounts() : wanted_by(*cluster);
  return check_limit(*tenant, grown_total(wanted_by_tenant(state, to_be.tenant()), before, wanted_by(to_be)));
}

}  // namespace esaas::command
