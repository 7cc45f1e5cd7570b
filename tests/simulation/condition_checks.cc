#include "tests/simulation/condition_checks.h"

#include <algorithm>
#include <set>

#include "reconcilers/fleet/reports/conditions.h"
#include "tests/simulation/lacks.h"

namespace esaas::simulation {

std::vector<std::string> check_conditions(const state::FleetState& state, Time now) {
  using reports::Condition;
  // A little later, when a hold that has just begun is shown.
  reports::Situation situation{.fleet = {state.seq(), std::make_shared<state::Fleet>(state.head), {}, {}},
                               .now = std::max(now, from_us(state.head.time_at_us())) + std::chrono::seconds{10}};
  for (const auto& [name, one] : state.clusters)
    situation.fleet.clusters.push_back(std::make_shared<state::Cluster>(one));
  for (const auto& [id, one] : state.operations)
    situation.fleet.operations.push_back(std::make_shared<state::Operation>(one));
  const reports::ConditionList list = reports::conditions_of(situation);
  std::vector<std::string> wrong;
  std::set<std::string> keys;
  std::set<std::string_view> stopped;
  std::set<std::string_view> named;
  for (const Condition& one : list) {
    if (!keys.insert(one.key()).second) wrong.push_back("a page could drop the condition " + one.message());
    if (one.message().empty() || one.remedy_text().empty()) wrong.push_back("a condition lacks words: " + one.key());
    if (one.stops_work()) stopped.insert(one.cluster());
    named.insert({one.operation, one.subject.name});
    const bool is_of_a_node =
        one.type == reports::ConditionType::kNodeFails || one.type == reports::ConditionType::kNodeDown;
    if (is_of_a_node && one.needs_attention() && lack_of(*state.find_cluster(one.cluster())).empty())
      wrong.push_back("a condition outlasts its cause: " + one.message());
  }
  for (const auto& [name, cluster] : state.clusters) {
    if (const std::string lack = lack_of(cluster); !lack.empty() && !stopped.contains(name))
      wrong.push_back("cluster " + name + " waits without a condition: " + lack);
  }
  for (const auto& [id, operation] : state.operations) {
    const bool is_told = named.contains(id) || (operation.status() == model::OPERATION_STATUS_RUNNING &&
                                                stopped.contains(operation.cluster()));
    if (!is_told && now - from_us(operation.started_at_us()) > std::chrono::minutes{10})
      wrong.push_back(id + " waits without a condition");
  }
  for (const model::Campaign& campaign : state.head.campaigns()) {
    if (campaign.status() == model::CAMPAIGN_STATUS_PAUSED && !named.contains(campaign.id()))
      wrong.push_back(campaign.id() + " is paused without a condition");
  }
  return wrong;
}

}  // namespace esaas::simulation
