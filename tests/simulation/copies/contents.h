#pragma once
// Contents: the documents, mappings and settings of the indices of all clusters. ModelElasticsearch only counts
// documents; each index here is one there too, which decides whether its shards answer and on which volumes they are. A
// write is searchable at once, and an index has one type. One thread.

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "reconcilers/engines/copy/json.h"
#include "tests/simulation/model_elasticsearch.h"

namespace esaas::simulation {

struct StoredDocument {
  copy::Json source;
  std::int64_t version = 0;
  std::int64_t sequence = 0;
};

struct StoredShard {
  std::map<std::string, StoredDocument> documents;  ///< by id
  std::int64_t operations = 0;
  std::int64_t deletes = 0;
};

struct StoredIndex {
  std::string name;
  copy::Object settings = {};  ///< flat, without "index."; the values are strings
  std::string type = {};       ///< empty: it has no mapping yet
  copy::Object mapping = {};
  std::vector<StoredShard> shards = {};
  bool is_closed = false;
  std::optional<Time> closed_at = {};  ///< the last time
  bool is_original = false;            ///< a client made it, and the copier has written to no index of this name since

  [[nodiscard]] std::uint32_t shard_of(const std::string& id) const;
  /// Null when there is none.
  [[nodiscard]] const StoredDocument* find(const std::string& id) const;
  [[nodiscard]] bool blocks_writes() const;
  [[nodiscard]] bool has_whole_source() const { return !mapping.contains("_source"); }
};

struct StoredCluster {
  std::map<std::string, StoredIndex> indices;
  copy::Object templates;
  std::uint64_t version = 0;  ///< goes up with each change but those of documents
};

class Contents {
 public:
  Contents(const test::SimulationClock& clock, ModelElasticsearch& elasticsearch)
      : clock_(clock), elasticsearch_(elasticsearch) {}

  /// One that has formed anew has nothing.
  StoredCluster& of(const ElectedCluster& cluster) { return clusters_[cluster.metadata().uuid]; }

  // ---- Changes. False, or null: the cluster cannot take it now. ----
  StoredIndex* create(ElectedCluster& cluster, StoredIndex index);
  bool remove(ElectedCluster& cluster, const std::string& index);
  bool set_closed(ElectedCluster& cluster, StoredIndex& index, bool closed);
  /// The HTTP status. Without a source it deletes; a version that is not 0 is taken as by external_gte.
  int write(ElectedCluster& cluster, StoredIndex& index, const std::string& id, const std::optional<copy::Json>& source,
            std::int64_t version = 0);
  /// No index of this name is an original any more.
  void note_copy(const std::string& index);

  // ---- To look at, also while a cluster has no master ----
  [[nodiscard]] const std::map<std::string, StoredIndex>& indices_of(const std::string& cluster) const;
  /// Null when there is none.
  [[nodiscard]] const StoredIndex* find(const std::string& cluster, const std::string& index) const;

 private:
  const test::SimulationClock& clock_;
  ModelElasticsearch& elasticsearch_;
  std::map<std::uint64_t, StoredCluster> clusters_;  // by uuid
  std::map<std::string, std::uint64_t> uuids_;       // by name: of the cluster that was written to last
  std::uint64_t indices_made_ = 0;
};

/// The id of the node with the shard's primary; empty while that does not answer.
std::string primary_of(const ElectedCluster& cluster, const std::string& index, std::uint32_t shard);

}  // namespace esaas::simulation
