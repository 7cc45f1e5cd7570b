#pragma once
// Copies: one address, and people who copy its cluster to another one, keep a standby, switch, force, release and
// detach, while clients write and the source dies now and then. One thread.

#include <string>

#include "tests/simulation/copies/clients.h"
#include "tests/simulation/copies/content_routes.h"
#include "tests/simulation/copies/copy_link.h"
#include "tests/simulation/features/feature.h"

namespace esaas::simulation {

class Copies final : public Feature {
 public:
  Copies(const Installation& installation, test::Prng prng);

  void shape(Appetite& appetite) const override;
  void check(const event::Event& event) override;
  [[nodiscard]] bool is_settled() const override;
  void check_at_rest() override;
  void allow_deletes() override;

 private:
  void begin() override;
  void end() override;
  void watch();
  void purge_indices_in_the_way();
  void check_block_limit(const event::Event& event);
  Result<es::RequestAnswer> send(const loop::ClusterAddress& address, const HttpRequest& request);

  /// Where the address leads; null when it is gone.
  [[nodiscard]] const state::Cluster* leader() const;
  void act();
  std::string create_cluster();
  void look_after(const state::Cluster& cluster, const state::Cluster& leader);
  void find_follower(const state::Cluster& leader);
  void use_follower(const state::Cluster& leader, const state::Cluster& follower);
  void ask(const std::string& cluster, model::Request request);
  void strike(const std::string& cluster);
  void kill_nodes(const std::string& cluster, Time until);
  void stop_machines(const std::string& cluster, Duration duration);
  [[nodiscard]] bool is_healthy(const state::Cluster& cluster) const;

  Contents contents_;
  Promises promises_;
  ContentRoutes routes_;
  Clients clients_;
  CopyLink link_;
  std::map<std::string, Time> blocked_since_;  // by follower
  std::string home_;                           // a cluster of the address: the leader, or one that follows it
  std::string spare_;                          // an empty one for the next copy
  std::uint64_t clusters_made_ = 0;
  bool strikes_ = true;
};

}  // namespace esaas::simulation
