#include "reconcilers/loop/parts/cluster_polls.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <exception>
#include <utility>
#include <variant>

#include "core/base/assert.h"
#include "core/base/backoff.h"
#include "core/commands/define_cluster.h"
#include "core/commands/set_aside.h"
#include "core/definition/outcome.h"
#include "core/events/event.pb.h"
#include "core/model/address.h"
#include "core/model/capabilities.h"
#include "core/model/engine.h"
#include "core/model/health.h"
#include "core/model/remote_cluster.h"
#include "core/state/contents.h"
#include "core/state/following.h"
#include "core/state/kept.h"
#include "core/state/launch_inputs.h"
#include "core/state/outside.h"
#include "core/state/security.h"
#include "reconcilers/before7/first_commit.h"
#include "reconcilers/before7/recovery_guard.h"
#include "reconcilers/before7/translog_sync.h"
#include "reconcilers/before7/write_stop.h"
#include "reconcilers/clusters/policies/policies.h"
#include "reconcilers/loop/admission.h"
#include "reconcilers/loop/working_on.h"
#include "reconcilers/plan/facts/shard_limits.h"
#include "reconcilers/plan/facts/transfers.h"
#include "reconcilers/plan/requests/owners_settings.h"
#include "reconcilers/plan/requests/questions.h"
#include "reconcilers/reconcile.h"

namespace esaas::loop {
namespace {

/// A starting cluster is silent for a while; only then do polls that nobody answers, or that bring nothing, become
/// rarer. A long drain may go on for hours, and a cluster may be held for days.
constexpr std::uint32_t kPatientPolls = 180;
/// Each poll that is on its way makes the pauses of all longer by this much: a fleet that has lost a rack is asked by
/// its thousands, and the controller has other things to do.
constexpr Duration kPauseEach = std::chrono::milliseconds{5};
/// Clusters at rest are asked at this pace, as long as that keeps their observations fresh.
constexpr Duration kIdlePace = std::chrono::milliseconds{1};
/// A first poll reads the whole routing table and costs several idle ones. At the idle pace, those of a large fleet
/// would delay the reconciliation of its tasks.
constexpr int kCostOfFirstPoll = 4;
/// At a start. The others follow one by one: all at once would need more sockets than a process has.
constexpr std::int64_t kAskedAtOnce = 128;
/// To an answer that changed something: what is asked after it shows that, and a step waits to see it.
constexpr Duration kMoment = std::chrono::milliseconds{1};
/// Between two questions of reconcile::ask_for_upkeep.
constexpr Duration kUpkeepAtRest = std::chrono::seconds{30};
constexpr Duration kUpkeepDuringRun = std::chrono::seconds{5};
constexpr Duration kUpkeepAfterChange = std::chrono::seconds{1};
/// Progress costs statistics of every shard. Shorter work is not measured at all.
constexpr Duration kProgressEvery = std::chrono::seconds{15};
/// A check of a scale-in reads all shards, and a refusal fills no queue. This is more than a cluster's queue takes.
constexpr std::uint32_t kChecksAtOnceMax = 40;

bool is_companion(const state::Cluster& cluster, const state::Node& node) {
  const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
  return group != nullptr && state::is_companion(*group);
}

/// What an answer may have changed since the question was sent.
void forget_settings(reconcile::Observation& observation) {
  observation.excluded_nodes.reset();
  observation.minimum_master_nodes.reset();
  observation.allocation_enable.reset();
  observation.voting_exclusions.reset();
  observation.persistent_settings.reset();
  observation.transient_settings.reset();
}

/// In the place of when a poll began. By the time of its answer, the name may be another tenant's cluster's.
constexpr Time kOfADeletedCluster = Time::min();

/// With no node left to ask, its last health would stand for ever.
bool has_health_to_forget(const state::Cluster& cluster) {
  return cluster.phase() == state::CLUSTER_PHASE_RUNNING && !state::is_released(cluster) &&
         model::is_known(cluster.health());
}

bool is_in_a_wave(const state::Fleet& head, const std::string& cluster) {
  for (const model::Campaign& campaign : head.campaigns()) {
    for (const model::CampaignStep& step : campaign.steps()) {
      if (std::ranges::count(step.before(), cluster, &model::Vitals::cluster) != 0) return true;
    }
  }
  return false;
}

/// An open operation adds a group that may take the shards of the one that the request shrinks.
bool adds_data_group(const state::FleetState& state, const state::Cluster& cluster, const model::Request& request) {
  return std::ranges::any_of(definition::open_operations_of(cluster), [&](const std::string& id) {
    const state::Operation* open = state.find_operation(id);
    return open != nullptr && state::holds_data(open->request().scale().add()) &&
           open->request().scale().group() != request.scale().group();
  });
}

}  // namespace

ClusterAddress address_of(const state::Cluster& cluster) {
  ClusterAddress address{.cluster = cluster.name(), .version = state::oldest_version(cluster), .nodes = {}};
  const bool needs_master = can::kAnswerLocally.contains(cluster.spec().version());
  for (const bool joined : {true, false}) {  // members are likeliest to answer
    for (const state::Node& node : cluster.nodes()) {
      if (node.task().state() != model::TASK_STATE_RUNNING || node.task().joined() != joined) continue;
      if (is_companion(cluster, node) || state::may_be_another_cluster(cluster, node)) continue;
      if (address.nodes.empty() && state::runs_secured(cluster, node)) address.keys = state::keys_of(cluster);
      address.nodes.emplace_back(model::address_of(node.place()), node.place().http_port());
      if (needs_master) address.names.push_back(node.name());
    }
  }
  if (!cluster.has_outside()) return address;
  address.origin = cluster.outside().origin();
  // Its owner may replace every node that is known.
  const auto url = model::parse_remote_url(address.origin.url());
  if (url && cluster.spec().outside() && cluster.phase() == state::CLUSTER_PHASE_RUNNING && address.names.empty()) {
    address.nodes.emplace_back(url->peer.host, url->peer.port);
    if (cluster.spec().security()) address.keys = state::keys_of(cluster);
  }
  return address;
}

const reconcile::Observation* ClusterPolls::newest(const std::string& cluster) const {
  const auto found = observations_.find(cluster);
  return found == observations_.end() ? nullptr : &found->second;
}

void ClusterPolls::ask_at_once(const std::string& cluster, Time now) {
  if (!under_way_.contains(cluster)) due_.set(cluster, now);
}

bool ClusterPolls::awaits(const state::Cluster& cluster, Time since, Time now) {
  if (command::hang_of(cluster) != nullptr || address_of(cluster).nodes.empty()) return false;
  const reconcile::Observation* seen = newest(cluster.name());
  if (seen != nullptr && seen->observed_at >= since && model::is_known(seen->health)) return false;
  ask_at_once(cluster.name(), now);
  return true;
}

void ClusterPolls::begin(Time now) {
  std::int64_t place = -kAskedAtOnce;
  const auto& clusters = journal_.state().clusters;
  const Duration even = idle_interval() / (std::ssize(clusters) + 1);
  Time at = now;
  for (const bool is_busy : {true, false}) {
    Duration pace = std::min(kIdlePace, even);
    if (!is_busy) pace = options_.poll_at_rest ? even : kCostOfFirstPoll * pace;
    for (const auto& [name, cluster] : clusters) {
      if (reconcile::wants_observation(cluster) != is_busy) continue;
      if (++place > 0) at += pace;
      due_.set(name, at);
    }
  }
}

Duration ClusterPolls::idle_interval() const {
  if (options_.poll_at_rest) return *options_.poll_at_rest;
  const Duration paced = kIdlePace * std::ssize(journal_.state().clusters);
  return std::max(options_.poll_idle, std::min(paced, options_.settings.observation_age_max * 2 / 3));
}

void ClusterPolls::plan(const std::string& name, Time now) {
  const state::Cluster* cluster = journal_.state().find_cluster(name);
  if (cluster == nullptr || under_way_.contains(name) || command::hang_of(*cluster) != nullptr) return;
  if (address_of(*cluster).nodes.empty() && !has_health_to_forget(*cluster)) {
    due_.clear(name);
    return;
  }
  Time wanted = now + interval_of(*cluster);
  if (const auto due = upkeep_due(*cluster); due && model::is_known(cluster->health()))
    wanted = std::min(wanted, std::max(*due, now + options_.poll_fast));
  const auto planned = due_.of(name);
  if (!planned || wanted < *planned) due_.set(name, wanted);
}

std::optional<Time> ClusterPolls::upkeep_due(const state::Cluster& cluster) const {
  if (!reconcile::needs_upkeep(cluster)) return std::nullopt;
  const auto last = upkeep_.find(cluster.name());
  if (last == upkeep_.end()) return Time{};
  const auto answered = answered_at_.find(cluster.name());
  const bool has_changed = last->second.is_open || last->second.revision != cluster.revision() ||
                           (answered != answered_at_.end() && answered->second >= last->second.asked_at);
  const bool has_run = std::ranges::any_of(cluster.policy_runs(), [](const state::PolicyRun& run) {
    return !run.finished() && (run.policy() == state::kLifecycleMerge || run.policy() == state::kLifecycleSnapshot);
  });
  return last->second.asked_at + (has_changed ? kUpkeepAfterChange : has_run ? kUpkeepDuringRun : kUpkeepAtRest);
}

bool ClusterPolls::is_overtaken(const std::string& cluster, const reconcile::Observation& observation) const {
  const auto answered_at = answered_at_.find(cluster);
  return answered_at != answered_at_.end() && observation.observed_at <= answered_at->second;
}

Duration ClusterPolls::interval_of(const state::Cluster& cluster) const {
  if (!reconcile::wants_observation(cluster)) {
    const bool is_watched = options_.poll_at_rest && is_in_a_wave(journal_.state().head, cluster.name());
    return is_watched ? std::min(idle_interval(), options_.poll_idle) : idle_interval();
  }
  const auto newest = observations_.find(cluster.name());
  if (newest != observations_.end() && is_overtaken(cluster.name(), newest->second)) return kMoment;
  const auto beyond_patience = [&](const std::map<std::string, std::uint32_t>& polls) {
    const auto found = polls.find(cluster.name());
    return found == polls.end() || found->second <= kPatientPolls ? 0U : found->second - kPatientPolls;
  };
  const Duration silent = doubled(options_.poll_fast, beyond_patience(silent_), 1024 * options_.poll_fast);
  const Duration unchanged = options_.poll_fast * (1 + beyond_patience(unchanged_));
  const Duration crowded = kPauseEach * static_cast<std::int64_t>(under_way_.size());
  const auto took = took_.find(cluster.name());
  const Duration restful = took == took_.end() ? Duration{} : 2 * took->second;
  return std::min(std::max({silent, unchanged, restful, crowded}), options_.poll_idle);
}

void ClusterPolls::ask_due(Time now) {
  for (std::string& name : due_.take_due(now)) {
    const state::Cluster* cluster = journal_.state().find_cluster(name);
    if (cluster == nullptr || !under_way_.try_emplace(name, now).second) continue;
    (reconcile::wants_observation(*cluster) ? busy_ : resting_).add(cluster->tenant(), std::move(name));
  }
  for (PollLane* lane : {&busy_, &resting_}) {
    while (const auto name = lane->take()) {
      if (!ask(*name, now)) lane->finish(*name);
    }
  }
}

bool ClusterPolls::ask(const std::string& name, Time now) {
  under_way_.erase(name);
  const state::Cluster* cluster = journal_.state().find_cluster(name);
  if (cluster == nullptr) return false;
  ClusterAddress address = address_of(*cluster);
  if (address.nodes.empty()) {
    reconcile::Observation silence;
    silence.observed_at = now;
    silence.health.set_status(model::HEALTH_STATUS_UNKNOWN);
    if (has_health_to_forget(*cluster)) answered(name, std::move(silence), now);
    return false;
  }
  under_way_.insert_or_assign(name, now);
  auto operations = state::side_operations_of(journal_.state(), *cluster);
  if (const auto* active = journal_.state().find_operation(cluster->active_operation())) operations.push_back(active);
  const auto known = observations_.find(name);
  const auto repositories = known == observations_.end() ? std::vector<std::string>{} : known->second.repositories;
  reconcile::Questions questions = reconcile::questions_for(*cluster, operations, now, repositories);
  if (const auto due = upkeep_due(*cluster); due && *due <= now) {
    reconcile::ask_for_upkeep(*cluster, questions);
    upkeep_.insert_or_assign(name, Upkeep{now, cluster->revision()});
  }
  ask_for_progress(*cluster, questions, now);
  ports_.elasticsearch_observe(std::move(address), std::move(questions));
  return true;
}

void ClusterPolls::ask_for_progress(const state::Cluster& cluster, reconcile::Questions& questions, Time now) {
  const reconcile::Observation* seen = newest(cluster.name());
  if (seen == nullptr || !reconcile::has_transfers(cluster, *seen)) {
    progress_due_.erase(cluster.name());
  } else if (progress_due_.try_emplace(cluster.name(), now + kProgressEvery).first->second <= now) {
    reconcile::ask_for_progress(cluster, *seen, questions);
  }
}

void ClusterPolls::note_pace(const state::Cluster& cluster, reconcile::Observation& observation, Duration took,
                             Time now) {
  const std::string& name = cluster.name();
  took_.insert_or_assign(name, took);
  AnswerTimes& times = answer_times_[name];
  if (model::is_known(observation.health)) {
    times.add(took);
  } else if (model::is_known(cluster.health()) && !observation.why_unknown.empty()) {
    ports_.note(rule::kElasticsearchDoesNotAnswer, {{"cluster", name}, {"why", observation.why_unknown}});
  }
  // View::with_slowness triples it.
  observation.answer_time = times.usual() + observation.slow_questions_took / 3;
  const reconcile::Questions& asked = observation.asked;
  // Questions with a pace of their own are repeated until a slow answer is there.
  const auto progress = progress_due_.find(name);
  if (progress != progress_due_.end() && progress->second <= now - took &&
      (asked.recoveries || asked.snapshot_progress || !observation.has_open_questions))
    progress->second = now + kProgressEvery;
  const auto upkeep = upkeep_.find(name);
  if (upkeep != upkeep_.end() && upkeep->second.asked_at == now - took)
    upkeep->second.is_open = observation.has_open_questions && asked.uses_in.empty();
}

/// An answer that cannot be read, or that the log cannot take, counts as silence (law 10).
std::pair<std::vector<event::Event>, bool> ClusterPolls::read(const state::Cluster& cluster,
                                                              reconcile::Observation& observation, Time now) {
  const WorkingOn working(ports_, cluster.name());
  std::string why;
  try {
    const AssertionsThrow contained;
    auto facts = reconcile::observe(cluster, observation, now);
    const auto admitted = admit_events(journal_.state(), cluster.name(), facts);
    if (admitted)
      return {std::move(facts), reconcile::shows_guard(observation) || reconcile::shows_write_stop(observation) ||
                                    reconcile::shows_synced_translogs(observation) ||
                                    reconcile::shows_block_until_committed(observation) ||
                                    reconcile::shows_remains(cluster, observation)};
    why = admitted.error().detail;
  } catch (const std::exception& thrown) {
    why = thrown.what();
  }
  ports_.note("elasticsearch_answer_not_taken", {{"cluster", cluster.name()}, {"why", std::move(why)}});
  reconcile::Observation silence;
  silence.observed_at = observation.observed_at;
  silence.health.set_status(model::HEALTH_STATUS_UNKNOWN);
  observation = std::move(silence);
  return {reconcile::observe(cluster, observation, now), false};
}

void ClusterPolls::answered(const std::string& cluster_name, reconcile::Observation observation, Time now) {
  const auto asked = under_way_.extract(cluster_name);
  for (PollLane* lane : {&busy_, &resting_}) lane->finish(cluster_name);
  const state::Cluster* cluster = journal_.state().find_cluster(cluster_name);
  if (cluster == nullptr || command::hang_of(*cluster) != nullptr) return;
  if (!asked.empty() && asked.mapped() == kOfADeletedCluster) return plan(cluster_name, now);
  if (!asked.empty()) note_pace(*cluster, observation, now - asked.mapped(), now);
  std::uint32_t& silent = silent_[cluster_name];
  silent = observation.health.status() == model::HEALTH_STATUS_UNKNOWN ? silent + 1 : 0;
  ++unchanged_[cluster_name];  // until something is appended, below or in a turn
  if (is_overtaken(cluster_name, observation)) forget_settings(observation);
  auto [facts, shows_ours] = read(*cluster, observation, now);
  observations_.insert_or_assign(cluster_name, std::move(observation));
  journal_.append(cluster_name, std::move(facts), event::ACTOR_KIND_ELASTICSEARCH, journal_.cause_of(cluster_name),
                  now);
  cluster = journal_.state().find_cluster(cluster_name);
  if (cluster == nullptr) return;
  const bool matters = shows_ours || cluster->has_outside() || !cluster->holds().empty() ||
                       reconcile::wants_observation(*cluster) ||
                       reconcile::has_policies(*cluster, journal_.state().find_tenant(cluster->tenant()));
  if (matters) schedule_.mark_dirty(cluster_name);
  plan(cluster_name, now);
}

Result<void> ClusterPolls::check(const command::Command& command, Time now) {
  if (const auto* define = std::get_if<command::DefineCluster>(&command)) {
    for (std::size_t at = 0; at < define->steps.size(); ++at) {
      const auto* step = std::get_if<command::SubmitOperation>(&define->steps[at]);
      // The shards may go to nodes that are not there yet. The rules of the drain decide then.
      if (step != nullptr && state::holds_data(step->request.scale().add())) break;
      Result<void> checked = step == nullptr ? Result<void>() : check(*step, now);
      if (!checked) return std::unexpected(command::of_step(std::move(checked).error(), at));
    }
  }
  const auto* asked = std::get_if<command::SubmitOperation>(&command);
  if (asked == nullptr || (!asked->request.has_scale() && !asked->request.has_resize())) return {};
  const state::Cluster* cluster = journal_.state().find_cluster(asked->cluster);
  const auto seen = observations_.find(asked->cluster);
  if (cluster == nullptr || seen == observations_.end()) return {};
  if (std::exchange(checked_at_, now) != now) checks_.clear();
  if (++checks_[asked->cluster] > kChecksAtOnceMax) {
    return fail(
        ErrorCode::kResourceExhausted,
        fmt::format("a batch may scale or resize cluster {} at most {} times", asked->cluster, kChecksAtOnceMax), "",
        "scale_checks_max");
  }
  auto refusal = reconcile::refuse_scale_in(*cluster, asked->request, seen->second);
  if (!refusal || adds_data_group(journal_.state(), *cluster, asked->request)) return {};
  // An idle cluster is looked at now and then: whoever has mended it is not refused a second time.
  const auto age = std::chrono::ceil<std::chrono::seconds>(now - seen->second.observed_at);
  ask_at_once(asked->cluster, now);
  if (age.count() > 0)
    refusal->why += fmt::format(" (As of {} s ago; Elasticsearch is being asked again.)", age.count());
  return fail(ErrorCode::kConflict, std::move(refusal->why), "count", "room_for_shards");
}

/// What the newest observation says of the settings is older than the answer that just came.
void ClusterPolls::forget_settings_of(const std::string& cluster_name, Time now) {
  answered_at_.insert_or_assign(cluster_name, now);
  const auto observation = observations_.find(cluster_name);
  if (observation == observations_.end()) return;
  forget_settings(observation->second);
}

void ClusterPolls::forget(const std::string& cluster) {
  if (const auto asked = under_way_.find(cluster); asked != under_way_.end()) asked->second = kOfADeletedCluster;
  observations_.erase(cluster);
  answered_at_.erase(cluster);
  due_.clear(cluster);
  took_.erase(cluster);
  answer_times_.erase(cluster);
  progress_due_.erase(cluster);
  upkeep_.erase(cluster);
  silent_.erase(cluster);
  unchanged_.erase(cluster);
}

}  // namespace esaas::loop
