#include "tests/simulation/copies/contents.h"

#include <numeric>
#include <utility>

namespace esaas::simulation {

std::uint32_t StoredIndex::shard_of(const std::string& id) const {
  return static_cast<std::uint32_t>(std::accumulate(id.begin(), id.end(), std::size_t{0}) % shards.size());
}

const StoredDocument* StoredIndex::find(const std::string& id) const {
  const auto& documents = shards[shard_of(id)].documents;
  const auto found = documents.find(id);
  return found == documents.end() ? nullptr : &found->second;
}

bool StoredIndex::blocks_writes() const {
  const copy::Json* block = settings.if_contains("blocks.write");
  return block != nullptr && *block == "true";
}

std::string primary_of(const ElectedCluster& cluster, const std::string& index, std::uint32_t shard) {
  const auto copies = cluster.routing().find({index, shard});
  const RoutedCopy* primary = copies == cluster.routing().end() ? nullptr : active_primary(copies->second);
  return primary != nullptr && cluster.responsive(primary->node) ? primary->node : std::string();
}

StoredIndex* Contents::create(ElectedCluster& cluster, StoredIndex index) {
  const auto number = [&](const char* key) {
    return static_cast<std::uint32_t>(std::stoul(text_at(index.settings.emplace(key, "1").first->value())));
  };
  IndexMetadata metadata;
  metadata.shards = number("number_of_shards");
  metadata.replicas = number("number_of_replicas");
  if (index.settings.contains("auto_expand_replicas") && cluster.health().data_nodes() < 2) metadata.replicas = 0;
  if (!cluster.create_index(index.name, metadata)) return nullptr;
  index.settings["uuid"] = "index-" + std::to_string(++indices_made_);
  index.shards.resize(metadata.shards);
  uuids_[cluster.name()] = cluster.metadata().uuid;
  ++of(cluster).version;
  const std::string name = index.name;
  return &of(cluster).indices.insert_or_assign(name, std::move(index)).first->second;
}

bool Contents::remove(ElectedCluster& cluster, const std::string& index) {
  if (!elasticsearch_.delete_index(cluster, index)) return false;
  ++of(cluster).version;
  of(cluster).indices.erase(index);
  return true;
}

bool Contents::set_closed(ElectedCluster& cluster, StoredIndex& index, bool closed) {
  if (index.is_closed == closed) return true;
  if (!(closed ? cluster.close_index(index.name) : cluster.open_index(index.name))) return false;
  index.is_closed = closed;
  if (closed) index.closed_at = clock_.now();
  ++of(cluster).version;
  return true;
}

int Contents::write(ElectedCluster& cluster, StoredIndex& index, const std::string& id,
                    const std::optional<copy::Json>& source, std::int64_t version) {
  if (index.is_closed || index.blocks_writes()) return 403;
  if (primary_of(cluster, index.name, index.shard_of(id)).empty()) return 503;
  const StoredDocument* before = index.find(id);
  if (before != nullptr && version != 0 && version < before->version) return 409;
  if (!elasticsearch_.write_document(cluster.name(), index.name)) return 503;
  uuids_[cluster.name()] = cluster.metadata().uuid;
  StoredShard& shard = index.shards[index.shard_of(id)];
  const std::int64_t sequence = shard.operations++;
  if (!source) {
    ++shard.deletes;
    return shard.documents.erase(id) == 0 ? 404 : 200;
  }
  if (version == 0) version = before == nullptr ? 1 : before->version + 1;
  shard.documents[id] = {*source, version, sequence};
  return 200;
}

void Contents::note_copy(const std::string& index) {
  for (auto& [uuid, cluster] : clusters_) {
    const auto found = cluster.indices.find(index);
    if (found != cluster.indices.end()) found->second.is_original = false;
  }
}

const std::map<std::string, StoredIndex>& Contents::indices_of(const std::string& cluster) const {
  static const std::map<std::string, StoredIndex> kNone;
  const auto uuid = uuids_.find(cluster);
  return uuid == uuids_.end() ? kNone : clusters_.at(uuid->second).indices;
}

const StoredIndex* Contents::find(const std::string& cluster, const std::string& index) const {
  const auto& indices = indices_of(cluster);
  const auto found = indices.find(index);
  return found == indices.end() ? nullptr : &found->second;
}

}  // namespace esaas::simulation
