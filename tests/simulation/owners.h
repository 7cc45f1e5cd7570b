#pragma once
// Owners: people who change their cluster's Elasticsearch directly, past the controller: which nodes take shards,
// whether shards are assigned at all, and snapshot repositories in a folder that other clusters use too. What they have
// set is theirs, and must be in force whenever their cluster is at rest. One thread.

#include <map>
#include <string>

#include "tests/simulation/journal.h"
#include "tests/simulation/ledger.h"
#include "tests/simulation/model_elasticsearch.h"
#include "tests/support/prng.h"

namespace esaas::simulation {

/// All agents have this folder in common.
inline constexpr char kRepositoryRoot[] = "/backups";
/// Where the clusters of a tenant meet.
std::string shared_folder(const std::string& tenant);

class Owners {
 public:
  Owners(test::SimulationClock& clock, test::Prng prng, const Ledger& ledger, ModelElasticsearch& elasticsearch,
         Journal& journal);

  void start();
  /// No new wishes. What keeps shards from being assigned is taken back as soon as a master takes it.
  void stop() { acting_ = false; }
  /// When the last hold of allocation was taken back, or is going to be.
  [[nodiscard]] Time released_at() const { return released_at_; }
  /// Precondition: the cluster is at rest.
  void check(const std::string& cluster);

 private:
  /// That no shard goes to a machine which is none of the cluster's.
  struct Exclusion {
    std::uint64_t cluster_uuid = 0;  ///< names are used again
    std::string name;
    bool is_settled = false;  ///< it was in force when its owner looked again
  };

  void act_later();
  void act();
  void exclude(const std::string& cluster, ElectedCluster& led, const std::string& name);
  void look_again(const std::string& cluster);
  void hold_allocation(const std::string& cluster, ElectedCluster& led);
  void release_allocation(const std::string& cluster, std::uint64_t cluster_uuid);

  test::SimulationClock& clock_;
  test::Prng prng_;
  const Ledger& ledger_;
  ModelElasticsearch& elasticsearch_;
  Journal& journal_;
  std::map<std::string, Exclusion> exclusions_;  // by cluster
  std::uint64_t machines_ = 0;
  Time released_at_;
  bool acting_ = false;
};

}  // namespace esaas::simulation
