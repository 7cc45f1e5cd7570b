#pragma once
// Clients: programs and owners that reach a cluster through the proxies of its address, wherever each proxy leads at
// that moment. They write and delete documents, and create, close, open and delete indices. Index `texts` has a
// filtered _source, so it cannot be copied. What is acknowledged goes to Promises. One thread.

#include <set>
#include <string>

#include "tests/simulation/copies/promises.h"
#include "tests/simulation/features/feature.h"

namespace esaas::simulation {

class Clients {
 public:
  Clients(const Installation& installation, test::Prng prng, Contents& contents, Promises& promises)
      : installation_(installation), prng_(prng), contents_(contents), promises_(promises) {}

  /// From now on they use this cluster's proxies too.
  void use_address(const std::string& cluster) { addresses_.insert(cluster); }

  /// True when a document was written or deleted.
  bool write();
  /// Returns what was done, if anything: a word and its details.
  std::string change_an_index();
  /// Closes an index, or makes one that cannot be copied.
  std::string get_in_the_way();
  /// Opens the indices of the cluster and deletes the one that cannot be copied.
  void tidy_up(ElectedCluster& cluster);

 private:
  /// Null when the proxy that they try leads nowhere.
  ElectedCluster* reach();
  std::string create(ElectedCluster& cluster, const std::string& name);
  std::string remove(ElectedCluster& cluster, const std::string& name);
  std::string set_closed(ElectedCluster& cluster, const std::string& name, bool closed);

  Installation installation_;
  test::Prng prng_;
  Contents& contents_;
  Promises& promises_;
  std::set<std::string> addresses_;
  std::int64_t serial_ = 0;
};

}  // namespace esaas::simulation
