#include "reconcilers/fleet/campaigns/plan.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/text.h"
#include "core/commands/campaigns.h"
#include "core/commands/corrections.h"
#include "core/commands/operation_holds.h"
#include "core/events/event.pb.h"
#include "core/model/health.h"
#include "core/state/campaigns.h"
#include "core/state/node_facts.h"
#include "core/state/policies.h"
#include "core/state/timetable.h"
#include "core/state/transfers.h"
#include "reconcilers/fleet/campaigns/earlier_waves.h"
#include "reconcilers/fleet/campaigns/starts.h"
#include "reconcilers/fleet/campaigns/vitals.h"

namespace esaas::campaigns {
namespace {

using model::Campaign;
using model::CampaignStep;

constexpr Duration kLooksEvery = std::chrono::seconds{2};
/// With what holds an operation beside the active one, and with the nodes of an agent that is back.
constexpr Duration kPatience = std::chrono::minutes{30};
constexpr std::size_t kWhyBytesMax = 2'000;

/// Changes of steps, and the reasons among them to pause.
struct Review {
  const Campaign& campaign;
  const Ground& ground;
  std::vector<event::Event> events = {};
  std::string why_paused = {};

  event::Event& note(const CampaignStep& step, model::StepStatus status, std::string why = {}) {
    return events.emplace_back(step_changed(campaign, ground, step.target(), status, std::move(why)));
  }
  void pause(const std::string& why) { why_paused += (why_paused.empty() ? "" : "\n") + why; }
};

bool waits_for_calendar(const state::Cluster& cluster) {
  return std::ranges::any_of(cluster.holds(), [](const state::Hold& hold) {
    return hold.rule() == state::kFrozen || hold.rule() == state::kWaitsForWindow;
  });
}

/// Empty while the step's operations get on.
std::string why_stuck(const Ground& ground, const state::Cluster& cluster, const CampaignStep& step) {
  for (const std::string& id : step.operations()) {
    const state::Operation* operation = ground.fleet.find_operation(id);
    if (operation == nullptr || operation->paused()) continue;
    if (id == cluster.active_operation()) {
      const std::string because = command::why_stuck(ground.fleet, cluster, *operation, ground.now);
      return because.empty() ? because
                             : "Operation " + id + " is stuck " + because + "." +
                                   state::reason_of_stall(cluster.transfers().shards());
    }
    if (state::is_advancing(cluster, kPatience, ground.now)) continue;
    for (const state::Hold& hold : cluster.holds()) {
      const bool is_long = command::blocked_for(cluster, *operation, hold.rule(), ground.now) >= kPatience;
      if (is_long && command::holds_operation(hold, *operation, cluster)) return hold.why();
    }
  }
  return {};
}

void review_cluster_step(Review& review, const CampaignStep& step) {
  const std::string& name = step.target().name();
  const state::Cluster* cluster = command::cluster_of(review.ground.fleet, review.campaign, name);
  if (step.open_operations() == 0) {
    if (cluster == nullptr || cluster->phase() == state::CLUSTER_PHASE_DELETING || cluster->has_deleted()) {
      review.note(step, model::STEP_STATUS_SKIPPED, "The cluster was deleted.");
      return;
    }
    review.note(step, model::STEP_STATUS_FAILED, step.why());
    return review.pause("Cluster " + name + " was not changed: " + step.why());
  }
  if (cluster == nullptr || step.status() == model::STEP_STATUS_STUCK || waits_for_calendar(*cluster)) return;
  const std::string why = why_stuck(review.ground, *cluster, step);
  if (why.empty()) return;
  review.note(step, model::STEP_STATUS_STUCK, why);
  review.pause("Cluster " + name + " gets no further: " + why);
}

/// A node of the agent that is not a member again; empty: there is none.
std::string node_still_away(const Ground& ground, const CampaignStep& step) {
  for (const model::Vitals& before : step.before()) {
    const state::Cluster* cluster = ground.fleet.find_cluster(before.cluster());
    if (cluster == nullptr || cluster->phase() != state::CLUSTER_PHASE_RUNNING) continue;
    for (const state::Node& node : cluster->nodes()) {
      if (node.restart().has_away_s()) return cluster->name() + "/" + node.name();
    }
  }
  return {};
}

/// A node that is back from the reboot is still within its cluster's start time.
bool has_starting_node(const Ground& ground, const CampaignStep& step) {
  return std::ranges::any_of(step.before(), [&](const model::Vitals& before) {
    const state::Cluster* cluster = ground.fleet.find_cluster(before.cluster());
    if (cluster == nullptr) return false;
    const Duration start_time = state::node_start_time(*cluster, ground.fleet.find_tenant(cluster->tenant()));
    return std::ranges::any_of(cluster->nodes(), [&](const state::Node& node) {
      return node.restart().has_away_s() && node.failures() == 0 &&
             ground.now < from_us(node.task().launched_at_us()) + start_time;
    });
  });
}

void review_agent_step(Review& review, const CampaignStep& step) {
  const Ground& ground = review.ground;
  const state::Evacuation* evacuation = state::find_downtime(ground.fleet.head, step.target().name());
  std::string why;
  if (evacuation == nullptr) {
    const std::string away = node_still_away(ground, step);
    if (away.empty()) {
      review.note(step, model::STEP_STATUS_WATCHED);
      return;
    }
    const Duration down = std::chrono::seconds{review.campaign.plan().agents().reboot_s()};
    if (ground.now >= from_us(step.began_at_us()) + down + 2 * kPatience && !has_starting_node(ground, step))
      why = "Node " + away + " has not joined again.";
  } else if (const model::AgentDowntime& downtime = evacuation->downtime();
             downtime.stage() == model::AGENT_STAGE_OVERDUE) {
    why = "It is not back in time; any nodes on it are replaced.";
  } else if (downtime.until_at_us() != 0 && downtime.stage() == model::AGENT_STAGE_PREPARING) {
    why = downtime.why();  // its nodes did not stop
  }
  if (why.empty() || step.status() == model::STEP_STATUS_STUCK) return;
  review.note(step, model::STEP_STATUS_STUCK, why);
  review.pause("Agent " + step.target().hostname() + " gets no further: " + why);
}

// ---- The comparison ----

Duration watch_of(const Campaign& campaign) { return std::chrono::seconds{campaign.plan().waves().watch_s()}; }

/// The clusters of the wave that are still there, each with how it was before.
template <typename Visit>
void for_each_watched(const Campaign& campaign, const Ground& ground, const CampaignStep& step, Visit visit) {
  for (const model::Vitals& before : step.before()) {
    const state::Cluster* cluster = ground.fleet.find_cluster(before.cluster());
    if (cluster != nullptr && cluster->created_seq() < step.seq() &&
        (campaign.plan().has_agents() || !cluster->has_deleted()))
      visit(*cluster, before);
  }
}

/// Caches are cold at first, so only the second half of the watch counts.
Time measured_from(const Campaign& campaign) {
  return from_us(campaign.watched_until_at_us()) - watch_of(campaign) / 2;
}

bool is_time_to_compare(const Campaign& campaign, const Ground& ground) {
  const Time until = from_us(campaign.watched_until_at_us());
  bool has_turned_red = false;
  bool lacks_load = false;
  bool lacks_health = false;
  for (const CampaignStep& step : campaign.steps()) {
    for_each_watched(campaign, ground, step, [&](const state::Cluster& cluster, const model::Vitals& before) {
      if (cluster.phase() != state::CLUSTER_PHASE_RUNNING) return;
      has_turned_red |=
          cluster.health().status() == model::HEALTH_STATUS_RED && before.health() > model::HEALTH_STATUS_RED;
      lacks_load |= ground.now >= until && before.has_load() && !ground.load_of(cluster, measured_from(campaign));
      // A hung cluster keeps its last health until its poll times out.
      lacks_health |= ground.now >= until && watch_of(campaign) > Duration{} && model::is_known(cluster.health()) &&
                      ground.awaits_health(cluster, until);
    });
  }
  if (has_turned_red) return true;
  if (lacks_health) return false;
  const bool may_learn_more = lacks_load && watch_of(campaign) > Duration{} &&
                              ground.now < std::max(until, ground.started_at) + ground.load_patience;
  return ground.now >= until && !may_learn_more;
}

std::string restarted_node(const state::Cluster& cluster, Time since) {
  if (!cluster.active_operation().empty()) return {};
  const auto found = std::ranges::find_if(cluster.nodes(), [&](const state::Node& node) {
    return node.attempt() > 1 && from_us(node.task().launched_at_us()) > since && state::is_reserved(node);
  });
  return found == cluster.nodes().end() ? "" : "Node " + found->name() + " had to be started again.";
}

void compare(Review& review, const CampaignStep& step) {
  const Campaign& campaign = review.campaign;
  std::vector<model::Vitals> all;
  std::string whys;
  for_each_watched(campaign, review.ground, step, [&](const state::Cluster& cluster, const model::Vitals& before) {
    const model::Vitals& after = all.emplace_back(vitals_of(review.ground, cluster, measured_from(campaign)));
    std::string why = regression(before, after, campaign.plan().waves());
    if (why.empty()) why = restarted_node(cluster, from_us(campaign.watched_until_at_us()) - watch_of(campaign));
    if (why.empty()) return;
    whys += (whys.empty() ? "" : "\n") + ("Cluster " + cluster.name() + " is worse than before: " + why);
  });
  if (!whys.empty()) review.pause(whys);
  event::Event& event =
      review.note(step, whys.empty() ? model::STEP_STATUS_SUCCEEDED : model::STEP_STATUS_REGRESSED, whys);
  event.mutable_campaign_step_changed()->mutable_after()->Assign(all.begin(), all.end());
  if (whys.empty() && !campaign.plan().has_agents()) event.mutable_campaign_step_changed()->set_stays_watched(true);
}

/// True: no step may begin yet.
bool review_earlier_waves(Review& review) {
  const Campaign& campaign = review.campaign;
  const EarlierWaves found = look_at_earlier_waves(campaign, review.ground);
  for (const auto& [after, why] : found.harmed) {
    CampaignStep step;
    step.mutable_target()->set_name(after.cluster());
    *review.note(step, model::STEP_STATUS_REGRESSED, why).mutable_campaign_step_changed()->add_after() = after;
    review.pause(why);
  }
  const std::string& waits = found.why_wait.empty() ? campaign.waits() : found.why_wait;
  if (review.why_paused.empty() && (found.have_doubts_changed || waits != campaign.waits())) {
    auto& payload = *review.events.emplace_back(command::event_of(campaign)).mutable_campaign_wait_changed();
    payload.set_why(waits);
    payload.mutable_doubts()->mutable_clusters()->Assign(found.in_doubt.begin(), found.in_doubt.end());
  }
  return !found.why_wait.empty();
}

/// Whoever has seen a part of the events must not go on.
void pause_first(const Campaign& campaign, std::string why, std::vector<event::Event>& events) {
  event::Event paused = command::event_of(campaign);
  paused.mutable_campaign_paused()->set_why(abridged(std::move(why), kWhyBytesMax));
  events.insert(events.begin(), std::move(paused));
}

void review_wave(Review& review) {
  const Campaign& campaign = review.campaign;
  const Ground& ground = review.ground;
  const bool compares = campaign.watched_until_at_us() != 0 && is_time_to_compare(campaign, ground);
  for (const CampaignStep& step : campaign.steps()) {
    if (compares) {
      compare(review, step);
    } else if (state::is_under_way(step)) {
      (campaign.plan().has_agents() ? review_agent_step : review_cluster_step)(review, step);
    }
  }
}

/// A canary that was not changed has tested nothing.
void pause_for_refused_canaries(const Campaign& campaign, Plan& plan) {
  for (const event::Event& event : plan.events) {
    const event::CampaignStepChanged& step = event.campaign_step_changed();
    if (step.status() != model::STEP_STATUS_REFUSED ||
        !std::ranges::contains(campaign.plan().waves().canaries(), step.target()))
      continue;
    const std::string why = "Cluster " + step.target() + " was not changed: " + step.why();
    return pause_first(campaign, why, plan.events);
  }
}

event::Event finished(const Campaign& campaign) {
  const model::CampaignCounts& counts = campaign.counts();
  return command::campaign_finished(campaign, model::CAMPAIGN_STATUS_FINISHED,
                                    fmt::format("{} of {} changed, {} worse than before, {} skipped, {} refused.",
                                                counts.succeeded() + counts.regressed(), counts.total(),
                                                counts.regressed(), counts.skipped(), counts.refused()));
}

}  // namespace

event::Event step_changed(const Campaign& campaign, const Ground& ground, const model::Target& target,
                          model::StepStatus status, std::string why) {
  event::Event event = command::event_of(campaign, command::cluster_of(ground.fleet, campaign, target.name()));
  if (const CampaignStep* step = state::find_step(campaign, target.name())) event.set_cause_seq(step->seq());
  event::CampaignStepChanged& payload = *event.mutable_campaign_step_changed();
  payload.set_target(target.name());
  payload.set_status(status);
  payload.set_why(abridged(std::move(why), kWhyBytesMax));
  return event;
}

Plan plan(const Campaign& campaign, const Ground& ground) {
  Review review{campaign, ground};
  review_wave(review);
  const bool runs = campaign.status() == model::CAMPAIGN_STATUS_RUNNING;
  const bool is_in_doubt = runs && review_earlier_waves(review);
  Plan plan{.events = std::move(review.events), .starts = {}, .next_check = ground.now + kLooksEvery};
  if (!review.why_paused.empty()) pause_first(campaign, std::move(review.why_paused), plan.events);
  if (!plan.events.empty() || campaign.watched_until_at_us() != 0 || is_in_doubt) return plan;
  if (campaign.steps().empty() && campaign.waiting().empty()) {
    if (runs) plan.events.push_back(finished(campaign));
    return plan;
  }
  std::string waits = runs ? choose_starts(campaign, ground, plan) : "";
  pause_for_refused_canaries(campaign, plan);
  if (!plan.events.empty() || !plan.starts.empty() || !campaign.steps().empty()) waits.clear();
  const bool has_settled = plan.events.empty() && plan.starts.empty();
  if (has_settled && !campaign.steps().empty() && std::ranges::none_of(campaign.steps(), state::is_under_way)) {
    event::CampaignWatchBegan& payload =
        *plan.events.emplace_back(command::event_of(campaign)).mutable_campaign_watch_began();
    payload.set_wave(campaign.wave());
    payload.set_until_at_us(to_us(ground.now + watch_of(campaign)));
  }
  if (waits != campaign.waits() && (has_settled || !plan.starts.empty()))
    plan.events.emplace_back(command::event_of(campaign)).mutable_campaign_wait_changed()->set_why(std::move(waits));
  return plan;
}

}  // namespace esaas::campaigns
