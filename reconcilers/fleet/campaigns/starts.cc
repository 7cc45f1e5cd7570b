#include "reconcilers/fleet/campaigns/starts.h"

#include <algorithm>
#include <set>

#include "core/commands/campaigns.h"
#include "core/commands/corrections.h"
#include "core/commands/decide_operation.h"
#include "core/events/event.pb.h"
#include "core/state/campaigns.h"
#include "core/state/following.h"
#include "core/state/node_facts.h"
#include "core/state/timetable.h"
#include "reconcilers/fleet/campaigns/sizes.h"
#include "reconcilers/fleet/campaigns/vitals.h"
#include "reconcilers/fleet/preview/deletions.h"

namespace esaas::campaigns {
namespace {

using model::Campaign;
using model::Target;

/// Commands wait while a plan is made.
constexpr std::size_t kEndsAtOnce = 256;
constexpr std::chrono::seconds kWaitingLooksEvery{10};
/// With a cluster that is red or silent.
constexpr std::chrono::hours kPatience{1};

/// The wave that steps may join, and what keeps them out.
class Wave {
 public:
  Wave(const Campaign& campaign, const Ground& ground, Plan& plan)
      : campaign_(campaign), ground_(ground), plan_(plan), timetable_(ground.fleet.head, campaign) {
    const model::CampaignCounts& counts = campaign.counts();
    const bool is_new = campaign.wave_size() == 0;
    number_ = campaign.wave() + (is_new ? 1 : 0);
    size_ = is_new ? wave_size(campaign.plan(), counts.succeeded() + counts.regressed()) : campaign.wave_size();
    const auto is_one = [&](const Target& target) { return is_canary(campaign.plan(), target); };
    is_of_canaries_ = (!campaign.waiting().empty() && is_one(campaign.waiting(0))) ||
                      std::ranges::any_of(campaign.steps(), is_one, &model::CampaignStep::target);
  }

  [[nodiscard]] bool has_room() const {
    return std::cmp_less(campaign_.steps_size() + std::ssize(plan_.starts), size_) && plan_.events.size() < kEndsAtOnce;
  }
  [[nodiscard]] bool admits(const Target& target) const {
    return !is_of_canaries_ || is_canary(campaign_.plan(), target);
  }
  [[nodiscard]] state::Timetable& timetable() { return timetable_; }

  /// Of all that wait, the reason that ends first is told. `describe` is called for that one only.
  void wait(Time until, const auto& describe) {
    ++waiting_;
    if (waiting_ > 1 && until >= first_until_) return;
    first_until_ = until;
    why_ = describe();
  }
  [[nodiscard]] std::string why() const {
    return waiting_ <= 1 ? why_ : why_ + "\nOthers that wait: " + std::to_string(waiting_ - 1) + ".";
  }
  /// Beside `wait`: only a person can end that one.
  void wait_in_vain() { ++waiting_in_vain_; }
  [[nodiscard]] bool all_wait_in_vain() const { return waiting_ > 0 && waiting_in_vain_ == waiting_; }
  [[nodiscard]] Time first_until() const { return first_until_; }

  void end(const Target& target, model::StepStatus status, std::string why) {
    plan_.events.push_back(step_changed(campaign_, ground_, target, status, std::move(why)));
  }

  Start& begin(const Target& target, std::span<const state::Cluster* const> clusters) {
    event::Event event = command::event_of(campaign_, campaign_.plan().has_agents() ? nullptr : clusters.front());
    event::CampaignStepBegan& payload = *event.mutable_campaign_step_began();
    payload.set_target(target.name());
    payload.set_wave(number_);
    payload.set_wave_size(size_);
    for (const state::Cluster* cluster : clusters) {
      *payload.add_before() = vitals_of(ground_, *cluster, Time{});
      if (campaign_.has_emergency() && usual_.closure(*cluster, ground_.now))
        payload.set_emergency(campaign_.emergency().reason());
    }
    return plan_.starts.emplace_back(Start{{std::move(event)}, command::operations_of(campaign_, target)});
  }

 private:
  const Campaign& campaign_;
  const Ground& ground_;
  Plan& plan_;
  state::Timetable timetable_;
  state::Timetable usual_{ground_.fleet.head};
  std::uint32_t number_ = 0;
  std::uint32_t size_ = 0;
  bool is_of_canaries_ = false;
  std::size_t waiting_ = 0;
  std::size_t waiting_in_vain_ = 0;
  Time first_until_ = Time::max();
  std::string why_;
};

/// Samples are in memory, and a controller that has just started has none to compare with.
bool awaits_samples(const Campaign& campaign, const Ground& ground, const state::Cluster& cluster) {
  return campaign.plan().waves().watch_s() > 0 && ground.now < ground.started_at + ground.load_patience &&
         cluster.phase() == state::CLUSTER_PHASE_RUNNING && !ground.load_of(cluster, Time{});
}

// ---- Clusters ----

/// What the steps under way take of the limits.
class Limits {
 public:
  explicit Limits(const model::Waves& waves) : waves_(waves) {}

  void take(const state::Cluster& cluster) {
    ++by_tenant_[cluster.tenant()];
    for (const std::string_view agent : agents_of(cluster)) ++by_agent_[agent];
  }
  /// A cluster and its standby are never in one wave.
  void note_in_wave(const state::Cluster& cluster) { families_.insert(family_of(cluster)); }

  [[nodiscard]] bool allow(const state::Cluster& cluster) const {
    const auto is_full = [](const auto& counts, std::string_view key, std::uint32_t most) {
      const auto found = counts.find(key);
      return found != counts.end() && found->second >= most;
    };
    if (is_full(by_tenant_, cluster.tenant(), waves_.per_tenant_max()) || families_.contains(family_of(cluster)))
      return false;
    return std::ranges::none_of(cluster.nodes(), [&](const state::Node& node) {
      return state::has_place(node) && is_full(by_agent_, node.place().agent_id(), waves_.per_agent_max());
    });
  }

 private:
  static std::string_view family_of(const state::Cluster& cluster) {
    return cluster.has_following() ? cluster.following().source() : cluster.name();
  }
  static std::set<std::string_view> agents_of(const state::Cluster& cluster) {
    std::set<std::string_view> agents;
    for (const state::Node& node : cluster.nodes()) {
      if (state::has_place(node)) agents.insert(node.place().agent_id());
    }
    return agents;
  }

  const model::Waves& waves_;
  std::map<std::string_view, std::uint32_t> by_tenant_;
  std::map<std::string_view, std::uint32_t> by_agent_;
  std::set<std::string_view> families_;
};

const model::Request& request_of(const Campaign& campaign, const Target& target) {
  return target.undo().empty() ? campaign.plan().request() : target.undo(0);
}

bool is_busy(const state::Cluster& cluster) {
  return !cluster.active_operation().empty() || !cluster.queued_operations().empty();
}

/// What a campaign changes in a cluster that is down cannot be judged, and may hinder its repair. An undo may be that.
bool is_too_ill(const state::Cluster& cluster, const model::Request& request) {
  const bool needs_health =
      !request.has_delete_() && !request.has_suspend() && !request.has_label() && request.undoes().empty();
  return needs_health && cluster.phase() == state::CLUSTER_PHASE_RUNNING && !state::is_released(cluster) &&
         cluster.health().status() < model::HEALTH_STATUS_YELLOW;
}

/// True: the target has got its end, because the cluster would refuse the step.
bool end_if_refused(const Campaign& campaign, const Ground& ground, const Target& target, const state::Cluster& cluster,
                    Wave& wave) {
  if (target.has_revision() && target.revision() != cluster.revision()) {
    wave.end(target, model::STEP_STATUS_REFUSED,
             "The cluster was changed after the undo was worked out: repeat the undo.");
    return true;
  }
  Result<void> accepted = ground.check(command::operations_of(campaign, target).front(), command::caller_of(campaign));
  if (accepted && campaign.plan().unconfirmed() &&
      reconcile::may_delete(cluster, request_of(campaign, target), ground.fleet.find_tenant(cluster.tenant())))
    accepted =
        fail(ErrorCode::kInvalidArgument, "confirm: this may delete something, which the dry run names", "confirm");
  if (accepted) return false;
  std::string why = accepted.error().detail;
  if (accepted.error().field == "confirm")
    why += "; a campaign is confirmed with the number of its clusters: --confirm NUMBER";
  const bool is_done = accepted.error().rule == "changes_something";
  wave.end(target, is_done ? model::STEP_STATUS_SKIPPED : model::STEP_STATUS_REFUSED, why);
  return true;
}

/// True when it has to wait.
bool note_wait(const Campaign& campaign, const Ground& ground, const Target& target, const state::Cluster& cluster,
               Wave& wave) {
  const auto because = [&](Time until, const auto& why) {
    wave.wait(until, [&] { return "Cluster " + cluster.name() + " waits: " + why(); });
    return true;
  };
  const auto is_long_after = [&](std::int64_t at_us) {
    return ground.now >= from_us(std::max(at_us, campaign.requested_at_us())) + kPatience;
  };
  const model::Request& request = request_of(campaign, target);
  if (const auto closure = wave.timetable().closure(cluster, ground.now, time_for(cluster, request)))
    return because(closure->until, [&] { return closure->why(); });
  // An undo takes the place of the operation that it takes back.
  if (is_busy(cluster) && (request.undoes().empty() || request.undoes() != cluster.active_operation())) {
    const state::Operation* active = ground.fleet.find_operation(cluster.active_operation());
    const std::string stuck = active == nullptr ? "" : command::why_stuck(ground.fleet, cluster, *active, ground.now);
    if (stuck.empty()) return because(ground.now, [] { return "Another operation is in progress."; });
    if (is_long_after(0)) wave.wait_in_vain();
    return because(ground.now, [&] { return "Operation " + active->id() + " is stuck " + stuck + "."; });
  }
  if (is_too_ill(cluster, request)) {
    if (is_long_after(cluster.health_since_at_us())) wave.wait_in_vain();
    return because(ground.now, [] { return "It is red, or does not answer."; });
  }
  if (awaits_samples(campaign, ground, cluster))
    return because(ground.now, [] { return "Its load has not been measured yet."; });
  return false;
}

/// A cluster that needs no change must not keep the campaign open until its window. Some are tried at each look.
void end_needless_waits(const Campaign& campaign, const Ground& ground, Wave& wave) {
  const auto count = static_cast<std::size_t>(campaign.waiting_size());
  const auto first = static_cast<std::size_t>(ground.now.time_since_epoch() / kWaitingLooksEvery) * kEndsAtOnce;
  for (std::size_t i = 0; i < std::min(count, kEndsAtOnce); ++i) {
    const Target& target = campaign.waiting(static_cast<int>((first + i) % count));
    const state::Cluster* cluster = command::cluster_of(ground.fleet, campaign, target.name());
    if (cluster != nullptr && !is_busy(*cluster) && !is_too_ill(*cluster, request_of(campaign, target)))
      end_if_refused(campaign, ground, target, *cluster, wave);
  }
}

void choose_clusters(const Campaign& campaign, const Ground& ground, Wave& wave) {
  Limits limits(campaign.plan().waves());
  for (const model::CampaignStep& step : campaign.steps()) {
    const state::Cluster* cluster = command::cluster_of(ground.fleet, campaign, step.target().name());
    if (cluster == nullptr) continue;
    limits.note_in_wave(*cluster);
    if (state::is_under_way(step)) limits.take(*cluster);
  }
  for (const Target& target : campaign.waiting()) {
    if (!wave.has_room() || !wave.admits(target)) return;
    const state::Cluster* cluster = command::cluster_of(ground.fleet, campaign, target.name());
    if (cluster == nullptr || cluster->phase() == state::CLUSTER_PHASE_DELETING ||
        cluster->has_deleted() != request_of(campaign, target).has_undelete()) {
      wave.end(target, model::STEP_STATUS_SKIPPED, "The cluster was deleted, or undeleted.");
      continue;
    }
    if (!limits.allow(*cluster) || note_wait(campaign, ground, target, *cluster, wave)) continue;
    if (end_if_refused(campaign, ground, target, *cluster, wave)) continue;
    wave.begin(target, {&cluster, 1});
    limits.note_in_wave(*cluster);
    limits.take(*cluster);
  }
}

// ---- Agents ----

event::Event downtime_began(const Campaign& campaign, const Target& target, bool reboots) {
  event::Event event = command::event_of(campaign);
  event::EvacuationBegan& payload = *event.mutable_evacuation_began();
  payload.set_agent_id(target.name());
  payload.set_hostname(target.hostname());
  payload.set_cause(model::EVACUATION_CAUSE_DOWNTIME);
  payload.set_reason(campaign.reason());
  model::AgentDowntime& downtime = *payload.mutable_downtime();
  downtime.set_stage(model::AGENT_STAGE_PREPARING);
  downtime.set_reboot_s(reboots ? campaign.plan().agents().reboot_s() : 0);
  downtime.set_manual_return(campaign.plan().agents().manual_return());
  downtime.set_campaign(campaign.id());
  return event;
}

/// Until when it has to wait; now, if that is not known. Nodes that move do so in their own windows; a reboot needs
/// those of all at once.
std::optional<Time> note_agent_wait(const Campaign& campaign, const Ground& ground, const Target& target,
                                    std::span<const state::Cluster* const> clusters, bool reboots, Wave& wave) {
  const auto because = [&](Time until, const std::string& why) {
    wave.wait(until, [&] { return "Agent " + target.hostname() + " waits: " + why; });
    return until;
  };
  if (state::find_downtime(ground.fleet.head, target.name()) != nullptr)
    return because(ground.now, "It is down for maintenance already.");
  // The fleet's freezes cover a machine without nodes too.
  if (const auto frozen = wave.timetable().closure(state::Cluster::default_instance(), ground.now))
    return because(frozen->until, frozen->why());
  const Duration takes = time_to_vacate(clusters, target.name(), reboots);
  std::optional<state::Closure> first;
  std::size_t closed = 0;
  for (const state::Cluster* cluster : clusters) {
    if (awaits_samples(campaign, ground, *cluster)) return because(ground.now, "Its load has not been measured yet.");
    const auto closure = wave.timetable().closure(*cluster, ground.now, takes);
    if (!closure) continue;
    ++closed;
    if (!first || closure->until < first->until) first = closure;
  }
  if (!first || (!reboots && closed < clusters.size())) return std::nullopt;
  return because(first->until, first->why());
}

void choose_agents(const Campaign& campaign, const Ground& ground, Wave& wave) {
  if (!wave.has_room()) return;
  const Tenancy tenancy = tenancy_of(command::visible_clusters(ground.fleet, {}));
  std::set<std::string_view> changing;  // no cluster has nodes on two agents that are under way
  std::optional<std::string> group;
  for (const model::CampaignStep& step : campaign.steps()) {
    group = step.target().group();
    if (!state::is_under_way(step)) continue;
    for (const model::Vitals& before : step.before()) changing.insert(before.cluster());
    for (const state::Cluster* cluster : clusters_on(tenancy, step.target().name())) changing.insert(cluster->name());
  }
  for (const Target& target : campaign.waiting()) {
    if (!wave.has_room() || !wave.admits(target)) return;
    if (group && target.group() != *group) continue;
    const auto clusters = clusters_on(tenancy, target.name());
    if (std::ranges::any_of(clusters, [&](const state::Cluster* one) { return changing.contains(one->name()); }))
      continue;
    const bool reboots =
        campaign.plan().agents().has_reboot_s() &&
        wave.timetable().share_a_window(clusters, ground.now, time_to_vacate(clusters, target.name(), true));
    if (const auto until = note_agent_wait(campaign, ground, target, clusters, reboots, wave)) {
      if (*until <= ground.now) group = target.group();  // only a closed calendar lets another rack pass
      continue;
    }
    wave.begin(target, clusters).events.push_back(downtime_began(campaign, target, reboots));
    group = target.group();
    for (const state::Cluster* cluster : clusters) changing.insert(cluster->name());
  }
}

}  // namespace

std::string choose_starts(const Campaign& campaign, const Ground& ground, Plan& plan) {
  Wave wave(campaign, ground, plan);
  (campaign.plan().has_agents() ? choose_agents : choose_clusters)(campaign, ground, wave);
  if (!campaign.steps().empty() || !plan.starts.empty() || !plan.events.empty()) return {};
  if (!campaign.plan().has_agents()) end_needless_waits(campaign, ground, wave);
  if (plan.events.empty() && wave.all_wait_in_vain())
    plan.events.emplace_back(command::event_of(campaign)).mutable_campaign_paused()->set_why(wave.why());
  if (wave.first_until() > ground.now) plan.next_check = std::min(wave.first_until(), ground.now + kWaitingLooksEvery);
  return wave.why();
}

}  // namespace esaas::campaigns
