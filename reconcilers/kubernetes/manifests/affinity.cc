#include "reconcilers/kubernetes/manifests/affinity.h"

#include <algorithm>
#include <boost/json/array.hpp>

#include "core/base/json_reading.h"
#include "core/base/text.h"
#include "core/model/constraint_pattern.h"
#include "core/model/constraint_rules.h"
#include "core/model/ids.h"
#include "core/state/fleet_state.h"
#include "core/state/kept.h"
#include "core/state/node_facts.h"
#include "core/state/platforms.h"
#include "reconcilers/kubernetes/manifests/overlay.h"
#include "reconcilers/kubernetes/manifests/place.h"
#include "reconcilers/kubernetes/objects/topology.h"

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

/// No machine has them yet. A pending Pod that asks for them makes an autoscaler start one.
json::array values_named_by(const model::Constraint& constraint) {
  static const re2::RE2 kLabelValue("[[:alnum:]]([[:alnum:]_.-]{0,61}[[:alnum:]])?");
  const model::ConstraintOperator how = constraint.operator_();
  json::array values;
  if (how != model::CONSTRAINT_OPERATOR_LIKE && how != model::CONSTRAINT_OPERATOR_CLUSTER) return values;
  for (const std::string_view value : split(constraint.value(), '|')) {
    if (!re2::RE2::FullMatch({value.data(), value.size()}, kLabelValue)) return {};
    values.emplace_back(value);
  }
  return values;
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
      if (value != machine.labels.end() && is_eligible(owner_.options, owner_.cluster.tenant(), machine))
        residents.try_emplace(value->second);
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
    if (!needs_label) {
      // A list of forbidden values also needs the machines that are away: one may return while the Pod is pending.
      for (const auto& [key, machine] : machines_.all()) {
        if (machine.labels.contains(label)) residents.try_emplace(machine.labels.at(label));
      }
    }
    json::array values;
    for (const auto& [value, count] : residents) {
      subject.value = value;
      subject.here = count;
      if (rule.allows(subject) == needs_label) values.emplace_back(value);
    }
    if (values.empty() && needs_label && label != kHostnameLabel) values = values_named_by(constraint);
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

bool has_karpenter(const Store<Machine>& machines) {
  return std::ranges::any_of(machines.all(),
                             [](const auto& one) { return one.second.labels.contains("karpenter.sh/nodepool"); });
}

/// If `other` crashes, a waiting Pod that does not name its machine may take that. A placeholder gives it up again, and
/// Karpenter starts a new one for a node that can move.
bool can_go_unnamed(const Node& node, const Node& other) {
  const bool keeps_its_pod = other.task().state() == model::TASK_STATE_RUNNING && !other.task().kill_intended() &&
                             !other.has_restart() && !other.has_growth();
  return keeps_its_pod && (!state::is_reserved(node) || other.place().roams());
}

/// The machine to which a kept volume binds a node that has not been scheduled yet; empty if there is none.
std::string_view machine_of_kept_volume(const state::Cluster& cluster, const Node& node) {
  if (state::is_reserved(node)) return {};
  const model::Kept* kept =
      state::find_kept(cluster, node.has_kept_volume() ? node.kept_volume() : node.place().volume_id());
  return kept == nullptr || kept->volume().roams() ? std::string_view() : kept->volume().hostname();
}

/// Anti-affinity sees only Pods, and a node has none while it restarts. Its volume or its zone may allow no other
/// machine. But Karpenter starts no machine for a Pod that names any, by field or by label.
std::set<std::string_view> machines_to_avoid(const Owner& owner, const Node& node, const state::Fleet& head,
                                             const Store<Machine>& machines) {
  const bool names_few = has_karpenter(machines);
  std::set<std::string_view> names;
  for (const Node& other : owner.cluster.nodes()) {
    if (!state::is_unscheduled(other) && model::platform_of(other.place()) == owner.options.name &&
        keep_apart(owner.cluster, node, other) && !(names_few && can_go_unnamed(node, other)))
      names.insert(other.place().hostname());
    const std::string_view bound_to = machine_of_kept_volume(owner.cluster, other);
    if (!bound_to.empty() && bound_to != machine_of_kept_volume(owner.cluster, node) &&
        keep_apart(owner.cluster, node, other))
      names.insert(bound_to);
  }
  for (const state::Evacuation& one : head.evacuations()) {
    // The scheduler sees a cordon itself, and its end too.
    if (model::platform_of_agent(one.agent_id()) == owner.options.name &&
        one.cause() != model::EVACUATION_CAUSE_CORDONED && !one.downtime().follows_cordon())
      names.insert(one.hostname());
  }
  std::erase_if(names, [&](std::string_view name) {
    const Machine* machine = machines.find({}, std::string(name));
    return names_few && (machine == nullptr || is_being_removed(owner.options, *machine));
  });
  return names;
}

/// As on Mesos, a node may stay where it is even if its constraints would no longer put it there.
Result<json::object> machine_affinity(const Owner& owner, const Node& node, const state::Fleet& head,
                                      const Store<Machine>& machines) {
  const Machine* own = machines.find({}, node.place().hostname());
  const std::set<std::string_view> avoided = machines_to_avoid(owner, node, head, machines);
  const bool may_stay = state::is_reserved(node) && own != nullptr && !avoided.contains(own->meta.name);
  const Result<json::array> labels = label_requirements(owner, node, machines);
  if (!labels && !may_stay) return std::unexpected(labels.error());
  json::array fields;
  for (const std::string_view name : avoided)
    fields.push_back(requirement("metadata.name", "NotIn", json::array{name}));
  json::object anywhere;
  if (labels && !labels->empty()) anywhere["matchExpressions"] = *labels;
  if (labels && !fields.empty()) anywhere["matchFields"] = std::move(fields);
  json::array terms;
  if (!anywhere.empty()) terms.push_back(std::move(anywhere));
  if (may_stay && (!labels || !meets_all(*labels, own->labels))) terms.push_back(term_for(own->meta.name));
  json::object wishes = terms.empty() ? json::object() : required_of_machines(std::move(terms));
  if (may_stay)
    wishes["preferredDuringSchedulingIgnoredDuringExecution"] =
        json::array{json::object{{"weight", 100}, {"preference", term_for(own->meta.name)}}};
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
  if (program != "companion" && !is_guest(owner.cluster, node))
    return {{"requiredDuringSchedulingIgnoredDuringExecution", json::array{term}}};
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

bool is_guest(const state::Cluster& cluster, const Node& node) {
  if (!node.create_operation().empty() || program_of(cluster, node) != "engine") return false;
  const auto volume = model::parse_id(node.place().volume_id());
  return volume && volume->node != node.name();
}

bool keep_apart(const state::Cluster& cluster, const Node& one, const Node& other) {
  if (is_guest(cluster, one) || (one.place().agent_id() == other.place().agent_id() && is_guest(cluster, other)))
    return false;
  const std::string_view first = program_of(cluster, one);
  const std::string_view second = program_of(cluster, other);
  return &one != &other && !state::is_transient(one) && first != "companion" && second != "companion" &&
         (first == "engine") == (second == "engine");
}

bool is_being_removed(const Options& options, const Machine& machine) {
  return std::ranges::find_first_of(machine.taints, options.removal_taints) != machine.taints.end();
}

bool is_eligible(const Options& options, std::string_view tenant, const Machine& machine) {
  const json::object pod = overlay_part(options, tenant, "pod");
  const auto is_tolerated = [&](const std::string& key) {
    const auto names_it = [&](const json::value& one) {
      return string_at(one, {"key"}).empty() || string_at(one, {"key"}) == key;
    };
    return std::ranges::contains(options.tolerations, key) ||
           std::ranges::any_of(array_at(pod, {"spec", "tolerations"}), names_it);
  };
  Labels wanted = options.node_selector;
  for (const auto& [label, value] : object_at(pod, {"spec", "nodeSelector"})) {
    wanted.erase(std::string(label));
    if (!value.is_null()) wanted.emplace(label, text_at(value));
  }
  return machine.answers && !is_drained(options, machine) && std::ranges::all_of(machine.taints, is_tolerated) &&
         std::ranges::includes(machine.labels, wanted);
}

json::object affinity_to(const std::string& machine) {
  return {{"affinity", json::object{{"nodeAffinity", required_of_machines(json::array{term_for(machine)})}}}};
}

Result<json::object> affinity_of(const Owner& owner, const Node& node, const state::Fleet& head,
                                 const Store<Machine>& machines) {
  json::object spec{{"affinity", json::object()}};
  if (state::is_reserved(node) && !node.place().roams()) {
    spec = affinity_to(node.place().hostname());
    // It has to run in order to hand its shards over. Karpenter would not wait for a Pod that tolerates its taint.
    const Machine* own = machines.find({}, node.place().hostname());
    if (own != nullptr && own->answers && is_being_removed(owner.options, *own)) spec["nodeName"] = own->meta.name;
  } else {
    ESAAS_TRY(json::object wishes, machine_affinity(owner, node, head, machines));
    if (!wishes.empty()) spec["affinity"].as_object()["nodeAffinity"] = std::move(wishes);
    spec["topologySpreadConstraints"] = json::array{zone_spread(owner, node)};
  }
  if (!state::is_transient(node)) spec["affinity"].as_object()["podAntiAffinity"] = anti_affinity(owner, node);
  return spec;
}

}  // namespace esaas::kubernetes
