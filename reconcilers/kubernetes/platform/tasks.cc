#include "reconcilers/kubernetes/platform/tasks.h"

#include <algorithm>
#include <chrono>

#include "core/base/paths.h"
#include "core/model/task_state.h"
#include "core/state/following.h"
#include "core/state/isolation.h"
#include "core/state/node_facts.h"
#include "reconcilers/kubernetes/manifests/affinity.h"
#include "reconcilers/kubernetes/manifests/place.h"
#include "reconcilers/kubernetes/manifests/pod.h"
#include "reconcilers/kubernetes/platform/budget.h"
#include "reconcilers/kubernetes/platform/places.h"
#include "reconcilers/kubernetes/platform/volumes.h"
#include "reconcilers/nodes/volumes/adoption.h"
#include "reconcilers/plan/kill_intent.h"

namespace esaas::kubernetes {
namespace {

using model::TaskState;

constexpr int kAlreadyExists = 409;
/// Longer than the pull of an image usually takes. The next Pod finds the layers that have arrived.
constexpr Duration kCreationPatience = std::chrono::minutes{5};
/// A kubelet that has mounted a claim before its deletion starts the container all the same, and tells of it by then.
constexpr Duration kStartIsToldWithin = std::chrono::seconds{20};

std::string creation_of(const Pod& pod) { return pod.meta.uid + " creation"; }
std::string lost_secret_of(const Pod& pod) { return pod.meta.uid + " secret"; }
std::string lost_claim_of(const Pod& pod) { return pod.meta.uid + " claim"; }

bool has_lasted(const Round& round, const std::string& wait, Duration least) {
  const auto since = round.earlier_waits.find(wait);
  return since != round.earlier_waits.end() && round.now >= since->second + least;
}

struct Status {
  TaskState state = model::TASK_STATE_UNSPECIFIED;
  std::string reason = {};
  std::string message = {};
};

/// The kubelet mounts no deleted claim, and that claim does not go while the Pod has it.
bool lacks_a_claim(const Round& round, const Pod& pod) {
  return std::ranges::any_of(pod.claims, [&](const std::string& name) {
    const Claim* claim = round.cache.claims.find(pod.meta.space, name);
    return claim == nullptr || claim->meta.is_deleted;
  });
}

/// Secrets are not watched, and a kubelet waits for ever for one that was deleted. Only a new task has a new one.
bool is_never_created(const Round& round, const Pod& pod) {
  return has_lasted(round, creation_of(pod), kCreationPatience) || has_lasted(round, lost_secret_of(pod), {});
}

/// Such as an image that cannot be pulled. The controller's configuration may have been corrected since.
bool is_stuck_since_earlier_term(const Round& round, const state::Task& task, const Pod& pod) {
  return !pod.machine.empty() && !pod.obstacle.empty() &&
         from_us(task.launched_at_us()) < round.context.conditions.started_at;
}

Status status_of_pod(const Round& round, const Subject& subject, const Pod& pod) {
  const state::Task& task = subject.node.task();
  if (pod.has_ended()) {
    const bool was_stopped = task.kill_intended() || pod.meta.is_deleted;
    const TaskState end = pod.phase == "Succeeded" ? model::TASK_STATE_FINISHED : model::TASK_STATE_FAILED;
    // A rehearsal that its machine refuses or evicts has shown nothing about its configuration.
    const bool is_void = state::is_transient(subject.node) && pod.reason != "Error" && pod.reason != "Completed";
    return {was_stopped ? model::TASK_STATE_KILLED
            : is_void   ? model::TASK_STATE_DROPPED
                        : end,
            pod.reason, pod.message};
  }
  if (pod.is_copy && pod.phase == "Running" && subject.node.readdressed_seq() > task.launch_seq())
    return {model::TASK_STATE_GONE, "Restored", "Its Pod was restored from a backup, with its former address."};
  // Once it may have started unseen, only its kubelet can tell its end.
  const bool is_waiting = pod.phase == "Pending" && task.state() != model::TASK_STATE_UNREACHABLE;
  if (is_waiting && !pod.meta.is_deleted && lacks_a_claim(round, pod) &&
      has_lasted(round, lost_claim_of(pod), kStartIsToldWithin))
    return {model::TASK_STATE_DROPPED, "ClaimDeleted", "Its claim was deleted."};
  if (is_waiting && !pod.meta.is_deleted &&
      (is_never_created(round, pod) || is_stuck_since_earlier_term(round, task, pod)))
    return {model::TASK_STATE_DROPPED, "NotCreated", "The kubelet does not create its container."};
  if (pod.machine.empty()) {
    const bool is_hopeless =
        state::is_transient(subject.node) || is_stranded(round.cache, subject.cluster, subject.node, subject.site);
    if ((pod.is_unschedulable && is_hopeless) || is_outdated(round, subject, subject.node, pod))
      return {model::TASK_STATE_DROPPED, "Unschedulable", pod.obstacle};
    return {model::TASK_STATE_STAGING};
  }
  const Machine* machine = round.cache.machines.find({}, pod.machine);
  if (machine == nullptr || !machine->answers)
    return {model::TASK_STATE_UNREACHABLE, "NodeUnreachable", "The kubelet of " + pod.machine + " does not report."};
  if (pod.meta.is_deleted) return {model::TASK_STATE_KILLING, pod.reason, pod.message};
  return {pod.phase == "Running" ? model::TASK_STATE_RUNNING : model::TASK_STATE_STARTING};
}

Status status_of_launch(const Round& round, const Subject& subject) {
  const std::string space = round.owner_of(subject.cluster).space();
  for (const auto& [kind, id] :
       {std::pair(Kind::kSecret, subject.node.task().task_id()), {Kind::kPod, subject.place()}}) {
    const Reply& answer = round.writes.last_answer(kind, space, object_name(id));
    // 403 is a quota or a policy, which may be changed.
    if (answer.is_refusal() && (answer.status != 403 || state::is_transient(subject.node)))
      return {model::TASK_STATE_ERROR, "Refused",
              "Kubernetes refuses the Pod of " + subject.node.name() + ": " + answer.why()};
  }
  if (is_stranded(round.cache, subject.cluster, subject.node, subject.site))
    return {model::TASK_STATE_DROPPED, "VolumeUnavailable", "Its volume is gone, or on a machine that is away."};
  return {model::TASK_STATE_INTENDED};
}

Status status_of_task(const Round& round, const Subject& subject) {
  const state::Task& task = subject.node.task();
  const Pod* pod = subject.site.pod;
  if (pod != nullptr && pod->task == task.task_id()) return status_of_pod(round, subject, *pod);
  if (const auto launch = round.launches.find(task.task_id()); launch != round.launches.end())
    return launch->second ? status_of_launch(round, subject) : Status{model::TASK_STATE_INTENDED};
  if (task.kill_intended() || task.state() == model::TASK_STATE_KILLING)
    return {model::TASK_STATE_KILLED, task.reason(), task.message()};
  if (task.state() == model::TASK_STATE_INTENDED) return {model::TASK_STATE_DROPPED, "", "Its Pod does not exist."};
  return {model::TASK_STATE_GONE, "PodDeleted", "Its Pod was deleted."};
}

/// Some backup tools fill a volume from an init container of the Pod that they have restored.
bool restores_data(const Pod& pod) { return pod.is_copy && pod.has_init_containers && pod.phase == "Pending"; }

/// A live Pod of a task that is not the node's, or that the log takes for ended.
const Pod* find_stray(const Subject& subject) {
  const Pod* pod = subject.site.pod;
  if (pod == nullptr || pod->task.empty() || pod->has_ended() || pod->meta.is_deleted || restores_data(*pod))
    return nullptr;
  return pod->task == subject.node.task().task_id() && state::may_run(subject.node) ? nullptr : pod;
}

/// After a restore of the log, a Pod may be of a launch that the log has lost.
bool may_adopt(const Round& round, const Subject& subject, const Pod& pod) {
  const auto id = model::parse_id(pod.task);
  return id && !pod.is_copy && !round.context.journal.made(pod.task) && pod.task != subject.node.task().task_id() &&
         reconcile::owner_of_task(round.fleet(), *id, subject.node.place().agent_id()) == reconcile::TaskOwner::kNode;
}

/// The kubelet has restarted the failed task while its successor waited. It may serve the last copy of a shard by now.
/// Once is enough: a crash loop has to follow the controller's back-off, and to get its corrections.
bool has_recovered(const Subject& subject, const Pod& pod) {
  const state::Task& task = subject.node.task();
  return pod.task == task.task_id() && pod.restarts_itself && pod.phase == "Running" && !pod.is_copy &&
         task.state() == model::TASK_STATE_FAILED && !task.kill_intended() && task.restarts() == 0;
}

void add_stray_news(Round& round, const Subject& subject, const Pod& pod, Events& events) {
  if (may_adopt(round, subject, pod) || has_recovered(subject, pod)) {
    event::TaskAdopted& adopted = *events.emplace_back().mutable_task_adopted();
    adopted.set_node(subject.node.name());
    adopted.set_task_id(pod.task);
    adopted.set_agent_id(subject.node.place().agent_id());
    return adopted.set_state(status_of_pod(round, subject, pod).state);
  }
  const bool is_logged = round.earlier_waits.contains(pod.meta.uid);
  round.waited_for(pod.meta.uid);
  if (is_logged) return;
  events.push_back(reconcile::kill_intent(subject.node, pod.task, "Its Pod appeared after the task was given up."));
}

std::string snapshot_folder_of(const Round& round, const Subject& subject) {
  const es::Artifact* artifact = round.context.options.settings.catalogue.find(subject.node.task().inputs().version());
  if (artifact == nullptr || artifact->repository_root.empty() || round.options.snapshot_storage_class.empty() ||
      program_of(subject.cluster, subject.node) != "engine")
    return {};
  return normal_path(artifact->repository_root, state::unshared_tenant_name(subject.cluster));
}

/// A waiting placeholder that was made before this node had its machine would take that machine in the moment between
/// this node's two Pods.
bool has_outdated_rival(const Round& round, const Subject& subject) {
  return std::ranges::any_of(subject.cluster.nodes(), [&](const state::Node& other) {
    if (other.place_status() != state::PLACE_STATUS_INTENDED || !keep_apart(subject.cluster, subject.node, other))
      return false;
    const Pod* rival = site_of(round.cache, other.place().volume_id()).pod;
    return rival != nullptr && is_outdated(round, subject, other, *rival);
  });
}

/// A drain asks again and again to evict a Pod by its name, kubectl every 5 s and the cluster autoscaler every 10 s. It
/// would never end if it found the node's next Pod under that name, so the name stays free for so long.
bool waits_for_drain_to_notice(Round& round, const Subject& subject) {
  const Machine* left = round.cache.machines.find({}, subject.node.place().hostname());
  return left != nullptr && is_drained(round.options, *left) && subject.node.place().roams() &&
         round.waited_for(subject.place() + " drained") < std::chrono::seconds{10};
}

/// What the kubelet has started again after the task's end serves nobody yet, and needs no time to stop.
std::string remove_pod(Round& round, const Pod& pod) {
  const bool is_starting = pod.restarts_itself && pod.has_ended();
  return round.remove(Kind::kPod, pod.meta,
                      is_starting ? std::optional<Duration>(std::chrono::seconds{1}) : std::nullopt);
}

/// It lets the container become ready again (manifests/pod.cc).
std::string count_restarts(Round& round, const Pod& pod) {
  const boost::json::object annotations{{kRestartsAnnotation, std::to_string(pod.restarts)}};
  return obstacle_in(round.writes.patch(round.cluster, Kind::kPod, pod.meta,
                                        {{"metadata", boost::json::object{{"annotations", annotations}}}}));
}

std::string launch_task(Round& round, const Subject& subject, const Ground& ground, const model::LaunchSpec& launch) {
  const Site& site = subject.site;
  if (!ground.is_ready || has_outdated_rival(round, subject)) return ground.obstacle;
  const std::string& address = subject.node.place().address();
  if (has_service(subject.node) && (site.service == nullptr || address.empty() || site.service->address != address))
    return {};
  const Owner owner = round.owner_of(subject.cluster);
  // The Secret is not watched: its answer is all that tells of it.
  const Reply& stored =
      round.writes.last_answer(Kind::kSecret, owner.space(), object_name(subject.node.task().task_id()));
  if (!stored.is_ok() && stored.status != kAlreadyExists) {
    // Its deletion is sent once and may be lost. An owner sees to it later: its Service, or the cluster's budget.
    const Declared* budget = round.cache.budgets.find(owner.space(), round.cluster);
    return obstacle_in(round.writes.create(
        round.cluster, Kind::kSecret,
        !has_service(subject.node)
            ? secret_manifest(owner, subject.node, launch, Kind::kBudget, budget == nullptr ? nullptr : &budget->meta)
            : secret_manifest(owner, subject.node, launch, Kind::kService, &site.service->meta)));
  }
  if (site.pod != nullptr) return remove_pod(round, *site.pod);
  if (waits_for_drain_to_notice(round, subject)) return {};
  if (site.growth != nullptr || (has_volume(subject.cluster, subject.node) && !has_safe_claim(site))) return {};
  const auto affinity = affinity_of(owner, subject.node, round.fleet().head, round.cache.machines);
  if (!affinity) return affinity.error().detail;
  const PodSubject of{owner, subject.node, ground.space->meta, *affinity};
  return obstacle_in(round.writes.create(
      round.cluster, Kind::kPod, task_manifest(of, launch, snapshot_folder_of(round, subject), ground.snapshot_claim)));
}

/// One that has ended stays for its log until the next launch, unless it keeps a deleted claim or a drain from going
/// on, or would run again and not be adopted.
bool is_in_the_way(const Round& round, const Subject& subject, const Pod& pod) {
  if (pod.task.empty()) return pod.has_ended() || !state::shall_run(subject.cluster, subject.node);
  if (!pod.has_ended()) return find_stray(subject) != nullptr;
  if (round.context.failures.is_being_read(pod.task) || state::may_run(subject.node)) return false;
  const Machine* machine = round.cache.machines.find({}, pod.machine);
  const bool is_drained_there = machine != nullptr && is_drained(round.options, *machine);
  const bool is_unwanted = subject.node.task().restarts() > 0 || !state::shall_run(subject.cluster, subject.node);
  if (pod.restarts_itself && (is_drained_there || is_unwanted)) return true;
  return subject.site.claim != nullptr && subject.site.claim->meta.is_deleted;
}

}  // namespace

void add_task_news(Round& round, const Subject& subject, Events& events) {
  const state::Task& task = subject.node.task();
  if (!state::may_run(subject.node)) {
    if (const Pod* stray = find_stray(subject)) add_stray_news(round, subject, *stray, events);
    return;
  }
  Status status = status_of_task(round, subject);
  const Pod* pod = subject.site.pod;
  const bool was_restarted = status.state == model::TASK_STATE_RUNNING && pod->restarts > task.restarts();
  if (status.state == task.state() && !was_restarted) {
    if (const Pod* stray = find_stray(subject)) add_stray_news(round, subject, *stray, events);
    return;
  }
  event::Event& event = events.emplace_back();
  event.set_cause_seq(task.launch_seq());
  event::TaskStatusChanged& change = *event.mutable_task_status_changed();
  change.set_node(subject.node.name());
  change.set_task_id(task.task_id());
  change.set_agent_id(task.agent_id());
  change.set_state(status.state);
  change.set_reason(std::move(status.reason));
  change.set_message(std::move(status.message));
  if (was_restarted) {
    change.set_restarts(pod->restarts);
    change.set_message("It crashed, and the kubelet has started it again.");
  }
  if (!model::is_terminal(status.state)) return;
  if (pod != nullptr && pod->task == task.task_id()) change.set_ended_at_us(to_us(pod->ended_at));
  round.launches.erase(task.task_id());
  round.writes.remove(round.cluster, Kind::kSecret,
                      {.space = round.owner_of(subject.cluster).space(), .name = object_name(task.task_id())});
}

std::string tend_task(Round& round, const Subject& subject, const Ground& ground) {
  const Pod* pod = subject.site.pod;
  const auto launch = round.launches.find(subject.node.task().task_id());
  if (launch != round.launches.end()) return launch->second ? launch_task(round, subject, ground, *launch->second) : "";
  if (pod == nullptr) return {};
  if (is_in_the_way(round, subject, *pod)) return remove_pod(round, *pod);
  if (restores_data(*pod)) return "A backup tool is restoring its Pod. " + pod->obstacle;
  if (pod->task != subject.node.task().task_id() || pod->has_ended()) return {};
  const bool is_uncounted = pod->counted_restarts < pod->restarts && pod->restarts <= subject.node.task().restarts();
  if (is_uncounted && ground.allows_no_eviction && !subject.node.task().kill_intended())
    return count_restarts(round, *pod);
  if (pod->phase == "Pending" && lacks_a_claim(round, *pod)) round.waited_for(lost_claim_of(*pod));
  if (pod->phase == "Pending" && !pod->machine.empty() && pod->obstacle.empty()) round.waited_for(creation_of(*pod));
  if (!subject.node.task().kill_intended()) return pod->obstacle;
  return obstacle_in(round.writes.last_answer(Kind::kPod, pod->meta.space, pod->meta.name));
}

void note_remark(Round& round, const Pod& pod, std::string_view remark) {
  if (remark.contains("secret \"" + object_name(pod.task) + "\" not found")) round.waited_for(lost_secret_of(pod));
}

bool is_usable(const Cache& cache, const loop::Failures& failures, const Subject& subject) {
  const state::Node& node = subject.node;
  // The next Pod takes the failed one's place, and its log is gone with it.
  if (!state::is_reserved(node) || failures.is_being_read(node.task().task_id())) return false;
  if (node.removing() || subject.cluster.phase() == state::CLUSTER_PHASE_DELETING) return true;
  if (find_stray(subject) != nullptr || (subject.site.pod != nullptr && restores_data(*subject.site.pod))) return false;
  return !is_stranded(cache, subject.cluster, node, subject.site);
}

void kill_task(Round& round, const std::string& task_id, bool is_repeated) {
  round.launches.erase(task_id);
  const state::Cluster* cluster = round.fleet().find_cluster(round.cluster);
  const state::Node* node = cluster == nullptr ? nullptr : state::find_node_by_task(*cluster, task_id);
  const auto grace = node == nullptr ? std::nullopt : grace_for_stop(*cluster, *node);
  const bool is_member = node != nullptr && state::is_joined(*node);
  const Writes::By by = is_member ? way_to_stop(round, *cluster, is_repeated) : Writes::By::kDeletion;
  for (const Pod* pod : round.cache.pods.of(round.cluster + ".")) {
    if (pod->task == task_id && pod == site_of(round.cache, pod->meta.place).pod)
      round.writes.stop_at_once(round.cluster, pod->meta, by, grace);
  }
}

}  // namespace esaas::kubernetes
