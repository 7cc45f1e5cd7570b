#include "reconcilers/runtime/host/live_reads.h"

#include <algorithm>
#include <utility>

#include "core/commands/outside.h"
#include "core/model/address.h"
#include "core/model/ids.h"
#include "core/state/contents.h"
#include "core/state/node_facts.h"
#include "reconcilers/engines/rest/json_log.h"
#include "reconcilers/loop/parts/cluster_polls.h"
#include "reconcilers/loop/parts/companions.h"
#include "reconcilers/runtime/host/companion_secrets.h"
#include "reconcilers/runtime/host/outside_look.h"

namespace esaas::loop {
namespace {

/// Observations that somebody waits for, at once.
constexpr std::size_t kObservationsMax = 64;
/// Logs that somebody waits for, at once: failed tasks are read on the same way.
constexpr std::size_t kLogsMax = 32;
constexpr std::uint64_t kDocumentBytesMax = std::uint64_t{16} << 20;

}  // namespace

void LiveReads::observe(const std::string& name, reconcile::Questions questions,
                        std::function<void(Result<reconcile::Observation>)> answer) {
  const auto cluster = published_.cluster(name);
  if (!cluster) return answer(fail(ErrorCode::kNotFound, "there is no cluster " + name));
  ClusterAddress address = address_of(*cluster);
  if (address.nodes.empty()) return answer(fail(ErrorCode::kUnavailable, "no node of cluster " + name + " runs"));
  if (observations_under_way_ >= kObservationsMax) {
    return answer(
        fail(ErrorCode::kResourceExhausted, "too many pending requests to Elasticsearch", "", "observations_max"));
  }
  auto share = observations_of_each_.take(name);
  if (!share) return answer(std::unexpected(share.error()));
  ++observations_under_way_;
  elasticsearch_.observe(
      keys_.target_of(std::move(address)), std::move(questions), config_.elasticsearch_timeout,
      [this, name, share = std::move(*share), answer = std::move(answer)](reconcile::Observation observation) {
        --observations_under_way_;
        if (observation.health.status() != model::HEALTH_STATUS_UNKNOWN) return answer(std::move(observation));
        if (!observation.excess.empty())
          return answer(fail(ErrorCode::kUnavailable, "cluster " + name + " reports " + observation.excess));
        if (observation.timed_out)
          return answer(
              fail(ErrorCode::kUnavailable, "cluster " + name + " accepts connections, but is too slow to answer"));
        answer(fail(ErrorCode::kUnavailable, "no node of cluster " + name + " answered the request"));
      });
}

Result<es::Target> LiveReads::searchers_target(const state::Cluster& cluster) {
  ClusterAddress address = address_of(cluster);
  address.names.clear();
  address.nodes.clear();
  for (const state::Node& node : cluster.nodes()) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    if (group != nullptr && state::holds_data(*group) && state::is_joined(node))
      address.nodes.emplace_back(model::address_of(node.place()), node.place().http_port());
  }
  if (address.nodes.empty()) return fail(ErrorCode::kUnavailable, "no node of cluster " + cluster.name() + " runs");
  std::ranges::rotate(address.nodes,
                      address.nodes.begin() + static_cast<std::ptrdiff_t>(turn_++ % address.nodes.size()));
  if (!address.keys.empty() &&
      std::ranges::count(cluster.companion_grants().subjects(), std::string("user/") + state::kSearchUser) == 0) {
    return fail(ErrorCode::kUnavailable, "the cluster's user for searches is not created yet", "",
                std::string(kSearchUserPending));
  }
  ESAAS_TRY(es::Target target, keys_.target_as(std::move(address), state::kSearchUser));
  target.body_bytes_max = kDocumentBytesMax;
  return target;
}

/// A slow search is not sent to a second node, where it would be as slow.
void LiveReads::ask_in_turn(es::Target nodes, const es::SettingRequest& request,
                            std::function<void(Result<es::RequestAnswer>)> answer) {
  es::Target first = nodes;
  first.endpoints.resize(1);
  nodes.endpoints.erase(nodes.endpoints.begin());
  elasticsearch_.request(std::move(first), request, config_.elasticsearch_timeout,
                         [this, nodes, request, answer = std::move(answer)](Result<es::RequestAnswer> given) {
                           if (given || given.error().rule != es::kNotSent || nodes.endpoints.empty())
                             return answer(std::move(given));
                           ask_in_turn(nodes, request, answer);
                         });
}

void LiveReads::read_documents(const std::string& name, EngineRead read,
                               std::function<void(Result<es::RequestAnswer>)> answer) {
  const auto cluster = published_.cluster(name);
  if (!cluster) return answer(fail(ErrorCode::kNotFound, "there is no cluster " + name));
  auto target = searchers_target(*cluster);
  if (!target) return answer(std::unexpected(target.error()));
  auto share = document_reads_of_each_.take(name);
  if (!share) return answer(std::unexpected(share.error()));
  ask_in_turn(std::move(*target), {std::move(read.method), std::move(read.path), std::move(read.body)},
              [share = std::move(*share), answer = std::move(answer)](auto given) { answer(std::move(given)); });
}

void LiveReads::read_searches(const state::FleetState& fleet, const std::string& name,
                              std::function<void(Result<haproxy::Searches>)> answer) {
  const state::Cluster* cluster = fleet.find_cluster(name);
  if (cluster == nullptr) return answer(fail(ErrorCode::kNotFound, "there is no cluster " + name));
  std::vector<CompanionAddress> proxies = proxies_before(fleet, *cluster);
  if (proxies.empty()) {
    return answer(fail(ErrorCode::kConflict,
                       "searches are sampled by the proxies, and cluster " + name + " has none that runs", "",
                       "has_proxies"));
  }
  auto share = sample_reads_of_each_.take(name);
  if (!share) return answer(std::unexpected(share.error()));
  proxies_.collect_searches(std::move(proxies), {},
                            [share = std::move(*share), answer = std::move(answer)](Result<haproxy::Searches>&& given) {
                              answer(std::move(given));
                            });
}

void LiveReads::propose_adoption(const state::FleetState& fleet, const std::string& url, const std::string& tenant,
                                 std::function<void(Result<reconcile::AdoptionProposal>)> answer) {
  const reconcile::Settings& settings = config_.controller.settings;
  const auto remote = command::find_adoptable(settings.remotes, url, tenant);
  if (!remote) return answer(std::unexpected(remote.error()));
  auto share = sample_reads_of_each_.take((*remote)->url);
  if (!share) return answer(std::unexpected(share.error()));
  model::ClusterSpec declared;
  for (const state::Cluster* cluster : fleet.clusters_of_tenant(tenant)) {
    if (cluster->outside().origin().url() == (*remote)->url) declared = cluster->spec();
  }
  look_outside(elasticsearch_, **remote, config_.elasticsearch_timeout,
               [&settings, remote = *remote, declared, share = std::move(*share),
                answer = std::move(answer)](const auto& answers) {
                 answer(answers ? reconcile::propose_adoption(*answers, *remote, settings.catalogue, declared)
                                : std::unexpected(answers.error()));
               });
}

void LiveReads::read_log(const TaskOnAgent& task, std::function<void(Result<TaskLog>)> answer) {
  if (logs_under_way_ >= kLogsMax) {
    return answer(fail(ErrorCode::kResourceExhausted, "too many pending log reads", "", "logs_max"));
  }
  ++logs_under_way_;
  read_masked_log(task, [this, answer = std::move(answer)](Result<TaskLog> log) {
    --logs_under_way_;
    if (log) log->out = es::in_plain_layout(log->out);
    answer(std::move(log));
  });
}

void LiveReads::read_masked_log(const TaskOnAgent& task, std::function<void(Result<TaskLog>)> answer) {
  platforms_.read_log(task,
                      [this, id = model::parse_id(task.task_id), answer = std::move(answer)](Result<TaskLog> log) {
                        const auto cluster = id ? published_.cluster(id->cluster) : nullptr;
                        const state::Node* node = cluster ? state::find_node(*cluster, id->node) : nullptr;
                        if (log && node != nullptr)
                          mask_passwords(keys_, config_.controller.settings, node->task().inputs(), *log);
                        answer(std::move(log));
                      });
}

}  // namespace esaas::loop
