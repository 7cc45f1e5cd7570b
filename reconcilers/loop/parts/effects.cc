#include "reconcilers/loop/parts/effects.h"

#include <algorithm>
#include <set>
#include <utility>

#include "core/events/event.pb.h"
#include "core/state/following.h"
#include "core/state/node_facts.h"
#include "core/state/security.h"
#include "reconcilers/engines/launch/node_files.h"

namespace esaas::loop {
namespace {

/// The node whose place the intent builds on; empty for one that brings its own, or needs none.
std::string_view node_with_place(const event::Event& intent) {
  switch (intent.payload_case()) {
    case event::Event::kTaskLaunchIntended: return intent.task_launch_intended().node();
    case event::Event::kPlaceGrowthIntended: return intent.place_growth_intended().node();
    case event::Event::kVolumeGrowthIntended: return intent.volume_growth_intended().node();
    case event::Event::kPlaceGrowthReleaseIntended: return intent.place_growth_release_intended().node();
    default: return {};
  }
}

/// The place that a launch or a growth within `intents` is for: the one intended beside it, or the node's own.
model::Place place_for(const state::Cluster* cluster, const std::vector<event::Event>& intents) {
  model::Place place;
  for (const event::Event& intent : intents) {
    if (intent.has_place_intended()) return intent.place_intended().place();
    const std::string_view name = node_with_place(intent);
    const state::Node* node = cluster == nullptr ? nullptr : state::find_node(*cluster, name);
    if (node != nullptr) place = node->place();
  }
  return place;
}

/// The log has the intents without them (law 12).
std::vector<event::Event> with_credentials(Ports& ports, const state::Cluster* cluster, const model::Place& place,
                                           std::vector<event::Event> intents) {
  if (cluster == nullptr) return intents;
  for (event::Event& intent : intents) {
    if (intent.task_launch_intended().inputs().has_files_seq()) {
      event::TaskLaunchIntended& task = *intent.mutable_task_launch_intended();
      es::add_files(cluster->spec().content(), *task.mutable_launch());
      ports.add_file_secrets(state::keys_of(*cluster), task.inputs(), *task.mutable_launch());
    } else if (intent.rehearsal_intended().launch().inputs().has_keystore()) {
      event::TaskLaunchIntended& task = *intent.mutable_rehearsal_intended()->mutable_launch();
      ports.add_file_secrets(state::keys_of(*cluster), task.inputs(), *task.mutable_launch());
    }
    if (intent.task_launch_intended().inputs().has_renew_at_us()) {
      ports.add_credentials(state::keys_of(*cluster), place, *intent.mutable_task_launch_intended()->mutable_launch());
    } else if (intent.task_launch_intended().inputs().has_upstream()) {
      event::TaskLaunchIntended& task = *intent.mutable_task_launch_intended();
      ports.add_companion_secrets(task.inputs(), *task.mutable_launch());
    } else if (intent.rehearsal_intended().launch().inputs().secure()) {
      // Lost keys are not replaced for a trial.
      if (state::has_used_keys(*cluster) && !ports.has_keys(state::keys_of(*cluster))) continue;
      event::RehearsalIntended& rehearsal = *intent.mutable_rehearsal_intended();
      ports.add_credentials(state::keys_of(*cluster), rehearsal.place(), *rehearsal.mutable_launch()->mutable_launch());
    }
  }
  return intents;
}

/// The tasks of the members that stay while `intents` stop another one. Empty when they stop none, or all stop.
std::vector<std::string> members_relied_on(const state::Cluster* cluster, const std::vector<event::Event>& intents) {
  std::vector<std::string> tasks;
  const auto kill = std::ranges::find_if(intents, &event::Event::has_task_kill_intended);
  if (kill == intents.end() || cluster == nullptr) return tasks;
  if (cluster->phase() != state::CLUSTER_PHASE_RUNNING || cluster->has_full_restart()) return tasks;
  const state::Node* stopped = state::find_node_by_task(*cluster, kill->task_kill_intended().task_id());
  if (stopped == nullptr || !state::is_joined(*stopped) || state::is_released(*cluster)) return tasks;
  for (const state::Node& node : cluster->nodes()) {
    if (state::is_joined(node) && !node.task().kill_intended()) tasks.push_back(node.task().task_id());
  }
  return tasks;
}

bool are_members(const state::Cluster& cluster, const std::vector<std::string>& tasks) {
  std::set<std::string_view> joined;
  for (const state::Node& node : cluster.nodes()) {
    if (state::is_joined(node)) joined.insert(node.task().task_id());
  }
  return std::ranges::all_of(tasks, [&](const std::string& task) { return joined.contains(task); });
}

}  // namespace

/// A slow log holds a kill back, and a node with the other copies may be lost meanwhile. Then the kill is not sent: the
/// plan repeats it as one that was lost on its way, when the stop rules allow it again.
void Effects::when_durable(const std::string& name, std::vector<event::Event> intents, Platform::Effect effect) {
  std::vector<std::string> relied_on = members_relied_on(journal_.state().find_cluster(name), intents);
  journal_.when_durable([this, name, intents = std::move(intents), effect = std::move(effect),
                         relied_on = std::move(relied_on)]() mutable {
    const state::Cluster* cluster = relied_on.empty() ? nullptr : journal_.state().find_cluster(name);
    if (cluster != nullptr && !are_members(*cluster, relied_on)) {
      std::erase_if(intents, [](const event::Event& intent) { return intent.has_task_kill_intended(); });
    }
    perform(name, intents, effect);
  });
}

void Effects::perform(const std::string& name, const std::vector<event::Event>& intents,
                      const Platform::Effect& effect) {
  if (!conditions_.stopped_reason.empty()) return;
  const state::Cluster* cluster = journal_.state().find_cluster(name);
  const model::Place place = place_for(cluster, intents);
  effect(place, with_credentials(ports_, cluster, place, intents));
  if (cluster == nullptr) return;
  for (const event::Event& intent : intents) perform_on(*cluster, intent);
}

void Effects::repeat(const std::string& name, const event::Event& intent, Time now) {
  const std::string key = name + "/" + effect_key(intent);
  const Duration pause = repeat_pause(options_.settings, intent);
  if (!repeats_.take(key, pause, now)) return;
  requests_.note_unconfirmed(name, intent, now);
  when_durable(name, {intent}, platform_.prepare(name, {intent}));
}

void Effects::perform_on(const state::Cluster& cluster, const event::Event& intent) {
  switch (intent.payload_case()) {
    case event::Event::kExclusionsIntended:
    case event::Event::kMinimumMasterNodesIntended:
    case event::Event::kAllocationIntended:
    case event::Event::kVotingExclusionsIntended: return requests_.put(cluster, intent);
    case event::Event::kElasticsearchRequestIntended: return requests_.send(cluster, intent);
    case event::Event::kServersIntended: return companions_.tell(cluster, intent);
    default: return;
  }
}

}  // namespace esaas::loop
