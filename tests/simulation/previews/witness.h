#pragma once
// Witness: what happens to a cluster, read from the models of its engine and proxies. It uses no code of the preview.

#include "reconcilers/fleet/preview/impact.h"
#include "tests/simulation/previews/furnishings.h"

namespace esaas::simulation::previews {

class Witness {
 public:
  Witness(Simulation& simulation, Furnishings& engine, std::string cluster);

  /// Lets a moment pass.
  void watch();
  /// Since the construction; without `reversible`, `takes` and `unknown`.
  [[nodiscard]] reconcile::Impact impact() const;

 private:
  /// Each thing with the number of times that it was overwritten.
  using Inventory = std::set<std::pair<reconcile::Deletion, int>>;

  [[nodiscard]] const state::Cluster& logged() const;
  /// To which the cluster's address leads.
  [[nodiscard]] std::string serving() const;
  [[nodiscard]] bool has_proxy_up() const;
  [[nodiscard]] reconcile::Outage outage_now() const;
  [[nodiscard]] Inventory inventory() const;
  [[nodiscard]] std::set<std::string> addresses() const;
  [[nodiscard]] std::set<std::string> ways_in() const;
  [[nodiscard]] std::size_t documents_in(const std::string& cluster) const;
  void note_starts_and_copies();

  Simulation& simulation_;
  Furnishings& engine_;
  const std::string name_;
  const std::string first_serving_ = serving();
  const std::size_t documents_ = documents_in(first_serving_);
  const bool had_proxies_ = has_proxy_up();
  const Inventory inventory_ = inventory();
  const std::set<std::string> addresses_ = addresses();
  const std::set<std::string> ways_in_ = ways_in();
  std::set<std::string> open_indices_;
  std::map<std::string, std::string> processes_;  // by node
  std::set<std::pair<ShardKey, std::string>> copies_;
  std::optional<Time> down_since_;
  reconcile::Impact seen_;
};

}  // namespace esaas::simulation::previews
