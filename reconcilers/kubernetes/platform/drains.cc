#include "reconcilers/kubernetes/platform/drains.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <set>

#include "core/state/following.h"
#include "core/state/node_facts.h"
#include "core/state/proxies.h"
#include "reconcilers/kubernetes/manifests/affinity.h"
#include "reconcilers/kubernetes/manifests/place.h"
#include "reconcilers/kubernetes/objects/topology.h"
#include "reconcilers/nodes/rules/way_off_agent.h"
#include "reconcilers/plan/facts/downtime.h"

namespace esaas::kubernetes {
namespace {

/// Machines that suit a replacement may be full. Only the scheduler can tell.
constexpr Duration kReplacementWaits = std::chrono::minutes{1};

const state::Evacuation* find_cordon(const state::Fleet& head, const std::string& agent_id) {
  const auto found = std::ranges::find_if(head.evacuations(), [&](const state::Evacuation& one) {
    return one.agent_id() == agent_id && one.cause() == model::EVACUATION_CAUSE_CORDONED;
  });
  return found == head.evacuations().end() ? nullptr : &*found;
}

bool has_node_on(const state::FleetState& fleet, const std::string& agent_id) {
  return std::ranges::any_of(fleet.clusters, [&](const auto& entry) {
    return std::ranges::any_of(entry.second.nodes(),
                               [&](const state::Node& node) { return node.place().agent_id() == agent_id; });
  });
}

bool has_nowhere_to_go(Round& round, const Subject& subject) {
  const state::Node* successor = state::successor_of(subject.cluster, subject.node);
  if (successor == nullptr) return !has_another_machine(round, subject);
  const Pod* pod = site_of(round.cache, successor->place().volume_id()).pod;
  return state::is_unscheduled(*successor) && pod != nullptr && pod->is_unschedulable &&
         round.waited_for(subject.place() + " successor") >= kReplacementWaits;
}

/// A node that cannot be missed waits for a replacement, and keeps nobody else waiting.
bool is_to_wait_for_uncordon(Round& round, const Subject& subject, const state::Evacuation* downtime) {
  const state::Node& node = subject.node;
  const reconcile::Input input = round.context.input_of(subject.cluster, round.now);
  const reconcile::View view(input);
  if (reconcile::was_evicted(view, node)) return !node.place().roams() && state::shall_run(subject.cluster, node);
  if (!state::may_run(node) || node.removing() || !has_nowhere_to_go(round, subject)) return false;
  // It would stop at once, without the stage in which a reboot waits for its cluster.
  const bool is_late = downtime != nullptr && downtime->downtime().stage() != model::AGENT_STAGE_PREPARING;
  const bool is_quiet = view.is_known_and_not_red() && subject.cluster.active_operation().empty();
  if (!reconcile::cannot_be_missed(view, node) && (!is_late || is_quiet)) return true;
  round.waited_for(subject.place() + " spare");
  return false;
}

event::EvacuationBegan& add_evacuation(const model::Place& place, model::EvacuationCause cause, Events& events) {
  event::EvacuationBegan& payload = *events.emplace_back().mutable_evacuation_began();
  payload.set_agent_id(place.agent_id());
  payload.set_hostname(place.hostname());
  payload.set_cause(cause);
  return payload;
}

/// For more places than `before`, which may be null. Nodes that have stopped stay so.
model::AgentDowntime next_downtime(const Round& round, const state::Evacuation* before) {
  constexpr Duration kStopsWithin = std::chrono::minutes{5};
  model::AgentDowntime downtime;
  downtime.set_stage(model::AGENT_STAGE_PREPARING);
  downtime.set_reboot_s(round.options.drain_s);
  downtime.set_manual_return(true);
  downtime.set_follows_cordon(true);
  if (before == nullptr) return downtime;
  *downtime.mutable_places() = before->downtime().places();
  if (before->downtime().stage() == model::AGENT_STAGE_PREPARING) return downtime;
  downtime.set_stage(model::AGENT_STAGE_STOPPING);
  downtime.set_until_at_us(to_us(round.now + kStopsWithin));
  return downtime;
}

/// Empty: it goes on.
std::string_view why_it_ends(const Options& options, const Machine* machine, const state::Evacuation& one,
                             const state::FleetState& fleet) {
  constexpr std::string_view kIsActive = "The agent is active again.";
  if (one.downtime().follows_cordon()) {
    if (machine == nullptr || is_being_removed(options, *machine)) return "The machine is being removed.";
    return machine->is_cordoned ? "" : kIsActive;
  }
  // A machine that reboots is expected to be away.
  if (one.has_downtime()) return {};
  if (machine == nullptr)
    return has_node_on(fleet, one.agent_id()) ? "" : "The agent is gone, and no node is placed on it.";
  return one.cause() == model::EVACUATION_CAUSE_CORDONED && !is_drained(options, *machine) ? kIsActive : "";
}

}  // namespace

bool has_another_machine(const Round& round, const Subject& subject, const Volume* volume) {
  const std::string& zone = subject.node.place().zone();
  return std::ranges::any_of(round.cache.machines.all(), [&](const auto& entry) {
    const Machine& machine = entry.second;
    const auto its_zone = machine.labels.find(kZoneLabel);
    const bool is_in_zone = zone.empty() || (its_zone != machine.labels.end() && its_zone->second == zone);
    const auto is_there = [&](const state::Node& other) {
      return other.place().hostname() == machine.meta.name && keep_apart(subject.cluster, subject.node, other);
    };
    return (volume == nullptr || (is_in_zone && can_attach(*volume, machine))) &&
           std::ranges::none_of(subject.cluster.nodes(), is_there) &&
           is_eligible(round.options, subject.cluster.tenant(), machine);
  });
}

Events evacuations_to_begin(Round& round, std::span<const Subject> subjects) {
  const state::Fleet& head = round.fleet().head;
  std::set<std::string_view> cordoned;
  std::map<std::string_view, std::size_t> downtimes;  // by machine: its index among the events
  Events events;
  for (const Subject& subject : subjects) {
    const model::Place& place = subject.node.place();
    const bool is_node = state::find_node(subject.cluster, subject.node.name()) == &subject.node;
    const Machine* machine = is_node && model::has_machine(place) ? machine_of(round.cache, subject.node) : nullptr;
    if (machine == nullptr || !is_drained(round.options, *machine)) continue;
    const state::Evacuation* cordon = find_cordon(head, place.agent_id());
    if (cordon == nullptr && cordoned.insert(place.hostname()).second)
      add_evacuation(place, model::EVACUATION_CAUSE_CORDONED, events);
    const state::Evacuation* before = state::find_downtime(head, place.agent_id());
    const bool may_reboot = machine->answers && !is_being_removed(round.options, *machine) &&
                            (cordon == nullptr || !cordon->had_downtime()) &&
                            state::find_downtime(head, place) == nullptr;
    if (!may_reboot || !is_to_wait_for_uncordon(round, subject, before)) continue;
    const auto [entry, is_first] = downtimes.try_emplace(place.hostname(), events.size());
    if (is_first)
      *add_evacuation(place, model::EVACUATION_CAUSE_DOWNTIME, events).mutable_downtime() =
          next_downtime(round, before);
    events[entry->second].mutable_evacuation_began()->mutable_downtime()->add_places(place.volume_id());
  }
  return events;
}

Events evacuations_to_end(const Options& options, const Cache& cache, const state::FleetState& fleet) {
  Events events;
  for (const state::Evacuation& one : fleet.head.evacuations()) {
    if (model::platform_of_agent(one.agent_id()) != options.name) continue;
    const std::string_view why = why_it_ends(options, cache.machines.find({}, one.hostname()), one, fleet);
    if (why.empty()) continue;
    event::EvacuationEnded& payload = *events.emplace_back().mutable_evacuation_ended();
    payload.set_agent_id(one.agent_id());
    payload.set_cause(one.cause());
    payload.set_why(std::string(why));
  }
  return events;
}

bool is_needed_by_drain(const Options& options, const state::Fleet& head, const state::Cluster& cluster) {
  const std::string agent_id = model::agent_id_on(options.name, options.controller_machine);
  const state::Evacuation* cordon = options.controller_machine.empty() ? nullptr : find_cordon(head, agent_id);
  return cordon != nullptr && std::ranges::any_of(cluster.nodes(), [&](const state::Node& node) {
           // Its Pod waits for a machine, which the controller cannot hasten.
           if (node.task().state() == model::TASK_STATE_STAGING || state::is_out_of_sight(node)) return false;
           // A proxy that has moved serves only once the controller has configured it.
           if (node.place().agent_id() != agent_id)
             return node.place().roams() && node.restart().since_at_us() >= cordon->since_at_us();
           return state::may_run(node) || (node.place().roams() && state::shall_run(cluster, node));
         });
}

}  // namespace esaas::kubernetes
