#include "tests/advice/patient.h"

namespace esaas::advice {

Patient::Patient(std::uint32_t nodes, const std::string& version) {
  story.given_search();
  story.now += std::chrono::days{60};
  cluster().set_bootstrapped(true);
  cluster().clear_nodes();
  cluster().mutable_spec()->set_version(version);
  tenant.mutable_policies()->mutable_snapshots()->set_repository("backups");
  set_health(model::HEALTH_STATUS_GREEN, 24h);
  group().set_count(nodes);
  group().mutable_resources()->set_cpus_milli(4000);
  group().mutable_resources()->set_mem_mib(8192);
  group().mutable_resources()->set_disk_mib(100 * 1024);
  before = {.at = story.now - 6h, .parts = 2 * kTasks - 1};
  for (std::uint32_t i = 0; i < nodes; ++i) {
    const std::string name = "data-" + std::to_string(i);
    state::Node& added = *cluster().add_nodes();
    added.set_name(name);
    added.set_group("data");
    added.mutable_place()->set_zone(std::to_string(i));
    before.nodes.push_back({.name = name,
                            .attributes = {{"_name", name}, {"box", "fast-ssd"}},
                            .uptime_ms = 30 * kDayMs,
                            .disk_bytes = 100 * kGib,
                            .disk_free_bytes = 60 * kGib,
                            .store_bytes = 40 * kGib,
                            .heap_bytes = 4 * kGib,
                            .segment_bytes = kMib,
                            .files_max = 1000,
                            .shards = 2});
  }
  before.indices.push_back({.name = "logs",
                            .shards = 3,
                            .replicas = nodes > 1 ? 1.0 : 0.0,
                            .created_ms = milliseconds_of(test::kNoon.time_since_epoch()),
                            .fields = 20,
                            .types = 1,
                            .primary_bytes = 60 * kGib,
                            .shard_bytes_max = 20 * kGib,
                            .documents = 1000});
  seen = before;
  seen.at = story.now;
  index().queries = index().fetches = index().writes = 1000;
  for (NodeFacts& one : seen.nodes) one.cpu_ms = one.queries = one.writes = 1e7;
  for (Time at = story.now - kSampleSpan + 5min; at <= story.now; at += 5min) {
    samples.push_back({.at = at, .span = 5min, .groups = {{.name = "data", .count = nodes}}});
  }
  for (const Signal signal :
       {Signal::kHeapRatio, Signal::kCpuRatio, Signal::kDiskRatio, Signal::kSearchRate, Signal::kIndexRate})
    set(signal, 0.4);
  set(Signal::kSearchLatency, 0.02);
}

void Patient::set(Signal signal, double value, Duration last) {
  for (signals::Sample& sample : samples) {
    if (sample.at <= story.now - last) continue;
    sample.total.set(signal, value);
    sample.groups.front().values.set(signal, value);
  }
}

void Patient::set_health(model::HealthStatus status, Duration since) {
  cluster().mutable_health()->set_status(status);
  cluster().set_health_since_at_us(to_us(story.now - since));
}

void Patient::leave_unused() { index().queries = index().writes = 0; }

Report Patient::report() {
  const auto cost = [](const state::Cluster& of) {
    return of.spec().node_groups(0).count() * of.spec().node_groups(0).resources().cpus_milli() / 100.0;
  };
  return examine({cluster(), &tenant, &seen, &before, samples, story.now, cost, "EUR"});
}

std::optional<Finding> Patient::finding(std::string_view check) {
  const Report all = report();
  const auto one = std::ranges::find(all.findings, check, &Finding::check);
  return one == all.findings.end() ? std::nullopt : std::optional(*one);
}

std::string Patient::found(Severity from) {
  std::string names;
  const Report all = report();
  for (const Finding& one : all.findings) {
    if (one.severity <= from) names += one.check + " ";
  }
  return names;
}

}  // namespace esaas::advice
