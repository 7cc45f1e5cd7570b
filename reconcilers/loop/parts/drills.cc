#include "reconcilers/loop/parts/drills.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <vector>

#include "core/commands/calendars.h"
#include "core/commands/drills.h"
#include "core/events/event.pb.h"
#include "core/state/contents.h"
#include "reconcilers/clusters/policies/policies.h"
#include "reconcilers/engines/copy/index_names.h"

namespace esaas::loop {
namespace {

using store::IndexKind;

constexpr Duration kLooksEvery = std::chrono::seconds{5};
/// Each takes as much room as its original, so a tenant's schedule must not start them all at once.
constexpr std::size_t kDrillsAtOnce = 2;
/// Commands wait while a drill is begun.
constexpr int kBeginsInOneTurn = 16;

bool is_open(const state::Cluster& cluster) { return cluster.has_drill() && cluster.drill().finished_at_us() == 0; }

/// Returns 0 if there is no entry up to `to_seq`.
std::uint64_t newest_entry(const store::EventLog& log, IndexKind kind, const std::string& value, std::uint64_t to_seq) {
  const auto seqs = log.read_index({.kind = kind, .value = value, .to_seq = to_seq, .newest_first = true, .limit = 1});
  return seqs && !seqs->empty() ? seqs->front() : 0;
}

/// Who last requested policies for the cluster, or for its tenant if it has none. Otherwise its creator.
std::string author_of_policies(const store::EventLog& log, const state::Cluster& cluster) {
  const bool are_own = cluster.spec().has_policies();
  const std::uint64_t first = are_own ? cluster.created_seq() : 0;
  std::uint64_t seq = log.last_seq();
  while (seq > first) {
    const std::uint64_t action = newest_entry(log, IndexKind::kActionAudit, are_own ? "policies" : "set_policies", seq);
    seq = are_own ? newest_entry(log, IndexKind::kClusterAudit, cluster.name(), action)
                  : newest_entry(log, IndexKind::kTenantAudit, cluster.tenant(), action);
    if (seq == action) break;
  }
  const auto event = log.read_one(seq > first ? seq : cluster.created_seq());
  return event ? event->actor().name() : std::string();
}

Submission submission_for(const state::Cluster& cluster, command::Command command, const std::string& key = {}) {
  return {std::move(command), command::caller_of_drill(cluster.drill().requested_by()), key, key};
}

}  // namespace

const std::string* Drills::snapshot_to_drill(const state::Cluster& cluster, Time now) const {
  // Only a scheduled snapshot is sure to have all indices.
  const auto run = std::ranges::find(cluster.policy_runs(), reconcile::kPolicySnapshots, &state::PolicyRun::policy);
  if (run == cluster.policy_runs().end() || !run->finished() || !run->failure().empty()) return nullptr;
  if (cluster.phase() != state::CLUSTER_PHASE_RUNNING || cluster.has_following()) return nullptr;
  const auto* policies = reconcile::effective_policies(cluster, context_.journal.state().find_tenant(cluster.tenant()));
  if (policies == nullptr || !policies->snapshots().has_drill_every_s()) return nullptr;
  const std::chrono::seconds period{policies->snapshots().drill_every_s()};
  if (cluster.has_drill() && now < from_us(cluster.drill().began_at_us()) + period) return nullptr;
  // A frozen cluster's drill would be refused, and take the turn of another.
  const command::Context asked{now, command::caller_of_drill({}), 0, nullptr};
  return command::pass_freeze(context_.journal.state(), cluster, asked) ? &run->subject() : nullptr;
}

bool Drills::has_work(const state::Cluster& cluster, Time now) const {
  return state::is_drill_twin(cluster) || is_open(cluster) || snapshot_to_drill(cluster, now) != nullptr;
}

void Drills::notice(const state::Cluster& cluster, Time now) {
  if (!due_ && has_work(cluster, now)) due_ = now;
}

void Drills::settle(Time now) {
  if (!due_ || now < *due_) return;
  due_ = now + kLooksEvery;
  if (!context_.conditions.stopped_reason.empty()) return;
  const state::FleetState& fleet = context_.journal.state();
  std::vector<std::pair<std::int64_t, std::string>> work;
  std::map<std::string, std::size_t> twins;  // by tenant
  for (const auto& [name, cluster] : fleet.clusters) {
    if (has_work(cluster, now)) work.emplace_back(cluster.drill().began_at_us(), name);
    if (state::is_drill_twin(cluster)) ++twins[cluster.tenant()];
  }
  if (work.empty()) due_.reset();
  std::ranges::sort(work);  // the cluster that has waited longest comes first
  int begun = 0;
  for (const auto& [since, name] : work) {
    const state::Cluster& cluster = *fleet.find_cluster(name);
    const state::Cluster* twin = fleet.find_cluster(cluster.drill().twin());
    if (state::is_drill_twin(cluster)) {
      advance(cluster, now);
    } else if (twin != nullptr && state::is_drill_twin(*twin)) {
      continue;
    } else if (is_open(cluster)) {
      end(cluster, "The temporary cluster was deleted.", now);
    } else if (const std::string* snapshot = snapshot_to_drill(cluster, now)) {
      if (++twins[cluster.tenant()] <= kDrillsAtOnce && ++begun <= kBeginsInOneTurn) begin(cluster, *snapshot, now);
    }
  }
}

void Drills::begin(const state::Cluster& cluster, const std::string& snapshot, Time now) {
  const std::size_t slash = snapshot.find('/');
  const command::BeginDrill drill{cluster.name(), snapshot.substr(0, slash), snapshot.substr(slash + 1)};
  std::ignore = accept_({drill, command::caller_of_drill(author_of_policies(context_.log, cluster)), {}, {}}, now);
}

void Drills::advance(const state::Cluster& twin, Time now) {
  if (twin.phase() == state::CLUSTER_PHASE_DELETING) return;
  model::Request what;
  if (!is_open(twin)) {
    what.mutable_delete_()->set_confirm(twin.name());
    what.mutable_delete_()->set_keep_s(0);
    if (const auto deleted = request(twin, "delete", std::move(what), now); !deleted)
      context_.ports.note("drill_twin_not_deleted", {{"cluster", twin.name()}, {"why", deleted.error().detail}});
    return;
  }
  const state::Cluster* original = context_.journal.state().find_cluster(twin.drill().cluster());
  if (original == nullptr) return end(twin, "The cluster was deleted.", now);
  if (command::is_drill_overdue(twin, now)) {
    const reconcile::Observation* seen = polls_.newest(twin.name());
    const bool runs = twin.phase() == state::CLUSTER_PHASE_RUNNING && !address_of(twin).nodes.empty();
    if (!runs || (seen != nullptr && !command::is_restoring(twin, seen->health)))
      return end(twin, "It has taken more than 24 hours, and no shard is being restored.", now);
  }
  if (!twin.bootstrapped()) return;
  const auto registration = command::registration_in_twin(*original, twin.drill().repository());
  if (!registration) return end(twin, registration.error().detail, now);
  *what.mutable_register_repository() = *registration;
  if (!complete(twin, "register", what, now)) return;
  what.mutable_restore_snapshot()->set_repository(twin.drill().repository());
  what.mutable_restore_snapshot()->set_snapshot(twin.drill().snapshot());
  if (const auto restored_at = complete(twin, "restore", what, now)) count(twin, *restored_at, now);
}

Result<Accepted> Drills::request(const state::Cluster& twin, std::string_view step, model::Request what, Time now) {
  command::SubmitOperation operation;
  operation.cluster = twin.name();
  operation.request = std::move(what);
  operation.reason = "restore drill of " + twin.drill().cluster();
  return accept_(submission_for(twin, std::move(operation), fmt::format("drill\t{}\t{}", twin.created_seq(), step)),
                 now);
}

std::optional<Time> Drills::complete(const state::Cluster& twin, std::string_view step, model::Request what, Time now) {
  const Result<Accepted> accepted = request(twin, step, std::move(what), now);
  if (!accepted) {
    const ErrorCode code = accepted.error().code;
    if (code == ErrorCode::kInvalidArgument || code == ErrorCode::kConflict) end(twin, accepted.error().detail, now);
    return std::nullopt;
  }
  if (context_.journal.state().find_operation(accepted->operation_id) != nullptr) return std::nullopt;
  const store::EventLog& log = context_.log;
  const std::uint64_t seq = newest_entry(log, IndexKind::kOperationEnd, accepted->operation_id, log.last_seq());
  if (seq == 0) return std::nullopt;  // its end is not durable yet
  const auto event = log.read_one(seq);
  if (!event) return std::nullopt;
  if (event->operation_finished().status() == model::OPERATION_STATUS_SUCCEEDED) return from_us(event->time_at_us());
  const std::string& why = event->operation_finished().detail();
  end(twin, why.empty() ? "Operation " + accepted->operation_id + " was cancelled." : why, now);
  return std::nullopt;
}

void Drills::count(const state::Cluster& twin, Time restored_at, Time now) {
  const reconcile::Observation* seen = polls_.newest(twin.name());
  if (seen == nullptr || seen->observed_at <= restored_at || seen->asked.uses_in.empty() || seen->snapshots.empty())
    return polls_.ask_at_once(twin.name(), now);
  command::EndDrill result{twin.name(), restored_at};
  for (const std::string& index : seen->snapshots.front().indices) {
    const auto use = seen->uses.find(index);
    if (use == seen->uses.end() || (copy::is_system_name(index) && !index.starts_with(".ds-"))) continue;
    ++result.indices;
    result.documents += use->second.documents;
  }
  std::ignore = accept_(submission_for(twin, std::move(result)), now);
}

void Drills::end(const state::Cluster& cluster, std::string failure, Time now) {
  std::ignore = accept_(submission_for(cluster, command::EndDrill{cluster.name(), now, std::move(failure)}), now);
}

}  // namespace esaas::loop
