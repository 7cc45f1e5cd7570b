#pragma once
// SecondChance: people choose a retention, delete for later, undelete and protect clusters, declare nodes lost whose
// agents then come back, and restore or purge what is kept. Nothing may be destroyed before its time but by a request.
// One thread.

#include <map>
#include <set>
#include <string>

#include "tests/simulation/features/feature.h"

namespace esaas::simulation {

class SecondChance final : public Feature {
 public:
  using Feature::Feature;

  void shape(Appetite& appetite) const override;
  void check(const event::Event& event) override;
  [[nodiscard]] bool is_settled() const override;
  void allow_deletes() override;

 private:
  void begin() override;
  void end() override;
  void act();
  void use_kept(const state::Cluster& cluster);
  void lose_a_node(const state::Cluster& cluster);
  void protect(const std::string& cluster, bool enabled);
  void watch();
  void check_deletion(const state::Cluster& cluster, const event::Event& event);
  void check_purge(const state::Cluster& cluster, const event::Event& event);
  void guard(const state::Cluster& cluster, const std::string& volume);

  std::map<std::string, std::string> guarded_;  // volumes with data that no node has, and their clusters
};

}  // namespace esaas::simulation
