#include "reconcilers/nodes/restarts/network_trial.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>

#include "core/events/event.pb.h"
#include "core/model/address.h"
#include "core/state/fleet_state.h"
#include "core/state/network_trial.h"
#include "core/state/node_facts.h"
#include "core/state/platforms.h"
#include "reconcilers/engines/launch/probe.h"
#include "reconcilers/engines/rest/errors.h"
#include "reconcilers/nodes/restarts/rehearsal.h"
#include "reconcilers/nodes/restarts/temporary_node.h"
#include "reconcilers/nodes/rules/rule.h"

namespace esaas::reconcile {
namespace {

using state::Rehearsal;

constexpr std::size_t kMembersTriedMax = 50;
constexpr Duration kProbeRoomPatience = std::chrono::seconds{30};

class NetworkTrial {
 public:
  NetworkTrial(const View& view, Draft& draft, const state::Operation& operation)
      : view_(view),
        draft_(draft),
        operation_(operation),
        source_(model::platform_of(view.cluster().spec())),
        target_(operation.request().move().platform()) {}

  void go_on() {
    if (view_.cluster().spec().outside()) return call_old_master();
    const Rehearsal* listener = probe_on(target_);
    const Rehearsal* caller = probe_on(source_);
    if (caller != nullptr && caller->outcome() == event::REHEARSAL_OUTCOME_PASSED) {
      return finish(model::OPERATION_STATUS_SUCCEEDED,
                    fmt::format("Connections open in both directions between {} and {}.", source_, target_));
    }
    if (listener == nullptr) return start_listener();
    if (listener->outcome() != event::REHEARSAL_OUTCOME_UNSPECIFIED) return fail_by(*listener);
    // The end of the listener explains that of the caller, so it is waited for.
    const bool listens = listener->node().task().state() == model::TASK_STATE_RUNNING;
    if (listens && caller == nullptr && !state::is_unscheduled(listener->node()))
      return start_caller(listener->node().place());
    if (listens && caller != nullptr && caller->outcome() != event::REHEARSAL_OUTCOME_UNSPECIFIED)
      return fail_by(*caller);
    draft_.hold(rule::kWaitsForRehearsal, "",
                {fmt::format("Probes are testing whether {} and {} reach each other.", source_, target_),
                 {figure("operation", operation_.id())}});
  }

 private:
  /// By its task, since the place of a temporary node ends with that.
  [[nodiscard]] const Rehearsal* probe_on(std::string_view platform) const {
    const auto& all = view_.cluster().rehearsals();
    const auto found = std::ranges::find_if(all, [&](const Rehearsal& one) {
      return one.operation() == operation_.id() && model::platform_of_agent(one.node().task().agent_id()) == platform;
    });
    return found == all.end() ? nullptr : &*found;
  }

  void finish(model::OperationStatus status, std::string detail) {
    event::Event event;
    event.set_operation_id(operation_.id());
    event::OperationFinished& finished = *event.mutable_operation_finished();
    finished.set_id(operation_.id());
    finished.set_status(status);
    finished.set_detail(std::move(detail));
    draft_.act(action::kFinishOperation, std::move(event));
  }

  void give_up(const std::string& why) {
    finish(model::OPERATION_STATUS_FAILED, "The networks could not be tested: " + why);
  }

  void fail_by(const Rehearsal& probe) {
    if (es::kind_of_error(probe.why()) != es::ErrorKind::kProbeIsUnanswered) return give_up(probe.why());
    finish(model::OPERATION_STATUS_FAILED,
           fmt::format("{} Unless you open that way, create a cluster with --platform {}, and copy {} into it with "
                       "esaas cluster follower create.",
                       probe.why(), target_, view_.cluster().name()));
  }

  std::optional<TemporaryNode> place_probe(const std::string& platform) {
    model::Resources size;
    size.set_cpus_milli(100);
    size.set_mem_mib(64);
    size.set_disk_mib(16);
    const auto& groups = view_.cluster().spec().node_groups();
    const auto group =
        std::ranges::find_if(groups, [](const auto& one) { return state::holds_data(one) && !one.removed(); });
    auto node = place_temporary_node(view_, draft_, platform, group == groups.end() ? groups[0] : *group, size);
    if (node) return node;
    if (draft_.wait(Timer::ROOM_TO_REHEARSE, platform) >= kProbeRoomPatience) {
      give_up("Platform " + platform + " has offered no room for a probe.");
    } else {
      // The figure makes that platform's offers come.
      draft_.hold(rule::kRehearsalWaitsForRoom, "",
                  {"Waiting for room for a probe on platform " + platform + ".",
                   {figure("operation", operation_.id()), figure(state::kProbeWaitsOn, platform)}});
      draft_.check_soon();
    }
    return std::nullopt;
  }

  /// No probe can run outside, so only one direction is tried.
  void call_old_master() {
    if (const Rehearsal* caller = probe_on(target_)) {
      if (caller->outcome() == event::REHEARSAL_OUTCOME_UNSPECIFIED) return draft_.check_soon();
      if (caller->outcome() != event::REHEARSAL_OUTCOME_PASSED) return fail_by(*caller);
      return finish(
          model::OPERATION_STATUS_SUCCEEDED,
          fmt::format("A connection opens from {} to an old master. The other direction is not tested.", target_));
    }
    const auto& nodes = view_.cluster().nodes();
    const auto master =
        std::ranges::find_if(nodes, [&](const auto& one) { return view_.is_master_eligible(one) && is_joined(one); });
    if (master == nodes.end()) return give_up("No node of the cluster has joined.");
    auto node = place_probe(target_);
    if (!node) return;
    const HostPort address{master->place().address(), static_cast<std::uint16_t>(master->place().transport_port())};
    start_temporary_node(view_, draft_, operation_, std::move(*node), {}, {}, es::calling_probe(target_, address));
  }

  void start_listener() {
    std::vector<HostPort> members;
    for (const state::Node& node : view_.cluster().nodes()) {
      if (view_.is_companion(node) || !is_joined(node) || members.size() == kMembersTriedMax) continue;
      members.push_back({model::address_of(node.place()), static_cast<std::uint16_t>(node.place().transport_port())});
    }
    if (members.empty()) return give_up("No node of the cluster has joined.");
    auto node = place_probe(target_);
    if (!node) return;
    if (model::platform_kind(node->place).isolates_tasks) node->place.clear_address();  // the platform gives it one
    model::LaunchSpec spec = es::listening_probe(target_, members, node->place.transport_port());
    start_temporary_node(view_, draft_, operation_, std::move(*node), {}, {}, std::move(spec));
  }

  void start_caller(const model::Place& listener) {
    auto node = place_probe(source_);
    if (!node) return;
    const HostPort address{model::address_of(listener), static_cast<std::uint16_t>(listener.transport_port())};
    start_temporary_node(view_, draft_, operation_, std::move(*node), {}, {}, es::calling_probe(source_, address));
  }

  const View& view_;
  Draft& draft_;
  const state::Operation& operation_;
  const std::string source_;
  const std::string target_;
};

}  // namespace

void try_networks(const View& view, Draft& draft, const state::Operation& operation) {
  NetworkTrial(view, draft, operation).go_on();
}

}  // namespace esaas::reconcile
