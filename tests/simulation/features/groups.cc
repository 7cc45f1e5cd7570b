#include "tests/simulation/features/groups.h"

#include <algorithm>

#include "core/commands/campaign_targets.h"
#include "core/definition/definition.h"
#include "core/definition/outcome.h"
#include "core/definition/steps.h"
#include "tests/reconcilers/placement_oracle.h"
#include "tests/simulation/lacks.h"

namespace esaas::simulation {

Result<command::DefineCluster> redefine(const state::FleetState& fleet, const std::string& name,
                                        const std::function<void(model::Definition&)>& edit) {
  const state::Cluster to_be = definition::cluster_to_be(fleet, *fleet.find_cluster(name));
  model::Definition wanted = definition::definition_of(to_be);
  edit(wanted);
  ESAAS_TRY(std::vector<definition::Step> steps, definition::steps_to(&to_be, wanted, nullptr));
  command::DefineCluster define{.cluster = name, .tag = definition::tag_of(to_be)};
  for (definition::Step& step : steps) {
    auto& operation = std::get<command::SubmitOperation>(step.command);
    operation.cluster = name;
    command::confirm(operation.request, name);
    define.steps.emplace_back(std::move(operation));
  }
  return define;
}

void Groups::begin() {
  repeat(std::chrono::seconds{20}, std::chrono::seconds{70}, [this] {
    const state::Cluster* cluster = some_cluster();
    if (cluster == nullptr || cluster->queued_operations_size() > 2) return;
    const auto unchanged = redefine(fleet(), cluster->name(), [](model::Definition&) {});
    if (unchanged && !unchanged->steps.empty())
      journal_.violate("writing a definition back changes " + cluster->name());
    auto define = redefine(fleet(), cluster->name(), [&](model::Definition& wanted) {
      happen(edit(*wanted.mutable_spec()) + " in " + cluster->name());
      if (prng_.chance(1, 6)) wanted.mutable_proxies()->set_count(1);
      wanted.set_is_suspended(false);
    });
    if (define) installation_.workload.ask(std::move(*define));
  });
}

std::string Groups::edit(model::ClusterSpec& spec) {
  auto& groups = *spec.mutable_node_groups();
  const auto index = static_cast<int>(prng_.below(static_cast<std::uint64_t>(groups.size())));
  // Few names, so that removed groups come back.
  const std::string name = "g" + std::to_string(prng_.below(3));
  const auto count = static_cast<std::uint32_t>(prng_.between(1, 2));
  switch (prng_.below(8)) {
    case 0: add_group(spec, name, count, {model::NODE_ROLE_DATA}); return "group_added";
    case 1: add_group(spec, name, 2 * count - 1, {model::NODE_ROLE_MASTER}); return "group_added";
    case 2: groups.DeleteSubrange(index, 1); return "group_removed";
    case 3: groups[index].set_name(name); return "group_renamed";
    case 4: {
      const bool has_own_masters = groups.size() > 1;
      groups.Clear();
      model::NodeGroup& data = *add_group(spec, name, 2, {model::NODE_ROLE_DATA});
      (has_own_masters ? data : *add_group(spec, "voters", 1, {})).add_roles(model::NODE_ROLE_MASTER);
      return "masters_changed";
    }
    default: place(groups[index], spec.has_platform()); return "placement_changed";
  }
}

void Groups::place(model::NodeGroup& group, bool is_on_kubernetes) {
  if (prng_.chance(1, 2))
    return group.set_disk_type(!group.disk_type().empty() ? "" : is_on_kubernetes ? "network" : "path");
  group.clear_constraints();
  if (prng_.chance(3, 4)) installation_.workload.say_where(group);
}

void Groups::check(const event::Event& event) {
  if (event.has_kept_volume_assigned()) with_restores_.insert(event.cluster());
}

/// Each node could be placed where it is, if it were new. A spread is exempt, since a scale-in does not keep it even.
void Groups::check_at_rest() {
  for (auto [name, cluster] : fleet().clusters) {
    if (!runs_at_rest(cluster) || cluster.spec().has_platform() || with_restores_.contains(name)) continue;
    for (model::NodeGroup& group : *cluster.mutable_spec()->mutable_node_groups()) {
      auto& all = *group.mutable_constraints();
      const auto spreads = [](const auto& one) { return one.operator_() == model::CONSTRAINT_OPERATOR_GROUP_BY; };
      all.erase(std::remove_if(all.begin(), all.end(), spreads), all.end());
    }
    for (state::Node& node : *cluster.mutable_nodes()) {
      if (state::is_companion(*state::find_group(cluster.spec(), node.group()))) continue;
      event::PlaceIntended intent;
      intent.set_node(node.name());
      *intent.mutable_place() = node.place();
      node.set_place_status(state::PLACE_STATUS_NONE);
      if (const std::string broken = test::broken_by(cluster, intent); !broken.empty())
        journal_.violate(node.name() + " of " + cluster.name() + " stays in a wrong place: " + broken);
    }
  }
}

}  // namespace esaas::simulation
