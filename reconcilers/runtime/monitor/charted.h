#pragma once
// The signals that charts show, and the metrics that give them in Prometheus.

#include <array>
#include <string_view>

#include "core/signals/sample.h"

namespace esaas::monitor {

struct Charted {
  signals::Signal signal;
  std::string_view name;
  std::string_view unit;
  std::string_view metric;    ///< after esaas_cluster_
  std::string_view per = {};  ///< the metric that divides it
};

inline constexpr std::array kCharted{
    Charted{signals::Signal::kSearchRate, "search_rate", "per_second", "searches_total"},
    Charted{signals::Signal::kSearchLatency, "search_latency", "seconds", "search_seconds_total", "searches_total"},
    Charted{signals::Signal::kIndexRate, "index_rate", "per_second", "indexed_documents_total"},
    Charted{signals::Signal::kIndexLatency, "index_latency", "seconds", "indexing_seconds_total",
            "indexed_documents_total"},
    Charted{signals::Signal::kRejectionRate, "rejections", "per_second", "rejections_total"},
    Charted{signals::Signal::kCpuRatio, "cpu", "ratio", "cpu_seconds_total", "cpu_reserved_cores"},
    Charted{signals::Signal::kHeapRatio, "heap", "ratio", "heap_used_bytes", "heap_max_bytes"},
    Charted{signals::Signal::kLoad, "load", "count", "load1"},
    Charted{signals::Signal::kDiskRatio, "disk", "ratio", "disk_used_bytes", "disk_size_bytes"},
    Charted{signals::Signal::kReadRate, "read_rate", "bytes_per_second", "disk_read_bytes_total"},
    Charted{signals::Signal::kWriteRate, "write_rate", "bytes_per_second", "disk_written_bytes_total"},
    Charted{signals::Signal::kDocuments, "documents", "count", "documents"},
    Charted{signals::Signal::kStoreBytes, "store", "bytes", "store_bytes"},
    Charted{signals::Signal::kLag, "lag", "count", "kafka_lag_messages"},
    Charted{signals::Signal::kProduceRate, "produce_rate", "per_second", "kafka_produced_messages_total"},
    Charted{signals::Signal::kConsumeRate, "consume_rate", "per_second", "kafka_consumed_messages_total"},
};

}  // namespace esaas::monitor
