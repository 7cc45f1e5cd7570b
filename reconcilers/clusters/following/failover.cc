#include "reconcilers/clusters/following/failover.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/gate/warrants.h"

namespace esaas::reconcile {
namespace {

constexpr Duration kFailoverPatience = std::chrono::seconds{3};
constexpr std::uint32_t kFailedStarts = 2;
/// Mesos gives a silent agent up after 75 s by default.
constexpr Duration kReportedWithin = std::chrono::minutes{2};

/// No data node serves, and nothing that was planned explains it. A plan explains no node that fails to start.
bool is_down(const state::FleetState& fleet, const state::Cluster& cluster) {
  if (cluster.phase() != state::CLUSTER_PHASE_RUNNING) return false;
  const state::Operation* active = fleet.find_operation(cluster.active_operation());
  const bool all_start =
      cluster.has_full_restart() ||
      (active != nullptr && (active->request().has_resume() || active->request().has_restore_kept()));
  return std::ranges::none_of(cluster.nodes(), [&](const state::Node& node) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    if (group == nullptr || !state::holds_data(*group) || is_out_of_sight(node)) return false;
    const bool is_planned = all_start || node.has_restart() || node.has_growth();
    return is_joined(node) || (is_planned && node.failures() < kFailedStarts);
  });
}

/// Mesos reports a silent machine late. The source has taken no writes since it stopped answering. A longer silence was
/// only the controller's: clients may have gone on writing.
Time silent_since(const View& view, Time noticed) {
  const state::Cluster& source = *view.source();
  if (source.health().status() != model::HEALTH_STATUS_UNKNOWN) return noticed;
  // A node that has come back may take writes before the controller has seen it join.
  const auto is_back = [&](const state::Node& node) {
    const model::NodeGroup* group = state::find_group(source.spec(), node.group());
    return group != nullptr && state::holds_data(*group) && node.task().state() == model::TASK_STATE_RUNNING &&
           from_us(node.task().state_since_at_us()) < noticed;
  };
  if (std::ranges::any_of(source.nodes(), is_back)) return noticed;
  return std::clamp(from_us(source.health_since_at_us()), noticed - kReportedWithin, noticed);
}

/// What stopped the source may have stopped the standby too, and a health from before would not show it.
bool has_answered_since(const View& view, Time moment) {
  const auto is_missed = [&](const state::Node& node) { return is_stopped(node) && view.is_listed(node); };
  return view.fresh()->observed_at > moment && view.knows_of_last_change() &&
         std::ranges::none_of(view.cluster().nodes(), is_missed);
}

}  // namespace

Duration lag_max_of(const model::Following& following, const Settings& settings) {
  return following.has_lag_max_s() ? std::chrono::seconds{following.lag_max_s()} : settings.failover_lag_max;
}

Failover judge_failover(const View& view, Draft& draft) {
  const model::Following& following = view.cluster().following();
  if (!following.failover() || !is_down(*view.input().fleet, *view.source()) || !view.is_known_and_not_red()) return {};
  const std::string down = "No data node of " + following.source() + " serves";
  draft.hold(rule::kSourceIsDown, "", {down + ".", {}});
  const Duration down_for = draft.wait(Timer::SOURCE);
  const CopyReport* report = view.input().copy;
  const std::optional<Time> complete_at = report == nullptr ? std::nullopt : report->complete_at;
  const Duration lag =
      complete_at ? std::max(silent_since(view, view.now() - down_for) - *complete_at, Duration{0}) : Duration::max();
  const Duration lag_max = lag_max_of(following, view.settings());
  if (lag > lag_max) {
    const std::string lacks = complete_at ? "may lack the writes since " + to_rfc3339(*complete_at) + ", more than " +
                                                to_text(lag_max) + " before its source fell silent"
                                          : "is not known to have been complete";
    draft.hold(
        rule::kStandbyIsBehind, "",
        {fmt::format(
             "The standby {1}, so it does not take over by itself. To accept that: esaas cluster follower switch "
             "{0} --force --confirm {0}",
             view.cluster().name(), lacks),
         {}});
    return {};
  }
  if (down_for < kFailoverPatience || !has_answered_since(view, view.now() - down_for)) {
    draft.check_soon();
    return {.is_near = true};
  }
  model::Warrant warrant = gate::by_policy(down + ": its standby takes over.");
  *warrant.add_basis() = figure("lag", to_text(lag));
  *warrant.add_basis() = figure("lag_max", to_text(lag_max));
  return {.is_near = true, .warrant = std::move(warrant)};
}

}  // namespace esaas::reconcile
