#include "reconcilers/runtime/jobs/drill_keeper.h"

#include <fmt/format.h>

#include <algorithm>
#include <future>
#include <map>

#include "core/commands/drills.h"
#include "core/state/contents.h"
#include "reconcilers/clusters/policies/policies.h"
#include "reconcilers/engines/copy/index_names.h"
#include "reconcilers/plan/requests/policy_requests.h"
#include "reconcilers/runtime/logging/log.h"
#include "store/os/worker.h"
#include "store/views/operation_view.h"

namespace esaas::jobs {
namespace {

using namespace std::chrono_literals;

constexpr Duration kLooksEvery = 5s;
/// Each takes as much room as its original, so a tenant's schedule must not start them all at once.
constexpr std::size_t kDrillsAtOnce = 2;

bool is_open(const state::Cluster& cluster) { return cluster.has_drill() && cluster.drill().finished_at_us() == 0; }

struct Drills {
  loop::Front& front;
  const store::EventLog& events;
  Time now;
  const std::stop_token& stop;

  template <typename T>
  Result<T> await(const auto& ask) const {
    const auto promise = std::make_shared<std::promise<Result<T>>>();
    auto answer = promise->get_future();
    ask([promise](Result<T> given) { promise->set_value(std::move(given)); });
    while (answer.wait_for(100ms) != std::future_status::ready) {
      if (stop.stop_requested()) return fail(ErrorCode::kUnavailable, "stopped");
    }
    return answer.get();
  }

  Result<loop::Accepted> submit(command::Command command, const std::string& key = {}) const {
    // Its twin may have whatever an administrator has allowed the original.
    const command::Caller caller{
        .token_id = command::kDrillActor, .tenant = {}, .role = model::TOKEN_ROLE_ADMIN, .address = {}};
    std::vector<loop::Submission> one{{std::move(command), caller, key, key}};
    return await<loop::Accepted>([&](auto answer) {
      front.submit(std::move(one),
                   [answer](std::vector<Result<loop::Accepted>> all) { answer(std::move(all.front())); });
    });
  }

  /// The same step is the same operation, however often it is submitted.
  Result<state::Operation> step(const state::Cluster& twin, std::string_view name, model::Request request) const {
    command::SubmitOperation operation;
    operation.cluster = twin.name();
    operation.request = std::move(request);
    operation.reason = "restore drill of " + twin.drill().cluster();
    ESAAS_TRY(const loop::Accepted accepted,
              submit(std::move(operation), fmt::format("drill\t{}\t{}", twin.created_seq(), name)));
    return store::OperationView(events).find(accepted.operation_id);
  }

  Result<reconcile::Observation> observe(const state::Cluster& cluster, reconcile::Questions questions) const {
    return await<reconcile::Observation>(
        [&](auto answer) { front.observe(cluster.name(), std::move(questions), answer); });
  }

  void end(const state::Cluster& cluster, std::string failure) const {
    std::ignore = submit(command::EndDrill{cluster.name(), now, std::move(failure)});
  }

  /// True when the operation has succeeded. One that has failed, or is refused, ends the drill.
  bool is_done(const state::Cluster& twin, const Result<state::Operation>& operation) const {
    if (!operation) {
      const ErrorCode code = operation.error().code;
      if (code == ErrorCode::kInvalidArgument || code == ErrorCode::kConflict) end(twin, operation.error().detail);
      return false;
    }
    if (operation->finished_at_us() == 0) return false;
    if (operation->status() != model::OPERATION_STATUS_SUCCEEDED) end(twin, operation->detail());
    return operation->status() == model::OPERATION_STATUS_SUCCEEDED;
  }

  void count(const state::Cluster& twin, Time restored_at) const {
    const model::Drill& drill = twin.drill();
    const auto seen =
        observe(twin, {.snapshots = {{drill.repository(), drill.snapshot()}}, .uses_in = twin.spec().version()});
    if (!seen || seen->asked.uses_in.empty() || seen->snapshots.empty()) return;
    command::EndDrill result{twin.name(), restored_at};
    for (const std::string& index : seen->snapshots.front().indices) {
      const auto use = seen->uses.find(index);
      if (use == seen->uses.end() || (copy::is_system_name(index) && !index.starts_with(".ds-"))) continue;
      ++result.indices;
      result.documents += use->second.documents;
    }
    std::ignore = submit(std::move(result));
  }

  bool has_stalled(const state::Cluster& twin) const {
    if (!command::is_drill_overdue(twin, now)) return false;
    if (twin.phase() != state::CLUSTER_PHASE_RUNNING) return true;
    model::Health health;
    health.set_status(model::HEALTH_STATUS_UNKNOWN);
    if (const auto seen = observe(twin, {})) health = seen->health;
    return !command::is_restoring(twin, health);
  }

  void go_on(const state::Cluster& twin) const {
    const model::Drill& drill = twin.drill();
    model::Request request;
    if (twin.phase() == state::CLUSTER_PHASE_DELETING) return;
    if (!is_open(twin)) {
      request.mutable_delete_()->set_confirm(twin.name());
      request.mutable_delete_()->set_keep_s(0);
      if (const auto deleted = step(twin, "delete", std::move(request)); !deleted)
        log::warning("drill_twin_not_deleted", {{"cluster", twin.name()}, {"why", deleted.error().detail}});
      return;
    }
    const auto original = front.cluster(drill.cluster());
    if (original == nullptr) return end(twin, "The cluster was deleted.");
    if (has_stalled(twin)) return end(twin, "It has taken more than 24 hours, and no shard is being restored.");
    if (!twin.bootstrapped()) return;
    const auto registration = command::registration_in_twin(*original, drill.repository());
    if (!registration) return end(twin, registration.error().detail);
    *request.mutable_register_repository() = *registration;
    if (!is_done(twin, step(twin, "register", request))) return;
    request.mutable_restore_snapshot()->set_repository(drill.repository());
    request.mutable_restore_snapshot()->set_snapshot(drill.snapshot());
    if (const auto restore = step(twin, "restore", request); is_done(twin, restore))
      count(twin, from_us(restore->finished_at_us()));
  }

  /// False: none is due, or there is no snapshot yet.
  bool begin(const state::Cluster& cluster) const {
    const auto tenant = front.tenant(cluster.tenant());
    const model::Policies* policies = reconcile::effective_policies(cluster, tenant.get());
    if (policies == nullptr || !policies->snapshots().has_drill_every_s()) return false;
    if (cluster.phase() != state::CLUSTER_PHASE_RUNNING || cluster.has_following()) return false;
    const model::SnapshotSchedule& schedule = policies->snapshots();
    if (cluster.has_drill() &&
        now < from_us(cluster.drill().began_at_us()) + std::chrono::seconds{schedule.drill_every_s()})
      return false;
    // Only a scheduled one is sure to be of all indices, and the state tells of the last without a question.
    const auto run = std::ranges::find(cluster.policy_runs(), reconcile::kPolicySnapshots, &state::PolicyRun::policy);
    if (run == cluster.policy_runs().end() || !run->finished() || !run->failure().empty()) return false;
    const std::size_t slash = run->subject().find('/');
    return submit(
               command::BeginDrill{cluster.name(), run->subject().substr(0, slash), run->subject().substr(slash + 1)})
        .has_value();
  }
};

}  // namespace

void keep_drills(loop::Front& front, const store::EventLog& log, Time now, const std::stop_token& stop) {
  const Drills drills{front, log, now, stop};
  const auto clusters = front.fleet().clusters;
  std::map<std::string_view, std::size_t> twins;  // by tenant
  for (const auto& cluster : clusters) {
    if (!state::is_drill_twin(*cluster)) continue;
    ++twins[cluster->tenant()];
    drills.go_on(*cluster);
  }
  for (const auto& cluster : clusters) {
    if (state::is_drill_twin(*cluster)) continue;
    if (is_open(*cluster)) {
      const auto twin = front.cluster(cluster->drill().twin());
      if (twin == nullptr || !state::is_drill_twin(*twin)) drills.end(*cluster, "The temporary cluster was deleted.");
    } else if (twins[cluster->tenant()] < kDrillsAtOnce && drills.begin(*cluster)) {
      ++twins[cluster->tenant()];
    }
  }
}

std::jthread start_drills(loop::Front& front, const store::EventLog& log, std::function<Time()> now) {
  return store::start_thread("drills", [&front, &log, now = std::move(now)](const std::stop_token& stop) {
    while (store::rest(stop, kLooksEvery)) keep_drills(front, log, now(), stop);
  });
}

}  // namespace esaas::jobs
