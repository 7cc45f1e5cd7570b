#include "reconcilers/fleet/advice/repairs.h"

#include <cmath>

#include "core/commands/kinds.h"
#include "core/commands/validate.h"
#include "core/events/event.pb.h"

namespace esaas::advice {
namespace {

/// Elasticsearch takes request lines of 4 KiB.
constexpr std::size_t kNamesBytesMax = 3000;
/// The heap is half of the memory, and at most 31 GiB.
constexpr std::uint32_t kUsefulMemMibMax = 62 * 1024;

void name_indices(const Indices& indices, google::protobuf::RepeatedPtrField<std::string>& names) {
  std::size_t bytes = 0;
  for (const IndexFacts* index : indices) {
    bytes += index->name.size() + 3;
    if (!names.empty() && (bytes > kNamesBytesMax || names.size() == command::kIndicesMax)) return;
    *names.Add() = index->name;
  }
}

model::Resources& resized_in(model::Request& request, const Group& group) {
  request.mutable_resize()->set_group(group.spec.name());
  return *request.mutable_resize()->mutable_resources();
}

std::uint32_t in_steps(double amount, double step) { return to_count(std::max(std::ceil(amount / step), 1.0) * step); }

}  // namespace

bool is_acceptable(const state::Cluster& cluster, const model::Request& request) {
  const auto kind = command::find_kind(request);
  return kind && (kind->validate == nullptr || kind->validate(request)) &&
         (kind->begin == nullptr || kind->begin(cluster, "", request));
}

std::optional<double> cost_change(const Input& input, const model::Request& request) {
  if (!input.monthly_cost) return std::nullopt;
  state::Cluster after = input.cluster;
  if (request.has_suspend()) after.set_phase(state::CLUSTER_PHASE_SUSPENDED);
  for (model::NodeGroup& group : *after.mutable_spec()->mutable_node_groups()) {
    if (group.name() == request.scale().group()) group.set_count(request.scale().count());
    if (group.name() == request.resize().group()) group.mutable_resources()->MergeFrom(request.resize().resources());
    if (request.has_proxies() && state::is_proxy(group)) group.set_count(request.proxies().count());
  }
  const auto now = input.monthly_cost(input.cluster);
  const auto then = input.monthly_cost(after);
  return now && then && *now != *then ? std::optional(*then - *now) : std::nullopt;
}

Repair scale_to(const Group& group, double count) {
  model::Request request;
  request.mutable_scale()->set_group(group.spec.name());
  request.mutable_scale()->set_count(in_steps(count, 1));
  return request;
}

Repair more_nodes(const Group& group) {
  if (state::is_master_eligible(group.spec) && !state::holds_data(group.spec)) return std::nullopt;
  return scale_to(group, 1.25 * group.spec.count());
}

const Group* only_data_group(const Exam& exam) {
  const auto holds_data = [](const Group& group) { return state::holds_data(group.spec); };
  return std::ranges::count_if(exam.groups, holds_data) == 1 ? &*std::ranges::find_if(exam.groups, holds_data)
                                                             : nullptr;
}

Repair more_memory(const Group& group) {
  const std::uint32_t now = group.spec.resources().mem_mib();
  if (now >= kUsefulMemMibMax) return more_nodes(group);
  model::Request request;
  resized_in(request, group).set_mem_mib(std::min(2 * now, kUsefulMemMibMax));
  return request;
}

Repair resize_cpu(const Group& group, double cpus_milli) {
  model::Request request;
  resized_in(request, group).set_cpus_milli(in_steps(cpus_milli, command::kCpusMilliMin));
  return request;
}

Repair resize_disk(const Group& group, double bytes) {
  model::Request request;
  resized_in(request, group).set_disk_mib(in_steps(bytes / kMib, 1024));
  return request;
}

Repair put_setting(const Exam& exam, const std::string& key, const std::string& value) {
  model::Setting setting;
  setting.set_key(key);
  setting.set_value(value);
  setting.set_unset(value.empty());
  model::Request request;
  const bool is_transient = exam.seen.transient.contains(key);
  if (is_transient) *request.mutable_settings()->add_transient() = setting;
  if (!is_transient || exam.seen.persistent.contains(key)) *request.mutable_settings()->add_persistent() = setting;
  return request;
}

Repair set_replicas(const Indices& indices, double replicas) {
  model::Request request;
  request.mutable_replicas()->set_replicas(to_count(replicas));
  name_indices(indices, *request.mutable_replicas()->mutable_indices());
  return request;
}

Repair close_indices(const Indices& indices) {
  model::Request request;
  name_indices(indices, *request.mutable_close_indices()->mutable_indices());
  return request;
}

Repair set_refresh(const Indices& indices, const std::string& interval) {
  model::Request request;
  request.mutable_index_settings()->set_refresh_interval(interval);
  name_indices(indices, *request.mutable_index_settings()->mutable_indices());
  return request;
}

Repair clear_filter(const Indices& indices, const std::string& filter) {
  model::Request request;
  request.mutable_index_settings()->add_routing()->set_key(filter);
  name_indices(indices, *request.mutable_index_settings()->mutable_indices());
  return request;
}

}  // namespace esaas::advice
