#pragma once
// Furnishings: what the model engine needs besides, so that every kind of operation can succeed on it: sizes, index
// settings, templates, users, snapshots with their indices, and the copier's routes.

#include <map>
#include <set>
#include <string>

#include "tests/simulation/copies/content_routes.h"
#include "tests/simulation/copies/copy_link.h"
#include "tests/simulation/simulation.h"

namespace esaas::simulation::previews {

inline constexpr std::uint64_t kCopyBytes = 1U << 20U;

class Furnishings {
 public:
  explicit Furnishings(Simulation& simulation);
  ~Furnishings() { simulation_.around().copies = nullptr; }

  void create_index(const std::string& cluster, const std::string& name, std::uint32_t replicas);
  /// As a dry run asks. Nothing: no node answers.
  std::optional<reconcile::Observation> look(const std::string& cluster, const reconcile::Questions& questions);

  Contents contents;
  std::map<std::string, reconcile::SnapshotInfo> snapshots;  ///< by REPOSITORY/NAME
  std::map<std::string, std::string> users;                  ///< their definitions, by path
  std::map<std::string, int> restores;                       ///< by index

 private:
  std::optional<HttpAnswer> answer(ElectedCluster& cluster, const HttpRequest& request);
  HttpAnswer about_snapshot(ElectedCluster& cluster, std::string_view method, const std::vector<std::string>& path);
  HttpAnswer about_contents(ElectedCluster& cluster, const HttpRequest& request);
  void describe_indices(const ElectedCluster& cluster, reconcile::Observation& seen);
  void describe_the_rest(const ElectedCluster& cluster, reconcile::Observation& seen);

  Simulation& simulation_;
  ContentRoutes routes_;
  CopyLink link_;
};

}  // namespace esaas::simulation::previews
