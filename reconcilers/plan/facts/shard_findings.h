#pragma once
// ShardFindings: what one pass has worked out from the table of shards. Each finding reads all shards, and rules ask
// for it once or more for each node. Borrows from the View that keeps it.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "reconcilers/plan/facts/last_copies.h"
#include "reconcilers/plan/facts/shard_limits.h"

namespace esaas::reconcile {

struct ShardFindings {
  std::optional<Departure> departure;
  std::optional<std::optional<Refusal>> without_room;
  std::optional<std::optional<Refusal>> full_cluster;
  std::optional<std::map<std::string_view, std::uint32_t>> to_move;
  std::optional<std::string> why_unassigned;
  std::optional<std::map<std::string_view, LastCopies>> last_copies;
};

inline ShardFindings& findings_of(const View& view) {
  if (!view.shard_findings()) view.shard_findings() = std::make_shared<ShardFindings>();
  return *view.shard_findings();
}

template <typename T, typename Make>
const T& once(std::optional<T>& known, const Make& make) {
  if (!known) known.emplace(make());
  return *known;
}

}  // namespace esaas::reconcile
