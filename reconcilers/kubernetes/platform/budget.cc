#include "reconcilers/kubernetes/platform/budget.h"

#include <algorithm>

#include "core/base/json_reading.h"
#include "reconcilers/kubernetes/manifests/place.h"
#include "reconcilers/plan/facts/votes.h"

namespace esaas::kubernetes {
namespace {

using reconcile::Spare;

/// No fewer than can be ready at once.
std::int64_t pods_to_guard(const Round& round, const state::Cluster& cluster) {
  std::set<std::string_view> places;
  for (const state::Node& node : cluster.nodes()) {
    if (round.is_here(node.place().agent_id())) places.insert(node.place().volume_id());
  }
  for (const Pod* pod : round.cache.pods.of(round.cluster + ".")) {
    if (pod->purpose == kTaskPurpose) places.insert(pod->meta.place);
  }
  return std::ssize(places);
}

std::int64_t ready_pods(const Round& round) {
  return std::ranges::count_if(round.cache.pods.of(round.cluster + "."), [](const Pod* pod) {
    return pod->purpose == kTaskPurpose && pod->is_ready && !pod->meta.is_deleted;
  });
}

const Declared* find_budget(const Round& round, const state::Cluster& cluster) {
  return round.cache.budgets.find(round.owner_of(cluster).space(), cluster.name());
}

}  // namespace

Spare judge_spare(const loop::PlatformContext& context, const state::Cluster& cluster, BudgetMemory& memory, Time now) {
  if (!reconcile::keeps_voting_configuration(cluster.spec().version())) return Spare::kNone;
  const reconcile::Input input = context.input_of(cluster, now);
  return reconcile::nodes_to_spare(reconcile::View(input), memory.shards);
}

void tend_budget(Round& round, const state::Cluster& cluster, Ground& ground) {
  const std::int64_t pods = pods_to_guard(round, cluster);
  if (pods == 0) return;
  const Declared* present = find_budget(round, cluster);
  const bool was_open = present != nullptr && json_at(present->spec, {"minAvailable"}) == pods - 1;
  const Spare spare = judge_spare(round.context, cluster, round.budget, round.now);
  const bool is_open = spare == Spare::kAsBefore
                           ? was_open
                           : spare == Spare::kOne && pods == cluster.nodes_size() && ready_pods(round) == pods;
  const bool is_as_wanted =
      declare(round, Kind::kBudget, round.cache.budgets,
              budget_manifest(round.owner_of(cluster), static_cast<std::size_t>(is_open ? pods - 1 : pods)), ground);
  const bool is_settled = is_as_wanted && !round.writes.is_unsettled(Kind::kBudget, present->meta);
  if (is_open || is_settled) round.budget.may_be_open = is_open;
  if (!is_as_wanted || (!is_open && round.budget.may_be_open)) ground.is_ready = false;
  ground.allows_no_eviction = !round.budget.may_be_open;
}

void drop_budget(Round& round) {
  for (const Declared* budget : round.cache.budgets.of(round.cluster + ".")) {
    // It guards nodes that are yet to be adopted.
    if (!budget->meta.is_inherited) round.writes.remove(round.cluster, Kind::kBudget, budget->meta);
  }
}

Writes::By way_to_stop(const Round& round, const state::Cluster& cluster, bool is_repeated) {
  const Declared* budget = find_budget(round, cluster);
  const bool stops_one = cluster.phase() == state::CLUSTER_PHASE_RUNNING && !cluster.has_full_restart();
  if (budget == nullptr || !stops_one || !reconcile::keeps_voting_configuration(cluster.spec().version()))
    return Writes::By::kDeletion;
  // An eviction that was granted before the budget closed shows in its status, perhaps before it shows in the Pod.
  const bool may_miss_one = budget->has_granted_eviction || budget->healthy_pods < ready_pods(round);
  return round.budget.may_be_open || (may_miss_one && !is_repeated) ? Writes::By::kEviction : Writes::By::kDeletion;
}

}  // namespace esaas::kubernetes
