// Which copy on disk becomes the primary of a shard that has no active one. tests/contract holds this against the real
// engines.

#include <algorithm>

#include "tests/simulation/elected_cluster.h"

namespace esaas::simulation {
namespace {

/// index.recovery.initial_shards. Its default, "quorum", is content with one copy of two.
std::uint64_t copies_required(const IndexMetadata& index) {
  const std::string& value = index.initial_shards;
  if (value.empty() || value == "quorum") return index.replicas > 1 ? (index.replicas + 1) / 2 + 1 : 1;
  if (value == "all" || value == "full") return index.replicas + 1;
  return value == "one" ? 1 : std::stoull(value);
}

}  // namespace

/// Also on an excluded node: the engine forces that allocation.
const Member* ElectedCluster::copy_to_promote(const ShardKey& key) const {
  if (metadata_->indices.at(key.index).promoted_by_version.contains(key.shard)) return newest_copy(key);
  for (const auto& [id, member] : members_) {
    const auto copy = member.directory->copies.find(key);
    if (member.holds_data && copy != member.directory->copies.end() &&
        in_sync(key).contains(copy->second.allocation_id))
      return &member;
  }
  return nullptr;
}

/// The master waits for each data node's answer, unless its connection is closed.
const Member* ElectedCluster::newest_copy(const ShardKey& key) const {
  std::vector<const Member*> found;
  for (const auto& [id, member] : members_) {
    if (!member.holds_data || closed_.contains(id)) continue;
    if (!responsive(id)) return nullptr;
    const auto copy = member.directory->copies.find(key);
    if (copy == member.directory->copies.end()) continue;
    // A node does not report a copy of another index of the same name.
    const Time created_at = metadata_->indices.at(key.index).created_at;
    if (copy->second.index_created_at.value_or(created_at) == created_at) found.push_back(&member);
  }
  if (found.size() < copies_required(metadata_->indices.at(key.index))) return nullptr;
  return *std::ranges::max_element(found, {}, [&](const Member* member) {
    const StoredCopy& copy = stored(key, member->id);
    return std::pair(copy.routing_version, ~copy.documents.size());
  });
}

/// Each change of a shard's routing raises its version, which only active copies write to disk.
void ElectedCluster::publish_routing() {
  for (const auto& [key, copies] : routing_) {
    const RoutedCopy* primary = active_primary(copies);
    if (primary == nullptr) published_.erase(key);
    if (primary == nullptr || !responsive(primary->node) || published_[key] == copies) continue;
    published_[key] = copies;
    writes_.note_index(key, metadata_->indices.at(key.index).created_at);
    writes_.check_primary(key, members_.at(primary->node).name, stored(key, primary->node));
    const std::uint64_t version = stored(key, primary->node).routing_version + 1;
    for (const RoutedCopy& copy : copies) {
      if (!copy.active() || !responsive(copy.node)) continue;
      stored(key, copy.node).routing_version = version;
      stored(key, copy.node).index_created_at = metadata_->indices.at(key.index).created_at;
      stored(key, copy.node).left_at.reset();
    }
    const bool by_version = oldest_version().major < 5;
    if (by_version == metadata_->indices.at(key.index).promoted_by_version.contains(key.shard)) continue;
    update_metadata([&](Metadata& metadata) {
      std::set<std::uint32_t>& shards = metadata.indices.at(key.index).promoted_by_version;
      if (shards.erase(key.shard) == 0) shards.insert(key.shard);
    });
  }
}

}  // namespace esaas::simulation
