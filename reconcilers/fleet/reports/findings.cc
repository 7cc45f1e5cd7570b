#include "reconcilers/fleet/reports/findings.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <set>

#include "core/commands/validate_settings.h"
#include "core/model/address.h"
#include "core/model/capabilities.h"
#include "core/model/platforms.h"
#include "core/state/addresses.h"
#include "core/state/fleet_state.h"
#include "core/state/following.h"
#include "core/state/node_facts.h"

namespace esaas::reports {
namespace {

Finding confinement_is_off(const Setup& setup) {
  return {"confinement", "", "Tasks are not confined: a tenant's plugin can read and change the data of other tenants.",
          setup.lacks_confinement
              ? "Install bubblewrap, allow user namespaces on this machine, and restart the controller."
              : "Install bubblewrap on the agents, set isolation.confine = true, and restart the controller."};
}

void add_unconfined(const state::Cluster& cluster, bool has_firewall, std::vector<Finding>& findings) {
  std::set<std::string> restarts;
  for (const state::Node& node : cluster.nodes()) {
    const model::LaunchInputs& inputs = node.task().inputs();
    if (model::platform_kind(node.place()).isolates_tasks) continue;
    if (!state::may_run(node) || (has_firewall ? inputs.has_network_group() : inputs.confined())) continue;
    restarts.insert(restart_of(cluster, node));
  }
  if (!restarts.empty()) {
    findings.push_back(
        {"unconfined_tasks", cluster.name(),
         has_firewall
             ? "Some of its tasks started before the firewall, and can reach other tenants' nodes."
             : "Some of its tasks started before confinement, and can reach other tenants' files and processes.",
         fmt::format("{}", fmt::join(restarts, "; "))});
  }
}

void add_silent_firewalls(const loop::Picture& fleet, const std::function<bool(const std::string&)>& has_firewall,
                          std::vector<Finding>& findings) {
  std::set<std::string> addresses;
  for (const auto& cluster : fleet.clusters) {
    for (const state::Node& node : cluster->nodes()) {
      if (state::may_run(node) && !model::platform_kind(node.place()).isolates_tasks)
        addresses.insert(model::address_of(node.place()));
    }
  }
  for (const std::string& address : addresses) {
    if (has_firewall(address)) continue;
    findings.push_back({"firewall", "",
                        "The agent at " + address + " has not had its firewall rules in force in the last 10 s.",
                        "Run there, as root: esaas agent firewall --address " + address +
                            " --admit CONTROLLERS_NETWORK --ports MESOS_PORTS"});
  }
}

void add_refused_settings(const state::Cluster& cluster, std::vector<Finding>& findings) {
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    for (const model::Setting& setting : group.settings()) {
      command::Settings one;
      *one.Add() = setting;
      if (command::validate_node_settings(one, "settings", false)) continue;
      findings.push_back(
          {"refused_setting", cluster.name(),
           fmt::format("Group {} still runs with the setting {}, which is no longer accepted.", group.name(),
                       setting.key()),
           fmt::format("esaas cluster configure {} --group {} {}=", cluster.name(), group.name(), setting.key())});
    }
  }
}

void add_open_door(const Setup& setup, const state::Cluster& cluster, std::vector<Finding>& findings) {
  if (cluster.spec().security() || state::is_released(cluster) || cluster.has_deleted()) return;
  if (model::platform_kind(cluster.spec()).isolates_tasks) {
    return findings.push_back(
        {"cluster_security", cluster.name(), "Only network policies keep other tenants from its nodes.",
         setup.secured.contains(cluster.spec().version())
             ? fmt::format("esaas cluster security {0} on --confirm {0}", cluster.name())
             : "Check that the network plugin enforces them, and give the proxies users or allowed networks."});
  }
  findings.push_back({"cluster_security", cluster.name(),
                      "Its nodes answer anyone who reaches them, including the tasks of other tenants.",
                      setup.secured.contains(cluster.spec().version())
                          ? fmt::format("esaas cluster security {0} on --confirm {0}", cluster.name())
                      : can::kSecurity.contains(cluster.spec().version())
                          ? "If its build has a security module, set security = true in its entry of the catalogue; "
                            "otherwise set up the firewall."
                          : "Set up the firewall (isolation.firewall), or copy it to an engine with security."});
}

void add_unserved_address(const state::Cluster& cluster, std::vector<Finding>& findings) {
  const auto proxies = state::current_proxies(cluster);
  if (proxies.empty() || cluster.phase() != state::CLUSTER_PHASE_RUNNING || !state::wants_proxies(cluster)) return;
  if (state::own_address(cluster) == nullptr) {
    findings.push_back({"address", cluster.name(), "It has no address, because every port of the gateways is taken.",
                        "Raise gateway.last_port, and restart the controller."});
  }
  for (const state::Node* proxy : proxies) {
    if (proxy->task().inputs().serves_gateways()) continue;
    return findings.push_back({"address", cluster.name(),
                               "The gateways cannot use proxies that an older version started.",
                               restart_of(cluster, *proxy)});
  }
}

}  // namespace

std::string restart_of(const state::Cluster& cluster, const state::Node& node) {
  const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
  const bool is_named = group != nullptr && state::is_companion(*group);
  return "esaas cluster restart " + cluster.name() + (is_named ? " --group " + node.group() : "");
}

void add_setup_findings(const Setup& setup, const loop::Picture& fleet, bool has_mesos,
                        const std::function<bool(const std::string&)>& has_firewall, std::vector<Finding>& findings) {
  if (has_mesos && !setup.isolation.confines(*fleet.head)) findings.push_back(confinement_is_off(setup));
  if (setup.isolation.firewall) add_silent_firewalls(fleet, has_firewall, findings);
  findings.insert(findings.end(), setup.findings.begin(), setup.findings.end());
}

void add_platform_findings(const loop::ControllerStatus& status, std::vector<Finding>& findings) {
  for (const loop::PlatformState& platform : status.platforms) {
    if (platform.refusals == nullptr) continue;
    for (const std::string& refusal : *platform.refusals) {
      findings.push_back(
          {"platform_refuses", "", refusal,
           "Correct the platform or the configuration before a node has to start, and run esaas doctor again."});
    }
  }
}

void add_cluster_findings(const Setup& setup, const loop::Picture& fleet, std::vector<Finding>& findings) {
  const bool confines = setup.isolation.confines(*fleet.head);
  for (const auto& cluster : fleet.clusters) {
    if (confines) add_unconfined(*cluster, setup.isolation.firewall, findings);
    add_refused_settings(*cluster, findings);
    if (setup.has_gateways) add_unserved_address(*cluster, findings);
    if (!setup.isolation.firewall || model::platform_kind(cluster->spec()).isolates_tasks)
      add_open_door(setup, *cluster, findings);
  }
}

}  // namespace esaas::reports
