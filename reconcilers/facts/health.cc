#include "reconcilers/facts/health.h"

#include <fmt/ranges.h>

#include <ranges>
#include <set>
#include <utility>

#include "core/model/health.h"

namespace esaas::reconcile {

std::optional<Refusal> refuse_unknown_health(const View& view) {
  if (view.fresh() != nullptr) return std::nullopt;
  if (const Observation* last = view.input().observation; last != nullptr && model::is_known(last->health))
    return Refusal{"Elasticsearch's last answer is too old, and it is being asked again.", {}};
  return Refusal{"Elasticsearch does not answer, so the cluster's health is unknown.", {}};
}

std::vector<model::Figure> health_basis(const View& view) {
  if (view.fresh() == nullptr) return {figure("health", "unknown")};
  const model::Health& health = view.fresh()->health;
  std::string status = model::HealthStatus_Name(health.status());
  return {figure("health", std::move(status)),
          figure("observed_at_us", static_cast<std::uint64_t>(to_us(view.fresh()->observed_at))),
          figure("nodes", health.nodes()),
          figure("active_shards", health.active_shards()),
          figure("relocating_shards", health.relocating_shards()),
          figure("unassigned_shards", health.unassigned_shards())};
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
