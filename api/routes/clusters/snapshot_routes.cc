// What snapshots and repositories a cluster has, as Elasticsearch says now, and who took them, as the log says.

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/parse.hpp>

#include <algorithm>
#include <cctype>
#include <map>
#include <set>

#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/clusters/look.h"
#include "api/routes/handlers.h"
#include "api/routes/query.h"
#include "api/routes/read_pool.h"
#include "core/base/json_reading.h"
#include "core/base/proto_json.h"
#include "core/base/text.h"
#include "core/base/time.h"
#include "core/commands/repositories.h"
#include "reconcilers/clusters/policies/policies.h"
#include "store/views/snapshot_origins.h"

namespace esaas::api {
namespace {

namespace asio = boost::asio;
namespace json = boost::json;
using Origins = std::map<std::string, store::SnapshotOrigin>;
using reconcile::SnapshotInfo;

std::string subject_of(const SnapshotInfo& snapshot) { return snapshot.repository + "/" + snapshot.name; }

asio::awaitable<Result<Origins>> read_origins(const Call& call, std::string cluster, std::set<std::string> subjects) {
  std::function<Result<Origins>()> read = [&log = call.foundation.log, cluster = std::move(cluster),
                                           subjects = std::move(subjects)] {
    return store::snapshot_origins(log, cluster, subjects);
  };
  co_return co_await call.foundation.reads.run<Origins>(call.exchange, std::move(read));
}

/// An operation, a policy, or nobody that this log knows of.
json::object made_by(const Origins& origins, const std::string& subject) {
  const auto found = origins.find(subject);
  if (found == origins.end()) return json::object{{"kind", "unknown"}};
  json::object object{{"kind", found->second.operation_id.empty() ? "policy" : "operation"}};
  if (found->second.operation_id.empty()) {
    object["policy"] = subject.contains("/esaas-index_") ? "policy_lifecycle" : reconcile::kPolicySnapshots;
  } else {
    object["operation_id"] = found->second.operation_id;
  }
  object["seq"] = found->second.seq;
  return object;
}

json::object present(const SnapshotInfo& snapshot, const Origins& origins) {
  json::object object{{"repository", snapshot.repository},
                      {"snapshot", snapshot.name},
                      {"state", lower_case(snapshot.state)},
                      {"taken_by", made_by(origins, subject_of(snapshot))}};
  if (snapshot.started_at_us > 0) object["started_at"] = to_rfc3339(from_us(snapshot.started_at_us));
  if (snapshot.ended_at_us > 0) object["ended_at"] = to_rfc3339(from_us(snapshot.ended_at_us));
  object["shards"] = snapshot.shards;
  object["failed_shards"] = snapshot.failed;
  if (!snapshot.reason.empty()) object["reason"] = snapshot.reason;
  return object;
}

/// What the request that registered it said.
std::string location_in(const std::string& body) {
  boost::system::error_code failed;
  const json::value value = json::parse(body, failed);
  return std::string(string_at(value, {"settings", "location"}));
}

/// What Elasticsearch says of where it is, and who writes to one that the cluster only reads.
void add_access(const command::Clusters& clusters, const state::Cluster& cluster, const model::Repository& repository,
                json::object& item) {
  if (!repository.location().empty()) item["location"] = repository.location();
  item["read_only"] = repository.read_only();
  if (!repository.read_only()) return;
  const state::Cluster* writer = command::other_writer(clusters, cluster, repository, {});
  if (writer != nullptr) item["writer"] = command::name_of_writer(*writer, cluster);
}

std::unexpected<Error> no_repository(const std::string& name) {
  return fail(ErrorCode::kNotFound, "the cluster has no repository " + name, "repository", "known_repository");
}

/// The repository that was named, or all that the cluster has.
asio::awaitable<Result<std::vector<std::string>>> repositories_of(const Call& call, std::string cluster,
                                                                  std::string named) {
  reconcile::Questions none;
  ESAAS_CO_TRY(auto seen, co_await look_at(call, std::move(cluster), std::move(none)));
  if (named.empty()) co_return std::move(seen.repositories);
  if (std::ranges::find(seen.repositories, named) == seen.repositories.end()) co_return no_repository(named);
  std::vector<std::string> one;
  one.push_back(std::move(named));
  co_return one;
}

/// Newest first; one that is being taken before all that are done.
void sort_newest_first(std::vector<SnapshotInfo>& snapshots) {
  std::ranges::sort(snapshots, std::greater<>{}, [](const SnapshotInfo& snapshot) {
    return std::tuple(snapshot.state == "IN_PROGRESS", snapshot.started_at_us, std::string_view(snapshot.repository),
                      std::string_view(snapshot.name));
  });
}

/// Each with what the cluster has of that name now, since only what is closed or absent can be restored.
json::array indices_json(const SnapshotInfo& snapshot, const reconcile::Observation& seen) {
  json::array items;
  for (const std::string& name : std::set(snapshot.indices.begin(), snapshot.indices.end())) {
    const auto found = std::ranges::lower_bound(seen.indices, name, {}, &reconcile::IndexInfo::name);
    const bool exists = found != seen.indices.end() && found->name == name;
    items.push_back(json::object{{"index", name},
                                 {"in_cluster", !exists       ? "absent"
                                                : found->open ? "open"
                                                              : "closed"}});
  }
  return items;
}

}  // namespace

Answer list_repositories(Call& call) {
  ESAAS_CO_CHECK(Query(call.target).done());
  ESAAS_CO_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  std::string name = cluster->name();
  reconcile::Questions none;
  ESAAS_CO_TRY(auto seen, co_await look_at(call, name, std::move(none)));
  const bool is_of_one = call.parameters.size() > 1;
  if (is_of_one) {
    std::erase_if(seen.repositories, [&](const std::string& one) { return one != call.parameters[1]; });
    if (seen.repositories.empty()) co_return no_repository(call.parameters[1]);
  }
  std::set<std::string> subjects(seen.repositories.begin(), seen.repositories.end());
  ESAAS_CO_TRY(const auto origins, co_await read_origins(call, std::move(name), std::move(subjects)));
  const loop::FleetView fleet = call.foundation.front.fleet();
  command::Clusters clusters;
  for (const auto& one : fleet.clusters) {
    if (!one->repositories().empty()) clusters.push_back(one.get());
  }
  json::array items;
  for (const std::string& repository : seen.repositories) {
    json::object item{{"repository", repository}, {"registered_by", made_by(origins, repository)}};
    if (const auto found = origins.find(repository); found != origins.end()) {
      if (std::string location = location_in(found->second.body); !location.empty()) item["location"] = location;
    }
    const auto told = std::ranges::find(seen.repository_infos, repository, &model::Repository::name);
    if (told != seen.repository_infos.end()) add_access(clusters, *cluster, *told, item);
    if (told != seen.repository_infos.end() && is_of_one) {
      item["type"] = told->type();
      if (told->has_client()) item["client"] = told->client();
      if (!told->settings().empty()) item["settings"] = esaas::to_json(*told).at("settings");
    }
    items.push_back(std::move(item));
  }
  if (is_of_one) co_return http::json_response(items.front());
  co_return http::json_response(json::object{{"items", std::move(items)}});
}

Answer list_snapshots(Call& call) {
  Query query(call.target);
  const auto named = query.text("repository");
  ESAAS_CO_CHECK(query.done());
  ESAAS_CO_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  std::string name = cluster->name();
  ESAAS_CO_TRY(const auto repositories, co_await repositories_of(call, name, named));
  reconcile::Questions questions;
  for (const std::string& repository : repositories) questions.snapshots.emplace_back(repository, std::string());
  ESAAS_CO_TRY(auto seen, co_await look_at(call, name, std::move(questions)));
  json::array unread;
  for (const std::string& repository : repositories) {
    const auto answered = [&](const auto& asked) { return asked.first == repository; };
    if (std::ranges::none_of(seen.asked.snapshots, answered)) unread.push_back(json::value(repository));
  }
  if (!named.empty() && !unread.empty()) {
    co_return fail(ErrorCode::kUnavailable, "Elasticsearch cannot read repository " + named + " now");
  }
  sort_newest_first(seen.snapshots);
  std::set<std::string> subjects;
  for (const SnapshotInfo& snapshot : seen.snapshots) subjects.insert(subject_of(snapshot));
  ESAAS_CO_TRY(const auto origins, co_await read_origins(call, std::move(name), std::move(subjects)));
  json::array items;
  for (const SnapshotInfo& snapshot : seen.snapshots) items.push_back(present(snapshot, origins));
  json::object object{{"items", std::move(items)}};
  if (!unread.empty()) object["unread_repositories"] = std::move(unread);
  co_return http::json_response(object);
}

Answer get_snapshot(Call& call) {
  ESAAS_CO_CHECK(Query(call.target).done());
  ESAAS_CO_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  const std::string& repository = call.parameters[1];
  const std::string& snapshot = call.parameters[2];
  std::string name = cluster->name();
  ESAAS_CO_CHECK(co_await repositories_of(call, name, repository));
  reconcile::Questions questions;
  questions.snapshots.emplace_back(repository, snapshot);
  ESAAS_CO_TRY(const auto seen, co_await look_at(call, name, std::move(questions)));
  if (seen.asked.snapshots.empty())
    co_return fail(ErrorCode::kUnavailable, "Elasticsearch cannot read repository " + repository + " now");
  const auto found = std::ranges::find(seen.snapshots, snapshot, &SnapshotInfo::name);
  if (found == seen.snapshots.end() || found->state == "MISSING")
    co_return fail(ErrorCode::kNotFound, "repository " + repository + " has no snapshot " + snapshot);
  std::set<std::string> subjects;
  subjects.insert(subject_of(*found));
  ESAAS_CO_TRY(const auto origins, co_await read_origins(call, std::move(name), std::move(subjects)));
  json::object object = present(*found, origins);
  object["indices"] = indices_json(*found, seen);
  co_return http::json_response(object);
}

}  // namespace esaas::api
