#include "tests/simulation/search/case.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <sstream>
#include <utility>

namespace esaas::simulation::search {
namespace {

constexpr std::array kChangeNames{"scale-out", "scale-in", "restart",   "full-restart", "upgrade", "grow",
                                  "replace",   "evacuate", "suspend",   "undelete",     "move",    "drain",
                                  "recover",   "outage",   "take-over", "rename",       "masters", "disks"};
constexpr std::array kFaultNames{"crash", "pause", "evict", "lost", "late", "stale", "controller", "cancel"};

bool is_possible(const Scenario& scenario) {
  switch (scenario.change) {
    case Change::kScaleOut: return scenario.data_nodes + (scenario.has_own_master ? 1 : 0) < 3;
    case Change::kScaleIn:
    case Change::kOutage: return scenario.data_nodes > 1;
    case Change::kDrain:
      return scenario.is_on_kubernetes ? scenario.data_nodes == 3 && !scenario.has_own_master : scenario.data_nodes > 1;
    case Change::kRecover: return scenario.data_nodes == 3 && !scenario.is_on_kubernetes && scenario.version == "2.3.3";
    case Change::kTakeOver: return !scenario.is_on_kubernetes;
    default: return true;
  }
}

bool stops_single_copies(const Scenario& scenario) {
  if (scenario.data_nodes == 1) return scenario.change == Change::kReplace;
  return scenario.change == Change::kRestart || scenario.change == Change::kGrow;
}

std::optional<Fault> parse_fault(const std::string& text) {
  std::istringstream stream(text);
  std::string kind;
  Fault fault;
  if (!(std::getline(stream, kind, '@') >> fault.step)) return std::nullopt;
  stream.ignore() >> fault.node;
  const auto found = std::ranges::find(kFaultNames, kind);
  if (found == kFaultNames.end()) return std::nullopt;
  fault.kind = static_cast<FaultKind>(found - kFaultNames.begin());
  return fault;
}

}  // namespace

std::vector<Scenario> all_scenarios() {
  constexpr std::array<std::pair<std::uint32_t, bool>, 5> kShapes{
      {{1, false}, {2, false}, {3, false}, {1, true}, {2, true}}};
  std::vector<Scenario> scenarios;
  for (std::size_t change = 0; change < kChangeNames.size(); ++change) {
    for (const auto& [data_nodes, has_own_master] : kShapes) {
      // The upgrade of 7.x starts from the oldest, so that it has somewhere to go.
      const char* seven = static_cast<Change>(change) == Change::kUpgrade ? "7.0.1" : "7.17.28";
      for (const char* version : {"2.3.3", "6.8.23", seven}) {
        for (const bool is_on_kubernetes : {false, true})
          scenarios.push_back({static_cast<Change>(change), data_nodes, has_own_master, version, is_on_kubernetes});
      }
    }
  }
  std::erase_if(scenarios, [](const Scenario& one) { return !is_possible(one); });
  for (Scenario one : std::vector(scenarios)) {
    one.writes_to_all_copies = true;
    if (one.version == "2.3.3" && !one.is_on_kubernetes && stops_single_copies(one)) scenarios.push_back(one);
  }
  for (const Change change : {Change::kRestart, Change::kGrow}) {
    scenarios.push_back({.change = change, .data_nodes = 3, .version = "2.3.3", .has_unseen_indices = true});
  }
  return scenarios;
}

std::string name_of(const Case& one) {
  const Scenario& scenario = one.scenario;
  std::string name = fmt::format(
      "{}/{}{}/{}{}{}/{}", kChangeNames.at(std::to_underlying(scenario.change)), scenario.has_own_master ? "m+" : "",
      scenario.data_nodes, scenario.version, scenario.writes_to_all_copies ? "-all" : "",
      scenario.has_unseen_indices ? "-owner" : "", scenario.is_on_kubernetes ? "kubernetes" : "mesos");
  for (const Fault& fault : one.faults) {
    name += fmt::format(",{}@{}", kFaultNames.at(std::to_underlying(fault.kind)), fault.step);
    if (!fault.node.empty()) name += ":" + fault.node;
  }
  return name;
}

std::optional<Case> parse_case(const std::string& name) {
  std::istringstream stream(name);
  std::string part;
  std::getline(stream, part, ',');
  const std::vector<Scenario> scenarios = all_scenarios();
  const auto found = std::ranges::find(scenarios, part, [](const Scenario& one) { return name_of({one}); });
  if (found == scenarios.end()) return std::nullopt;
  Case parsed{*found};
  while (std::getline(stream, part, ',')) {
    const auto fault = parse_fault(part);
    if (!fault) return std::nullopt;
    parsed.faults.push_back(*fault);
  }
  return parsed;
}

}  // namespace esaas::simulation::search
