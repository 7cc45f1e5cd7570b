#include "tests/simulation/features/lifecycle.h"

#include <fmt/format.h>
#include <boost/json/parse.hpp>

#include <algorithm>

#include "core/base/json_reading.h"
#include "core/state/contents.h"
#include "reconcilers/clusters/policies/index_series.h"
#include "reconcilers/clusters/policies/policy_lifecycle.h"
#include "tests/simulation/lacks.h"

namespace esaas::simulation {
namespace {

using std::chrono::seconds;

constexpr char kAlias[] = "app";
const HttpAnswer kDone{200, R"({"acknowledged":true})"};
const HttpAnswer kMissing{404, R"({"error":{"type":"index_not_found_exception","reason":"no such index"}})"};

std::string successor_of(const std::string& index) {
  return fmt::format("{}-{:06}", kAlias, reconcile::series_name_of(index).number.value_or(0) + 1);
}

}  // namespace

Lifecycle::Lifecycle(const Installation& installation, test::Prng prng) : Feature(installation, prng) {
  installation.elasticsearch.add_routes(
      [this](const ElectedCluster& cluster, const HttpRequest& request) { return answer(cluster, request); });
  installation.elasticsearch.add_observer(
      [this](const ElectedCluster& cluster, reconcile::Observation& seen) { describe(cluster, seen); });
}

void Lifecycle::shape(Appetite& appetite) const {
  appetite.clusters_max = 2;
  appetite.pause_max = seconds{60};
}

void Lifecycle::begin() {
  repeat(seconds{10}, seconds{90}, [this] { set_rule(); });
  repeat(seconds{2}, seconds{15}, [this] { write(); });
}

void Lifecycle::set_rule() {
  const state::Cluster* cluster = some_cluster();
  if (cluster == nullptr) return;
  model::Request request;
  if (cluster->repositories().empty() && prng_.chance(1, 2)) {
    request.mutable_register_repository()->set_repository("nas");
  } else if (request.mutable_lifecycle()->set_confirm(cluster->name()); !prng_.chance(1, 8)) {
    model::LifecycleRule& rule = *request.mutable_lifecycle()->add_rules();
    rule.set_indices(kAlias);
    rule.set_rollover_mib(3);
    rule.set_total_mib(4 + static_cast<std::uint32_t>(prng_.below(8)));
    if (prng_.chance(1, 2)) rule.set_merge_after_s(1);
    if (!cluster->repositories().empty() && prng_.chance(2, 3)) rule.set_repository("nas");
  }
  installation_.workload.ask(cluster->name(), std::move(request));
}

void Lifecycle::write() {
  for (const auto& [name, cluster] : fleet().clusters) {
    const ElectedCluster* led = installation_.elasticsearch.led_cluster(name);
    if (led == nullptr) continue;
    Series& series = series_[led->metadata().uuid];
    if (series.written.empty()) create(series, series.written = successor_of(""));
    Index& index = series.indices[series.written];
    ++index.documents;
    ++index.segments;
  }
}

void Lifecycle::create(Series& series, const std::string& name) {
  series.indices.try_emplace(name, Index{clock_.now()});
}

void Lifecycle::describe(const ElectedCluster& cluster, reconcile::Observation& observation) {
  if (observation.asked.uses_in.empty()) return;
  const Series& series = series_[cluster.metadata().uuid];
  observation.engine_time = clock_.now();
  for (const auto& [name, index] : series.indices) {
    reconcile::IndexInfo& info = observation.indices.emplace_back();
    info.name = name;
    info.shards = 1;
    info.created_at_us = to_us(index.created_at);
    if (name == series.written) info.aliases = {kAlias};
    observation.uses[name] = {index.documents << 20, index.documents, index.segments, index.documents};
  }
  std::ranges::sort(observation.indices, {}, &reconcile::IndexInfo::name);
  for (reconcile::SnapshotInfo& snapshot : observation.snapshots) {
    if (const auto saved = series.saved.find(snapshot.name); saved != series.saved.end())
      snapshot.indices = {saved->second.first};
  }
}

std::optional<HttpAnswer> Lifecycle::answer(const ElectedCluster& cluster, const HttpRequest& request) {
  Series& series = series_[cluster.metadata().uuid];
  const std::string path(request.target.substr(1, request.target.find('?') - 1));
  boost::json::error_code error;
  const boost::json::value body = boost::json::parse(request.body, error);
  if (path.contains("/esaas-index_")) {
    const std::string index = text_at(body, {"indices"});
    if (series.indices.contains(index))
      series.saved.try_emplace(path.substr(path.rfind('/') + 1), index, series.indices[index].documents);
    return std::nullopt;
  }
  if (path != "_aliases" && !path.starts_with(kAlias)) return std::nullopt;
  if (!cluster.can_publish()) return HttpAnswer{503, "{}"};
  const std::string index = path.substr(0, path.find('/'));
  if (path == "_aliases") {
    series.written = text_at(item_at(json_at(body, {"actions"}), 1), {"add", "index"});
    happen("rolled_over to " + series.written);
  } else if (path.ends_with("/_rollover")) {
    if (std::cmp_less(series.indices[series.written].documents, number_at(body, {"conditions", "max_docs"})))
      return kDone;
    create(series, series.written = successor_of(series.written));
    happen("rolled_over to " + series.written);
  } else if (request.method == "PUT" && path == index) {
    create(series, index);
  } else if (!series.indices.contains(index)) {
    return kMissing;
  } else if (request.method == "DELETE") {
    if (index == series.written) journal_.violate("index " + index + " is deleted while it takes the writes");
    series.indices.erase(index);
    happen("index_expired " + index);
  } else if (path.ends_with("/_forcemerge")) {
    series.indices[index].segments = 1;
    happen("index_merged " + index);
  }
  return kDone;
}

void Lifecycle::check(const event::Event& event) {
  const event::ElasticsearchRequestIntended& request = event.elasticsearch_request_intended();
  const state::Cluster* cluster = fleet().find_cluster(event.cluster());
  if (cluster != nullptr && request.purpose() == state::kLifecycleDelete) check_deletion(*cluster, request.subject());
}

/// It is beyond the total of the rule in force, and in a complete snapshot if that rule asks for one.
void Lifecycle::check_deletion(const state::Cluster& cluster, const std::string& index) {
  const ElectedCluster* led = installation_.elasticsearch.led_cluster(cluster.name());
  if (led == nullptr || !series_[led->metadata().uuid].indices.contains(index)) return;
  const Series& series = series_[led->metadata().uuid];
  if (!cluster.spec().has_lifecycle()) return journal_.violate("index " + index + " is deleted without a rule");
  const model::LifecycleRule& rule = cluster.spec().lifecycle().rules(0);
  std::uint64_t mib = 0;
  for (auto newer = series.indices.find(index); newer != series.indices.end(); ++newer) mib += newer->second.documents;
  if (mib <= rule.total_mib()) journal_.violate(fmt::format("index {} is deleted at {} MiB", index, mib));
  if (!rule.has_repository()) return;
  const auto has_it = [&](const reconcile::SnapshotInfo& snapshot) {
    const auto saved = series.saved.find(snapshot.name);
    return snapshot.state == "SUCCESS" && saved != series.saved.end() &&
           saved->second == std::pair(index, series.indices.at(index).documents);
  };
  if (std::ranges::none_of(installation_.elasticsearch.snapshots(cluster.name(), rule.repository(), ""), has_it))
    journal_.violate("index " + index + " is deleted without a complete snapshot");
  ++counts_["deleted_after_snapshot"];
}

bool Lifecycle::is_settled() const {
  return std::ranges::none_of(fleet().clusters, [](const auto& entry) {
    return runs_at_rest(entry.second) && reconcile::has_lifecycle_work(entry.second);
  });
}

}  // namespace esaas::simulation
