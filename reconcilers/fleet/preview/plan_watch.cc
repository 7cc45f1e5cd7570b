#include "reconcilers/fleet/preview/plan_watch.h"

#include <algorithm>

#include "core/events/event.pb.h"
#include "core/model/health.h"
#include "core/model/rule_ids.h"
#include "reconcilers/before7/recovery_guard.h"
#include "reconcilers/engines/launch/launch.h"
#include "reconcilers/fleet/preview/standing_plan.h"
#include "reconcilers/guarded.h"

namespace esaas::reconcile {
namespace {

Plan plan_with(const Observation* observation, const state::FleetState& state, const state::Cluster& cluster,
               const Settings& settings) {
  const OfferSet no_offers;
  return reconcile_guarded({.cluster = cluster,
                            .operation = state.find_operation(cluster.active_operation()),
                            .side_operations = state::side_operations_of(state, cluster),
                            .tenant = state.find_tenant(cluster.tenant()),
                            .fleet = &state,
                            .observation = observation,
                            .offers = no_offers,
                            .settings = settings,
                            .now = from_us(state.head.time_at_us()),
                            .next_seq = state.seq() + 1});
}

/// As far as the log knows.
bool answers(const state::Cluster& cluster) {
  return cluster.phase() == state::CLUSTER_PHASE_RUNNING && is_known(cluster.health());
}

/// Before it sends Elasticsearch something or stops a node, a leader heeds shards, indices and settings, which are not
/// in the log.
bool heeds_elasticsearch(const event::Event& event) {
  return event.has_elasticsearch_request_intended() || event.has_allocation_intended() ||
         event.has_exclusions_intended() || event.has_voting_exclusions_intended() ||
         event.has_minimum_master_nodes_intended() || event.has_task_kill_intended() ||
         event.has_node_restart_began() || event.has_node_restart_prepared() || event.has_full_restart_began() ||
         event.has_full_restart_prepared();
}

/// The leader has said that the operation waits for a setting of indices, and the imagined answer has no indices.
bool waits_for_indices(const state::Cluster& cluster, const Action& action) {
  return std::ranges::any_of(action.events, &event::Event::has_operation_finished) &&
         std::ranges::any_of(cluster.holds(), [](const auto& hold) {
           return hold.rule() == rule::kWaitsForRecoveryGuard && hold.node().empty();
         });
}

/// What the leader has to do whatever Elasticsearch says. Reconcilers take a missing observation for silence, and in
/// silence they go on with some things that an answer could put off. So of a cluster that answers, an action counts
/// only if it is planned with an answer too, and depends on nothing that the imagined answer lacks.
std::string actions_from_the_log(const state::FleetState& state, const state::Cluster& cluster,
                                 const Settings& settings) {
  const Time now = from_us(state.head.time_at_us());
  const state::Tenant* tenant = state.find_tenant(cluster.tenant());
  Plan plan = plan_with(nullptr, state, cluster, settings);
  if (!plan.actions.empty() && answers(cluster)) {
    const Observation observation = imagined_observation(cluster, now);
    const Plan answered = plan_with(&observation, state, cluster, settings);
    std::erase_if(plan.actions, [&](const Action& action) {
      return std::ranges::count(answered.actions, action.name, &Action::name) == 0 ||
             std::ranges::any_of(action.events, heeds_elasticsearch) || waits_for_indices(cluster, action);
    });
  }
  std::set<std::string> names;
  for (const Action& action : plan.actions) {
    // How far an operation is depends on what Elasticsearch says.
    if (!std::ranges::all_of(action.events, &event::Event::has_operation_step_changed)) names.insert(action.name);
  }
  if (is_at_rest(cluster)) {
    // The leader has said what it waits for, and the imagined answer has no shards that could tell it.
    const bool holds_a_node =
        std::ranges::any_of(cluster.holds(), [](const auto& hold) { return !hold.node().empty(); });
    for (const Action& action : plan_at_rest(cluster, tenant, settings, now).actions) {
      if (!holds_a_node || std::ranges::none_of(action.events, heeds_elasticsearch)) names.insert(action.name);
    }
  }
  std::string text;
  for (const std::string& name : names) text += (text.empty() ? "" : ", ") + name;
  return text;
}

/// Empty when there is none. The rest of a launch depends on what Elasticsearch said to the leader.
std::string launch_difference(const model::LaunchInputs& launched, const Settings& settings) {
  if (launched.program().empty()) return {};  // a companion
  const std::string ours = es::program_of(settings.catalogue, launched.version());
  if (ours == launched.program()) return {};
  if (ours.empty()) return "its catalogue lacks version " + launched.version();
  return "its catalogue has another archive, image, Java or profile for version " + launched.version();
}

}  // namespace

void PlanWatch::plan_at(const std::string& cluster, Time due) {
  Watched& watched = watched_[cluster];
  due_.erase({watched.due, cluster});
  watched.due = due;
  watched.suspected.clear();
  due_.emplace(due, cluster);
}

void PlanWatch::begin(const state::FleetState& state, Time now) {
  for (const auto& [name, cluster] : state.clusters) plan_at(name, now + kGrace);
}

void PlanWatch::take(const event::Event& event, Time now) {
  if (event.cluster().empty() || event.has_plan_differed()) return;
  plan_at(event.cluster(), now + kGrace);
  std::string what = launch_difference(event.task_launch_intended().inputs(), settings_);
  if (!what.empty() && told_launches_.insert(what).second)
    found_.push_back({event.cluster(), event.seq(), std::move(what)});
}

std::vector<PlanWatch::Difference> PlanWatch::look(const state::FleetState& state, Time now) {
  while (!due_.empty() && due_.begin()->first <= now) {
    const std::string name = std::move(due_.extract(due_.begin()).value().second);
    const state::Cluster* cluster = state.find_cluster(name);
    const bool is_planned = cluster != nullptr && (!planning_ || planning_(name));
    const std::string actions = is_planned ? actions_from_the_log(state, *cluster, settings_) : "";
    if (planning_) planning_({});
    Watched& watched = watched_[name];
    if (actions.empty()) {
      watched_.erase(name);
    } else if (actions != watched.suspected) {
      plan_at(name, now + kGrace);
      watched.suspected = actions;
    } else if (std::exchange(watched.told, actions) != actions) {
      found_.push_back({name, state.seq(), "it would do what the leader has not done: " + actions});
    }
  }
  return std::exchange(found_, {});
}

}  // namespace esaas::reconcile
