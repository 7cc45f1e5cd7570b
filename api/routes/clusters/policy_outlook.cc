#include "api/routes/clusters/policy_outlook.h"

#include <algorithm>

#include "api/routes/clusters/look.h"
#include "core/state/policies.h"
#include "reconcilers/fleet/preview/before_after.h"

namespace esaas::api {

boost::asio::awaitable<std::vector<std::string>> look_at_policies(const Call& call, const state::Cluster& cluster,
                                                                  const model::SetPolicies& request) {
  const auto tenant = call.foundation.front.tenant(cluster.tenant());
  const model::Policies& before = state::policies_in_force(cluster, tenant.get());
  const model::Policies& after = request.has_policies() || tenant == nullptr ? request.policies() : tenant->policies();
  std::vector<std::string> sentences = reconcile::policy_changes(before, after);
  const model::SnapshotSchedule& schedule = after.snapshots();
  const bool keeps_as_many =
      schedule.repository() == before.snapshots().repository() && schedule.keep() >= before.snapshots().keep();
  if (!after.has_snapshots() || keeps_as_many) co_return sentences;
  reconcile::Questions questions;
  questions.snapshots.emplace_back(schedule.repository(), "");
  const auto listing = questions.snapshots.front();
  std::string name = cluster.name();
  const auto seen = co_await look_at(call, std::move(name), std::move(questions));
  const bool is_listed = seen && std::ranges::count(seen->asked.snapshots, listing) != 0;
  sentences.push_back(
      reconcile::snapshots_that_go(cluster.name(), schedule, is_listed ? &*seen : nullptr, call.foundation.now()));
  co_return sentences;
}

}  // namespace esaas::api
