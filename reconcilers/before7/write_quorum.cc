#include "reconcilers/before7/write_quorum.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/model/capabilities.h"
#include "reconcilers/plan/requests/index_replicas.h"

namespace esaas::reconcile {

void reconcile_write_quorum(const View& view, Draft& draft) {
  const Observation* seen = view.fresh();
  // An operation may be about to change the number of nodes.
  if (seen == nullptr || seen->health.unassigned_shards() == 0 || view.input().operation != nullptr) return;
  if (!can::kWriteToMajority.contains(view.cluster().spec().version())) return;
  const auto nodes =
      std::ranges::count_if(view.cluster().nodes(), [&](const auto& one) { return view.holds_data(one); });
  const auto stalled = std::ranges::find_if(seen->indices, [&](const IndexInfo& index) {
    return index.open && !expands_by_itself(index) && index.replicas >= 2 && (index.replicas + 1) / 2 + 1 > nodes;
  });
  if (stalled == seen->indices.end()) return;
  draft.hold(
      rule::kWritesLackCopies, "",
      {fmt::format("Index {0} takes no writes: they wait for a majority of its {1} copies, and the data nodes can "
                   "hold only {2}. Add nodes, or lower its replicas: esaas cluster replicas {3} 1 {0}",
                   stalled->name, stalled->replicas + 1, nodes, view.cluster().name()),
       {}});
}

}  // namespace esaas::reconcile
