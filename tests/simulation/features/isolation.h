#pragma once
// Isolation: an older installation opts in to confinement and later to the firewall, its administrator restarts
// clusters, and tenants are deleted and made again under their old names. One thread.

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "core/state/isolation.h"
#include "tests/simulation/features/feature.h"

namespace esaas::simulation {

class Isolation final : public Feature {
 public:
  Isolation(const Installation& installation, test::Prng prng);

  void check(const event::Event& event) override;

 private:
  void begin() override;
  void tighten();
  void restart_one();
  void replace_tenant();
  void check_launch(const state::Cluster& cluster, const event::TaskLaunchIntended& launch);
  void check_restarted(const state::Cluster& cluster);

  state::Isolation in_force_;                            // for the controller that started last
  std::string leaving_;                                  // the tenant that is to be deleted next
  std::set<std::string> restarts_;                       // operations of whole clusters, asked for under confinement
  std::map<std::string, std::uint64_t> folder_owners_;   // the created_seq of a tenant, by its folder for snapshots
  std::map<std::uint32_t, std::uint64_t> group_owners_;  // that of a cluster, by its group for the firewall
};

}  // namespace esaas::simulation
