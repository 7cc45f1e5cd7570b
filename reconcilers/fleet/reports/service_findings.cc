#include "reconcilers/fleet/reports/service_findings.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <set>

#include "core/state/node_facts.h"
#include "reconcilers/fleet/reports/gaps.h"
#include "reconcilers/plan/requests/index_replicas.h"

namespace esaas::reports {
namespace {

using loop::AgentSetup;

/// The header Date has whole seconds, and an answer takes its time.
constexpr Duration kClockSkewMax = std::chrono::seconds{10};

struct AgentCheck {
  const char* check;
  bool (*is_wrong)(const AgentSetup&);
  const char* problem;
  const char* remedy;
};

constexpr std::array kLimitChecks{
    AgentCheck{"cpu_limit", [](const AgentSetup& agent) { return !agent.limits_cpu; },
               "Tasks can use more processor time than is billed",
               "Add cgroups/cpu to their --isolation, and set --cgroups_enable_cfs."},
    AgentCheck{"memory_limit", [](const AgentSetup& agent) { return !agent.limits_memory; },
               "Tasks can use more memory than is billed", "Add cgroups/mem to their --isolation."},
    AgentCheck{"disk_limit", [](const AgentSetup& agent) { return !agent.limits_disk; },
               "A volume can outgrow its size and fill the disk of others",
               "Offer MOUNT disks, and create clusters with --disk-type mount; or add disk/xfs to their --isolation, "
               "and set --enforce_container_disk_quota."},
};
constexpr const char* kEmbeddedLimits =
    "The embedded Mesos needs root and mesos.embedded_mesos.limits = true. Tasks then need a restart, and "
    "older volumes `esaas agent evacuate HOST` and `esaas agent return HOST`.";

constexpr AgentCheck kDockerCheck{
    "docker", [](const AgentSetup& agent) { return !agent.has_docker; },
    "The firewall needs Docker to run images, so none can start",
    "Add docker to their --containerizers before any cluster that runs images restarts; or turn the firewall off."};

constexpr std::array kAgentChecks{
    AgentCheck{"shared_disk", [](const AgentSetup& agent) { return agent.disk_can_be_filled; },
               "A sandbox, or a volume that Docker mounts, can fill the disk of others' volumes",
               "Offer MOUNT disks there, and copy the clusters to new ones that are created with --disk-type mount."},
    AgentCheck{"agent_credentials", [](const AgentSetup& agent) { return !agent.authenticates; },
               "Anyone can start a container that is not confined",
               "Set --authenticate_http_readwrite there, and add the controller's credentials to --http_credentials."},
    AgentCheck{"image_processes", [](const AgentSetup& agent) { return agent.images_share_processes; },
               "Tasks that run images can reach the processes and files of others",
               "Add namespaces/pid to their --isolation, and restart the clusters that run images."},
    AgentCheck{"clocks", [](const AgentSetup& agent) { return std::chrono::abs(agent.clock_ahead) > kClockSkewMax; },
               "The clock differs from the controller's by more than 10 s",
               "Run NTP on all machines: certificates and the times of snapshots depend on it."},
};

void check_agents(const loop::Survey& survey, const AgentCheck& check, const char* remedy,
                  std::vector<Finding>& findings) {
  std::vector<std::string> hosts;
  for (const auto& [id, agent] : survey.agents) {
    if (agent.why_unknown.empty() && check.is_wrong(agent)) hosts.push_back(agent.hostname);
  }
  std::ranges::sort(hosts);
  if (hosts.empty()) return;
  findings.push_back({check.check, "", std::string(check.problem) + " on " + reconcile::listed(hosts) + ".", remedy});
}

void add_unknown_agents(const loop::Survey& survey, std::vector<Finding>& findings) {
  std::vector<std::string> hosts;
  std::string why;
  for (const auto& [id, agent] : survey.agents) {
    if (agent.why_unknown.empty()) continue;
    if (hosts.empty()) why = agent.why_unknown;
    hosts.push_back(agent.hostname);
  }
  if (hosts.empty()) return;
  findings.push_back({"agents", "",
                      "The flags of " + reconcile::listed(hosts) + " cannot be read, so their limits are not known (" +
                          hosts.front() + ": " + why + ").",
                      "Let the controller reach the agents' port, and allow its principal view_flags there."});
}

}  // namespace

void add_mesos_findings(const Setup& setup, const loop::Survey& survey, std::vector<Finding>& findings) {
  for (const AgentCheck& check : kLimitChecks)
    check_agents(survey, check, setup.is_embedded ? kEmbeddedLimits : check.remedy, findings);
  add_unknown_agents(survey, findings);
  if (setup.is_embedded) return;
  for (const AgentCheck& check : kAgentChecks) check_agents(survey, check, check.remedy, findings);
  if (setup.isolation.firewall && setup.has_images) check_agents(survey, kDockerCheck, kDockerCheck.remedy, findings);
  if (!survey.master) {
    findings.push_back({"masters", "", "The master does not show its flags, so its set-up cannot be checked.",
                        "Allow the controller's principal view_flags in the masters' --acls."});
    return;
  }
  if (!survey.master->authenticates) {
    findings.push_back(
        {"masters", "", "The master serves frameworks or operators that have no credentials.",
         "Set --authenticate_frameworks, --authenticate_http_frameworks and --authenticate_http_readwrite."});
  }
  if (!survey.master->has_access_lists) {
    findings.push_back(
        {"access_lists", "", "The master has no access lists: any principal can destroy the volumes of ESaaS.",
         "Set --acls so that only the controller's principal may use its roles and destroy its volumes."});
  }
}

void add_task_findings(const loop::Picture& fleet, const loop::Survey& survey, std::vector<Finding>& findings) {
  std::set<std::string> unlisted;
  for (const auto& cluster : fleet.clusters) {
    std::set<std::string> restarts;
    for (const state::Node& node : cluster->nodes()) {
      if (!state::may_run(node) || model::platform_kind(node.place()).isolates_tasks) continue;
      if (!survey.agents.contains(node.place().agent_id())) unlisted.insert(node.place().hostname());
      if (!limits_that_came_later(node, survey).empty()) restarts.insert(restart_of(*cluster, node));
    }
    if (restarts.empty()) continue;
    findings.push_back({"unlimited_tasks", cluster->name(),
                        "Some of its tasks started before their agents had limits, and run without them.",
                        fmt::format("{}", fmt::join(restarts, "; "))});
  }
  if (unlisted.empty()) return;
  findings.push_back({"agents", "",
                      "When it was last asked, the master did not list " +
                          reconcile::listed(std::vector(unlisted.begin(), unlisted.end())) +
                          " as active, so the limits of the tasks there are not known.",
                      "Check those agents, and that the controller may ask the master for its agents."});
}

}  // namespace esaas::reports
