#include "tests/simulation/features/campaigns.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <vector>

#include "core/state/following.h"
#include "core/state/launch_inputs.h"
#include "core/state/node_facts.h"
#include "core/state/timetable.h"

namespace esaas::simulation {

using namespace std::chrono_literals;

namespace {

/// A reboot that a person asked for before a freeze goes on in it, whatever operation the cluster has.
bool is_of_campaign(const state::FleetState& fleet, const state::Cluster& cluster,
                    const event::NodeRestartBegan& restart) {
  if (restart.has_away_s()) {
    const state::Evacuation* agent =
        state::find_downtime(fleet.head, state::find_node(cluster, restart.node())->place().agent_id());
    return agent != nullptr && !agent->downtime().campaign().empty();
  }
  // So does a restart that only takes a node off an evacuated agent.
  const state::Node& node = *state::find_node(cluster, restart.node());
  if (state::runs_as_wanted(cluster, node) &&
      std::ranges::count(fleet.head.evacuations(), node.place().agent_id(), &state::Evacuation::agent_id) > 0)
    return false;
  const state::Operation* operation = fleet.find_operation(cluster.active_operation());
  return operation != nullptr && operation->has_campaign() && operation->request().has_restart();
}

}  // namespace

/// Without constraints, so that nodes can leave their agents.
void Campaigns::shape(Appetite& appetite) const {
  appetite.says_where = false;
  appetite.pause_max = 90s;
}

void Campaigns::begin() {
  repeat(30s, 90s, [this] { start_one(); });
  repeat(10s, 40s, [this] { control_one(); });
  repeat(40s, 150s, [this] { close_calendar(); });
  repeat(60s, 240s, [this] { reboot_one(); });
}

void Campaigns::end() { clear_away(); }

/// Again and again: a request of the active phase may still be on its way.
void Campaigns::clear_away() {
  Workload& people = installation_.workload;
  for (const model::Campaign& campaign : fleet().head.campaigns())
    people.ask(command::ControlCampaign{campaign.id(), command::CampaignVerb::kCancel});
  for (const state::Evacuation& agent : fleet().head.evacuations()) {
    if (agent.has_downtime()) people.ask(command::ReturnAgent{agent.agent_id(), {}});
  }
  for (const auto& [name, cluster] : fleet().clusters) {
    if (cluster.calendar().has_windows()) people.ask(command::SetWindows{{.cluster = name}, {}, {}});
  }
  clock_.after(30s, [this] { clear_away(); });
}

bool Campaigns::is_settled() const {
  return fleet().head.campaigns().empty() &&
         std::ranges::none_of(fleet().head.evacuations(), &state::Evacuation::has_downtime);
}

// ---- What people ask for ----

void Campaigns::start_one() {
  if (fleet().head.campaigns_size() >= 2) return;
  command::StartCampaign start;
  start.plan.mutable_waves()->set_watch_s(static_cast<std::uint32_t>(prng_.below(20)));
  if (prng_.chance(1, 2)) {
    start.plan.mutable_request()->mutable_restart();
  } else {
    if (prng_.chance(3, 4)) start.plan.mutable_agents()->set_reboot_s(60);
    start.plan.mutable_agents()->set_by("rack");
    std::set<std::string> named;
    for (const auto& [name, cluster] : fleet().clusters) {
      for (const state::Node& node : cluster.nodes()) {
        if (!state::has_place(node) || !named.insert(node.place().agent_id()).second) continue;
        model::Target& target = start.targets.emplace_back();
        target.set_name(node.place().agent_id());
        target.set_hostname(node.place().hostname());
        target.set_group(node.place().hostname().back() % 2 == 0 ? "r0" : "r1");
      }
    }
  }
  installation_.workload.ask(std::move(start));
}

void Campaigns::control_one() {
  for (const model::Campaign& campaign : fleet().head.campaigns()) {
    command::ControlCampaign control{campaign.id(), command::CampaignVerb::kContinue};
    if (prng_.chance(1, 20)) {
      control.verb = prng_.chance(1, 2) ? command::CampaignVerb::kPause : command::CampaignVerb::kCancel;
    } else if (!campaign.steps().empty() && prng_.chance(1, 10)) {
      control = {campaign.id(), command::CampaignVerb::kSkip, campaign.steps(0).target().name()};
    } else if (campaign.status() != model::CAMPAIGN_STATUS_PAUSED) {
      continue;
    }
    installation_.workload.ask(std::move(control));
  }
}

/// A short freeze, or a window that is closed for the next minutes.
void Campaigns::close_calendar() {
  const state::Cluster* cluster = some_cluster();
  if (cluster == nullptr) return;
  if (prng_.chance(1, 2)) {
    const auto owner = prng_.pick(
        std::vector<command::CalendarOwner>{{.cluster = cluster->name()}, {.tenant = cluster->tenant()}, {}});
    installation_.workload.ask(command::DeclareFreeze{owner, {}, clock_.now() + prng_.between(20s, 80s), "sales week"});
    return;
  }
  const auto clock_text = [](Time time) { return to_rfc3339(time).substr(11, 5); };
  model::Windows windows;
  windows.add_items()->set_from(clock_text(clock_.now() + 2min));
  windows.mutable_items(0)->set_until(clock_text(clock_.now()));
  installation_.workload.ask(command::SetWindows{{.cluster = cluster->name()}, windows, {}});
}

void Campaigns::reboot_one() {
  const state::Cluster* cluster = some_cluster();
  if (cluster == nullptr || cluster->nodes().empty() || !state::has_place(cluster->nodes(0))) return;
  installation_.workload.ask(command::RebootAgent{cluster->nodes(0).place().agent_id(), "a new kernel", 60});
}

void Campaigns::power_off(const std::string& hostname) {
  MesosSide& mesos = installation_.mesos;
  for (const std::string& agent : mesos.agent_names()) {
    if (mesos.hostname_of(agent) != hostname || mesos.agents_away().contains(agent)) continue;
    happen("powered_off " + agent);
    mesos.lose_agent(agent);
    mesos.stop_agent(agent);
    clock_.after(prng_.chance(1, 5) ? 150s : prng_.between(5s, 30s), [&mesos, agent] {
      if (mesos.agents_away().contains(agent)) mesos.return_agent(agent);
    });
  }
}

// ---- What must hold ----

void Campaigns::check(const event::Event& event) {
  if (event.has_agent_ready()) {
    check_ready(event.agent_ready());
    clock_.after(prng_.between(1ms, 3s), [this, hostname = event.agent_ready().hostname()] { power_off(hostname); });
  }
  if (event.agent_stage_changed().stage() == model::AGENT_STAGE_OVERDUE) ++counts_["agent_overdue"];
  const state::Cluster* cluster = fleet().find_cluster(event.cluster());
  if (cluster == nullptr) return;
  if (event.has_task_launch_intended()) {
    if (const auto lifetime = installation_.around.certificate_lifetime; lifetime && cluster->spec().security())
      expiring_from_[event.task_launch_intended().task_id()] = from_us(event.time_at_us()) + *lifetime * 5 / 6;
    const state::Node* node = state::find_node(*cluster, event.task_launch_intended().node());
    // The scheduler gives one that roams another machine.
    const state::Evacuation* agent = node == nullptr || node->place().roams()
                                         ? nullptr
                                         : state::find_downtime(fleet().head, node->place().agent_id());
    if (agent != nullptr && agent->downtime().stage() >= model::AGENT_STAGE_READY)
      journal_.violate(
          fmt::format("{} is launched on {}, which was called safe to stop", node->name(), agent->hostname()));
  }
  const bool is_restart =
      event.has_node_restart_began() && is_of_campaign(fleet(), *cluster, event.node_restart_began());
  // A certificate that is about to expire is renewed at any time, but not by a reboot.
  const bool is_renewal = !event.node_restart_began().has_away_s() && has_expiring_certificate(*cluster);
  if (event.operation_requested().has_campaign() || (is_restart && !is_renewal)) check_calendar(*cluster, event);
}

bool Campaigns::has_expiring_certificate(const state::Cluster& cluster) const {
  return std::ranges::any_of(cluster.nodes(), [&](const state::Node& node) {
    const auto found = expiring_from_.find(node.task().task_id());
    return state::may_run(node) && found != expiring_from_.end() && clock_.now() >= found->second;
  });
}

void Campaigns::check_calendar(const state::Cluster& cluster, const event::Event& event) {
  if (const auto closure = state::Timetable(fleet().head).closure(cluster, from_us(event.time_at_us())))
    journal_.violate("a campaign changes cluster " + cluster.name() + ": " + closure->why());
}

void Campaigns::check_ready(const event::AgentReady& ready) {
  for (const auto& [name, cluster] : fleet().clusters) {
    for (const state::Node& node : cluster.nodes()) {
      if (state::may_run(node) && node.place().agent_id() == ready.agent_id())
        journal_.violate(
            fmt::format("{} is called safe to stop while {}/{} runs there", ready.hostname(), name, node.name()));
    }
  }
}

}  // namespace esaas::simulation
