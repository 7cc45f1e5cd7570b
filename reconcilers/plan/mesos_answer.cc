#include "reconcilers/plan/mesos_answer.h"

#include <algorithm>
#include <chrono>

namespace esaas::reconcile {
namespace {

constexpr Duration kUsualAnswer = std::chrono::seconds{10};
/// An offer and an answer to the next try are there within this time.
constexpr Duration kNextTryTakes = std::chrono::minutes{1};

}  // namespace

Time last_progress(const View& view, const state::Node& node) {
  std::int64_t at_us = node.task().state_since_at_us();
  if (const state::Operation* operation = view.input().operation; operation != nullptr) {
    at_us = std::max(at_us, operation->started_at_us());
    for (const state::Step& step : operation->steps()) at_us = std::max(at_us, step.since_at_us());
  }
  return from_us(at_us);
}

bool tells_of_refusal(const View& view, const std::string& refusal, Time again) {
  return !refusal.empty() && view.now() < again + kNextTryTakes;
}

void wait_for_mesos_answer(const View& view, Draft& draft, const state::Node& node, const std::string& operation) {
  draft.check_soon();
  if (!model::platform_kind(node.place()).makes_offers) return;  // volumes/scheduled.h quotes the platform
  if (!is_stopped(node) || view.now() < last_progress(view, node) + kUsualAnswer) return;
  draft.hold(rule::kWaitsForMesosAnswer, node.name(),
             {"Mesos has not confirmed an operation on the node's resources on " + node.place().hostname() +
                  ": the agent may be unreachable. If the machine never comes back, give it up: esaas agent lost " +
                  node.place().agent_id(),
              {figure("mesos_operation", operation), figure("agent_id", node.place().agent_id())}},
             view.now() + std::chrono::seconds{30});
}

}  // namespace esaas::reconcile
