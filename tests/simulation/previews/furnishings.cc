#include "tests/simulation/previews/furnishings.h"

#include "core/base/json_reading.h"
#include "core/base/text.h"

namespace esaas::simulation::previews {
namespace {

HttpAnswer done() { return {200, R"({"acknowledged":true})"}; }

}  // namespace

Furnishings::Furnishings(Simulation& simulation)
    : contents(simulation.clock(), simulation.elasticsearch()),
      simulation_(simulation),
      routes_(contents, simulation.journal(), [](const auto&, const auto&) {}),
      link_(simulation.clock(), test::Prng(1), simulation.process(),
            [this](const loop::ClusterAddress& address, const std::string& method, const std::string& target,
                   const std::string& body) -> Result<es::RequestAnswer> {
              ElectedCluster* cluster = simulation_.elasticsearch().led_cluster(address.cluster);
              if (cluster == nullptr) return fail(ErrorCode::kUnavailable, "It does not answer.");
              HttpAnswer given = about_contents(*cluster, {method, target, body});
              return es::RequestAnswer{.status = static_cast<unsigned>(given.status), .body = std::move(given.body)};
            }) {
  simulation.around().copies = &link_;
  simulation.elasticsearch().add_routes(
      [this](ElectedCluster& cluster, const HttpRequest& request) { return answer(cluster, request); });
  simulation.elasticsearch().add_observer([this](const ElectedCluster& cluster, reconcile::Observation& seen) {
    describe_indices(cluster, seen);
    describe_the_rest(cluster, seen);
  });
}

void Furnishings::create_index(const std::string& cluster, const std::string& name, std::uint32_t replicas) {
  StoredIndex index{.name = name};
  index.settings = {{"number_of_shards", "6"}, {"number_of_replicas", std::to_string(replicas)}};
  contents.create(*simulation_.elasticsearch().led_cluster(cluster), std::move(index));
}

std::optional<reconcile::Observation> Furnishings::look(const std::string& cluster,
                                                        const reconcile::Questions& questions) {
  ModelElasticsearch& engines = simulation_.elasticsearch();
  for (const auto& [id, process] : engines.processes()) {
    auto seen = engines.observe(process.launch.host, process.launch.http_port, cluster);
    if (!seen) continue;
    seen->asked = questions;
    engines.complete(cluster, *seen);
    return seen;
  }
  return std::nullopt;
}

HttpAnswer Furnishings::about_contents(ElectedCluster& cluster, const HttpRequest& request) {
  return routes_.answer(cluster, simulation_.state().find_cluster(cluster.name())->spec().version(), request);
}

std::optional<HttpAnswer> Furnishings::answer(ElectedCluster& cluster, const HttpRequest& request) {
  if (request.method == "GET") return std::nullopt;
  const std::string_view whole = request.target.substr(1, request.target.find('?') - 1);
  std::vector<std::string> path;
  for (const std::string_view part : split(whole, '/')) path.emplace_back(part);
  if (path[0] == "_snapshot" && path.size() > 2) return about_snapshot(cluster, request.method, path);
  if (path[0] == "_security") {
    users[std::string(whole)] = request.body;
    return done();
  }
  if (path.back().contains("reload_")) return done();
  if (path[0] == "_template") return about_contents(cluster, request);
  if (path[0].starts_with('_') || request.body.contains("initial_shards")) return std::nullopt;
  if (path.back() == "synced" || path.back() == "_flush")
    return HttpAnswer{200, R"({"_shards":{"total":1,"successful":1,"failed":0}})"};
  if (request.method != "DELETE" && path.back() != "_settings") return std::nullopt;
  const HttpAnswer given = about_contents(cluster, request);
  for (const auto& [name, index] : contents.of(cluster).indices) {
    if (request.body.contains("number_of_replicas"))
      cluster.set_replicas(name,
                           static_cast<std::uint32_t>(std::stoul(text_at(index.settings, {"number_of_replicas"}))));
  }
  return given;
}

HttpAnswer Furnishings::about_snapshot(ElectedCluster& cluster, std::string_view method,
                                       const std::vector<std::string>& path) {
  const std::string key = path[1] + "/" + path[2];
  if (!cluster.metadata().repositories.contains(path[1])) return error_answer(404, "repository_missing_exception");
  if (method == "DELETE") {
    snapshots.erase(key);
  } else if (path.back() == "_restore") {
    for (const std::string& index : snapshots.at(key).indices) {
      if (cluster.metadata().indices.at(index).closed && cluster.open_index(index)) ++restores[index];
    }
  } else {
    const std::int64_t now = to_us(simulation_.clock().now());
    reconcile::SnapshotInfo& taken = snapshots[key] = {path[1], path[2], "SUCCESS", "", now, now};
    for (const auto& [name, index] : cluster.metadata().indices) taken.indices.push_back(name);
  }
  return done();
}

void Furnishings::describe_indices(const ElectedCluster& cluster, reconcile::Observation& seen) {
  seen.engine_time = simulation_.clock().now();
  for (reconcile::IndexInfo& index : seen.indices) {
    const StoredIndex* stored = contents.find(cluster.name(), index.name);
    if (stored == nullptr) continue;
    index.blocks_writes |= stored->blocks_writes();
    index.refresh_interval = text_at(stored->settings, {"refresh_interval"});
    if (!seen.asked.uses_in.empty()) seen.uses[index.name] = {.bytes = index.shards * kCopyBytes, .documents = 1};
  }
  if (!seen.asked.stores) return;
  for (const std::string& node : seen.nodes) {
    reconcile::NodeStore& store = seen.stores.emplace_back();
    store.node = node;
    for (const reconcile::ShardCopy& copy : seen.shards)
      store.indices[copy.index] += copy.node == node ? kCopyBytes : 0;
  }
}

void Furnishings::describe_the_rest(const ElectedCluster& cluster, reconcile::Observation& seen) {
  for (const std::string& path : seen.asked.definitions)
    seen.definitions[path] = serialize(contents.of(cluster).templates);
  seen.snapshots.clear();
  for (const auto& [repository, name] : seen.asked.snapshots) {
    const std::size_t before = seen.snapshots.size();
    for (const auto& [key, one] : snapshots) {
      if (one.repository == repository && (name.empty() || name == one.name)) seen.snapshots.push_back(one);
    }
    if (seen.snapshots.size() == before && !name.empty() && name != "_current")
      seen.snapshots.push_back({repository, name, "MISSING", ""});
  }
  const state::Cluster* logged = simulation_.state().find_cluster(cluster.name());
  for (reconcile::NodeInfo& info : seen.node_infos) {
    const state::Node* node = logged == nullptr ? nullptr : state::find_node(*logged, info.name);
    if (node == nullptr) continue;
    for (const model::Plugin& plugin : node->task().inputs().plugins()) info.plugins.push_back(plugin.name());
  }
}

}  // namespace esaas::simulation::previews
