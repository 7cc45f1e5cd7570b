#include "reconcilers/clusters/policies/policies.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>

#include "core/state/outside.h"
#include "reconcilers/clusters/policies/policy_lifecycle.h"
#include "reconcilers/clusters/policies/policy_shards.h"
#include "reconcilers/clusters/policies/policy_snapshots.h"
#include "reconcilers/clusters/policies/policy_zones.h"
#include "reconcilers/engines/rest/content.h"
#include "reconcilers/plan/requests/index_replicas.h"
#include "reconcilers/plan/requests/policy_requests.h"
#include "reconcilers/plan/requests/questions.h"
#include "reconcilers/plan/requests/request_series.h"

namespace esaas::reconcile {
namespace {

constexpr std::string_view kReplicasPurpose = "policy_set_replicas";
/// Each new index changes the subjects of the requests, and the state keeps refused ones for this long.
constexpr Duration kRefusalsKeptFor = std::chrono::hours{1};
constexpr std::size_t kRefusalsMax = 1'000;

/// A running operation sets replicas: what it does is on purpose, and no policy works against it meanwhile.
const state::Operation* sets_replicas(const View& view) {
  const auto& operations = view.input().side_operations;
  const auto found = std::ranges::find_if(
      operations, [](const state::Operation* operation) { return operation->request().has_replicas(); });
  return found == operations.end() ? nullptr : *found;
}

void keep_replicas(const View& view, Draft& draft, const model::Policies& policies) {
  const std::uint32_t minimum = policies.replicas_min();
  std::vector<const IndexInfo*> breaches;
  std::vector<std::string> names;
  for (const IndexInfo& index : view.fresh()->indices) {
    if (!index.open || expands_by_itself(index) || index.replicas >= minimum) continue;
    breaches.push_back(&index);
    names.push_back(index.name);
  }
  if (breaches.empty()) return;
  std::string why = fmt::format("Fewer than {} replicas: {}.", minimum, listed(names));
  const std::uint32_t data_nodes = view.fresh()->health.data_nodes();
  const state::Operation* operation = sets_replicas(view);
  if (operation != nullptr) {
    why += " " + operation->id() + " is setting replicas.";
  } else if (!policies.correct()) {
    why += " The policies are set to report only.";
  } else if (data_nodes <= minimum) {
    why += fmt::format(" This cannot be corrected: {} data nodes cannot hold {} copies of a shard.", data_nodes,
                       minimum + 1);
  } else {
    RequestSeries series(view, draft, {}, kReplicasPurpose);
    const bool takes_more = series.refused_after(view.now() - kRefusalsKeptFor) < kRefusalsMax;
    for (const WantedRequest& wanted : replicas_requests(kReplicasPurpose, breaches, minimum)) {
      if (takes_more || series.find(wanted.subject) != nullptr) series.put_right(wanted, why);
    }
  }
  draft.hold(kPolicyReplicasMin, "",
             {std::move(why),
              {figure("replicas_min", minimum), figure("indices", breaches.size()), figure("data_nodes", data_nodes)}});
}

void report_drift(const View& view, Draft& draft) {
  const auto declares = [](const state::Operation* operation) { return operation->request().has_content(); };
  if (view.cluster().has_following() || std::ranges::any_of(view.input().side_operations, declares)) return;
  std::vector<std::string> drifted;
  for (const model::ContentItem& item : view.cluster().spec().content().items()) {
    const es::Found found = es::find_definition(*view.fresh(), item);
    if (!found.is_known) return draft.hold_as_before(kPolicyContentDrift);
    if (!es::drift_of(item, found, *view.fresh()).empty()) drifted.push_back(model::title_of(item));
  }
  if (drifted.empty()) return;
  draft.hold(kPolicyContentDrift, "",
             {fmt::format("The engine's definitions differ from the declared ones: {}.", listed(drifted)), {}},
             view.now() + std::chrono::minutes{1});
}

}  // namespace

const model::Policies* effective_policies(const state::Cluster& cluster, const state::Tenant* tenant) {
  if (state::is_watched(cluster)) return nullptr;
  if (cluster.spec().has_policies()) return &cluster.spec().policies();
  return tenant != nullptr && tenant->has_policies() ? &tenant->policies() : nullptr;
}

bool policies_hold_settings(const state::Cluster& cluster) {
  return std::ranges::any_of(cluster.policy_runs(), [](const state::PolicyRun& run) {
    return !run.finished() && (run.policy() == kPolicyZoneAwareness || run.policy() == kPolicyShardsPerNodeMax);
  });
}

bool has_policies(const state::Cluster& cluster, const state::Tenant* tenant) {
  if (std::ranges::any_of(cluster.policy_runs(), [](const state::PolicyRun& run) { return !run.finished(); })) {
    return true;
  }
  if (needs_upkeep(cluster) || has_lifecycle_work(cluster) || drains_among_zones(cluster)) return true;
  const model::Policies* policies = effective_policies(cluster, tenant);
  return policies != nullptr &&
         (policies->has_replicas_min() || policies->has_shards_per_node_max() || policies->has_snapshots());
}

void reconcile_policies(const View& view, Draft& draft) {
  if (!has_policies(view.cluster(), view.input().tenant)) return;
  // What an answer has overtaken would be put right twice; what was a breach is one until the cluster is seen again.
  if (!sees_all_answers(view)) {
    draft.hold_as_before("policy_");
    return draft.check_soon();
  }
  const model::Policies* policies = effective_policies(view.cluster(), view.input().tenant);
  if (policies != nullptr && policies->has_replicas_min()) keep_replicas(view, draft, *policies);
  keep_shards_per_node(view, draft, policies);
  keep_zone_awareness(view, draft);
  keep_snapshots(view, draft, policies != nullptr && policies->has_snapshots() ? &policies->snapshots() : nullptr);
  keep_lifecycle(view, draft);
  report_drift(view, draft);
  const model::Drill& drill = view.cluster().drill();
  if (policies != nullptr && policies->snapshots().has_drill_every_s() && !drill.failure().empty())
    draft.hold(kPolicyDrill, "", {"The drill of snapshot " + drill.snapshot() + " failed: " + drill.failure(), {}});
}

}  // namespace esaas::reconcile
