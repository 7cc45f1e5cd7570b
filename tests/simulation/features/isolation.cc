#include "tests/simulation/features/isolation.h"

#include <fmt/format.h>

#include <utility>

#include "core/state/node_facts.h"
#include "tests/simulation/confined_launch.h"

namespace esaas::simulation {

using std::chrono::seconds;

Isolation::Isolation(const Installation& installation, test::Prng prng) : Feature(installation, prng) {
  installation.around.isolation = {.confine = prng_.chance(1, 4)};
}

void Isolation::begin() {
  repeat(seconds{40}, seconds{150}, [this] { tighten(); });
  repeat(seconds{20}, seconds{90}, [this] { restart_one(); });
  repeat(seconds{5}, seconds{20}, [this] { replace_tenant(); });
}

void Isolation::tighten() {
  state::Isolation& configured = *installation_.around.isolation;
  if (configured.firewall) return;
  configured.firewall = std::exchange(configured.confine, true) == true;
  happen(configured.firewall ? "firewall_on" : "confinement_on");
  installation_.process.crash("another configuration", seconds{1});
}

void Isolation::restart_one() {
  const state::Cluster* cluster = some_cluster();
  if (cluster == nullptr || in_force_.confine != true) return;
  model::Request request;
  request.mutable_restart();
  installation_.workload.ask(cluster->name(), std::move(request));
}

/// One step of it. The workload goes on making clusters for the tenant, so it may take several attempts.
void Isolation::replace_tenant() {
  Workload& workload = installation_.workload;
  const auto& tenants = fleet().head.tenants();
  if (leaving_.empty()) {
    if (tenants.empty() || !prng_.chance(1, 8)) return;
    leaving_ = tenants[static_cast<int>(prng_.below(static_cast<std::uint64_t>(tenants.size())))].name();
  }
  const state::Tenant* tenant = fleet().find_tenant(leaving_);
  if (tenant == nullptr) {
    happen("name_reused " + leaving_);
    workload.ask(command::CreateTenant{std::exchange(leaving_, {})});
    return;
  }
  for (const state::Cluster* cluster : fleet().clusters_of_tenant(leaving_)) {
    model::Request request;
    request.mutable_delete_()->set_confirm(cluster->name());
    workload.ask(cluster->name(), std::move(request));
  }
  if (tenant->quota().ByteSizeLong() != 0)
    workload.ask(command::SetTenantQuota{.tenant = leaving_, .quota = {}, .method = "PUT", .url = "/", .reason = ""});
  if (fleet().clusters_of_tenant(leaving_).empty())
    workload.ask(command::DeleteTenant{.name = leaving_, .method = "DELETE", .url = "/", .reason = ""});
}

void Isolation::check(const event::Event& event) {
  if (event.has_controller_started()) in_force_ = *installation_.around.isolation;
  const state::Cluster* cluster = fleet().find_cluster(event.cluster());
  if (cluster == nullptr) return;
  if (event.has_task_launch_intended()) check_launch(*cluster, event.task_launch_intended());
  if (event.has_rehearsal_intended()) check_launch(*cluster, event.rehearsal_intended().launch());
  const model::Request& request = event.operation_requested().request();
  if (request.has_restart() && request.restart().ByteSizeLong() == 0 && in_force_.confine == true)
    restarts_.insert(event.operation_requested().id());
  const event::OperationFinished& finished = event.operation_finished();
  if (restarts_.contains(finished.id()) && finished.status() == model::OPERATION_STATUS_SUCCEEDED)
    check_restarted(*cluster);
}

void Isolation::check_launch(const state::Cluster& cluster, const event::TaskLaunchIntended& launch) {
  if (launch.launch().in_pod()) return;  // its Pod confines it
  const auto confined = parse_confined_launch(launch.launch().command());
  const auto wrong = [&](std::string_view what) {
    journal_.violate(fmt::format("task {} {}", launch.task_id(), what));
  };
  if (confined.has_value() != in_force_.confine || confined.has_value() != launch.inputs().confined())
    return wrong("is not confined as the configuration or the log says");
  if (!confined) return;
  ++counts_["confined_launch"];
  if ((confined->network_group != 0) != in_force_.firewall) wrong("does not fit the firewall's setting");
  if (confined->network_group != 0 &&
      group_owners_.try_emplace(confined->network_group, cluster.created_seq()).first->second != cluster.created_seq())
    wrong("has the group of another cluster");
  const std::uint64_t tenant = fleet().find_tenant(cluster.tenant())->created_seq();
  if (!confined->snapshots.empty() && folder_owners_.try_emplace(confined->snapshots, tenant).first->second != tenant)
    wrong("mounts the snapshots of another tenant: " + confined->snapshots);
}

void Isolation::check_restarted(const state::Cluster& cluster) {
  ++counts_["restarted_into_confinement"];
  for (const state::Node& node : cluster.nodes()) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    if (group == nullptr || state::is_companion(*group) || !state::may_run(node)) continue;
    if (!node.task().inputs().confined())
      journal_.violate("a restart has left " + node.task().task_id() + " unconfined");
  }
}

}  // namespace esaas::simulation
