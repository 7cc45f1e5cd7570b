#include "reconcilers/runtime/monitor/autoscale.h"

#include "reconcilers/clusters/policies/policies.h"
#include "reconcilers/fleet/scaling/autoscaler.h"
#include "reconcilers/runtime/monitor/advice_history.h"

namespace esaas::monitor {

Result<void> autoscale(const state::Cluster& cluster, const store::History& history, loop::Front& front, Time now) {
  std::vector<loop::Submission> decided;
  for (const state::Scaler& scaler : cluster.monitoring().scalers()) {
    ESAAS_TRY(const auto samples,
              history.samples(cluster.created_seq(), now - scaling::history_needed(scaler.policy()), now));
    const auto tenant = front.tenant(cluster.tenant());
    auto decision = scaling::decide({cluster, scaler, samples, now,
                                     advice_prices(*front.head(), cluster.tenant(), now).monthly_cost,
                                     reconcile::effective_policies(cluster, tenant.get())});
    if (decision)
      decided.emplace_back().command = command::DecideScaling{cluster.name(), cluster.revision(), std::move(*decision)};
  }
  // A decision that the cluster has overtaken is refused, and made anew with the next sample.
  if (!decided.empty()) front.submit(std::move(decided), [](const auto&) {});
  return {};
}

}  // namespace esaas::monitor
