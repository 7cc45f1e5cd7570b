#include "reconcilers/fleet/preview/deletions.h"

#include <algorithm>

#include "core/model/content.h"
#include "core/state/following.h"
#include "core/state/kept.h"
#include "core/state/policies.h"
#include "reconcilers/engines/rest/content.h"
#include "reconcilers/fleet/preview/before_after.h"
#include "reconcilers/plan/requests/policy_requests.h"

namespace esaas::reconcile {

void add_deletions(const state::Cluster& cluster, const model::Request& request, Impact& impact) {
  if (request.has_delete_() || (request.has_release() && !request.release().detach())) {
    impact.deleted.push_back({"cluster", cluster.name()});
    impact.reversible = request.delete_().keep_s() > 0;
  }
  if (const model::DeleteSnapshot& named = request.delete_snapshot(); request.has_delete_snapshot())
    impact.delete_for_good("snapshot", named.repository() + "/" + named.snapshot());
  if (const model::Kept* kept = state::find_kept(cluster, request.purge_kept().name()))
    impact.delete_for_good(kept->has_volume() ? "volume" : "index", kept->name());
  if (request.switch_over().force()) impact.delete_for_good("writes", cluster.following().source());
  // A follower that follows again loses what its source has deleted.
  const bool follows_again =
      request.has_undelete() && !request.undelete().detach() && state::following_to_resume(cluster) != nullptr;
  if (follows_again) impact.doubt_deletions();
  // The source keeps all its writes, but a cluster with indices cannot begin to follow.
  if (request.release().detach()) impact.reversible = false;
  if (!request.has_content()) return;
  // The log has their bodies, so an undo brings them back.
  for (const model::ContentItem& item : cluster.spec().content().items()) {
    if (model::find_item(request.content().items(), item) == nullptr && !es::rolls_over(item))
      impact.deleted.push_back({model::name_of(item.kind()), item.name()});
  }
}

bool may_delete(const state::Cluster& cluster, const model::Request& request, const state::Tenant* tenant) {
  if (request.has_policies()) {
    const model::Policies& before = state::policies_in_force(cluster, tenant);
    const bool has_taken_some = before.has_snapshots() || std::ranges::count(cluster.policy_runs(), kPolicySnapshots,
                                                                             &state::PolicyRun::policy) > 0;
    return has_taken_some && may_expire_more(before, policies_after(request.policies(), tenant));
  }
  // Such an undo deletes only what the operation has made.
  if (request.has_content() && !request.undoes().empty()) return false;
  Impact impact;
  add_deletions(cluster, request, impact);
  return !impact.deleted.empty() || request.has_restore_snapshot();
}

}  // namespace esaas::reconcile
