// Availability: checks that need only the log.

#include "core/state/node_facts.h"
#include "reconcilers/fleet/advice/repairs.h"
#include "reconcilers/plan/requests/policy_requests.h"

namespace esaas::advice {
namespace {

constexpr double kGraceMs = 5 * kMinuteMs;

double ms_in(const Exam& exam, model::HealthStatus status) {
  return when(exam.cluster.bootstrapped() && exam.cluster.health().status() == status,
              exam.ms_since(exam.cluster.health_since_at_us()));
}

void cluster_red(Exam& exam) {
  const Rule rule{.severity = kCritical,
                  .from = kGraceMs,
                  .figure = "red_for",
                  .show = as_time,
                  .cause = "The cluster has been red for {1}: some data cannot be read or written.",
                  .remedy = "Bring back the nodes that held the missing shards, or restore a snapshot."};
  exam.judge_cluster(rule, ms_in(exam, model::HEALTH_STATUS_RED));
}

void cluster_silent(Exam& exam) {
  const Rule rule{
      .severity = kCritical,
      .from = kGraceMs,
      .figure = "silent_for",
      .show = as_time,
      .cause = "The cluster has not reported its health for {1}.",
      .remedy =
          "Check that a majority of the masters runs: see `esaas cluster show --nodes` and `esaas cluster logs`."};
  exam.judge_cluster(rule, ms_in(exam, model::HEALTH_STATUS_UNKNOWN));
}

void crash_loop(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = 3,
                  .figure = "failures",
                  .cause = "A node of group {0} has failed {1} times in a row.",
                  .remedy = "Read its last errors with `esaas cluster logs`."};
  for (const Group& group : exam.groups) {
    std::uint32_t failures = 0;
    for (const state::Node& node : exam.cluster.nodes()) {
      const bool has_recovered = state::is_joined(node) && exam.ms_since(node.task().state_since_at_us()) >= kGraceMs;
      if (node.group() == group.spec.name() && !node.removing() && !has_recovered)
        failures = std::max(failures, node.failures());
    }
    exam.judge_group(rule, group, failures);
  }
}

void few_masters(Exam& exam) {
  const Rule rule{.severity = kInfo,
                  .from = 1,
                  .figure = "masters_missing",
                  .cause = "The cluster is {1} short of three master-eligible nodes, so losing one can stop it.",
                  .remedy = "Run three master-eligible nodes."};
  double missing = 3;
  const Group* masters = nullptr;
  for (const Group& group : exam.groups) {
    if (!state::is_master_eligible(group.spec)) continue;
    missing -= group.spec.count();
    masters = &group;
  }
  if (masters != nullptr) exam.judge_cluster(rule, missing, scale_to(*masters, masters->spec.count() + missing));
}

void masters_in_one_zone(Exam& exam) {
  const Rule rule{
      .severity = kInfo,
      .from = 0.5,
      .figure = "masters_in_zone",
      .show = as_percent,
      .cause = "Zone {0} has {1} of the master-eligible nodes, so the other zones cannot elect a master without it.",
      .remedy = "Spread the masters over three zones."};
  std::map<std::string, double> zones;
  double total = 0;
  for (const state::Node& node : exam.cluster.nodes()) {
    const model::NodeGroup* group = state::find_group(exam.cluster.spec(), node.group());
    if (group == nullptr || state::is_companion(*group)) continue;
    const double votes = state::is_master_eligible(*group) ? 1 : 0;
    if (!node.place().zone().empty()) zones[node.place().zone()] += votes;
    total += votes;
  }
  if (zones.size() < 2 || total < 3) return;
  const auto most = std::ranges::max_element(zones, {}, [](const auto& zone) { return zone.second; });
  exam.judge_cluster(rule, most->second / total, {}, most->first);
}

void single_proxy(Exam& exam) {
  const Rule rule{.severity = kInfo,
                  .from = 1,
                  .figure = "proxies",
                  .cause = "Clients reach the cluster through {1} proxy, and lose it whenever that one stops.",
                  .remedy = "Run two proxies and give clients both addresses."};
  for (const model::NodeGroup& group : exam.cluster.spec().node_groups()) {
    if (!state::is_proxy(group) || group.count() != 1) continue;
    model::Request request;
    request.mutable_proxies()->set_count(2);
    *request.mutable_proxies()->mutable_constraints() = group.constraints();
    exam.judge_cluster(rule, 1, request);
  }
}

void no_snapshots(Exam& exam) {
  const Rule rule{
      .severity = kInfo,
      .from = kDayMs,
      .figure = "age",
      .show = as_time,
      .cause = "The cluster was created {1} ago and has no snapshot policy. Replicas do not protect against deletion.",
      .remedy = "Schedule daily snapshots. This needs a writable repository."};
  if (exam.policies.has_snapshots() || exam.cluster.has_following()) return;
  Repair repair;
  const auto writable = std::ranges::find(exam.cluster.repositories(), false, &model::Repository::read_only);
  if (writable != exam.cluster.repositories().end()) {
    model::Policies& policies = *repair.emplace().mutable_policies()->mutable_policies();
    policies = exam.policies;
    policies.mutable_snapshots()->set_repository(writable->name());
    policies.mutable_snapshots()->set_every_s(24 * 3600);
    policies.mutable_snapshots()->set_keep(7);
  }
  exam.judge_cluster(rule, exam.ms_since(exam.cluster.created_at_us()), repair);
}

void snapshot_failed(Exam& exam) {
  const Rule rule{.severity = kWarning,
                  .from = 0,
                  .figure = "began_ago",
                  .show = as_time,
                  .cause = "The snapshot that began {1} ago failed: {0}",
                  .remedy = "Check that all nodes can write to the repository and all primaries are assigned."};
  if (!exam.policies.has_snapshots()) return;
  for (const state::PolicyRun& run : exam.cluster.policy_runs()) {
    if (run.policy() != reconcile::kPolicySnapshots) continue;
    if (!run.finished()) exam.cannot_judge();
    if (!run.failure().empty()) exam.judge_cluster(rule, exam.ms_since(run.began_at_us()), {}, run.failure());
  }
}

}  // namespace

std::vector<Check> availability_checks() {
  return {
      /// From: red for 5 minutes.
      {"cluster_red", "The cluster stays red", kSettled, cluster_red},
      /// From: no answer for 5 minutes.
      {"cluster_silent", "The cluster does not answer", kSettled, cluster_silent},
      /// From: 3 failures in a row.
      {"crash_loop", "A node keeps failing", 0, crash_loop},
      /// From: fewer than 3 master-eligible nodes. Repair: scale.
      {"few_masters", "Losing one master stops the cluster", 0, few_masters},
      /// From: nodes in several zones, half of the masters in one.
      {"masters_in_one_zone", "One zone decides the quorum", kSettled, masters_in_one_zone},
      /// From: exactly 1 proxy. Repair: 2 proxies.
      {"single_proxy", "The cluster has one proxy", 0, single_proxy},
      /// From: no schedule after a day. Repair: daily snapshots, if there is a repository.
      {"no_snapshots", "No snapshots are scheduled", 0, no_snapshots},
      /// From: the newest run failed.
      {"snapshot_failed", "The last scheduled snapshot failed", 0, snapshot_failed},
  };
}

}  // namespace esaas::advice
