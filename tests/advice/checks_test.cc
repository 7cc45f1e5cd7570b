// Every check on both sides of its condition, and every repair before `decide`.

#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "tests/advice/patient.h"

namespace esaas::advice {
namespace {

struct Case {
  const char* check;
  std::string_view repair;  ///< a part of its text; empty: there is none
  void (*plant)(Patient&, bool bad);
};

const Case kCases[] = {
    {"cluster_red", "", [](Patient& p, bool bad) { p.set_health(model::HEALTH_STATUS_RED, bad ? 5min : 4min); }},
    {"cluster_silent", "", [](Patient& p, bool bad) { p.set_health(model::HEALTH_STATUS_UNKNOWN, bad ? 5min : 4min); }},
    {"crash_loop", "", [](Patient& p, bool bad) { p.cluster().mutable_nodes(0)->set_failures(bad ? 3 : 2); }},
    {"few_masters", "count: 3", [](Patient& p, bool bad) { p.group().set_count(bad ? 2 : 3); }},
    {"masters_in_one_zone", "",
     [](Patient& p, bool bad) { p.cluster().mutable_nodes(0)->mutable_place()->set_zone(bad ? "1" : "3"); }},
    {"single_proxy", "proxies { count: 2",
     [](Patient& p, bool bad) {
       *p.cluster().mutable_spec()->add_node_groups() = test::group("proxy", {model::NODE_ROLE_PROXY}, bad ? 1 : 2);
     }},
    {"no_snapshots", "every_s: 86400",
     [](Patient& p, bool bad) {
       p.cluster().add_repositories()->set_name("backups");
       if (bad) p.tenant.clear_policies();
     }},
    {"snapshot_failed", "",
     [](Patient& p, bool bad) {
       auto& run = *p.cluster().add_policy_runs();
       run.set_policy("policy_snapshots");
       run.set_finished(true);
       run.set_failure(bad ? "disk full" : "");
     }},
    {"volume_full", "disk_mib: 137216", [](Patient& p, bool bad) { p.node().store_bytes = (bad ? 80 : 79) * kGib; }},
    {"disk_watermark", "", [](Patient& p, bool bad) { p.node().disk_free_bytes = (bad ? 14 : 16) * kGib; }},
    {"disk_watermark", "count: 4",
     [](Patient& p, bool bad) {
       p.seen.persistent["cluster.routing.allocation.disk.watermark.low"] = bad ? "61gb" : "41%";
     }},
    {"disk_fills_soon", "disk_mib",
     [](Patient& p, bool bad) {
       p.set(Signal::kDiskRatio, bad ? 0.5 : 0.41, 48h);
       p.set(Signal::kDiskRatio, 0.6, 24h);
     }},
    {"no_room_for_node_loss", "count: 4",
     [](Patient& p, bool bad) {
       for (auto& node : p.seen.nodes) node.store_bytes = (bad ? 61 : 59) * kGib;
     }},
    {"disk_threshold_off", "true",
     [](Patient& p, bool bad) {
       p.seen.persistent["cluster.routing.allocation.disk.threshold_enabled"] = bad ? "false" : "true";
     }},
    {"flood_stage_block", "",
     [](Patient& p, bool bad) { p.index().settings["blocks.read_only_allow_delete"] = bad ? "true" : "false"; }},
    {"deleted_documents", "", [](Patient& p, bool bad) { p.index().deleted = bad ? 700 : 600; }},
    {"translog_large", "disk_mib: 128000",
     [](Patient& p, bool bad) { p.node().translog_bytes = (bad ? 25 : 24) * kGib; }},
    {"heap_pressure", "mem_mib: 16384",
     [](Patient& p, bool bad) { p.set(Signal::kHeapRatio, 0.9, bad ? 30min : 20min); }},
    {"long_collections", "mem_mib",
     [](Patient& p, bool bad) { p.node().old_gc_ms = (bad ? 0.06 : 0.04) * kBetweenMs; }},
    {"breakers_tripped", "mem_mib",
     [](Patient& p, bool bad) {
       p.node().breaker_trips = 100;
       p.before.nodes[0].breaker_trips = bad ? 95 : 96;
     }},
    {"fielddata_large", "configure", [](Patient& p, bool bad) { p.node().fielddata_bytes = (bad ? 1.3 : 1.1) * kGib; }},
    {"segment_memory", "mem_mib", [](Patient& p, bool bad) { p.node().segment_bytes = (bad ? 1.3 : 1.1) * kGib; }},
    {"shards_per_heap", "mem_mib", [](Patient& p, bool bad) { p.node().shards = bad ? 100 : 99; }},
    {"master_heap_small", "mem_mib",
     [](Patient& p, bool bad) {
       p.node().heap_bytes = kGib / 8;
       p.seen.indices.resize(bad ? 375 : 374);
     }},
    {"primaries_unassigned", "",
     [](Patient& p, bool bad) {
       p.index().primaries_unassigned = 1;
       p.index().unassigned_ms = (bad ? 15 : 14) * kMinuteMs;
     }},
    {"shard_too_large", "", [](Patient& p, bool bad) { p.index().shard_bytes_max = (bad ? 65 : 52) * kGib; }},
    {"shard_document_limit", "", [](Patient& p, bool bad) { p.index().shard_documents_max = bad ? 1.1e9 : 1e9; }},
    {"shards_too_small", "",
     [](Patient& p, bool bad) {
       p.index().shard_bytes_max = kMib;
       p.index().shards = bad ? 6 : 5;
     }},
    {"shards_skewed", "", [](Patient& p, bool bad) { p.index().shard_bytes_max = (bad ? 36 : 35) * kGib; }},
    {"shard_limit_near", "count: 4", [](Patient& p, bool bad) { p.index().shards = bad ? 1201 : 1199; }},
    {"empty_indices", "close_indices", [](Patient& p, bool bad) { p.index().documents = bad ? 0 : 1; }},
    {"many_segments", "",
     [](Patient& p, bool bad) {
       p.index().segments = 360;
       p.index().writes = bad ? 0 : 1;
     }},
    {"no_replicas", "replicas: 1", [](Patient& p, bool bad) { p.index().replicas = bad ? 0 : 1; }},
    {"replicas_exceed_nodes", "replicas: 2", [](Patient& p, bool bad) { p.index().replicas = bad ? 3 : 2; }},
    {"replicas_exceed_nodes", "count: 2", [](Patient& p, bool bad) { p.group().set_count(bad ? 1 : 2); }},
    {"replicas_unassigned", "",
     [](Patient& p, bool bad) {
       p.index().replicas_unassigned = 1;
       p.index().unassigned_ms = (bad ? 60 : 59) * kMinuteMs;
     }},
    {"unused_replicas", "replicas: 1",
     [](Patient& p, bool bad) {
       p.leave_unused();
       p.index().replicas = 2;
       p.tenant.mutable_policies()->set_replicas_min(bad ? 0 : 2);
     }},
    {"no_allocation_delay", "",
     [](Patient& p, bool bad) { p.index().settings["unassigned.node_left.delayed_timeout"] = bad ? "0" : "5m"; }},
    {"async_translog", "",
     [](Patient& p, bool bad) { p.index().settings["translog.durability"] = bad ? "async" : "request"; }},
    {"recovery_throttled", "40mb",
     [](Patient& p, bool bad) { p.seen.persistent["indices.recovery.max_bytes_per_sec"] = bad ? "10MB" : "0b"; }},
    {"cpu_saturated", "cpus_milli: 6400",
     [](Patient& p, bool bad) { p.set(Signal::kCpuRatio, 0.95, bad ? 50min : 30min); }},
    {"hot_node_cpu", "", [](Patient& p, bool bad) { p.node().cpu_ms *= bad ? 2.5 : 2.4; }},
    {"hot_node_writes", "", [](Patient& p, bool bad) { p.node().writes *= bad ? 3 : 2.9; }},
    {"hot_node_searches", "", [](Patient& p, bool bad) { p.node().queries *= bad ? 3 : 2.9; }},
    {"rebalancing_off", "transient",
     [](Patient& p, bool bad) { p.seen.transient["cluster.routing.rebalance.enable"] = bad ? "none" : "all"; }},
    {"file_descriptors", "count: 4", [](Patient& p, bool bad) { p.node().files = bad ? 800 : 799; }},
    {"master_backlog", "", [](Patient& p, bool bad) { p.seen.pending_ms = bad ? 60e3 : 59e3; }},
    {"slow_queries", "", [](Patient& p, bool bad) { p.index().query_ms = bad ? 500e3 : 499e3; }},
    {"slow_fetches", "", [](Patient& p, bool bad) { p.index().fetch_ms = bad ? 200e3 : 199e3; }},
    {"slow_indexing", "", [](Patient& p, bool bad) { p.index().write_ms = bad ? 50e3 : 49e3; }},
    {"latency_regressed", "", [](Patient& p, bool bad) { p.set(Signal::kSearchLatency, 0.1, bad ? 1h : 25h); }},
    {"searches_rejected", "count: 4", [](Patient& p, bool bad) { p.node().searches_rejected = bad ? 10 : 9; }},
    {"writes_rejected", "count: 4", [](Patient& p, bool bad) { p.node().writes_rejected = bad ? 10 : 9; }},
    {"indexing_throttled", "count: 4",
     [](Patient& p, bool bad) { p.index().throttle_ms = (bad ? 0.4 : 0.2) * kBetweenMs; }},
    {"refresh_costly", "30s", [](Patient& p, bool bad) { p.index().refresh_ms = (bad ? 0.7 : 0.5) * kBetweenMs; }},
    {"refresh_too_often", "1s",
     [](Patient& p, bool bad) { p.index().settings["refresh_interval"] = bad ? "200ms" : "-1"; }},
    {"deep_paging", "",
     [](Patient& p, bool bad) { p.index().settings["max_result_window"] = bad ? "100000" : "20000"; }},
    {"open_scrolls", "count: 4", [](Patient& p, bool bad) { p.node().scrolls = bad ? 400 : 399; }},
    {"field_limit_near", "", [](Patient& p, bool bad) { p.index().fields = bad ? 900 : 899; }},
    {"fields_growing", "", [](Patient& p, bool bad) { p.index().fields += bad ? 100 : 99; }},
    {"nested_limit_near", "", [](Patient& p, bool bad) { p.index().nested = bad ? 40 : 39; }},
    {"mapping_deep", "", [](Patient& p, bool bad) { p.index().depth = bad ? 16 : 15; }},
    {"text_fielddata", "", [](Patient& p, bool bad) { p.index().traits[bad ? "fielddata" : "other"] = "title"; }},
    {"source_disabled", "", [](Patient& p, bool bad) { p.index().traits[bad ? "no_source" : "other"] = ""; }},
    {"filter_pins_index", "include._name",
     [](Patient& p, bool bad) {
       p.index().settings["routing.allocation.include._name"] = bad ? "data-0,data-1" : "data-*";
     }},
    {"filter_unsatisfiable", "require.box",
     [](Patient& p, bool bad) {
       p.index().settings = {{"routing.allocation.exclude._name", "data-0"},
                             {"routing.allocation.require.box", bad ? "f*-*hdd" : "f*-*sd"}};
     }},
    {"cluster_filter", "unset: true",
     [](Patient& p, bool bad) {
       p.seen.persistent["cluster.routing.allocation.exclude._name"] = bad ? "gone, data-1" : "gone";
     }},
    {"shards_per_node_tight", "count: 4",
     [](Patient& p, bool bad) { p.index().settings["routing.allocation.total_shards_per_node"] = bad ? "2" : "3"; }},
    {"allocation_disabled", "",
     [](Patient& p, bool bad) { p.index().settings["routing.allocation.enable"] = bad ? "none" : "all"; }},
    {"old_indices", "", [](Patient& p, bool bad) { p.index().created_version = bad ? 6'082'399 : 7'000'099; }},
    {"old_indices", "",
     [](Patient& p, bool bad) {
       p.cluster().mutable_spec()->set_version(bad ? "9.2.0" : "8.19.0");
       p.index().created_version = 8'536'000;
     }},
    {"old_indices", "",
     [](Patient& p, bool bad) {
       p.cluster().mutable_spec()->set_version(bad ? "opensearch 2.19.4" : "opensearch 1.3.20");
       p.index().created_version = 7'100'299;
     }},
    {"removed_analysis", "",
     [](Patient& p, bool bad) { p.index().traits[bad ? "removed_analysis" : "other"] = "nGram"; }},
    {"several_types", "", [](Patient& p, bool bad) { p.index().types = bad ? 2 : 1; }},
    {"removed_mapping", "", [](Patient& p, bool bad) { p.index().traits[bad ? "removed_mapping" : "other"] = "_ttl"; }},
    {"transient_settings", "persistent",
     [](Patient& p, bool bad) {
       p.seen.transient[bad ? "cluster.routing.rebalance.enable" : "cluster.routing.allocation.enable"] = "all";
     }},
    {"cpu_oversized", "cpus_milli: 2000",
     [](Patient& p, bool bad) { p.set(Signal::kCpuRatio, 0.1, bad ? 168h : 167h); }},
    {"volumes_oversized", "disk_mib: 51200",
     [](Patient& p, bool bad) {
       p.set(Signal::kDiskRatio, bad ? 0.1 : 0.3);
       for (auto& node : p.seen.nodes) node.store_bytes = kGib;
     }},
    {"cluster_idle", "suspend",
     [](Patient& p, bool bad) {
       p.set(Signal::kSearchRate, 0);
       p.set(Signal::kIndexRate, 0, bad ? 168h : 167h);
     }},
    {"idle_indices", "close_indices",
     [](Patient& p, bool bad) {
       p.leave_unused();
       p.node().uptime_ms = (bad ? 7 : 6) * kDayMs;
     }},
    {"over_budget", "",
     [](Patient& p, bool bad) {
       p.tenant.mutable_budget()->set_currency("EUR");
       p.tenant.mutable_budget()->set_monthly_minor(bad ? 119 : 121);
     }},
};

TEST(Checks, EachHasACase) {
  std::set<std::string> tested;
  for (const Case& one : kCases) tested.insert(one.check);
  EXPECT_EQ(tested.size(), checks_json().size());
}

TEST(Checks, AreSilentShortOfTheirCondition) {
  for (const Case& one : kCases) {
    Patient patient;
    one.plant(patient, false);
    EXPECT_FALSE(patient.finding(one.check)) << one.check;
    EXPECT_FALSE(std::ranges::contains(patient.report().not_judged, one.check)) << one.check;
  }
}

TEST(Checks, FindWhatWasPlantedAndOfferRepairsThatAreAccepted) {
  for (const Case& one : kCases) {
    SCOPED_TRACE(one.check);
    Patient patient;
    one.plant(patient, true);
    patient.seen = decode_inspection(patient.seen.at, encode(patient.seen)).value();
    const auto finding = patient.finding(one.check);
    EXPECT_TRUE(finding);
    if (!finding) continue;
    EXPECT_FALSE(finding->figures.empty());
    EXPECT_EQ(finding->repair.has_value(), !one.repair.empty());
    if (!finding->repair) continue;
    const std::string text = finding->repair->ShortDebugString();
    EXPECT_TRUE(text.contains(one.repair)) << text;
    auto submission = test::submit_suspend();
    submission.request = *finding->repair;
    patient.story.accept(submission);
  }
}

}  // namespace
}  // namespace esaas::advice
