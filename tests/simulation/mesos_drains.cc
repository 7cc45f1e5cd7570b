// DRAIN_AGENT and REACTIVATE_AGENT of Mesos 1.11, made of what the model has.

#include <algorithm>

#include "reconcilers/mesos/protocol/calls.h"
#include "tests/simulation/mesos_side.h"

namespace esaas::simulation {
namespace {

/// The model offers a drained agent again after so long, and so does one that was reactivated.
constexpr std::chrono::seconds kWithheldFor{2};
constexpr Duration kDrainGrace = std::chrono::seconds{3};

}  // namespace

void MesosSide::drain_agent(const std::string& name) {
  const std::string id = ids_.at(name);
  drained_.insert(id);
  for (const embedded::OfferView& offer : model_.offers()) {
    if (offer.agent_id != id) continue;
    embedded::StreamEvent rescind{.stream = streams_.at(offer.framework_id), .event = {}};
    rescind.event.set_type(mesos::wire::scheduler::Event::RESCIND);
    rescind.event.mutable_rescind()->mutable_offer_id()->set_value(offer.id);
    take_back(offer.id, offer.framework_id);
    event_(std::move(rescind));
  }
  for (const embedded::TaskView& task : model_.tasks()) {
    if (task.agent_id != id || embedded::is_terminal(task.state)) continue;
    drained_tasks_.insert(task.key.task_id);
    if (task.state == mesos::wire::TASK_RUNNING)
      model_.task_update(task.key, with_reason(task.key, {mesos::wire::TASK_KILLING, {}, {}, 0}), clock_.now());
    elasticsearch_.record_drain(task.key.task_id);
    runner_.kill({task.key, kDrainGrace});
  }
  pump();
}

void MesosSide::reactivate_agent(const std::string& name) {
  if (ids_.contains(name)) drained_.erase(ids_.at(name));
}

bool MesosSide::is_drained(const std::string& name) const {
  return ids_.contains(name) && drained_.contains(ids_.at(name));
}

Result<mesos::wire::master::Response> MesosSide::operate(const mesos::wire::master::Call& call) {
  auto response = model_.operate(call, clock_.now());
  if (!response || !response->has_get_agents()) return response;
  for (auto& agent : *response->mutable_get_agents()->mutable_agents()) {
    if (!drained_.contains(agent.agent_info().id().value())) continue;
    agent.set_active(false);
    agent.set_deactivated(true);
  }
  return response;
}

bool MesosSide::withhold_offers(embedded::StreamEvent& event) {
  if (!event.event.has_offers()) return true;
  auto& offers = *event.event.mutable_offers()->mutable_offers();
  for (auto offer = offers.begin(); offer != offers.end();) {
    streams_[offer->framework_id().value()] = event.stream;
    if (!drained_.contains(offer->agent_id().value())) {
      ++offer;
      continue;
    }
    take_back(offer->id().value(), offer->framework_id().value());
    offer = offers.erase(offer);
  }
  return !offers.empty();
}

void MesosSide::take_back(const std::string& offer_id, const std::string& framework_id) {
  auto call = mesos::calls::decline({offer_id}, kWithheldFor);
  call.mutable_framework_id()->set_value(framework_id);
  model_.call(call, streams_.at(framework_id), {}, clock_.now());
}

embedded::TaskReport MesosSide::with_reason(const embedded::TaskKey& key, embedded::TaskReport report) const {
  const bool is_killed = report.state == mesos::wire::TASK_KILLING || report.state == mesos::wire::TASK_KILLED;
  if (is_killed && drained_tasks_.contains(key.task_id)) report.reason = mesos::wire::TaskStatus::REASON_AGENT_DRAINING;
  return report;
}

}  // namespace esaas::simulation
