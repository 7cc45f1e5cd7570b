#include "reconcilers/kubernetes/manifests/affinity.h"

#include <algorithm>
#include <boost/json/array.hpp>

#include "core/base/contains.h"
#include "core/model/constraint_pattern.h"
#include "core/model/constraint_rules.h"
#include "core/state/fleet_state.h"
#include "core/state/node_facts.h"
#include "core/state/platforms.h"
#include "reconcilers/kubernetes/manifests/place.h"

namespace esaas::kubernetes {
namespace {

namespace json = boost::json;
using state::Node;

std::string label_for(const std::string& attribute) {
  if (attribute == "hostname" || attribute == "@hostname") return kHostnameLabel;
  if (attribute == "@zone") return kZoneLabel;
  return attribute == "@region" ? kRegionLabel : attribute;
}

json::object requirement(std::string_view key, const char* how, json::array values) {
  return {{"key", key}, {"operator", how}, {"values", std::move(values)}};
}

json::object term_for(const std::string& machine) {
  return {{"matchFields", json::array{requirement("metadata.name", "In", json::array{machine})}}};
}

/// A machine has to meet one of the terms.
json::object required_of_machines(json::array terms) {
  return {{"requiredDuringSchedulingIgnoredDuringExecution", json::object{{"nodeSelectorTerms", std::move(terms)}}}};
}

/// The judgement of one node's constraints.
class Constraints {
 public:
  Constraints(const Owner& owner, const Node& node, const Store<Machine>& machines)
      : owner_(owner), node_(node), machines_(machines) {}

  /// Precondition: `rule` is the constraint's.
  [[nodiscard]] Result<json::object> judge(const model::Constraint& constraint,
                                           const model::ConstraintRule& rule) const {
    const std::string label = label_for(constraint.attribute());
    const re2::RE2 pattern(constraint.value(), model::constraint_pattern_options());
    model::ConstraintSubject subject{constraint, &pattern, model::number_of(constraint), {}, 0, 0, {}};
    std::map<std::string_view, std::uint32_t> residents;
    for (const auto& [key, machine] : machines_.all()) {
      const auto value = machine.labels.find(label);
      if (value != machine.labels.end() && is_eligible(owner_.options, machine)) residents.try_emplace(value->second);
    }
    for (const Node& other : owner_.cluster.nodes()) {
      const Machine* machine = counts(other) ? machines_.find({}, other.place().hostname()) : nullptr;
      if (machine == nullptr || !machine->labels.contains(label)) continue;
      ++residents[machine->labels.at(label)];
      if (!subject.of_the_first && !other.place().has_outdated()) subject.of_the_first = machine->labels.at(label);
    }
    if (!residents.empty())
      subject.least = std::ranges::min_element(residents, {}, [](const auto& one) { return one.second; })->second;
    const bool needs_label = !rule.allows(subject);
    json::array values;
    for (const auto& [value, count] : residents) {
      subject.value = value;
      subject.here = count;
      if (rule.allows(subject) == needs_label) values.emplace_back(value);
    }
    if (!values.empty()) return requirement(label, needs_label ? "In" : "NotIn", std::move(values));
    if (!needs_label) return json::object();
    return fail(ErrorCode::kUnavailable, "No machine has a label " + label + " that the group's constraints allow.");
  }

  /// Constraints that count nodes hold only if these are placed one after another.
  [[nodiscard]] const Node* find_earlier() const {
    for (const Node& other : owner_.cluster.nodes()) {
      if (&other == &node_) break;
      if (is_peer(other) && other.place_status() == state::PLACE_STATUS_INTENDED) return &other;
    }
    return nullptr;
  }

 private:
  [[nodiscard]] bool is_peer(const Node& other) const {
    return &other != &node_ && other.group() == node_.group() &&
           model::platform_of(other.place()) == owner_.options.name;
  }

  [[nodiscard]] bool counts(const Node& other) const {
    return is_peer(other) && !state::is_unscheduled(other) && other.name() != node_.replaces() &&
           other.replaces() != node_.name();
  }

  const Owner& owner_;
  const Node& node_;
  const Store<Machine>& machines_;
};

Result<json::array> label_requirements(const Owner& owner, const Node& node, const Store<Machine>& machines) {
  json::array requirements;
  // The engine is told its zone at its launch, and has its copies spread by that.
  if (has_volume(owner.cluster, node) && !node.place().zone().empty())
    requirements.push_back(requirement(kZoneLabel, "In", json::array{node.place().zone()}));
  const model::NodeGroup* group = state::find_group(owner.cluster.spec(), node.group());
  if (group == nullptr || node.has_kept_volume()) return requirements;
  const Constraints constraints(owner, node, machines);
  for (const model::Constraint& constraint : group->constraints()) {
    const model::ConstraintRule* rule = model::rule_of(constraint.operator_());
    if (rule == nullptr || (rule->depends_on_nodes && state::is_transient(node))) continue;
    const Node* earlier = rule->depends_on_nodes && state::is_unscheduled(node) ? constraints.find_earlier() : nullptr;
    if (earlier != nullptr)
      return fail(ErrorCode::kUnavailable, "Its constraints depend on where " + earlier->name() + " is placed.");
    ESAAS_TRY(json::object one, constraints.judge(constraint, *rule));
    if (!one.empty()) requirements.push_back(std::move(one));
  }
  return requirements;
}

/// Anti-affinity sees only Pods, and a node has none while it restarts. Its volume or its zone may allow no other
/// machine.
json::array machines_to_avoid(const Owner& owner, const Node& node, const state::Fleet& head) {
  std::set<std::string_view> names;
  for (const Node& other : owner.cluster.nodes()) {
    if (!state::is_unscheduled(other) && model::platform_of(other.place()) == owner.options.name &&
        keep_apart(owner.cluster, node, other))
      names.insert(other.place().hostname());
  }
  for (const state::Evacuation& one : head.evacuations()) {
    // The scheduler sees a cordon itself, and its end too.
    if (model::platform_of_agent(one.agent_id()) == owner.options.name &&
        one.cause() != model::EVACUATION_CAUSE_CORDONED)
      names.insert(one.hostname());
  }
  json::array requirements;
  for (const std::string_view name : names)
    requirements.push_back(requirement("metadata.name", "NotIn", json::array{name}));
  return requirements;
}

/// As on Mesos, a node may stay where it is even if its constraints would no longer put it there.
Result<json::object> machine_affinity(const Owner& owner, const Node& node, const state::Fleet& head,
                                      const Store<Machine>& machines) {
  const std::string& own = node.place().hostname();
  const json::array avoided = machines_to_avoid(owner, node, head);
  const bool may_stay =
      state::is_reserved(node) &&
      std::ranges::count(avoided, json::value(requirement("metadata.name", "NotIn", json::array{own}))) == 0;
  const Result<json::array> labels = label_requirements(owner, node, machines);
  if (!labels && !may_stay) return std::unexpected(labels.error());
  json::object anywhere;
  if (labels && !labels->empty()) anywhere["matchExpressions"] = *labels;
  if (labels && !avoided.empty()) anywhere["matchFields"] = avoided;
  json::array terms;
  if (!anywhere.empty()) terms.push_back(std::move(anywhere));
  if (may_stay && (!labels || !terms.empty())) terms.push_back(term_for(own));
  json::object wishes = terms.empty() ? json::object() : required_of_machines(std::move(terms));
  if (may_stay)
    wishes["preferredDuringSchedulingIgnoredDuringExecution"] =
        json::array{json::object{{"weight", 100}, {"preference", term_for(own)}}};
  return wishes;
}

json::object anti_affinity(const Owner& owner, const Node& node) {
  const std::string_view program = program_of(owner.cluster, node);
  json::array alike = program == "engine" ? json::array{"engine"} : json::array{"proxy", "kibana"};
  json::object labels{{kClusterLabel, owner.cluster.name()}};
  if (program == "companion") {
    alike = json::array{"companion"};
    labels[kGroupLabel] = node.group();
  }
  // A scheduler whose watch was broken can keep a deleted placeholder in its cache until it is restarted.
  const json::array expressions{requirement(kProgramLabel, "In", std::move(alike)),
                                requirement(kNodeLabel, "NotIn", json::array{object_name(node.place().volume_id())})};
  const json::object selector{{"matchLabels", std::move(labels)}, {"matchExpressions", expressions}};
  const json::object term{{"topologyKey", kHostnameLabel}, {"labelSelector", selector}};
  if (program != "companion") return {{"requiredDuringSchedulingIgnoredDuringExecution", json::array{term}}};
  const json::object preference{{"weight", 100}, {"podAffinityTerm", term}};
  return {{"preferredDuringSchedulingIgnoredDuringExecution", json::array{preference}}};
}

/// By default the scheduler would count no Pod on a machine that this one avoids, and those are all of its group. It
/// must not count the node's own earlier Pod, which its cache may still have, nor the node that this one replaces.
json::object zone_spread(const Owner& owner, const Node& node) {
  json::array uncounted{object_name(node.place().volume_id())};
  const Node* replaced = state::find_node(owner.cluster, node.replaces());
  if (replaced != nullptr && state::has_place(*replaced))
    uncounted.emplace_back(object_name(replaced->place().volume_id()));
  json::object selector{
      {"matchLabels", json::object{{kClusterLabel, owner.cluster.name()}, {kGroupLabel, node.group()}}},
      {"matchExpressions", json::array{requirement(kNodeLabel, "NotIn", std::move(uncounted))}}};
  return {{"maxSkew", 1},
          {"topologyKey", kZoneLabel},
          {"whenUnsatisfiable", "ScheduleAnyway"},
          {"nodeAffinityPolicy", "Ignore"},
          {"labelSelector", std::move(selector)}};
}

}  // namespace

std::string_view program_of(const state::Cluster& cluster, const Node& node) {
  const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
  if (group == nullptr || !state::is_companion(*group)) return "engine";
  return state::is_proxy(*group) ? "proxy" : state::is_kibana(*group) ? "kibana" : "companion";
}

bool keep_apart(const state::Cluster& cluster, const Node& one, const Node& other) {
  const std::string_view first = program_of(cluster, one);
  const std::string_view second = program_of(cluster, other);
  return &one != &other && !state::is_transient(one) && first != "companion" && second != "companion" &&
         (first == "engine") == (second == "engine");
}

bool is_eligible(const Options& options, const Machine& machine) {
  const auto is_tolerated = [&](const std::string& key) { return contains(options.tolerations, key); };
  return machine.answers && !machine.is_cordoned && std::ranges::all_of(machine.taints, is_tolerated) &&
         std::ranges::includes(machine.labels, options.node_selector);
}

json::object affinity_to(const std::string& machine) {
  return {{"affinity", json::object{{"nodeAffinity", required_of_machines(json::array{term_for(machine)})}}}};
}

Result<json::object> affinity_of(const Owner& owner, const Node& node, const state::Fleet& head,
                                 const Store<Machine>& machines) {
  json::object spec{{"affinity", json::object()}};
  if (state::is_reserved(node) && !node.place().roams()) {
    spec = affinity_to(node.place().hostname());
  } else {
    ESAAS_TRY(json::object wishes, machine_affinity(owner, node, head, machines));
    if (!wishes.empty()) spec["affinity"].as_object()["nodeAffinity"] = std::move(wishes);
    spec["topologySpreadConstraints"] = json::array{zone_spread(owner, node)};
  }
  if (!state::is_transient(node)) spec["affinity"].as_object()["podAntiAffinity"] = anti_affinity(owner, node);
  return spec;
}

}  // namespace esaas::kubernetes
