#include "reconcilers/before7/write_quorum.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>

#include "core/model/capabilities.h"
#include "reconcilers/plan/requests/index_replicas.h"

namespace esaas::reconcile {

void reconcile_write_quorum(const View& view, Draft& draft) {
  const Observation* seen = view.fresh();
  // An operation may be about to change the number of nodes.
  if (view.input().operation != nullptr) return;
  if (seen == nullptr) {  // a missing answer does not show that writes work again
    const auto& holds = view.cluster().holds();
    const auto known = std::ranges::find(holds, std::string_view(rule::kWritesLackCopies), &state::Hold::rule);
    if (known != holds.end()) draft.hold(rule::kWritesLackCopies, "", {known->why(), {}});
    return;
  }
  if (seen->health.unassigned_shards() == 0) return;
  if (!can::kWriteToMajority.contains(view.cluster().spec().version())) return;
  const auto nodes =
      std::ranges::count_if(view.cluster().nodes(), [&](const auto& one) { return view.holds_data(one); });
  std::vector<std::string> stalled;
  for (const IndexInfo& index : seen->indices) {
    if (index.open && !expands_by_itself(index) && index.replicas >= 2 && (index.replicas + 1) / 2 + 1 > nodes)
      stalled.push_back(index.name);
  }
  if (stalled.empty()) return;
  constexpr std::size_t kNamedMax = 10;
  draft.hold(rule::kWritesLackCopies, "",
             {fmt::format("Writes to {} fail: they wait for a majority of the copies, and the data nodes can hold only "
                          "{}. Add nodes, or lower the replicas: esaas cluster replicas {} 1 {}",
                          listed(stalled, kNamedMax), nodes, view.cluster().name(),
                          fmt::join(stalled | std::views::take(kNamedMax), " ")),
              {}});
}

}  // namespace esaas::reconcile
