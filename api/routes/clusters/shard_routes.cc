// Where a cluster's shards are, as Elasticsearch says now.

#include <algorithm>
#include <map>
#include <utility>

#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/clusters/look.h"
#include "api/routes/fleet/data_sizes.h"
#include "api/routes/handlers.h"
#include "api/routes/name_match.h"
#include "api/routes/page.h"
#include "api/routes/query.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

using Copies = std::vector<const reconcile::ShardCopy*>;

std::string_view shard_state_name(reconcile::ShardState state) {
  switch (state) {
    case reconcile::ShardState::kUnassigned: return "unassigned";
    case reconcile::ShardState::kInitializing: return "initializing";
    case reconcile::ShardState::kStarted: return "started";
    case reconcile::ShardState::kRelocating: return "relocating";
  }
  std::unreachable();
}

/// Indices with missing copies sort first, then those with moving ones.
std::string index_key(const std::string& index, const Copies& copies) {
  char urgency = '2';
  for (const reconcile::ShardCopy* copy : copies) {
    if (copy->state != reconcile::ShardState::kStarted)
      urgency = std::min(urgency, copy->state == reconcile::ShardState::kUnassigned ? '0' : '1');
  }
  return urgency + index;
}

/// As Elasticsearch has it for an index.
std::string_view health_of(const Copies& copies) {
  std::string_view health = "green";
  for (const reconcile::ShardCopy* copy : copies) {
    if (copy->state == reconcile::ShardState::kStarted || copy->state == reconcile::ShardState::kRelocating) continue;
    if (copy->primary) return "red";
    health = "yellow";
  }
  return health;
}

void add_settings(const reconcile::IndexInfo& index, json::object& object) {
  if (!index.refresh_interval.empty()) object["refresh_interval"] = index.refresh_interval;
  if (!index.filters.empty()) object["filters"] = json::array(index.filters.begin(), index.filters.end());
  if (!index.aliases.empty()) object["aliases"] = json::array(index.aliases.begin(), index.aliases.end());
  if (index.blocks_writes) object["blocks_writes"] = true;
  if (index.created_at_us > 0) object["created_at"] = to_rfc3339(from_us(index.created_at_us));
}

json::object index_json(const reconcile::IndexInfo& index, Copies copies, const reconcile::Observation& seen) {
  json::object object{
      {"index", index.name}, {"open", index.open}, {"shards", index.shards}, {"replicas", index.replicas}};
  std::uint64_t bytes = 0;
  for (const reconcile::NodeStore& store : seen.stores) {
    if (const auto found = store.indices.find(index.name); found != store.indices.end()) bytes += found->second;
  }
  if (seen.asked.stores && index.open) object["data_bytes"] = bytes;
  if (index.open) object["health"] = health_of(copies);
  add_settings(index, object);
  std::ranges::sort(copies, {},
                    [](const reconcile::ShardCopy* copy) { return std::pair(copy->shard, !copy->primary); });
  auto& items = object["copies"].emplace_array();
  for (const reconcile::ShardCopy* copy : copies) {
    json::object item{{"shard", copy->shard}, {"primary", copy->primary}, {"state", shard_state_name(copy->state)}};
    if (!copy->node.empty()) item["node"] = copy->node;
    if (!copy->relocating_to.empty()) item["relocating_to"] = copy->relocating_to;
    items.push_back(std::move(item));
  }
  return object;
}

json::object shards_json(const reconcile::Observation& seen, const NameMatch& match, const Page& page) {
  std::map<std::string_view, Copies> copies;
  for (const reconcile::ShardCopy& copy : seen.shards) copies[copy.index].push_back(&copy);
  std::map<std::string, const reconcile::IndexInfo*> ordered;
  for (const reconcile::IndexInfo& index : seen.indices) {
    if (match.finds(index.name)) ordered.emplace(index_key(index.name, copies[index.name]), &index);
  }
  PageBuilder builder(page);
  for (const auto& [key, index] : ordered) {
    if (builder.is_after_cursor(key) && !builder.add(key, index_json(*index, copies[index->name], seen))) break;
  }
  json::object object = builder.finish();
  object["count"] = ordered.size();
  object["master"] = seen.master;
  if (seen.asked.stores) object["data_bytes"] = data_bytes_of(seen);
  if (!seen.allocation_explanation.empty()) object["unassigned_because"] = seen.allocation_explanation;
  auto& nodes = object["nodes"].emplace_array();
  for (const std::string& name : seen.nodes) {
    json::object node{{"name", name}};
    const auto store = std::ranges::find(seen.stores, name, &reconcile::NodeStore::node);
    if (store != seen.stores.end()) node["data_bytes"] = data_bytes_of(*store);
    nodes.push_back(std::move(node));
  }
  return object;
}

}  // namespace

Answer list_shards(Call& call) {
  Query query(call.target);
  const NameMatch match(query.text("text"));
  const Page page = read_page(query);
  ESAAS_CO_CHECK(query.done());
  ESAAS_CO_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  reconcile::Questions questions{.explain = true, .stores = true, .snapshots = {}};
  ESAAS_CO_TRY(const auto seen, co_await look_at(call, cluster->name(), std::move(questions)));
  co_return http::json_response(shards_json(seen, match, page));
}

}  // namespace esaas::api
