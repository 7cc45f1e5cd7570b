#include "reconcilers/runtime/host/live_reads.h"

#include <utility>

#include "core/model/ids.h"
#include "reconcilers/loop/parts/cluster_polls.h"
#include "reconcilers/runtime/host/companion_secrets.h"

namespace esaas::loop {
namespace {

/// Observations that somebody waits for, at once.
constexpr std::size_t kObservationsMax = 64;
/// Logs that somebody waits for, at once: failed tasks are read on the same way.
constexpr std::size_t kLogsMax = 32;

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
        answer(fail(ErrorCode::kUnavailable, "no node of cluster " + name + " answered the request"));
      });
}

void LiveReads::read_log(const TaskOnAgent& task, std::function<void(Result<TaskLog>)> answer) {
  if (logs_under_way_ >= kLogsMax) {
    return answer(fail(ErrorCode::kResourceExhausted, "too many pending log reads", "", "logs_max"));
  }
  ++logs_under_way_;
  read_masked_log(task, [this, answer = std::move(answer)](Result<TaskLog> log) {
    --logs_under_way_;
    answer(std::move(log));
  });
}

void LiveReads::read_masked_log(const TaskOnAgent& task, std::function<void(Result<TaskLog>)> answer) {
  mesos_.read_log(task, [this, id = model::parse_id(task.task_id), answer = std::move(answer)](Result<TaskLog> log) {
    const auto cluster = id ? published_.cluster(id->cluster) : nullptr;
    const state::Node* node = cluster ? state::find_node(*cluster, id->node) : nullptr;
    if (log && node != nullptr) mask_passwords(keys_, config_.controller.settings, node->task().inputs(), *log);
    answer(std::move(log));
  });
}

}  // namespace esaas::loop
