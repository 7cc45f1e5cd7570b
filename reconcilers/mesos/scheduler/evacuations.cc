#include "reconcilers/mesos/scheduler/evacuations.h"

#include <google/protobuf/util/message_differencer.h>

#include <algorithm>
#include <utility>

#include "core/events/event.pb.h"
#include "reconcilers/mesos/protocol/calls.h"
#include "reconcilers/mesos/scheduler/offer_pool.h"

namespace esaas::mesos {
namespace {

const state::Node* node_on(const state::Cluster& cluster, const std::string& agent_id) {
  const auto found = std::ranges::find_if(cluster.nodes(), [&](const state::Node& node) {
    return node.place_status() != state::PLACE_STATUS_NONE && node.place().agent_id() == agent_id;
  });
  return found == cluster.nodes().end() ? nullptr : &*found;
}

/// The clusters with a node on each of the offers' agents, in one pass: a whole zone may be asked for at once.
std::map<std::string_view, std::vector<const state::Cluster*>> clusters_by_agent(
    const state::FleetState& state, const wire::scheduler::Event::InverseOffers& offers) {
  std::map<std::string_view, std::vector<const state::Cluster*>> found;
  for (const auto& offer : offers.inverse_offers()) found.try_emplace(offer.agent_id().value());
  for (const auto& [name, cluster] : state.clusters) {
    for (const state::Node& node : cluster.nodes()) {
      const auto agent = found.find(node.place().agent_id());
      if (agent == found.end() || node.place_status() == state::PLACE_STATUS_NONE) continue;
      if (agent->second.empty() || agent->second.back() != &cluster) agent->second.push_back(&cluster);
    }
  }
  return found;
}

/// The figures change from one answer to the next, and are no news.
bool is_same_answer(event::MaintenanceAnswered left, event::MaintenanceAnswered right) {
  left.clear_basis();
  right.clear_basis();
  return google::protobuf::util::MessageDifferencer::Equals(left, right);
}

}  // namespace

void Evacuations::answer(const wire::scheduler::Event::InverseOffers& offers, Time now) {
  std::map<bool, std::vector<std::string>> answers;  // ids by whether they are accepted
  const auto there = clusters_by_agent(journal_.state(), offers);
  for (const auto& offer : offers.inverse_offers()) {
    const reconcile::MaintenanceWindow window{.agent_id = offer.agent_id().value(),
                                              .unavailability = to_view(offer.unavailability())};
    const auto verdict = judge(window, there.at(window.agent_id), now);
    answers[verdict.accepted].push_back(offer.id().value());
  }
  // An answer is told when the event that says why is on disk.
  journal_.when_durable([this, answers = std::move(answers)] {
    const auto pause = std::chrono::duration_cast<calls::Refusal>(options_.maintenance_period);
    for (const auto& [accepted, ids] : answers) {
      link_.send(accepted ? calls::accept_inverse_offers(ids, pause) : calls::decline_inverse_offers(ids, pause));
    }
  });
}

reconcile::MaintenanceVerdict Evacuations::judge(const reconcile::MaintenanceWindow& window,
                                                 std::span<const state::Cluster* const> there, Time now) {
  std::vector<reconcile::Input> clusters;
  std::string hostname;
  for (const state::Cluster* cluster : there) {
    hostname = node_on(*cluster, window.agent_id)->place().hostname();
    clusters.push_back(context_.input_of(*cluster, now));
  }
  if (!clusters.empty()) begin(window, hostname, now);
  const auto verdict = reconcile::judge_maintenance(window, clusters);
  if (!clusters.empty()) append_if_new(window, hostname, verdict, now);
  return verdict;
}

const state::Evacuation* Evacuations::find(std::string_view agent_id, model::EvacuationCause cause) const {
  const auto& all = journal_.state().head.evacuations();
  const auto found = std::ranges::find_if(
      all, [&](const state::Evacuation& one) { return one.agent_id() == agent_id && one.cause() == cause; });
  return found == all.end() ? nullptr : &*found;
}

void Evacuations::begin(const reconcile::MaintenanceWindow& window, const std::string& hostname, Time now) {
  asked_at_.insert_or_assign(window.agent_id, now);
  const std::int64_t begins_at_us = to_us(window.unavailability.begins_at);
  const std::int64_t lasts_us = window.unavailability.lasts ? window.unavailability.lasts->count() : 0;
  const state::Evacuation* known = find(window.agent_id, model::EVACUATION_CAUSE_MAINTENANCE);
  if (known != nullptr && known->begins_at_us() == begins_at_us && known->lasts_us() == lasts_us) return;
  event::Event event;
  event::EvacuationBegan& payload = *event.mutable_evacuation_began();
  payload.set_agent_id(window.agent_id);
  payload.set_hostname(hostname);
  payload.set_cause(model::EVACUATION_CAUSE_MAINTENANCE);
  payload.set_begins_at_us(begins_at_us);
  payload.set_lasts_us(lasts_us);
  journal_.append_fleet(std::move(event), event::ACTOR_KIND_MESOS, now);
  context_.schedule.mark_all();  // any cluster may have a node there, or one that is to replace it
}

void Evacuations::end(const std::string& agent_id, model::EvacuationCause cause, std::string why, Time now) {
  event::Event event;
  event::EvacuationEnded& payload = *event.mutable_evacuation_ended();
  payload.set_agent_id(agent_id);
  payload.set_cause(cause);
  payload.set_why(std::move(why));
  journal_.append_fleet(std::move(event), event::ACTOR_KIND_MESOS, now);
  context_.schedule.mark_all();
}

void Evacuations::note(reconcile::Offer& offer, Time now) {
  if (journal_.state().head.evacuations().empty()) return;
  if (!offer.unavailability && find(offer.agent_id, model::EVACUATION_CAUSE_MAINTENANCE) != nullptr) {
    end(offer.agent_id, model::EVACUATION_CAUSE_MAINTENANCE, "The agent no longer has a maintenance scheduled.", now);
  }
  // Mesos offers nothing of a drained agent. Until the next look at its books, a node that waited there would be
  // replaced.
  if (find(offer.agent_id, model::EVACUATION_CAUSE_DRAINED) != nullptr) {
    end(offer.agent_id, model::EVACUATION_CAUSE_DRAINED, "The agent is active again.", now);
  }
  const auto& all = journal_.state().head.evacuations();
  offer.is_evacuated = std::ranges::find(all, offer.agent_id, &state::Evacuation::agent_id) != all.end();
}

void Evacuations::compare(const std::map<std::string, bool, std::less<>>& is_drained, Time now) {
  std::map<std::string, std::string> hosts;  // by agent, where a node has its place
  for (const auto& [name, cluster] : journal_.state().clusters) {
    for (const state::Node& node : cluster.nodes()) {
      if (node.has_place()) hosts.emplace(node.place().agent_id(), node.place().hostname());
    }
  }
  const auto known = journal_.state().head.evacuations();
  for (const state::Evacuation& one : known) {
    if (!model::platform_kind_at(one.agent_id()).makes_offers) continue;
    // It is expected to be away.
    if (one.has_downtime() && one.downtime().stage() != model::AGENT_STAGE_OVERDUE) continue;
    const auto agent = is_drained.find(one.agent_id());
    // Each answer holds for a while, and then the master asks again, until the window is taken back or nothing is
    // there.
    const Time asked = asked_at_.try_emplace(one.agent_id(), now).first->second;
    if (one.cause() == model::EVACUATION_CAUSE_MAINTENANCE && now - asked > 3 * options_.maintenance_period) {
      end(one.agent_id(), one.cause(), "The master no longer asks to vacate the agent.", now);
      continue;
    }
    if (agent == is_drained.end() && !hosts.contains(one.agent_id())) {
      end(one.agent_id(), one.cause(), "The agent is gone, and no node is placed on it.", now);
    } else if (one.cause() == model::EVACUATION_CAUSE_DRAINED && agent != is_drained.end() && !agent->second) {
      end(one.agent_id(), one.cause(), "The agent is active again.", now);
    }
  }
  for (const auto& [agent_id, drained] : is_drained) {
    const auto host = hosts.find(agent_id);
    if (!drained || host == hosts.end()) continue;
    if (find(agent_id, model::EVACUATION_CAUSE_DRAINED) != nullptr) continue;
    event::Event event;
    event.mutable_evacuation_began()->set_agent_id(agent_id);
    event.mutable_evacuation_began()->set_hostname(host->second);
    event.mutable_evacuation_began()->set_cause(model::EVACUATION_CAUSE_DRAINED);
    journal_.append_fleet(std::move(event), event::ACTOR_KIND_MESOS, now);
    context_.schedule.mark_all();
  }
}

void Evacuations::append_if_new(const reconcile::MaintenanceWindow& window, const std::string& hostname,
                                const reconcile::MaintenanceVerdict& verdict, Time now) {
  event::Event event;
  event::MaintenanceAnswered& payload = *event.mutable_maintenance_answered();
  payload.set_agent_id(window.agent_id);
  payload.set_hostname(hostname);
  payload.set_begins_at_us(to_us(window.unavailability.begins_at));
  if (window.unavailability.lasts) payload.set_lasts_us(window.unavailability.lasts->count());
  payload.set_accepted(verdict.accepted);
  payload.set_rule(verdict.rule);
  payload.set_why(verdict.why);
  payload.mutable_basis()->Assign(verdict.basis.begin(), verdict.basis.end());
  const auto known = answers_.find(window.agent_id);
  if (known != answers_.end() && is_same_answer(*known->second, payload)) return;
  answers_.insert_or_assign(window.agent_id, std::make_shared<event::MaintenanceAnswered>(payload));
  journal_.append_fleet(std::move(event), event::ACTOR_KIND_CONTROLLER, now);
}

void Evacuations::disconnected() {
  answers_.clear();
  asked_at_.clear();
}

}  // namespace esaas::mesos
