#pragma once
// Every write that one cluster has acknowledged to a client. A write leaves this record only with its index, or when
// loss_checks.h excuses it.

#include <map>
#include <optional>
#include <string>
#include <utility>

#include "tests/simulation/data_directory.h"

namespace esaas::simulation {

/// A primary has started without acknowledged writes.
struct StalePrimary {
  ShardKey shard;
  std::string node;
  Documents missing;
  std::optional<Time> left_at;  ///< as in StoredCopy
  /// The former primary, if all that is missing is unrecorded: the engine cannot tell the two copies apart.
  std::string tied_with = {};
  bool is_first_violation = false;
};

class AcknowledgedWrites {
 public:
  struct Shard {
    Documents documents;
    std::uint64_t newest = 0;
    Documents unrecorded = {};  ///< 2.x: they missed a dead replica, and the master has not recorded its failure yet
    std::string primary = {};
    bool is_given_up = false;        ///< a person accepted that it may stay without a primary
    Documents unlisted = {};         ///< those that existed when a person gave up the list of indices
    Documents of_former_index = {};  ///< the same, once another index has the name. They must still be on a volume
    Time index_created_at = {};

    [[nodiscard]] Documents readable() const { return documents.without(of_former_index); }
  };

  /// Returns the number of the new document.
  std::uint64_t acknowledge(const ShardKey& key, bool misses_a_replica) {
    Shard& shard = shards_[key];
    shard.documents.append(++shard.newest);
    if (misses_a_replica) shard.unrecorded.append(shard.newest);
    return shard.newest;
  }

  [[nodiscard]] Documents missing_in(const ShardKey& key, const Documents& held) const {
    const auto found = shards_.find(key);
    return found == shards_.end() ? Documents{} : found->second.documents.without(held);
  }

  /// With each routing that the master publishes.
  void check_primary(const ShardKey& key, const std::string& node, const StoredCopy& copy) {
    const Documents unrecorded = std::exchange(shards_[key].unrecorded, {});
    const std::string former = std::exchange(shards_[key].primary, node);
    const Documents missing = shards_[key].readable().without(copy.documents);
    if (!missing.empty())
      stale_primaries_.try_emplace(key, key, node, missing, copy.left_at,
                                   missing.without(unrecorded).empty() ? former : "");
  }

  void excuse(const ShardKey& key, const Documents& lost) {
    shards_[key].documents = shards_[key].documents.without(lost);
  }
  void give_up(const ShardKey& key) { shards_[key].is_given_up = true; }
  void give_up_list_of_indices() {
    for (auto& [key, shard] : shards_) {
      shard.is_given_up = true;
      shard.unlisted = shard.documents;
    }
  }
  /// Before `check_primary`. Other masters may have another index of the name.
  void note_index(const ShardKey& key, Time created_at) {
    Shard& shard = shards_[key];
    if (std::exchange(shard.index_created_at, created_at) != created_at) shard.of_former_index = shard.unlisted;
  }

  /// Of all indices, if it is empty. Numbers are not used again, because copies may outlast this.
  void forget(const std::string& index = {}) {
    for (auto& [key, shard] : shards_) {
      if (index.empty() || key.index == index) shard = {.documents = {}, .newest = shard.newest};
    }
    if (index.empty()) stale_primaries_.clear();
  }

  [[nodiscard]] const std::map<ShardKey, Shard>& shards() const { return shards_; }
  /// Those since the last call.
  std::map<ShardKey, StalePrimary> take_stale_primaries() { return std::exchange(stale_primaries_, {}); }

 private:
  std::map<ShardKey, Shard> shards_;
  std::map<ShardKey, StalePrimary> stale_primaries_;
};

}  // namespace esaas::simulation
