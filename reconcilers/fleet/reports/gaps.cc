#include "reconcilers/fleet/reports/gaps.h"

#include "core/model/address.h"
#include "core/state/node_facts.h"

namespace esaas::reports {
namespace {

void add_limit_gaps(const loop::Survey& survey, const std::string& agent, Gaps& gaps) {
  const auto found = survey.agents.find(agent);
  gaps.why_unknown = found == survey.agents.end() ? "the master did not list it as active when it was last asked"
                                                  : found->second.why_unknown;
  if (!gaps.why_unknown.empty()) return;
  if (!found->second.limits_cpu) gaps.kinds.insert("cpu");
  if (!found->second.limits_memory) gaps.kinds.insert("memory");
  if (!found->second.limits_disk) gaps.kinds.insert("disk");
  if (found->second.disk_can_be_filled) gaps.kinds.insert("sandbox");
}

/// Mesos's disk isolators belong to its own containerizer.
bool escapes_quota(const model::LaunchInputs& inputs, const Gaps& gaps) {
  return inputs.containerizer() == model::CONTAINERIZER_DOCKER && gaps.kinds.contains("sandbox");
}

bool is_kept_apart(const model::LaunchInputs& inputs, const loop::Survey& survey, const std::string& agent) {
  const auto found = survey.agents.find(agent);
  return inputs.confined() && (inputs.containerizer() != model::CONTAINERIZER_MESOS || found == survey.agents.end() ||
                               !found->second.images_share_processes);
}

}  // namespace

std::set<std::string_view> limits_that_came_later(const state::Node& node, const loop::Survey& survey) {
  const auto agent = survey.agents.find(node.place().agent_id());
  if (agent == survey.agents.end()) return {};
  std::set<std::string_view> kinds;
  const state::Task& task = node.task();
  if (agent->second.beyond_cpu_limit.contains(task.task_id())) kinds.insert("cpu");
  if (agent->second.beyond_memory_limit.contains(task.task_id()) &&
      task.inputs().containerizer() != model::CONTAINERIZER_DOCKER)
    kinds.insert("memory");
  return kinds;
}

std::map<std::string, Gaps> gaps_by_agent(const loop::Picture& fleet, const loop::Survey& survey,
                                          const HasFirewall& has_firewall) {
  std::map<std::string, Gaps> by_agent;
  for (const auto& cluster : fleet.clusters) {
    for (const state::Node& node : cluster->nodes()) {
      if (!state::may_run(node) || model::platform_kind(node.place()).isolates_tasks) continue;
      const auto [entry, is_new] = by_agent.try_emplace(node.place().agent_id());
      Gaps& gaps = entry->second;
      if (is_new) add_limit_gaps(survey, entry->first, gaps);
      const model::LaunchInputs& inputs = node.task().inputs();
      gaps.kinds.merge(limits_that_came_later(node, survey));
      if (escapes_quota(inputs, gaps)) gaps.kinds.insert("disk");
      if (!is_kept_apart(inputs, survey, entry->first)) gaps.kinds.insert({"processes", "files"});
      const bool is_fenced = inputs.has_network_group() && has_firewall(model::address_of(node.place()));
      if (!is_fenced && !cluster->spec().security()) gaps.kinds.insert("network");
    }
  }
  return by_agent;
}

}  // namespace esaas::reports
