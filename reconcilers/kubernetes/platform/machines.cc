#include "reconcilers/kubernetes/platform/machines.h"

#include <algorithm>
#include <set>

#include "core/base/json_reading.h"
#include "core/events/event.pb.h"
#include "reconcilers/kubernetes/manifests/affinity.h"
#include "reconcilers/kubernetes/platform/offers.h"
#include "reconcilers/kubernetes/watch/pages.h"

namespace esaas::kubernetes {
namespace {

bool has_node_on(const state::FleetState& fleet, const std::string& agent_id) {
  return std::ranges::any_of(fleet.clusters, [&](const auto& entry) {
    return std::ranges::any_of(entry.second.nodes(),
                               [&](const state::Node& node) { return node.place().agent_id() == agent_id; });
  });
}

}  // namespace

Events evacuations_to_begin(const Options& options, const Cache& cache, const state::Fleet& head,
                            const state::Cluster& cluster) {
  std::set<std::string> cordoned;
  for (const state::Node& node : cluster.nodes()) {
    const bool is_here = model::platform_of(node.place()) == options.name && model::has_machine(node.place());
    const Machine* machine = is_here ? machine_of(cache, node) : nullptr;
    if (machine != nullptr && machine->is_cordoned) cordoned.insert(machine->meta.name);
  }
  for (const state::Evacuation& one : head.evacuations()) {
    if (one.cause() == model::EVACUATION_CAUSE_CORDONED && model::platform_of_agent(one.agent_id()) == options.name)
      cordoned.erase(one.hostname());
  }
  Events events;
  for (const std::string& name : cordoned) {
    event::EvacuationBegan& payload = *events.emplace_back().mutable_evacuation_began();
    payload.set_agent_id(model::agent_id_on(options.name, name));
    payload.set_hostname(name);
    payload.set_cause(model::EVACUATION_CAUSE_CORDONED);
  }
  return events;
}

Events evacuations_to_end(const Options& options, const Cache& cache, const state::FleetState& fleet) {
  Events events;
  for (const state::Evacuation& one : fleet.head.evacuations()) {
    // A machine that reboots is expected to be away.
    if (model::platform_of_agent(one.agent_id()) != options.name || one.has_downtime()) continue;
    const Machine* machine = cache.machines.find({}, one.hostname());
    const bool is_over = machine == nullptr ? !has_node_on(fleet, one.agent_id())
                                            : one.cause() == model::EVACUATION_CAUSE_CORDONED && !machine->is_cordoned;
    if (!is_over) continue;
    event::EvacuationEnded& payload = *events.emplace_back().mutable_evacuation_ended();
    payload.set_agent_id(one.agent_id());
    payload.set_cause(one.cause());
    payload.set_why(machine == nullptr ? "The agent is gone, and no node is placed on it."
                                       : "The agent is active again.");
  }
  return events;
}

void list_others_use(Link& link, const std::string& installation, std::function<void(Result<OthersUse>, Time)> answer) {
  const auto use = std::make_shared<OthersUse>();
  const std::string target = path_of(Kind::kPod) +
                             "?labelSelector=" + percent_encode(kInstallationLabel + ("!=" + installation)) +
                             "&fieldSelector=" + percent_encode("status.phase!=Succeeded,status.phase!=Failed") + "&";
  const auto add = [use](const boost::json::value& pod) {
    reconcile::add((*use)[text_at(pod, {"spec", "nodeName"})], requests_of(pod));
  };
  const auto done = [use, answer = std::move(answer)](const Reply& reply, const std::string&, Time now) {
    answer(reply.is_ok() ? Result<OthersUse>(std::move(*use))
                         : fail(ErrorCode::kUnavailable, "Kubernetes does not answer"),
           now);
  };
  list_in_pages(link, target, {add, done});
}

std::shared_ptr<const reconcile::Stock> stock_of(const Options& options, const Cache& cache, const OthersUse& others,
                                                 Time asked_at) {
  reconcile::Stock stock{asked_at, {}};
  for (const auto& [key, machine] : cache.machines.all()) {
    if (!machine.answers || !std::ranges::includes(machine.labels, options.node_selector)) continue;
    reconcile::AgentStock& agent = stock.agents.emplace_back();
    agent.total = {machine.cpus_milli, machine.mem_mib, 0};
    agent.registered_at = machine.ready_since;
    agent.room = offer_on(options, machine.meta.name);
    agent.room.id = agent.room.agent_id;
    agent.room.attributes = machine.labels;
    if (const auto zone = machine.labels.find(kZoneLabel); zone != machine.labels.end()) agent.room.zone = zone->second;
    agent.room.is_evacuated = !is_eligible(options, machine);
    const auto used = others.find(machine.meta.name);
    const reconcile::Quantities taken = used == others.end() ? reconcile::Quantities{} : used->second;
    agent.room.unreserved = {machine.cpus_milli - taken.cpus_milli, machine.mem_mib - taken.mem_mib, kUnlimited};
  }
  return std::make_shared<const reconcile::Stock>(std::move(stock));
}

}  // namespace esaas::kubernetes
