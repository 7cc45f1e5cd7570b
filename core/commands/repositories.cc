#include "core/commands/repositories.h"

#include <algorithm>
#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/paths.h"
#include "core/commands/checks.h"
#include "core/model/engine.h"
#include "core/state/isolation.h"

namespace esaas::command {
namespace {

constexpr std::string_view kFileSystem = "fs";
/// Since when a cluster writes that does not: after all others.
constexpr std::uint64_t kNever = UINT64_MAX;

/// Where its repositories are by default.
std::string folder_of(const state::Cluster& cluster, const RepositoryRoots& roots) {
  const std::string folder = repositories_folder(cluster, roots);
  return (roots.own_folder.empty() ? folder : folder + "/" + roots.own_folder) + "/" + cluster.name();
}

const model::Repository* find_repository(const state::Cluster& cluster, const std::string& name) {
  const auto found = std::ranges::find(cluster.repositories(), name, &model::Repository::name);
  return found == cluster.repositories().end() ? nullptr : &*found;
}

/// Where a cluster has a repository, or wants one.
struct Site {
  std::string type;
  std::string place;
  std::string own_folder;  ///< of the cluster, where its repositories are by default; empty: there is none
};

Site site_of(const state::Cluster& cluster, std::string type, const std::string& location,
             const RepositoryRoots& roots) {
  if (is_bucket_type(type)) return {std::move(type), normal_path("/", location), {}};
  if (type != kFileSystem) return {std::move(type), location, {}};
  const std::string folder = repositories_folder(cluster, roots);
  // Elasticsearch takes a relative location for one below path.repo.
  Site site{std::move(type), normal_path(folder, location), {}};
  // A repository around it clears away whatever it does not know in its own folder "indices", and nowhere else.
  if (!folder.empty() && cluster.name() != "indices") site.own_folder = folder_of(cluster, roots);
  return site;
}

/// The cluster's own folder is its own, although somebody has a repository in a folder above it.
bool is_apart(const Site& inner, const Site& outer) {
  return !inner.own_folder.empty() && is_within(inner.place, inner.own_folder) &&
         !is_within(outer.place, inner.own_folder);
}

bool collide(const Site& one, const Site& other) {
  if (one.type != other.type) return false;
  if (one.place == other.place) return true;
  if (one.type != kFileSystem) return false;
  if (is_within(one.place, other.place)) return !is_apart(one, other);
  return is_within(other.place, one.place) && !is_apart(other, one);
}

/// Since when the cluster writes to the site, or kNever.
std::uint64_t writes_since(const state::Cluster& cluster, const Site& site, const RepositoryRoots& roots) {
  std::uint64_t since = kNever;
  for (const model::Repository& one : cluster.repositories()) {
    if (one.read_only() || one.location().empty()) continue;
    if (!collide(site, site_of(cluster, one.type(), one.location(), roots))) continue;
    since = std::min<std::uint64_t>(since, one.since_seq());
  }
  return since;
}

/// The first of the other clusters that write there, if it was before `since`.
const state::Cluster* first_writer(const Clusters& clusters, const state::Cluster& cluster, const Site& site,
                                   std::uint64_t since, const RepositoryRoots& roots) {
  const state::Cluster* first = nullptr;
  for (const state::Cluster* other : clusters) {
    if (other->name() == cluster.name() || other->repositories().empty()) continue;
    const std::uint64_t others = writes_since(*other, site, roots);
    if (others >= since) continue;
    since = others;
    first = other;
  }
  return first;
}

Result<void> check_location(const state::Cluster& cluster, const model::RegisterRepository& request,
                            const RepositoryRoots& roots) {
  if (is_bucket_type(request.type())) return {};
  const std::string folder = repositories_folder(cluster, roots);
  if (folder.empty()) {
    return refuse("location",
                  "the nodes of cluster " + cluster.name() + " cannot write to any repository: " +
                      model::engine_title(cluster.spec().version()) + " has no repository_root in the configuration",
                  "below_repository_root");
  }
  if (is_within(wanted_location(cluster, request, roots), folder)) return {};
  return refuse("location",
                "must be " + folder + " or a folder below it, where the nodes of cluster " + cluster.name() +
                    " may write (path.repo); the default is " + folder_of(cluster, roots) + "/" + request.repository(),
                "below_repository_root");
}

/// What writes to a repository needs write access to it. One that the state does not know is Elasticsearch's to refuse.
Result<void> check_writer(const state::FleetState& state, const state::Cluster& cluster, const std::string& name,
                          const RepositoryRoots& roots) {
  const model::Repository* repository = name.empty() ? nullptr : find_repository(cluster, name);
  if (repository == nullptr) return {};
  const state::Cluster* writer = other_writer(clusters_of(state), cluster, *repository, roots);
  if (writer == nullptr) return {};
  return fail(ErrorCode::kConflict,
              "repository: " + name_of_writer(*writer, cluster) + " writes to " + repository->location() +
                  ", so repository " + name + " is read-only for cluster " + cluster.name() +
                  "; register a separate repository",
              "repository", std::string(kRepositoryHasOneWriter));
}

}  // namespace

bool is_bucket_type(std::string_view type) { return type == "s3" || type == "gcs" || type == "azure"; }

Clusters clusters_of(const state::FleetState& state) {
  Clusters clusters;
  clusters.reserve(state.clusters.size());
  for (const auto& [name, cluster] : state.clusters) clusters.push_back(&cluster);
  return clusters;
}

std::string own_repositories_folder(const state::Fleet& head) {
  return head.has_unnamed_ids() ? std::string{} : head.installation();
}

std::string repositories_folder(const state::Cluster& cluster, const RepositoryRoots& roots) {
  const auto root = roots.by_version.find(cluster.spec().version());
  return root == roots.by_version.end() ? std::string{}
                                        : normal_path(root->second, state::unshared_tenant_name(cluster));
}

std::string wanted_location(const state::Cluster& cluster, const model::RegisterRepository& request,
                            const RepositoryRoots& roots) {
  if (is_bucket_type(request.type())) return normal_path("/", request.location()).substr(1);
  if (!request.location().empty()) return normal_path({}, request.location());
  return folder_of(cluster, roots) + "/" + request.repository();
}

const state::Cluster* other_writer(const Clusters& clusters, const state::Cluster& cluster,
                                   const model::Repository& repository, const RepositoryRoots& roots) {
  if (repository.location().empty()) return nullptr;
  const Site site = site_of(cluster, repository.type(), repository.location(), roots);
  const std::uint64_t since = repository.read_only() ? kNever : repository.since_seq();
  return first_writer(clusters, cluster, site, since, roots);
}

const state::Cluster* other_writer(const state::FleetState& state, const state::Cluster& cluster,
                                   const state::Operation& registration, const RepositoryRoots& roots) {
  const auto site_wanted = [&roots](const state::Cluster& of, const state::Operation& operation) {
    const model::RegisterRepository& wanted = operation.request().register_repository();
    return site_of(of, wanted.has_type() ? wanted.type() : std::string(kFileSystem), wanted_location(of, wanted, roots),
                   roots);
  };
  const Site site = site_wanted(cluster, registration);
  const std::uint64_t since = writes_since(cluster, site, roots);
  const state::Cluster* first = first_writer(clusters_of(state), cluster, site, since, roots);
  if (first != nullptr || since != kNever) return first;
  std::uint64_t before = registration.requested_seq();
  for (const auto& [id, operation] : state.operations) {
    if (!operation.request().has_register_repository() || operation.request().register_repository().read_only())
      continue;
    if (operation.cluster() == cluster.name() || operation.requested_seq() >= before) continue;
    const state::Cluster* other = state.find_cluster(operation.cluster());
    if (other == nullptr || !collide(site, site_wanted(*other, operation))) continue;
    before = operation.requested_seq();
    first = other;
  }
  return first;
}

std::string name_of_writer(const state::Cluster& writer, const state::Cluster& cluster) {
  return writer.tenant() == cluster.tenant() ? "cluster " + writer.name() : "a cluster of another tenant";
}

Result<void> check_repository(const state::FleetState& state, const state::Cluster& cluster,
                              const model::Request& request, const Context& context) {
  if (context.repository_roots == nullptr) return {};
  const RepositoryRoots& roots = *context.repository_roots;
  if (request.has_register_repository()) return check_location(cluster, request.register_repository(), roots);
  const std::string& repository = request.has_take_snapshot()     ? request.take_snapshot().repository()
                                  : request.has_delete_snapshot() ? request.delete_snapshot().repository()
                                                                  : request.upgrade().repository();
  const bool writes = request.has_take_snapshot() || request.has_delete_snapshot() || request.has_upgrade();
  return writes ? check_writer(state, cluster, repository, roots) : Result<void>{};
}

}  // namespace esaas::command
