#pragma once
// Lifecycle: logs are written through an alias, and rules roll it over, merge, snapshot and delete. The indices of the
// series have no shards in the model: they are numbers that this feature adds to each observation. One thread.

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "tests/simulation/features/feature.h"

namespace esaas::simulation {

class Lifecycle final : public Feature {
 public:
  Lifecycle(const Installation& installation, test::Prng prng);

  void shape(Appetite& appetite) const override;
  void check(const event::Event& event) override;
  [[nodiscard]] bool is_settled() const override;

 private:
  struct Index {
    Time created_at;
    std::uint64_t documents = 0;  ///< of a MiB each
    std::uint64_t segments = 0;
  };
  struct Series {
    std::map<std::string, Index> indices;
    std::string written;                                                 ///< has the alias; empty: there is none
    std::map<std::string, std::pair<std::string, std::uint64_t>> saved;  ///< index and documents, by snapshot
  };

  void begin() override;
  void set_rule();
  void write();
  void describe(const ElectedCluster& cluster, reconcile::Observation& observation);
  std::optional<HttpAnswer> answer(const ElectedCluster& cluster, const HttpRequest& request);
  void create(Series& series, const std::string& name);
  void check_deletion(const state::Cluster& cluster, const std::string& index);

  std::map<std::uint64_t, Series> series_;  // by the cluster's uuid
};

}  // namespace esaas::simulation
