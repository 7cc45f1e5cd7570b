#include "reconcilers/engines/rest/node_stats.h"

#include "reconcilers/engines/rest/json_reading.h"

namespace esaas::es {
namespace {

/// Elasticsearch writes -1 for what the system does not tell.
double stat_at(const boost::json::value& node, std::string_view pointer) {
  boost::json::error_code failed;
  const boost::json::value* found = node.find_pointer(pointer, failed);
  const double value = found != nullptr && found->is_number() ? found->to_number<double>() : -1;
  return value < 0 ? NAN : value;
}

signals::Stat rejections_of(std::string_view pool) {
  if (pool == "search") return signals::kSearchRejections;
  if (pool == "get") return signals::kGetRejections;
  const bool writes = pool.starts_with("write") || pool == "bulk" || pool == "index";
  return writes ? signals::kWriteRejections : signals::kOtherRejections;
}

signals::Stats stats_of(const boost::json::value& node) {
  using enum signals::Stat;
  const auto at = [&](std::string_view pointer) { return stat_at(node, pointer); };
  signals::Stats stats;
  stats[kSearches] = at("/indices/search/query_total");
  stats[kSearchSeconds] = at("/indices/search/query_time_in_millis") / 1000;
  stats[kIndexed] = at("/indices/indexing/index_total");
  stats[kIndexSeconds] = at("/indices/indexing/index_time_in_millis") / 1000;
  stats[kCpuSeconds] = at("/process/cpu/total_in_millis") / 1000;
  stats[kReadBytes] = at("/fs/io_stats/total/read_kilobytes") * 1024;
  stats[kWrittenBytes] = at("/fs/io_stats/total/write_kilobytes") * 1024;
  stats[kDocuments] = at("/indices/docs/count");
  stats[kStoreBytes] = at("/indices/store/size_in_bytes");
  stats[kHeapUsed] = at("/jvm/mem/heap_used_in_bytes");
  stats[kHeapMax] = at("/jvm/mem/heap_max_in_bytes");
  stats[kDiskUsed] = stats[kStoreBytes] + std::fmax(at("/indices/translog/size_in_bytes"), 0);
  stats[kLoad1] = std::fmax(at("/os/load_average"), at("/os/cpu/load_average/1m"));
  stats[kFileSystemRatio] = 1 - at("/fs/total/available_in_bytes") / at("/fs/total/total_in_bytes");
  if (const auto* pools = json_at(node.get_object(), {"thread_pool"}).if_object()) {
    for (const auto stat : {kSearchRejections, kWriteRejections, kGetRejections, kOtherRejections}) stats[stat] = 0;
    for (const auto& [name, pool] : *pools) stats[rejections_of(name)] += std::fmax(stat_at(pool, "/rejected"), 0);
  }
  return stats;
}

}  // namespace

Result<std::vector<signals::NodeStats>> parse_node_stats(std::string_view body) {
  ESAAS_TRY(const boost::json::value answer, parse_object(body));
  const boost::json::object* listed = json_at(answer.get_object(), {"nodes"}).if_object();
  if (listed == nullptr) return bad("it has no nodes");
  std::vector<signals::NodeStats> nodes;
  for (const auto& [id, node] : *listed) {
    if (!node.is_object()) return bad("a node is not an object");
    nodes.push_back({std::string(string_at(node.get_object(), {"name"})), stat_at(node, "/jvm/uptime_in_millis") / 1000,
                     stats_of(node)});
  }
  return nodes;
}

}  // namespace esaas::es
