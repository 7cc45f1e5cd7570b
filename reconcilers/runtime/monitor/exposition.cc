#include "reconcilers/runtime/monitor/exposition.h"

#include <prometheus/text_serializer.h>

#include <algorithm>
#include <array>

#include "core/model/rule_names.h"
#include "core/model/saved_query.h"
#include "core/state/companions.h"
#include "core/state/fleet_state.h"
#include "core/state/following.h"
#include "core/state/node_facts.h"

namespace esaas::monitor {
namespace {

struct Measured {
  signals::Stat stat;
  std::string_view name;
  std::string_view help;
};
constexpr std::array kMeasured{
    Measured{signals::kDocuments, "documents", "Documents in all shard copies"},
    Measured{signals::kStoreBytes, "store_bytes", "Size of all shard copies"},
    Measured{signals::kSearches, "searches_total", "Queries on shards"},
    Measured{signals::kSearchSeconds, "search_seconds_total", "Time of queries on shards"},
    Measured{signals::kIndexed, "indexed_documents_total", "Documents indexed, replicas included"},
    Measured{signals::kIndexSeconds, "indexing_seconds_total", "Time of indexing"},
    Measured{signals::kHeapUsed, "heap_used_bytes", "Java heap in use"},
    Measured{signals::kHeapMax, "heap_max_bytes", "Java heap"},
    Measured{signals::kCpuSeconds, "cpu_seconds_total", "CPU time"},
    Measured{signals::kCores, "cpu_reserved_cores", "Reserved CPU"},
    Measured{signals::kLoad1, "load1", "Load of the busiest machine"},
    Measured{signals::kDiskUsed, "disk_used_bytes", "Shards and translogs"},
    Measured{signals::kDiskSize, "disk_size_bytes", "Size of the volumes"},
    Measured{signals::kFileSystemRatio, "filesystem_used_ratio", "Use of the fullest file system"},
    Measured{signals::kReadBytes, "disk_read_bytes_total", "Read from the devices"},
    Measured{signals::kWrittenBytes, "disk_written_bytes_total", "Written to the devices"},
    Measured{signals::kLagMessages, "kafka_lag_messages", "Messages that are not consumed"},
    Measured{signals::kProduced, "kafka_produced_messages_total", "Messages written to the topics"},
    Measured{signals::kConsumed, "kafka_consumed_messages_total", "Messages committed by the indexers"},
};
constexpr std::array kPools{std::pair{signals::kSearchRejections, "search"},
                            std::pair{signals::kWriteRejections, "write"}, std::pair{signals::kGetRejections, "get"},
                            std::pair{signals::kOtherRejections, "other"}};
constexpr std::array kHealths{
    std::pair{model::HEALTH_STATUS_GREEN, "green"}, std::pair{model::HEALTH_STATUS_YELLOW, "yellow"},
    std::pair{model::HEALTH_STATUS_RED, "red"}, std::pair{model::HEALTH_STATUS_UNKNOWN, "unknown"}};

const char* phase_label(const state::Cluster& cluster) {
  if (cluster.phase() == state::CLUSTER_PHASE_RUNNING) return "running";
  return cluster.phase() == state::CLUSTER_PHASE_SUSPENDED ? "suspended" : "deleting";
}

}  // namespace

void Exposition::put(std::string_view name, std::string_view help, double value, const Labels& labels) {
  if (!std::isfinite(value)) return;
  prometheus::MetricFamily& family = families_[name];
  if (family.metric.empty()) {
    family.name = "esaas_cluster_" + std::string(name);
    family.help = help;
    family.type = name.ends_with("_total") ? prometheus::MetricType::Counter : prometheus::MetricType::Gauge;
  }
  prometheus::ClientMetric& metric = family.metric.emplace_back();
  metric.label.reserve(cluster_.size() + labels.size());
  metric.label = cluster_;
  metric.label.insert(metric.label.end(), labels.begin(), labels.end());
  metric.counter.value = metric.gauge.value = value;
}

void Exposition::add_state(const state::Cluster& cluster) {
  put("info", "Version and phase", 1, {{"version", cluster.spec().version()}, {"phase", phase_label(cluster)}});
  const bool serves =
      cluster.phase() == state::CLUSTER_PHASE_RUNNING && cluster.bootstrapped() && !state::is_released(cluster);
  put("serving", "1 while the cluster should answer", serves ? 1 : 0);
  const model::Health& health = cluster.health();
  const model::HealthStatus present = std::max(health.status(), model::HEALTH_STATUS_UNKNOWN);
  for (const auto& [status, name] : kHealths)
    put("health", "1 for the present health", status == present ? 1 : 0, {{"status", name}});
  if (present != model::HEALTH_STATUS_UNKNOWN) {
    put("shards", "Shard copies", health.active_shards(), {{"state", "active"}});
    put("shards", "", health.relocating_shards(), {{"state", "relocating"}});
    put("shards", "", health.initializing_shards(), {{"state", "initializing"}});
    put("shards", "", health.unassigned_shards(), {{"state", "unassigned"}});
  }
  std::map<std::string, int> holds;
  for (const state::Hold& hold : cluster.holds()) ++holds[std::string(model::block_name(hold.rule()))];
  for (const auto& [rule, count] : holds) put("holds", "What a rule blocks", count, {{"rule", rule}});
  const int running = cluster.side_operations_size() + (cluster.active_operation().empty() ? 0 : 1);
  put("operations", "Open operations", running, {{"status", "running"}});
  put("operations", "", cluster.queued_operations_size(), {{"status", "queued"}});
}

void Exposition::add_groups(const state::Cluster& cluster, const ClusterReading* reading) {
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    if (group.count() == 0) continue;
    const prometheus::ClientMetric::Label label{"group", group.name()};
    const auto joined = std::ranges::count_if(cluster.nodes(), [&](const state::Node& node) {
      return node.group() == group.name() && state::is_joined(node);
    });
    put("nodes", "Nodes and companions", group.count(), {label, {"state", "wanted"}});
    put("nodes", "", static_cast<double>(joined), {label, {"state", "joined"}});
    if (reading == nullptr) continue;
    const auto found = reading->groups.find(group.name());
    const bool answered = found != reading->groups.end();
    if (group.companion().has_kafka()) put("kafka_up", "1 if the lag could be read", answered ? 1 : 0, {label});
    if (!answered) continue;
    for (const auto& [stat, name, help] : kMeasured) put(name, help, found->second[stat], {label});
    for (const auto& [stat, pool] : kPools)
      put("rejections_total", "Tasks that thread pools rejected", found->second[stat], {label, {"pool", pool}});
  }
}

void Exposition::add_logs(const state::Cluster& cluster, const reports::Situation& situation) {
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    if (group.count() == 0 || !group.companion().has_kafka()) continue;
    put("kafka_reading", "1 while these consumers should read", state::should_consume(cluster, group) ? 1 : 0,
        {{"group", group.name()}});
  }
  for (const model::SavedQuery& query : model::saved_queries_in(cluster.spec().content().items())) {
    if (query.limit)
      put("query_limit", "More matches are a condition", static_cast<double>(*query.limit), {{"query", query.name}});
  }
  if (!situation.log_readings) return;
  const auto logs = situation.log_readings(cluster);
  for (const auto& [group, reading] : logs->indexers) {
    if (reading->read_at == Time{}) continue;
    const signals::OffsetCounts total = reading->total();
    put("kafka_rejected_messages", "Messages that were rejected and not mended", static_cast<double>(total.rejected),
        {{"group", group}});
    put("kafka_lost_messages", "Offsets that Kafka dropped before they were read", static_cast<double>(total.lost),
        {{"group", group}});
  }
  for (const auto& [query, count] : logs->matches) {
    if (count)
      put("query_matches", "Recent documents that a saved query matches", static_cast<double>(*count),
          {{"query", query}});
  }
}

void Exposition::add_conditions(const state::Cluster& cluster, const reports::Situation& situation) {
  reports::ConditionList list;
  reports::add_cluster_conditions(situation, cluster, list);
  std::map<std::array<std::string_view, 3>, int> counts;
  for (const reports::Condition& one : list) {
    const bool is_hold = one.source_as<state::Hold>() != nullptr;
    ++counts[{reports::traits_of(one.type).name, reports::name_of(one.severity), is_hold ? one.rule : ""}];
  }
  for (const auto& [key, count] : counts) {
    put("conditions", "What is wrong or waiting", count,
        {{"type", std::string(key[0])}, {"severity", std::string(key[1])}, {"rule", std::string(key[2])}});
  }
}

void Exposition::add_fleet(const reports::Situation& situation) {
  std::map<std::tuple<reports::ConditionType, reports::Severity, std::string_view>, int> counts;
  for (const reports::Condition& one : reports::conditions_of(situation))
    ++counts[{one.type, one.severity, one.subject.kind}];
  prometheus::MetricFamily& family = families_["esaas_conditions"];
  family = {"esaas_conditions", "What is wrong or waiting", prometheus::MetricType::Gauge, {}};
  for (const auto& [key, count] : counts) {
    const auto& [type, severity, subject] = key;
    prometheus::ClientMetric& metric = family.metric.emplace_back();
    metric.label = {{"type", std::string(reports::traits_of(type).name)},
                    {"severity", std::string(reports::name_of(severity))},
                    {"subject", std::string(subject)}};
    metric.gauge.value = count;
  }
}

void Exposition::add(const state::Cluster& cluster, const ClusterReading* reading,
                     const reports::Situation& situation) {
  const Time now = situation.now;
  cluster_ = {{"cluster", cluster.name()}, {"tenant", cluster.tenant()}};
  add_state(cluster);
  add_conditions(cluster, situation);
  add_groups(cluster, reading);
  add_logs(cluster, situation);
  if (reading == nullptr) return;
  put("operations_failed_total", "Operations that failed", static_cast<double>(reading->failed_operations));
  if (reading->complete_at && cluster.has_following()) {
    put("follower_lag_seconds", "Time since the follower last had all that its source acknowledged",
        std::chrono::duration<double>(std::max(now - *reading->complete_at, Duration{0})).count());
  }
  put("last_answer_age_seconds", "Time since a node answered",
      std::chrono::duration<double>(std::max(now - reading->answered_at, Duration{0})).count());
}

std::string Exposition::text() && {
  std::vector<prometheus::MetricFamily> families;
  families.reserve(families_.size());
  for (auto& [name, family] : families_) families.push_back(std::move(family));
  return prometheus::TextSerializer().Serialize(families);
}

}  // namespace esaas::monitor
