#include "reconcilers/plan/facts/allocation_setting.h"

#include <algorithm>

#include "core/events/event.pb.h"
#include "core/state/policies.h"
#include "reconcilers/plan/cluster_settings.h"

namespace esaas::reconcile {

bool is_allocation_left(const View& view) {
  const state::Cluster& cluster = view.cluster();
  if (!cluster.has_allocation_left() || view.fresh() == nullptr || !view.fresh()->allocation_enable) return false;
  const std::string& seen = *view.fresh()->allocation_enable;
  return seen == cluster.allocation_left() || (!seen.empty() && seen == cluster.allocation_applied());
}

std::string_view seen_allocation(const View& view) {
  if (view.fresh() == nullptr || !view.fresh()->allocation_enable || is_allocation_left(view)) return {};
  const std::string& seen = *view.fresh()->allocation_enable;
  return seen == kAllocationOfAll ? std::string_view{} : std::string_view(seen);
}

std::string_view persistent_allocation(const View& view) {
  if (view.fresh() == nullptr) return {};
  const std::string* value = value_in(view.fresh()->persistent_settings, kAllocationEnable);
  return value == nullptr || *value == kAllocationOfAll ? std::string_view{} : std::string_view(*value);
}

bool is_allocation_taken(const View& view) {
  return view.fresh() != nullptr && view.fresh()->allocation_enable == kAllocationOfAll && !is_allocation_left(view) &&
         !persistent_allocation(view).empty();
}

std::string_view owners_allocation(const View& view) {
  const std::string_view seen = seen_allocation(view);
  const bool may_be_ours =
      !view.cluster().allocation_intended().empty() || !view.cluster().allocation_applied().empty();
  if (!seen.empty()) return seen == kPrimariesOnly && may_be_ours ? std::string_view{} : seen;
  return is_allocation_taken(view) ? std::string_view{} : persistent_allocation(view);
}

bool holds_allocation(const View& view) {
  if (!owners_allocation(view).empty() || is_allocation_taken(view)) return true;
  if (view.cluster().allocation_intended() != kPrimariesOnly) return false;  // it is being given back
  if (view.cluster().allocation_applied() != kPrimariesOnly) return false;
  const bool was_asked = view.fresh() != nullptr && view.fresh()->allocation_enable.has_value();
  return !was_asked || seen_allocation(view) == kPrimariesOnly;
}

bool is_recent(const View& view, std::int64_t since_at_us) {
  return view.now() < from_us(since_at_us) + state::node_start_time(view.cluster(), view.input().tenant);
}

}  // namespace esaas::reconcile
