#include "core/state/evolve_agents.h"

#include <algorithm>
#include <tuple>

namespace esaas::state {
namespace {

template <typename Payload>
void erase_evacuation(FleetState& state, const Payload& payload) {
  auto& evacuations = *state.head.mutable_evacuations();
  const auto found = std::ranges::find_if(evacuations, [&](const Evacuation& one) {
    return one.agent_id() == payload.agent_id() && one.cause() == payload.cause();
  });
  if (found != evacuations.end()) evacuations.erase(found);
}

void change_stage(FleetState& state, const std::string& agent_id, model::AgentStage stage, const std::string& why,
                  std::int64_t until_at_us, const event::Event& event) {
  for (Evacuation& one : *state.head.mutable_evacuations()) {
    if (one.agent_id() != agent_id || !one.has_downtime()) continue;
    model::AgentDowntime& downtime = *one.mutable_downtime();
    if (downtime.stage() != stage) downtime.set_since_at_us(event.time_at_us());
    downtime.set_stage(stage);
    downtime.set_why(why);
    downtime.set_until_at_us(until_at_us);
  }
}

}  // namespace

void apply(FleetState& state, const event::EvacuationBegan& payload, const event::Event& event) {
  erase_evacuation(state, payload);
  auto& evacuations = *state.head.mutable_evacuations();
  Evacuation& one = *evacuations.Add();
  one.set_agent_id(payload.agent_id());
  one.set_cause(payload.cause());
  one.set_hostname(payload.hostname());
  one.set_begins_at_us(payload.begins_at_us());
  one.set_lasts_us(payload.lasts_us());
  one.set_reason(payload.reason());
  one.set_seq(event.seq());
  one.set_since_at_us(event.time_at_us());
  if (payload.has_downtime()) {
    *one.mutable_downtime() = payload.downtime();
    one.mutable_downtime()->set_since_at_us(event.time_at_us());
  }
  std::ranges::sort(evacuations, {}, [](const Evacuation& of) { return std::tuple(of.agent_id(), of.cause()); });
}

void apply(FleetState& state, const event::EvacuationEnded& payload, const event::Event&) {
  const Evacuation* down = find_downtime(state.head, payload.agent_id());
  if (down != nullptr && down->cause() == payload.cause() && down->downtime().follows_cordon()) {
    for (Evacuation& one : *state.head.mutable_evacuations()) {
      if (one.agent_id() == payload.agent_id() && one.cause() == model::EVACUATION_CAUSE_CORDONED)
        one.set_had_downtime(true);
    }
  }
  erase_evacuation(state, payload);
}

void apply(FleetState& state, const event::AgentStageChanged& payload, const event::Event& event) {
  change_stage(state, payload.agent_id(), payload.stage(), payload.why(), payload.until_at_us(), event);
}

void apply(FleetState& state, const event::AgentReady& payload, const event::Event& event) {
  change_stage(state, payload.agent_id(), model::AGENT_STAGE_READY, "", payload.deadline_at_us(), event);
}

}  // namespace esaas::state
