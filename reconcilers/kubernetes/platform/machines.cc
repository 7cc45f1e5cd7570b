#include "reconcilers/kubernetes/platform/machines.h"

#include <algorithm>

#include "core/base/json_reading.h"
#include "reconcilers/kubernetes/manifests/affinity.h"
#include "reconcilers/kubernetes/watch/pages.h"

namespace esaas::kubernetes {
namespace {

/// Disks are provisioned on demand, so nothing limits them here.
constexpr std::int64_t kUnlimited = std::int64_t{1} << 32;

/// A tenant's overlay may give it machines of its own.
bool suits_any_tenant(const Options& options, const Machine& machine) {
  return is_eligible(options, {}, machine) ||
         std::ranges::any_of(object_at(options.overlay, {"tenants"}),
                             [&](const auto& one) { return is_eligible(options, one.key(), machine); });
}

}  // namespace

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
    const bool suits = suits_any_tenant(options, machine);
    if (!suits && (!machine.answers || !std::ranges::includes(machine.labels, options.node_selector))) continue;
    reconcile::AgentStock& agent = stock.agents.emplace_back();
    agent.total = {machine.cpus_milli, machine.mem_mib, 0};
    agent.registered_at = machine.ready_since;
    agent.room.id = agent.room.agent_id = model::agent_id_on(options.name, machine.meta.name);
    agent.room.hostname = machine.meta.name;
    agent.room.ports = {{kHttpPort, kHttpPort}, {kTransportPort, kTransportPort}};
    agent.room.attributes = machine.labels;
    if (const auto zone = machine.labels.find(kZoneLabel); zone != machine.labels.end()) agent.room.zone = zone->second;
    agent.room.is_evacuated = !suits;
    const auto used = others.find(machine.meta.name);
    const reconcile::Quantities taken = used == others.end() ? reconcile::Quantities{} : used->second;
    agent.room.unreserved = {machine.cpus_milli - taken.cpus_milli, machine.mem_mib - taken.mem_mib, kUnlimited};
  }
  return std::make_shared<const reconcile::Stock>(std::move(stock));
}

}  // namespace esaas::kubernetes
