#pragma once
// The one request from which a cluster's metrics are made, on every engine. Pure.

#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/signals/meter.h"

namespace esaas::es {

/// It leaves out the index statistics that are expensive to collect, such as segments and field data.
inline constexpr std::string_view kNodeStatsPath =
    "/_nodes/stats/indices,os,process,jvm,fs,thread_pool/docs,store,search,indexing,translog?timeout=4s&filter_path="
    "cluster_name,nodes.*.name,nodes.*.indices.docs.count,nodes.*.indices.*.size_in_bytes,"
    "nodes.*.indices.search.query_t*,nodes.*.indices.indexing.index_t*,nodes.*.thread_pool.*.rejected,"
    "nodes.*.os.load_average,nodes.*.os.cpu.load_average.1m,nodes.*.process.cpu.total_in_millis,"
    "nodes.*.jvm.uptime_in_millis,nodes.*.jvm.mem.heap_used_in_bytes,nodes.*.jvm.mem.heap_max_in_bytes,"
    "nodes.*.fs.total,nodes.*.fs.io_stats.total";

/// What a node leaves out is unknown. Errors: kDataLoss.
Result<std::vector<signals::NodeStats>> parse_node_stats(std::string_view body);

}  // namespace esaas::es
