#include "reconcilers/clusters/following/stale_receipts.h"

#include <algorithm>
#include <string>

#include "core/gate/warrants.h"
#include "core/state/following.h"
#include "reconcilers/engines/copy/index_names.h"
#include "reconcilers/plan/requests/policy_requests.h"

namespace esaas::reconcile {
namespace {

/// No rescue is due or about to be.
bool is_past_its_rescue(const model::Following& following) {
  return following.stage() == model::COPY_STAGE_COPYING || following.stage() == model::COPY_STAGE_FOLLOWING ||
         following.stage() == model::COPY_STAGE_RELEASED;
}

bool may_need_receipts(const View& view) {
  if (view.cluster().has_following() || view.input().fleet == nullptr) return true;
  const auto is_past = [](const state::Cluster* follower) {
    return is_past_its_rescue(follower->has_following() ? follower->following() : follower->deleted().followed());
  };
  return !std::ranges::all_of(view.followers(), is_past) ||
         !std::ranges::all_of(state::deleted_followers_of(*view.input().fleet, view.cluster()), is_past);
}

}  // namespace

void reconcile_stale_receipts(const View& view, Draft& draft) {
  if (view.cluster().health().status() != model::HEALTH_STATUS_RED || !sees_all_answers(view)) return;
  const bool lacks_primary = std::ranges::any_of(view.fresh()->shards, [](const ShardCopy& one) {
    return one.primary && one.state == ShardState::kUnassigned && one.index == copy::kReceipts;
  });
  if (!lacks_primary || may_need_receipts(view)) return;
  const Time red_since = from_us(view.cluster().health_since_at_us());
  if (view.fresh()->observed_at < red_since) return draft.check_soon();
  std::string refusals;  // `why` lists them
  put_right(view, draft,
            {.purpose = "policy_delete_stale_receipts",
             .method = "DELETE",
             .path = std::string("/") + copy::kReceipts,
             .warrant = gate::by_evidence(red_since, view.fresh()->observed_at,
                                          "It holds only digests of a copy that has ended, and lacks its primary.")},
            refusals);
}

}  // namespace esaas::reconcile
