#include "tests/simulation/copies/clients.h"

#include <array>
#include <utility>
#include <vector>

namespace esaas::simulation {
namespace {

constexpr char kUnreadable[] = "texts";
constexpr std::array kIndexNames{"orders", "old", "notes", kUnreadable};
/// Half of the writes go to these, so that documents are also changed and deleted.
constexpr std::uint64_t kBusyIds = 8;

}  // namespace

ElectedCluster* Clients::reach() {
  std::vector<std::pair<const ProxyProcess*, const ProxyServerState*>> servers;
  for (const auto& [id, proxy] : installation_.proxies.processes()) {
    if (!proxy.is_up || !addresses_.contains(proxy.launch.cluster)) continue;
    for (const auto& [node, server] : proxy.servers) {
      if (!server.drained) servers.emplace_back(&proxy, &server);
    }
  }
  if (servers.empty()) return nullptr;
  const auto [proxy, server] = prng_.pick(servers);
  ElectedCluster* cluster = installation_.elasticsearch.serving(server->host, server->port);
  if (cluster == nullptr || cluster->name() != proxy->leads_to) return nullptr;
  return cluster->state_recovered() && addresses_.contains(cluster->name()) ? cluster : nullptr;
}

bool Clients::write() {
  ElectedCluster* cluster = reach();
  if (cluster == nullptr) return false;
  auto& indices = contents_.of(*cluster).indices;
  if (indices.empty()) {
    for (const char* name : {"orders", "old"}) create(*cluster, name);
  }
  const auto index = indices.find(kIndexNames[prng_.below(kIndexNames.size())]);
  if (index == indices.end()) return false;
  const std::int64_t serial = ++serial_;
  const bool is_busy = prng_.chance(1, 2);
  const std::string id = is_busy ? "busy-" + std::to_string(prng_.below(kBusyIds)) : std::to_string(serial);
  std::optional<copy::Json> source;
  if (!is_busy || prng_.chance(2, 3)) source.emplace(copy::Object{{kSerialField, serial}});
  const std::int64_t former = promises_.serial_in(cluster->name(), {index->first, id});
  if (contents_.write(*cluster, index->second, id, source) != 200) return false;
  if (source) {
    promises_.wrote(cluster->name(), index->first, id, serial);
  } else {
    promises_.deleted(cluster->name(), index->first, id, former);
  }
  return true;
}

std::string Clients::change_an_index() {
  ElectedCluster* cluster = reach();
  if (cluster == nullptr) return {};
  const std::string name = kIndexNames[prng_.below(kIndexNames.size())];
  const auto& indices = contents_.of(*cluster).indices;
  const auto index = indices.find(name);
  if (index == indices.end()) return name == kUnreadable && prng_.chance(2, 3) ? "" : create(*cluster, name);
  if (index->second.is_closed) return set_closed(*cluster, name, false);
  if (name != kUnreadable && prng_.chance(1, 4)) return set_closed(*cluster, name, true);
  if (name != kUnreadable && prng_.chance(1, 2)) return {};
  const std::string done = remove(*cluster, name);
  return done.empty() || prng_.chance(1, 2) ? done : create(*cluster, name);
}

std::string Clients::get_in_the_way() {
  ElectedCluster* cluster = reach();
  if (cluster == nullptr) return {};
  return prng_.chance(1, 2) ? set_closed(*cluster, "old", true) : create(*cluster, kUnreadable);
}

void Clients::tidy_up(ElectedCluster& cluster) {
  for (const char* name : kIndexNames) set_closed(cluster, name, false);
  remove(cluster, kUnreadable);
}

std::string Clients::create(ElectedCluster& cluster, const std::string& name) {
  StoredIndex index{.name = name, .type = "doc", .is_original = true};
  index.settings["number_of_shards"] = std::to_string(prng_.between(1, 2));
  index.settings["number_of_replicas"] = prng_.chance(1, 4) ? "0" : "1";
  index.settings["max_result_window"] = "25";  // so that scans have several pages
  index.mapping["properties"] = copy::Object{{kSerialField, copy::Object{{"type", "long"}}}};
  if (name == kUnreadable) index.mapping["_source"].emplace_object()["excludes"].emplace_array().emplace_back("body");
  return contents_.create(cluster, std::move(index)) == nullptr ? "" : "index_created " + cluster.name() + " " + name;
}

std::string Clients::remove(ElectedCluster& cluster, const std::string& name) {
  if (!contents_.of(cluster).indices.contains(name) || !contents_.remove(cluster, name)) return {};
  promises_.deleted(cluster.name(), name, "", 0);
  return "index_deleted " + cluster.name() + " " + name;
}

std::string Clients::set_closed(ElectedCluster& cluster, const std::string& name, bool closed) {
  auto& indices = contents_.of(cluster).indices;
  const auto index = indices.find(name);
  if (index == indices.end() || !contents_.set_closed(cluster, index->second, closed)) return {};
  return (closed ? "index_closed " : "index_opened ") + cluster.name() + " " + name;
}

}  // namespace esaas::simulation
