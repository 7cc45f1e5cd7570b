#pragma once
// A running, green cluster with one autoscaled group, and its samples.

#include <utility>
#include <vector>

#include "reconcilers/fleet/scaling/autoscaler.h"

namespace esaas::test {

using Load = std::vector<std::pair<signals::Signal, double>>;

struct ScaledGroup {
  state::Cluster cluster;
  state::Scaler scaler;
  std::vector<signals::Sample> samples;
  Time now = std::chrono::sys_days{std::chrono::year{2016} / 10 / 9};
  Duration step = std::chrono::minutes{5};
  bool has_prices = true;

  /// Any companion stands for indexers.
  explicit ScaledGroup(model::NodeRole role = model::NODE_ROLE_DATA, std::uint32_t count = 4) {
    cluster.set_phase(state::CLUSTER_PHASE_RUNNING);
    cluster.mutable_health()->set_status(model::HEALTH_STATUS_GREEN);
    add_group("scaled", role, count);
    if (role != model::NODE_ROLE_MASTER) add_group("master", model::NODE_ROLE_MASTER, 3);
    if (role != model::NODE_ROLE_DATA) add_group("data", model::NODE_ROLE_DATA, 3);
    scaler.set_group("scaled");
    policy().set_mode(model::SCALING_MODE_ACT);
    policy().set_count_min(1);
    policy().set_count_max(40);
    policy().set_out_after_s(300);
    policy().set_in_after_s(6 * 3600);
    role == model::NODE_ROLE_KIBANA ? policy().set_lag(10'000) : policy().set_cpu_percent(60);
  }

  void add_group(const std::string& name, model::NodeRole role, std::uint32_t count) {
    model::NodeGroup& added = *cluster.mutable_spec()->add_node_groups();
    added.set_name(name);
    added.add_roles(role);
    added.set_count(count);
  }
  model::Autoscaling& policy() { return *scaler.mutable_policy(); }
  model::NodeGroup& group() { return *cluster.mutable_spec()->mutable_node_groups(0); }

  /// Disks are nearly empty unless the load says otherwise.
  void record(Duration length, const Load& load) {
    signals::Values values;
    values.set(signals::Signal::kDiskRatio, 0.05);
    for (const auto& [signal, value] : load) values.set(signal, value);
    for (const Time end = now + length; now < end;) {
      now += step;
      samples.push_back({now, step, cluster.health().status(), false, values, {{"scaled", group().count(), values}}});
    }
  }

  /// A node costs 730 a month: 1 an hour.
  [[nodiscard]] scaling::Input input() const {
    return {cluster, scaler, samples, now, [this](const state::Cluster& priced) {
              return has_prices ? std::optional(730.0 * priced.spec().node_groups(0).count()) : std::nullopt;
            }};
  }
};

}  // namespace esaas::test
