#include "reconcilers/nodes/volumes/evacuation.h"

#include <algorithm>
#include <chrono>

#include "reconcilers/nodes/rules/calendar_rules.h"
#include "reconcilers/nodes/rules/way_off_agent.h"
#include "reconcilers/plan/facts/downtime.h"

namespace esaas::reconcile {
namespace {

/// For what a drain does not count: the start of the other node, its turn among others, a slow disk.
constexpr Duration kSpare = std::chrono::hours{1};

/// When the node has to begin to move; nothing: the maintenance is over.
std::optional<Time> due(const state::Evacuation& evacuation, const state::Node& node, const View& view) {
  const Time begins = from_us(evacuation.begins_at_us());
  const bool is_over = evacuation.lasts_us() != 0 && begins + Duration{evacuation.lasts_us()} <= view.now();
  if (is_over) return std::nullopt;
  const Duration for_clients = view.is_proxy(node) ? view.settings().proxy_move_max : Duration{};
  return begins - 2 * drain_at_most(node, view.settings()) - for_clients - kSpare;
}

/// A move that has begun is brought to its end.
bool moves_for(const model::AgentDowntime& downtime, const View& view, Draft& draft, const state::Node& node) {
  if (downtime.stage() == model::AGENT_STAGE_OVERDUE || is_moving(view, node)) return true;
  if (downtime.reboot_s() != 0 && (downtime.stage() != model::AGENT_STAGE_PREPARING || !cannot_be_missed(view, node)))
    return false;
  return downtime.campaign().empty() || !waits_for_calendar(view, draft, downtime.campaign());
}

}  // namespace

Duration drain_at_most(const state::Node& node, const Settings& settings) {
  return std::chrono::seconds{node.place().resources().disk_mib() / std::max(settings.drain_mib_per_second, 1U) + 1};
}

const state::Evacuation* reason_to_move(const View& view, Draft& draft, const state::Node& node) {
  if (view.input().fleet == nullptr || node.removing() || !has_place(node) || is_unscheduled(node)) return nullptr;
  for (const state::Evacuation& one : view.input().fleet->head.evacuations()) {
    if (one.agent_id() != node.place().agent_id()) continue;
    if (one.has_downtime() && &downtime_of(view, node) != &one.downtime()) continue;
    if (one.has_downtime() && !moves_for(one.downtime(), view, draft, node)) continue;
    // Whoever drains a machine that is made safe to stop waits for that.
    if (one.cause() == model::EVACUATION_CAUSE_CORDONED &&
        downtime_of(view, node).stage() != model::AGENT_STAGE_UNSPECIFIED)
      continue;
    if (roams_away(view, node, one)) continue;
    if (one.cause() != model::EVACUATION_CAUSE_MAINTENANCE) return &one;
    const auto moment = due(one, node, view);
    if (!moment) continue;
    if (*moment <= view.now()) return &one;
    draft.check_at(*moment);
  }
  return nullptr;
}

bool is_left(const View& view, std::string_view agent_id) {
  if (view.input().fleet == nullptr) return false;
  const auto& all = view.input().fleet->head.evacuations();
  return std::ranges::find(all, agent_id, &state::Evacuation::agent_id) != all.end();
}

bool is_stopped_by_drain(const View& view, const state::Node& node) {
  if (view.input().fleet == nullptr || !is_reserved(node) || !is_stopped(node) || node.place().roams()) return false;
  if (downtime_of(view, node).stage() == model::AGENT_STAGE_OVERDUE) return true;
  return std::ranges::any_of(view.input().fleet->head.evacuations(), [&](const state::Evacuation& one) {
    return one.cause() == model::EVACUATION_CAUSE_DRAINED && one.agent_id() == node.place().agent_id();
  });
}

std::string why_it_stays_stopped(const View& view, const state::Node& node) {
  const bool is_overdue = downtime_of(view, node).stage() == model::AGENT_STAGE_OVERDUE;
  return is_overdue ? "Its agent is not back in time." : "An operator has drained its agent.";
}

std::string why_it_is_left(const state::Evacuation& evacuation) {
  switch (evacuation.cause()) {
    case model::EVACUATION_CAUSE_MAINTENANCE:
      return "maintenance begins at " + to_rfc3339(from_us(evacuation.begins_at_us()));
    case model::EVACUATION_CAUSE_DRAINED: return "an operator has drained it in Mesos";
    case model::EVACUATION_CAUSE_CORDONED: return "an operator has cordoned it in Kubernetes";
    case model::EVACUATION_CAUSE_DOWNTIME:
      if (evacuation.downtime().stage() == model::AGENT_STAGE_OVERDUE) return "it is not back from its reboot in time";
      return evacuation.downtime().reboot_s() == 0 ? "it is to be serviced" : "it is to reboot";
    default: return "a user requested it" + (evacuation.reason().empty() ? "" : " (" + evacuation.reason() + ")");
  }
}

}  // namespace esaas::reconcile
