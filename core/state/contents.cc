#include "core/state/contents.h"

#include <algorithm>
#include <map>

#include "core/events/event.pb.h"
#include "core/model/content.h"
#include "core/state/launch_inputs.h"

namespace esaas::state {
namespace {

constexpr int kMergedKept = 256;

}  // namespace

bool deletes(const model::LifecycleRule& rule) { return rule.has_delete_after_s() || rule.has_total_mib(); }

std::optional<Time> spared_until(const Cluster& cluster, std::string_view index) {
  const auto& all = cluster.lifecycle_memory().spared();
  std::optional<Time> until;
  for (const std::string_view name : {index, std::string_view("*")}) {
    const auto found =
        std::ranges::lower_bound(all, name, {}, [](const auto& one) { return std::string_view(one.name()); });
    if (found != all.end() && found->name() == name)
      until = std::max(until, std::optional(from_us(found->until_at_us())));
  }
  return until;
}

void note_merged(Cluster& cluster, const std::string& index) {
  auto& merged = *cluster.mutable_lifecycle_memory()->mutable_merged();
  *merged.Add() = index;
  if (merged.size() > kMergedKept) merged.erase(merged.begin());
}

void apply(Cluster& cluster, const event::LifecycleChanged& payload, const event::Event& event) {
  cluster.mutable_spec()->clear_lifecycle();
  if (!payload.after().rules().empty()) *cluster.mutable_spec()->mutable_lifecycle() = payload.after();
  cluster.set_revision(event.seq());
}

void apply(Cluster& cluster, const event::IndicesSpared& payload, const event::Event& event) {
  std::map<std::string, std::int64_t> until;
  for (const SparedIndex& one : cluster.lifecycle_memory().spared()) {
    if (one.until_at_us() > event.time_at_us()) until[one.name()] = one.until_at_us();
  }
  for (const std::string& name : payload.indices()) until[name] = payload.until_at_us();
  auto& spared = *cluster.mutable_lifecycle_memory()->mutable_spared();
  spared.Clear();
  for (const auto& [name, at_us] : until) {
    SparedIndex& one = *spared.Add();
    one.set_name(name);
    one.set_until_at_us(at_us);
  }
}

void apply(Cluster& cluster, const event::ContentChanged& payload, const event::Event& event) {
  if (!model::are_equal(model::files_in(cluster.spec().content().items()), model::files_in(payload.after().items()))) {
    settle_inputs(cluster);
    cluster.set_files_seq(event.seq());
  }
  cluster.mutable_spec()->clear_content();
  if (!payload.after().items().empty()) *cluster.mutable_spec()->mutable_content() = payload.after();
  cluster.set_revision(event.seq());
}

bool is_kept_drill_twin(const Cluster& cluster) {
  return cluster.drill().twin() == cluster.name() && cluster.drill().finished_at_us() != 0 && cluster.is_protected();
}

bool is_drill_twin(const Cluster& cluster) {
  return cluster.has_drill() && cluster.drill().twin() == cluster.name() && !is_kept_drill_twin(cluster);
}

void apply(Cluster& cluster, const event::DrillChanged& payload, const event::Event&) {
  *cluster.mutable_drill() = payload.drill();
}

void apply(Cluster& cluster, const event::DocumentsRead&, const event::Event&) { cluster.set_is_searched(true); }

}  // namespace esaas::state
