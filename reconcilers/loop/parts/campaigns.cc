#include "reconcilers/loop/parts/campaigns.h"

#include <algorithm>
#include <utility>

#include "core/commands/campaigns.h"
#include "core/commands/define_cluster.h"
#include "core/events/event.pb.h"
#include "core/state/campaigns.h"
#include "reconcilers/fleet/campaigns/downtime.h"

namespace esaas::loop {
namespace {

/// A plan may look at every waiting target, so a large campaign rests between two: it takes a tenth of the thread at
/// most.
constexpr Duration kRestForEachTarget = std::chrono::microseconds{10};
/// Steps that take no time, such as labels, would otherwise fill the log and the streams as fast as they can.
constexpr Duration kRestForEachChange = std::chrono::milliseconds{10};
constexpr Duration kAgentsLookEvery = std::chrono::seconds{1};
constexpr Duration kAgentsRestForEachCluster = std::chrono::microseconds{200};
/// While an agent is expected back. The list of a large fleet has many megabytes.
constexpr Duration kBooksEvery = std::chrono::seconds{3};
constexpr Duration kBooksRestForEachCluster = std::chrono::milliseconds{2};

}  // namespace

void Campaigns::look_at_all(Time now) {
  const state::Fleet& head = context_.journal.state().head;
  for (const model::Campaign& campaign : head.campaigns())
    due_.set(campaign.id(), std::max(now, rests_until_[campaign.id()]));
  if (!head.evacuations().empty()) agents_due_ = now;
}

void Campaigns::changed(const std::string& cluster, Time now) {
  for (const model::Campaign& campaign : context_.journal.state().head.campaigns()) {
    const model::CampaignStep* step = state::find_step(campaign, cluster);
    if (step != nullptr && step->open_operations() == 0 && campaign.watched_until_at_us() == 0)
      due_.set(campaign.id(), std::max(now, rests_until_[campaign.id()]));
  }
}

void Campaigns::settle(Time now) {
  const bool may_act = context_.conditions.stopped_reason.empty() && context_.conditions.writable;
  for (const std::string& id : due_.take_due(now)) {
    const model::Campaign* campaign = state::find_campaign(context_.journal.state().head, id);
    if (campaign == nullptr) {
      rests_until_.erase(id);
    } else if (may_act) {
      advance(*campaign, now);
    } else {
      due_.set(id, now + kAgentsLookEvery);
    }
  }
  // A platform can begin one too.
  if (!agents_due_ &&
      std::ranges::any_of(context_.journal.state().head.evacuations(), &state::Evacuation::has_downtime))
    agents_due_ = now;
  if (!agents_due_ || now < *agents_due_) return;
  agents_due_ = now + kAgentsLookEvery + kAgentsRestForEachCluster * std::ssize(context_.journal.state().clusters);
  if (context_.conditions.stopped_reason.empty()) advance_agents(now);
}

void Campaigns::advance(const model::Campaign& campaign, Time now) {
  const campaigns::Ground ground{
      .fleet = context_.journal.state(),
      .now = now,
      .load_of = [this](const state::Cluster& cluster, Time since) { return context_.ports.load_of(cluster, since); },
      .load_patience = context_.options.load_patience,
      .started_at = context_.conditions.started_at,
      .check = [&](const command::SubmitOperation& operation, const command::Caller& caller) -> Result<void> {
        ESAAS_CHECK(controller_.decide({operation, caller, {}, {}}, 0, now));
        return {};
      },
      .awaits_health = [&](const state::Cluster& cluster, Time since) { return polls_.awaits(cluster, since, now); }};
  campaigns::Plan plan = campaigns::plan(campaign, ground);
  // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): the events may end the campaign
  const std::string id = campaign.id();
  const command::Caller caller = command::caller_of(campaign);
  const std::int64_t changes = std::ssize(plan.events) + std::ssize(plan.starts);
  const Time rested = now + std::chrono::milliseconds{1} +
                      kRestForEachTarget * (campaign.waiting_size() + campaign.changed_size()) +
                      kRestForEachChange * changes;
  for (event::Event& event : plan.events) context_.journal.sequence(std::move(event), now);
  for (campaigns::Start& step : plan.starts) {
    if (!start(std::move(step), caller, now)) break;
  }
  rests_until_[id] = rested;
  due_.set(id, changes > 0 ? rested : std::max(rested, plan.next_check));
}

bool Campaigns::start(campaigns::Start step, const command::Caller& caller, Time now) {
  Journal& journal = context_.journal;
  const std::uint64_t step_seq = journal.next_seq();
  std::vector<event::Event> requests;
  if (!step.operations.empty()) {
    for (command::SubmitOperation& operation : step.operations) operation.cause_seq = step_seq;
    auto decided = controller_.decide({command::all_or_none(step.operations), caller, {}, {}}, step.events.size(), now);
    if (!decided) {
      // The plan checks only the first operation, so it would try these again for ever.
      if (step.operations.size() > 1) refuse(step.operations.front(), decided.error(), now);
      return false;
    }
    requests = std::move(*decided);
    step.events.front().mutable_campaign_step_began()->set_operation(requests.front().operation_id());
  }
  for (event::Event& event : step.events) {
    if (journal.next_seq() != step_seq) event.set_cause_seq(step_seq);
    journal.sequence(std::move(event), now);
  }
  for (event::Event& event : requests) journal.sequence(std::move(event), now);
  if (step.operations.empty()) {
    context_.schedule.mark_all();
    agents_due_ = now;
  } else {
    controller_.changed(step.operations.front().cluster, now);
  }
  return true;
}

void Campaigns::refuse(const command::SubmitOperation& operation, const Error& error, Time now) {
  const state::FleetState& fleet = context_.journal.state();
  event::Event event =
      command::event_of(*state::find_campaign(fleet.head, operation.campaign), fleet.find_cluster(operation.cluster));
  event.mutable_campaign_step_changed()->set_target(operation.cluster);
  event.mutable_campaign_step_changed()->set_status(model::STEP_STATUS_REFUSED);
  event.mutable_campaign_step_changed()->set_why(error.detail);
  context_.journal.sequence(std::move(event), now);
}

void Campaigns::advance_agents(Time now) {
  const state::FleetState& fleet = context_.journal.state();
  std::vector<state::Evacuation> agents;  // copies, since each event changes the list
  std::ranges::copy_if(fleet.head.evacuations(), std::back_inserter(agents), &state::Evacuation::has_downtime);
  if (agents.empty()) return agents_due_.reset();
  const campaigns::Tenancy tenancy = campaigns::tenancy_of(command::visible_clusters(fleet, {}));
  bool is_awaited = false;
  for (const state::Evacuation& agent : agents) {
    const bool is_down = agent.downtime().stage() >= model::AGENT_STAGE_READY;
    is_awaited = is_awaited || (is_down && !agent.downtime().manual_return());
    const auto there = campaigns::clusters_on(tenancy, agent.agent_id());
    std::vector<reconcile::Input> inputs;
    for (const state::Cluster* cluster : there) {
      inputs.push_back(context_.input_of(*cluster, now));
      if (is_down) continue;
      polls_.ask_at_once(cluster->name(), now);
      context_.schedule.mark_dirty(cluster->name());
    }
    auto event = campaigns::next_stage(agent, fleet.head, inputs, platform_.status().ledger.stock.get(), now);
    if (!event) continue;
    context_.journal.append_fleet(std::move(*event), event::ACTOR_KIND_CONTROLLER, now);
    for (const state::Cluster* cluster : there) context_.schedule.mark_dirty(cluster->name());
  }
  if (!is_awaited || now < books_due_) return;
  books_due_ = now + kBooksEvery + kBooksRestForEachCluster * std::ssize(fleet.clusters);
  platform_.compare([](const auto&) {}, now);
}

}  // namespace esaas::loop
