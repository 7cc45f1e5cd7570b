// What does the list of conditions cost, and does that grow with the fleet alone?
//
// Measured: finding all conditions and wording the worst 100, for clusters of three nodes that are all well, and for
// clusters that are all red, have each node down and held, and wait for a campaign (9 conditions each).
// Limit: linear, and at 20,000 clusters the 100 ms that a read of the console may take.

#include "reconcilers/fleet/reports/conditions.h"

#include <fmt/format.h>

#include <algorithm>
#include <ctime>

#include "bench/smoke.h"

namespace esaas::bench {
namespace {

reports::Situation fleet_of(std::size_t count, bool is_broken) {
  const auto head = std::make_shared<state::Fleet>();
  model::Campaign& campaign = *head->add_campaigns();
  campaign.set_requested_seq(1);
  loop::Picture fleet{0, head, {}, {}};
  for (std::size_t i = 0; i < count; ++i) {
    const auto cluster = std::make_shared<state::Cluster>();
    cluster->set_name(fmt::format("logs-{:06}", i));
    cluster->set_phase(state::CLUSTER_PHASE_RUNNING);
    cluster->set_bootstrapped(true);
    cluster->mutable_health()->set_status(is_broken ? model::HEALTH_STATUS_RED : model::HEALTH_STATUS_GREEN);
    for (const char* name : {"data-0", "data-1", "data-2"}) {
      state::Node& node = *cluster->add_nodes();
      node.set_name(name);
      node.set_ever_joined(true);
      node.mutable_task()->set_joined(!is_broken);
      if (!is_broken) continue;
      state::Hold& hold = *cluster->add_holds();
      hold.set_rule("waits_for_own_agent");
      hold.set_node(name);
    }
    if (is_broken) campaign.add_waiting()->set_name(cluster->name());
    fleet.clusters.push_back(cluster);
  }
  reports::Situation situation{.fleet = std::move(fleet), .now = Time{std::chrono::hours{1}}};
  situation.installation.emplace().has_firewall = [](const auto&...) { return true; };
  return situation;
}

void measure(std::size_t clusters, bool is_broken) {
  const reports::Situation situation = fleet_of(clusters, is_broken);
  std::vector<double> times_ms;
  std::size_t count = 0;
  std::string page;
  for (int run = 0; run < 9; ++run) {
    page.clear();
    const std::clock_t began = std::clock();
    {
      reports::ConditionList list = reports::conditions_of(situation);
      count = list.size();
      const auto end = list.begin() + std::min<std::ptrdiff_t>(100, std::ssize(list));
      std::ranges::partial_sort(list, end, reports::is_worse);
      for (const reports::Condition& one : std::span(list.begin(), end)) page += one.message() + one.remedy_text();
    }
    times_ms.push_back(1000.0 * static_cast<double>(std::clock() - began) / CLOCKS_PER_SEC);
  }
  std::ranges::sort(times_ms);
  fmt::print("{:>8} {:>10} {:>10} {:>13.1f}\n", clusters, count, page.size(), times_ms[times_ms.size() / 2]);
}

}  // namespace
}  // namespace esaas::bench

int main() {
  fmt::print("clusters conditions page bytes median CPU ms\n");
  for (const bool is_broken : {false, true}) {
    for (const std::size_t clusters : {5'000U, 10'000U, 20'000U})
      esaas::bench::measure(esaas::bench::size_of_run(clusters, clusters / 100), is_broken);
  }
}
