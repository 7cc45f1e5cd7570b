#include "tests/simulation/features/drains.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <vector>

#include "core/state/following.h"
#include "tests/simulation/elasticsearch_link.h"

namespace esaas::simulation {

using std::chrono::milliseconds;
using std::chrono::seconds;

void Drains::shape(Appetite& appetite) const { appetite.fifths_without_replicas = 3; }

void Drains::begin() {
  // A busy master notices late that a node has gone.
  installation_.elasticsearch.set_fault_detection(prng_.between(milliseconds{200}, milliseconds{1900}));
  installation_.around.elasticsearch->set_slow(prng_.chance(3, 4));
  repeat(seconds{20}, seconds{100}, [this] { drain_one(); });
  repeat(seconds{10}, seconds{60}, [this] {
    if (const state::Cluster* cluster = some_cluster()) freeze(cluster->name());
  });
}

void Drains::end() {
  installation_.around.elasticsearch->set_slow(false);
  for (const std::string& agent : installation_.mesos.agent_names()) installation_.mesos.reactivate_agent(agent);
}

void Drains::drain_one() {
  MesosSide& mesos = installation_.mesos;
  std::vector<std::string> agents = mesos.agent_names();
  std::erase_if(agents, [&](const std::string& agent) {
    return mesos.is_drained(agent) || mesos.agents_away().contains(agent) || mesos.volumes_on(agent).empty();
  });
  if (agents.empty() || !mesos.master_up()) return;
  const std::string agent = prng_.pick(agents);
  for (const auto& [volume, cluster] : mesos.volumes_on(agent)) {
    if (prng_.chance(1, 3)) freeze(cluster);
  }
  happen("agent_drained " + agent);
  mesos.drain_agent(agent);
  clock_.after(prng_.between(seconds{5}, seconds{150}), [this, agent] {
    journal_.note("reactivate " + agent);
    installation_.mesos.reactivate_agent(agent);
  });
}

/// The node that the controller asks first.
void Drains::freeze(const std::string& cluster) {
  const auto& processes = installation_.elasticsearch.processes();
  const auto first =
      std::ranges::find_if(processes, [&](const auto& entry) { return entry.second.launch.cluster == cluster; });
  if (first == processes.end()) return;
  const Duration duration = prng_.between(milliseconds{500}, seconds{8});
  happen(fmt::format("old_state {} for {}", first->first, to_text(duration)));
  installation_.around.elasticsearch->freeze(first->second, duration);
}

}  // namespace esaas::simulation
