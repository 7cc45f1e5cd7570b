#include "reconcilers/plan/facts/health.h"

#include <fmt/ranges.h>

#include <ranges>
#include <set>
#include <utility>

#include "core/model/health.h"

namespace esaas::reconcile {

std::optional<Refusal> refuse_unknown_health(const View& view) {
  if (view.fresh() != nullptr) return std::nullopt;
  const Observation* last = view.input().observation;
  if (last != nullptr && last->timed_out)
    return Refusal{"Elasticsearch accepts connections but does not answer in time, so the cluster's health is unknown.",
                   {}};
  if (last != nullptr && model::is_known(last->health))
    return Refusal{"Elasticsearch's last answer is too old, and it is being asked again.", {}};
  return Refusal{"Elasticsearch does not answer, so the cluster's health is unknown.", {}};
}

std::vector<model::Figure> health_basis(const View& view) {
  if (view.fresh() == nullptr) return {figure("health", "unknown")};
  const model::Health& health = view.fresh()->health;
  std::string status = model::HealthStatus_Name(health.status());
  std::vector<model::Figure> basis{
      figure("health", std::move(status)),
      figure("observed_at_us", static_cast<std::uint64_t>(to_us(view.fresh()->observed_at))),
      figure("nodes", health.nodes()),
      figure("active_shards", health.active_shards()),
      figure("relocating_shards", health.relocating_shards()),
      figure("unassigned_shards", health.unassigned_shards())};
  if (view.fresh()->state_version > 0)
    basis.push_back(figure("state_version", static_cast<std::uint64_t>(view.fresh()->state_version)));
  return basis;
}

std::string indices_without_primary(const Observation& seen) {
  std::set<std::string> names;
  for (const ShardCopy& copy : seen.shards) {
    if (copy.primary && copy.state == ShardState::kUnassigned) names.insert(copy.index);
  }
  if (names.empty()) return {};
  constexpr std::size_t kShown = 10;
  return fmt::format(" Indices that lack a primary shard: {}{}.", fmt::join(names | std::views::take(kShown), ", "),
                     names.size() > kShown ? " and more" : "");
}

}  // namespace esaas::reconcile
