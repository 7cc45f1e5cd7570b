#include "reconcilers/kubernetes/platform/places.h"

#include <algorithm>
#include <chrono>

#include "core/state/following.h"
#include "core/state/node_facts.h"
#include "core/state/platforms.h"
#include "reconcilers/kubernetes/manifests/affinity.h"
#include "reconcilers/kubernetes/manifests/place.h"
#include "reconcilers/kubernetes/manifests/pod.h"
#include "reconcilers/kubernetes/objects/service_route.h"
#include "reconcilers/kubernetes/objects/topology.h"
#include "reconcilers/kubernetes/platform/drains.h"
#include "reconcilers/kubernetes/platform/volumes.h"

namespace esaas::kubernetes {
namespace {

using reconcile::LedgerStatus;

bool roams(const Round& round, const Subject& subject, std::string_view machine) {
  return subject.site.volume == nullptr || can_follow(*subject.site.volume, machine, round.cache.machines);
}

/// A node that has nowhere to go from a cordoned machine is treated as one on a local volume. An autoscaler that
/// removes a machine starts another one for its Pod.
bool roams_from(const Round& round, const Subject& subject, const Machine& machine) {
  if (!state::is_reserved(subject.node)) return roams(round, subject, machine.meta.name);
  if (has_volume(subject.cluster, subject.node) && subject.site.volume == nullptr) return subject.node.place().roams();
  return roams(round, subject, machine.meta.name) &&
         (!machine.is_cordoned || is_being_removed(round.options, machine) ||
          has_another_machine(round, subject, subject.site.volume));
}

void add_scheduled(const Round& round, const Subject& subject, const Machine& machine, Events& events) {
  event::PlaceScheduled& payload = subject.name_in(events.emplace_back().mutable_place_scheduled());
  payload.set_agent_id(model::agent_id_on(round.options.name, machine.meta.name));
  payload.set_hostname(machine.meta.name);
  if (const auto zone = machine.labels.find(kZoneLabel); zone != machine.labels.end()) payload.set_zone(zone->second);
  payload.set_roams(roams_from(round, subject, machine));
}

void add_roaming(const Subject& subject, const std::string& zone, Events& events) {
  event::PlaceScheduled& payload = subject.name_in(events.emplace_back().mutable_place_scheduled());
  payload.set_agent_id(subject.node.place().agent_id());
  payload.set_hostname(subject.node.place().hostname());
  payload.set_zone(zone);
  payload.set_roams(true);
}

/// It was to stay on a machine that has since gone silent, or was removed. Its volume does not depend on that machine.
void add_freed(const Round& round, const Subject& subject, Events& events) {
  const model::Place& place = subject.node.place();
  const Machine* machine = machine_of(round.cache, subject.node);
  const bool lacks_volume = has_volume(subject.cluster, subject.node) && subject.site.volume == nullptr;
  if (place.roams() || lacks_volume || (machine != nullptr && machine->answers) ||
      !roams(round, subject, place.hostname()))
    return;
  add_roaming(subject, place.zone(), events);
}

/// A backup may be restored on other machines and in other zones. The scheduler chooses, as for a new node.
void add_restored(const Round& round, const Subject& subject, Events& events) {
  const model::Place& place = subject.node.place();
  const bool has_zone = place.zone().empty() || std::ranges::any_of(round.cache.machines.all(), [&](const auto& one) {
                          const auto zone = one.second.labels.find(kZoneLabel);
                          return zone != one.second.labels.end() && zone->second == place.zone();
                        });
  if (!place.roams() || !has_zone) add_roaming(subject, has_zone ? place.zone() : "", events);
}

/// Between two Pods it may gain or lose the only other machine that it could go to.
void add_choice_of_drained(const Round& round, const Subject& subject, Events& events) {
  const Machine* machine = machine_of(round.cache, subject.node);
  const bool is_down = state::is_stopped(subject.node) || subject.node.task().state() == model::TASK_STATE_KILLING;
  if (is_down && machine != nullptr && machine->answers && has_volume(subject.cluster, subject.node) &&
      machine->is_cordoned && roams_from(round, subject, *machine) != subject.node.place().roams())
    add_scheduled(round, subject, *machine, events);
}

void add_address(const Subject& subject, Events& events) {
  const Service* service = subject.site.service;
  if (service == nullptr || service->address.empty() || service->address == subject.node.place().address()) return;
  subject.name_in(events.emplace_back().mutable_place_addressed()).set_address(service->address);
}

void add_volume_status(const Subject& subject, Events& events) {
  const Site& site = subject.site;
  if (!has_volume(subject.cluster, subject.node)) return;
  const bool has_claim = site.claim != nullptr && site.claim->is_bound && !site.claim->meta.is_deleted;
  const char* status = site.volume == nullptr ? "lost" : has_claim ? "bound" : "claim_deleted";
  if (status == subject.node.volume_status()) return;
  event::VolumeStatusChanged& payload = subject.name_in(events.emplace_back().mutable_volume_status_changed());
  payload.set_status(status);
  if (site.volume != nullptr) payload.set_name(site.volume->meta.name);
}

/// Null unless its Pod has one that reports.
const Machine* machine_of_pod(const Round& round, const Subject& subject) {
  const Pod* pod = subject.site.pod;
  const bool is_live = pod != nullptr && !pod->has_ended() && !pod->meta.is_deleted;
  const Machine* machine = is_live ? round.cache.machines.find({}, pod->machine) : nullptr;
  return machine != nullptr && machine->answers ? machine : nullptr;
}

void add_failure(const Subject& subject, std::string why, Events& events) {
  subject.name_in(events.emplace_back().mutable_place_failed()).set_why(std::move(why));
}

/// A new volume is made on the machine that the scheduler chose first, and binds the node to it. If the placeholder
/// did not stay there, that machine may be taken by now.
bool has_useless_volume(Round& round, const Subject& subject) {
  constexpr Duration kPatience = std::chrono::minutes{1};
  const Pod* pod = subject.site.pod;
  const bool is_empty = !subject.node.create_operation().empty();
  return is_empty && !roams(round, subject, {}) && pod != nullptr && pod->is_unschedulable &&
         round.waited_for(pod->meta.uid + " machine") >= kPatience;
}

void add_confirmation(Round& round, const Subject& subject, Events& events) {
  const Site& site = subject.site;
  const bool needs_volume = has_volume(subject.cluster, subject.node);
  if (needs_volume && subject.node.create_operation().empty() && site.volume == nullptr)
    return add_failure(subject, "Its kept volume no longer exists.", events);
  if (has_useless_volume(round, subject))
    return add_failure(subject, "Its new volume is on a machine that it cannot use. " + site.pod->obstacle, events);
  const Machine* machine = machine_of_pod(round, subject);
  if (machine == nullptr || site.service == nullptr || site.service->address.empty()) return;
  if (needs_volume && !has_safe_claim(site)) return;
  const auto is_there = [&](const state::Node& other) {
    return other.place().agent_id() == model::agent_id_on(round.options.name, machine->meta.name) &&
           keep_apart(subject.cluster, subject.node, other);
  };
  if (std::ranges::any_of(subject.cluster.nodes(), is_there)) {
    if (roams(round, subject, machine->meta.name))
      return static_cast<void>(round.writes.remove(round.cluster, Kind::kPod, site.pod->meta));
    return add_failure(subject, "Its volume is on " + machine->meta.name + ", which has a node of the cluster.",
                       events);
  }
  add_scheduled(round, subject, *machine, events);
  add_address(subject, events);
  add_volume_status(subject, events);
  subject.name_in(events.emplace_back().mutable_place_reserved());
}

/// It asks for the address that the place has. That may be another Service's by now.
std::string tend_service(Round& round, const Subject& subject) {
  if (const Service* service = subject.site.service) {
    const bool is_guarded = service->repair.empty() && round.options.has_load_balancers && !service->guard.empty();
    const boost::json::object repair =
        is_guarded ? repair_of_guard(service->guard, guard_of_places(round.options)) : service->repair;
    if (!repair.empty())
      return obstacle_in(round.writes.patch(round.cluster, Kind::kService, service->meta, {{"spec", repair}}));
    if (service->address.empty()) return "Its Service has no address from a load balancer yet.";
    return round.apply_overlay(subject.cluster, Kind::kService, service->meta);
  }
  const Owner owner = round.owner_of(subject.cluster);
  const Reply& last = round.writes.last_answer(Kind::kService, owner.space(), object_name(subject.place()));
  // The API server frees an address a moment after it has deleted its Service.
  const bool is_taken =
      last.status == 422 && round.waited_for(subject.place() + " address") >= std::chrono::seconds{30};
  const std::string address = is_taken ? "" : subject.node.place().address();
  return obstacle_in(
      round.writes.create(round.cluster, Kind::kService, service_manifest(owner, subject.node, address)));
}

std::string tend_placeholder(Round& round, const Subject& subject, const Ground& ground) {
  const Pod* pod = subject.site.pod;
  // A deleted claim stays for as long as a Pod has it, and only then can it be made again.
  const bool holds_deleted_claim = subject.site.claim != nullptr && subject.site.claim->meta.is_deleted;
  if (holds_deleted_claim) return pod == nullptr ? "" : round.remove(Kind::kPod, pod->meta);
  if (pod == nullptr) {
    const Owner owner = round.owner_of(subject.cluster);
    const auto affinity = affinity_of(owner, subject.node, round.fleet().head, round.cache.machines);
    if (!affinity) return affinity.error().detail;
    // The scheduler would refuse it, and look at it again only after a pause.
    if (!ground.is_ready || (has_volume(subject.cluster, subject.node) && subject.site.claim == nullptr)) return {};
    return obstacle_in(round.writes.create(round.cluster, Kind::kPod,
                                           placeholder_manifest({owner, subject.node, ground.space->meta, *affinity})));
  }
  const bool is_astray = !pod->machine.empty() && machine_of_pod(round, subject) == nullptr;
  const bool must_go = is_outdated(round, subject, subject.node, *pod) || is_astray || !pod->task.empty();
  const std::string stuck = must_go ? round.remove(Kind::kPod, pod->meta) : "";
  return pod->is_unschedulable && stuck.empty() ? pod->obstacle : stuck;
}

}  // namespace

bool is_outdated(const Round& round, const Subject& subject, const state::Node& node, const Pod& pod) {
  if (!pod.is_unschedulable) return false;
  const Owner owner = round.owner_of(subject.cluster);
  const auto affinity = affinity_of(owner, node, round.fleet().head, round.cache.machines);
  return !affinity || digest_of(owner, node, *affinity, pod.purpose) != pod.affinity;
}

void add_place_news(Round& round, const Subject& subject, Events& events) {
  const std::size_t first = events.size();
  if (subject.node.place_status() == state::PLACE_STATUS_INTENDED) {
    add_confirmation(round, subject, events);
  } else if (subject.node.place_status() == state::PLACE_STATUS_RELEASING) {
    if (subject.site.is_empty()) subject.name_in(events.emplace_back().mutable_place_released());
  } else if (state::is_reserved(subject.node)) {
    const Machine* machine = machine_of_pod(round, subject);
    const model::Place& place = subject.node.place();
    if (machine != nullptr &&
        (machine->meta.name != place.hostname() || roams_from(round, subject, *machine) != place.roams()))
      add_scheduled(round, subject, *machine, events);
    const bool is_restored = is_being_restored(round.cache, subject.site);
    if (machine == nullptr && is_restored) {
      add_restored(round, subject, events);
    } else if (machine == nullptr) {
      add_freed(round, subject, events);
      add_choice_of_drained(round, subject, events);
    }
    add_address(subject, events);
    if (!is_restored) add_volume_status(subject, events);
  } else if (state::is_transient(subject.node)) {
    add_address(subject, events);
  }
  const std::uint64_t cause = state::is_given_up(subject.node) ? subject.node.release_seq() : subject.node.place_seq();
  for (std::size_t i = first; i < events.size(); ++i) events[i].set_cause_seq(cause);
}

std::string tend_place(Round& round, const Subject& subject, const Ground& ground) {
  if (subject.node.place_status() == state::PLACE_STATUS_RELEASING) return destroy_site(round, subject.site);
  if (ground.space == nullptr) return ground.obstacle;
  if (state::is_transient(subject.node))
    return has_service(subject.node) && state::may_run(subject.node) ? tend_service(round, subject) : "";
  const bool is_intended = subject.node.place_status() == state::PLACE_STATUS_INTENDED;
  std::vector<std::string> obstacles{ground.is_ready ? "" : ground.obstacle, tend_service(round, subject)};
  if (has_volume(subject.cluster, subject.node) && !has_safe_claim(subject.site)) {
    const bool is_new = is_intended && !subject.node.create_operation().empty();
    obstacles.push_back(
        tend_claim(round, subject.site, claim_manifest(round.owner_of(subject.cluster), subject.node), is_new));
  } else if (subject.site.claim != nullptr && !subject.node.has_growth()) {
    obstacles.push_back(round.apply_overlay(subject.cluster, Kind::kClaim, subject.site.claim->meta));
  }
  // A restored claim may wait for its first Pod.
  const Pod* pod = subject.site.pod;
  const bool awaits_pod = is_being_restored(round.cache, subject.site) &&
                          state::shall_run(subject.cluster, subject.node) && state::is_stopped(subject.node) &&
                          (pod == nullptr || pod->task.empty() || pod->has_ended());
  if (is_intended || awaits_pod) obstacles.push_back(tend_placeholder(round, subject, ground));
  const auto found = std::ranges::find_if_not(obstacles, &std::string::empty);
  return found == obstacles.end() ? "" : *found;
}

reconcile::LedgerLine ledger_line_of(Round& round, const Subject& subject) {
  const model::Place& place = subject.node.place();
  const Site& site = subject.site;
  reconcile::LedgerLine line{.tenant = subject.cluster.tenant(),
                             .cluster = round.cluster,
                             .node = subject.node.name(),
                             .place = place.volume_id(),
                             .agent_id = place.agent_id(),
                             .hostname = place.hostname(),
                             .ours = reconcile::to_quantities(place.resources())};
  line.theirs = line.ours;
  const auto say = [&](LedgerStatus status, std::string why) {
    line.status = status;
    line.why = std::move(why);
    return line;
  };
  if (!state::is_reserved(subject.node) || subject.cluster.phase() == state::CLUSTER_PHASE_DELETING)
    return say(LedgerStatus::kUnderWay, "");
  if (!has_volume(subject.cluster, subject.node)) return line;
  if (is_being_restored(round.cache, site)) {
    line.obstacle = "Its claim was restored from a backup, and waits for its volume.";
    return say(LedgerStatus::kUnderWay, "");
  }
  if (site.volume == nullptr) {
    line.theirs.disk_mib = 0;
    return say(LedgerStatus::kVolumeMissing, "Its PersistentVolume no longer exists.");
  }
  if (is_stranded(round.cache, subject.cluster, subject.node, site)) {
    // A kubelet that restarts may register its Node again.
    if (machine_of(round.cache, subject.node) == nullptr && is_part_of(*site.volume, place.hostname()) &&
        round.waited_for(place.hostname()) >= round.context.options.settings.removed_agent_patience)
      return say(LedgerStatus::kMissing,
                 "Its volume is on " + place.hostname() + ", which was removed from Kubernetes.");
    line.obstacle = state::may_run(subject.node)
                        ? ""
                        : "Its volume is on " + place.hostname() +
                              ", which is away. If the machine never comes back, give it up: esaas agent lost " +
                              place.agent_id();
    return say(LedgerStatus::kAgentAway, "The kubelet of " + place.hostname() + " does not report.");
  }
  if (place.roams()) {
    line.remedy = "Its volume can follow it. Once the machine is off, fence it: kubectl taint node " +
                  place.hostname() + " node.kubernetes.io/out-of-service=nodeshutdown:NoExecute";
  }
  if (site.volume->meta.is_deleted)
    return say(LedgerStatus::kDiffers, "Volume " + site.volume->meta.name + " is deleted as soon as its claim is.");
  if (site.claim == nullptr || site.claim->meta.is_deleted)
    return say(LedgerStatus::kDiffers,
               "Its claim was deleted. It is made again for the same volume before the node's next start.");
  return line;
}

}  // namespace esaas::kubernetes
