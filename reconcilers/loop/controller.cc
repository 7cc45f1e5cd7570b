// The turn: what is looked at, what is appended, and what is done once it is durable.

#include "reconcilers/loop/controller.h"

#include <algorithm>
#include <exception>
#include <limits>
#include <map>
#include <utility>

#include "core/base/assert.h"
#include "core/commands/operation_holds.h"
#include "core/commands/repositories.h"
#include "core/commands/set_aside.h"
#include "core/events/event.pb.h"
#include "core/model/ids.h"
#include "core/state/security.h"
#include "reconcilers/loop/admission.h"
#include "reconcilers/loop/holds.h"
#include "reconcilers/loop/working_on.h"
#include "reconcilers/nodes/placement/waiting.h"
#include "reconcilers/nodes/volumes/kept.h"
#include "reconcilers/reconcile.h"

namespace esaas::loop {
namespace {

/// How often one cluster is reconciled within one turn before the others have theirs: intents that were just sequenced
/// may make room for the next ones at once.
constexpr int kRoundsPerTurn = 8;
/// Events that may wait for the disk before commands are refused.
constexpr std::size_t kBacklogMax = 32'768;
/// Of the clusters at rest so many are looked at in the turn that looks at all, and the others kRestingPace apart.
constexpr std::int64_t kRestingAtOnce = 256;
constexpr Duration kRestingPace = std::chrono::microseconds{200};

/// Commands wait while a turn runs, so no turn takes all of a large fleet.
void look_at_all(const state::FleetState& state, ClusterSchedule& schedule, Time now) {
  std::int64_t place = -kRestingAtOnce;
  for (const auto& [name, cluster] : state.clusters) {
    if (reconcile::wants_observation(cluster) || reconcile::wants_offers(cluster, now) || ++place <= 0) {
      schedule.mark_dirty(name);
    } else {
      const Time due = now + kRestingPace * place;
      schedule.checks.set(name, std::min(due, schedule.checks.of(name).value_or(due)));
    }
  }
}

/// What an offer has goes to who has waited for it longest; ties go by name, and who waits for nothing comes last.
std::vector<std::string> by_waiting(const state::FleetState& state, const std::set<std::string>& names) {
  std::vector<std::pair<std::int64_t, std::string>> waiting;
  waiting.reserve(names.size());
  for (const std::string& name : names) {
    const state::Cluster* cluster = state.find_cluster(name);
    const auto since = cluster == nullptr ? std::nullopt : reconcile::waits_since_us(*cluster);
    waiting.emplace_back(since.value_or(std::numeric_limits<std::int64_t>::max()), name);
  }
  std::ranges::sort(waiting);
  std::vector<std::string> ordered;
  ordered.reserve(waiting.size());
  for (auto& [since, name] : waiting) ordered.push_back(std::move(name));
  return ordered;
}

}  // namespace

Controller::Controller(ControllerOptions options, state::FleetState state, const store::EventLog& log,
                       store::LogWriter& writer, PublishedState& published, Ports& ports,
                       const MakePlatform& make_platform)
    : options_(std::move(options)),
      versions_(options_.settings.catalogue.versions()),
      secured_(options_.settings.catalogue.secured()),
      kibanas_(options_.settings.kibana.defaults()),
      repository_roots_{.by_version = options_.settings.catalogue.repository_roots()},
      plugins_(options_.settings.catalogue.plugins()),
      ports_(ports),
      journal_(std::move(state), log, writer, published, ports,
               [this](const std::string& cluster, Time now) { changed(cluster, now); }),
      keys_(log, journal_),
      polls_(options_, journal_, schedule_, ports),
      requests_(journal_, schedule_, polls_, repeats_, ports),
      companions_(options_.settings, journal_, schedule_, ports),
      copies_(journal_, schedule_, ports),
      failures_(journal_, ports),
      platform_(make_platform(platform_context(log))),
      effects_(options_, conditions_, journal_, repeats_, requests_, companions_, *platform_, ports),
      digests_(options_.digest_period, conditions_, journal_, ports),
      campaigns_(
          platform_context(log), *platform_, polls_,
          {.decide = [this](const Submission& one, std::size_t before, Time now) { return decide(one, now, before); },
           .changed = [this](const std::string& cluster, Time now) { changed(cluster, now); }}),
      drills_(platform_context(log), polls_, [this](const Submission& one, Time now) { return accept(one, now); }) {}

PlatformContext Controller::platform_context(const store::EventLog& log) {
  return {options_,
          conditions_,
          log,
          journal_,
          schedule_,
          failures_,
          ports_,
          [this](const state::Cluster& cluster, Time now) { return input_of(journal_.state(), cluster, false, now); }};
}

void Controller::start(Time now) {
  const Time before = from_us(state().head.time_at_us());
  event::Event event;
  event.mutable_controller_started()->set_version(options_.version);
  event.mutable_controller_started()->set_term(state().head.leader_term() + 1);
  if (state().head.installation().empty()) event.mutable_controller_started()->set_installation(options_.installation);
  event.mutable_controller_started()->set_task_user(options_.task_user);
  if (options_.safe_defaults && state().seq() == 0) {
    event.mutable_controller_started()->set_safe_defaults(true);
    event.mutable_controller_started()->set_strict_input(true);
  }
  if (!options_.name.empty()) event.mutable_controller_started()->set_controller(options_.name);
  if (!options_.why_it_leads.empty()) event.mutable_controller_started()->set_why(options_.why_it_leads);
  if (options_.clock) *event.mutable_controller_started()->mutable_clock() = *options_.clock;
  journal_.append_fleet(std::move(event), event::ACTOR_KIND_CONTROLLER, now);
  platform_->begin(std::min(before, now), now);
  conditions_.incarnation = model::incarnation_of(options_.incarnation, state().head.installation());
  conditions_.started_at = now;
  repository_roots_.own_folder = command::own_repositories_folder(state().head);
  digests_.begin(now);
  set_aside_hung(now);
  prolong_what_is_kept(now);
  look_at_all(state(), schedule_, now);
  polls_.begin(now);
  campaigns_.look_at_all(now);
  journal_.when_durable([this] {
    if (conditions_.stopped_reason.empty()) platform_->connect();
  });
}

void Controller::set_aside_hung(Time now) {
  for (const std::string& name : options_.hung_clusters) {
    const state::Cluster* cluster = state().find_cluster(name);
    if (cluster == nullptr || command::hang_of(*cluster) != nullptr) continue;
    event::Event event;
    event.mutable_hold_began()->set_rule(std::string(command::kPlanningHung));
    event.mutable_hold_began()->set_why(
        "The controller hung while it planned this cluster, and leaves its nodes as they are. Please report this "
        "fault. "
        "When its cause is gone: esaas cluster resume --planning " +
        name);
    journal_.append(name, {std::move(event)}, event::ACTOR_KIND_CONTROLLER, journal_.cause_of(name), now);
    append_timers(name, {}, now);
  }
}

void Controller::prolong_what_is_kept(Time now) {
  const auto restore = journal_.restore();
  if (!restore) return;
  std::map<std::string, std::vector<event::Event>> changes;
  for (const auto& [name, cluster] : state().clusters) {
    auto events = reconcile::prolonged_after(*restore, cluster, now, options_.settings.keep_for);
    if (!events.empty()) changes.emplace(name, std::move(events));
  }
  for (auto& [name, events] : changes)
    journal_.append(name, std::move(events), event::ACTOR_KIND_CONTROLLER, restore->seq(), now);
}

std::optional<Time> Controller::turn(Time now) {
  campaigns_.settle(now);
  drills_.settle(now);
  if (schedule_.take_all_marked()) look_at_all(state(), schedule_, now);
  for (const std::string& name : schedule_.checks.take_due(now)) schedule_.mark_dirty(name);
  platform_->before_plans(now);
  digests_.settle(now);
  reconcile_dirty(now);
  platform_->after_plans(now);
  polls_.ask_due(now);
  journal_.flush();

  return earliest(
      {schedule_.checks.next(), polls_.next(), digests_.next(), platform_->next(), campaigns_.next(), drills_.next()});
}

void Controller::changed(const std::string& cluster_name, Time now) {
  schedule_.mark_dirty(cluster_name);
  polls_.changed(cluster_name);
  copies_.changed(cluster_name);
  campaigns_.changed(cluster_name, now);
  if (const state::Cluster* cluster = state().find_cluster(cluster_name)) {
    (void)start_queued(*cluster, now);  // a fault shows when the cluster is planned
    return;
  }
  schedule_.forget(cluster_name);
  platform_->forget(cluster_name);
  polls_.forget(cluster_name);
  companions_.forget(cluster_name);
  requests_.forget(cluster_name);
  repeats_.forget_all(cluster_name + "/");
}

Result<bool> Controller::start_queued(const state::Cluster& cluster, Time now) {
  if (cluster.queued_operations().empty() || command::hang_of(cluster) != nullptr) return false;
  std::vector<event::Event> events;
  try {
    const WorkingOn working(ports_, cluster.name());
    const AssertionsThrow contained;
    events = command::start_next_operation(state(), cluster, context_of({}, now));
  } catch (const std::exception& thrown) {
    return fail(ErrorCode::kInternal, thrown.what());
  }
  ESAAS_CHECK(admit_events(state(), cluster.name(), events));
  const bool has_begun = !events.empty();
  for (event::Event& event : events) journal_.sequence(std::move(event), now);
  return has_begun;
}

void Controller::reconcile_dirty(Time now) {
  if (!conditions_.stopped_reason.empty()) return;  // fenced or torn down: nothing may act
  for (const std::string& name : by_waiting(journal_.state(), schedule_.take_dirty())) {
    int round = 0;
    while (round < kRoundsPerTurn && reconcile_once(name, now)) ++round;
    if (round == kRoundsPerTurn) schedule_.checks.set(name, now);  // go on in the next turn
  }
}

reconcile::Input Controller::input_of(const state::FleetState& state, const state::Cluster& cluster, bool with_offers,
                                      Time now) const {
  const Capacity capacity = platform_->capacity_for(cluster);
  const reconcile::OfferSet* offers = with_offers ? platform_->offers_for(cluster) : nullptr;
  reconcile::Readiness ready;
  if (with_offers) platform_->add_readiness(cluster, ready);
  return {.cluster = cluster,
          .operation = state.find_operation(cluster.active_operation()),
          .side_operations = state::side_operations_of(state, cluster),
          .tenant = state.find_tenant(cluster.tenant()),
          .fleet = &journal_.state(),
          .observation = polls_.newest(cluster.name()),
          .proxies = companions_.of(cluster.name()),
          .offers = offers == nullptr ? no_offers_ : *offers,
          .ledger = capacity.ledger,
          .setting_answers = requests_.answers_of(cluster.name()),
          .settings = options_.settings,
          .now = now,
          .next_seq = state.seq() + 1,
          .incarnation = conditions_.incarnation,
          .started_at = conditions_.started_at,
          .role_refusal = capacity.refusal,
          .claims = capacity.claims,
          .fleet_proxies = &companions_.all(),
          .copy = copies_.report_of(cluster.name()),
          .lacks_keys = cluster.spec().security() && !ports_.has_keys(state::keys_of(cluster)),
          .platform_problem = capacity.problem,
          .ready = std::move(ready)};
}

reconcile::Plan Controller::plan_of(const reconcile::Input& input) const {
  const WorkingOn working(ports_, input.cluster.name());
  reconcile::Plan plan = reconcile::reconcile_guarded(input, options_.planner);
  for (const reconcile::Action& action : plan.actions) {
    if (const auto admitted = admit_events(state(), input.cluster.name(), action.events); !admitted)
      return reconcile::set_aside(action.name + ": " + admitted.error().detail, input.now);
  }
  return plan;
}

bool Controller::reconcile_once(const std::string& name, Time now) {
  const state::Cluster* cluster = journal_.state().find_cluster(name);
  if (cluster == nullptr || journal_.backlog() > kBacklogMax) return false;
  drills_.notice(*cluster, now);
  // A wait may have become too long since the last event.
  const Result<bool> has_begun = start_queued(*cluster, now);
  if (has_begun.value_or(false)) return true;
  const reconcile::Input input = input_of(state(), *cluster, reconcile::wants_offers(*cluster, now), now);
  const reconcile::Plan plan = has_begun ? plan_of(input) : reconcile::set_aside(has_begun.error().detail, now);
  append_actions(name, plan, now);
  if (plan.next_check) {
    schedule_.checks.set(name, std::max(*plan.next_check, now + std::chrono::milliseconds{1}));
  } else {
    schedule_.checks.clear(name);
  }
  if (!plan.actions.empty()) return true;
  append_holds(name, plan, now);
  for (const event::Event& repeat : plan.repeats) effects_.repeat(name, repeat, now);
  if (plan.copy) copies_.order(name, *plan.copy, now);
  platform_->planned(name, input.offers, now);
  polls_.plan(name, now);
  return false;
}

void Controller::append_actions(const std::string& name, const reconcile::Plan& plan, Time now) {
  for (const reconcile::Action& action : plan.actions) {
    Platform::Effect effect = platform_->prepare(name, action.events);
    std::vector<event::Event> intents = action.events;
    std::uint64_t seq = journal_.next_seq();
    for (event::Event& intent : intents) intent.set_seq(seq++);
    journal_.append(name, action.events, event::ACTOR_KIND_CONTROLLER, journal_.cause_of(name), now);
    effects_.when_durable(name, std::move(intents), std::move(effect));
  }
}

void Controller::append_holds(const std::string& name, const reconcile::Plan& plan, Time now) {
  const state::Cluster* cluster = journal_.state().find_cluster(name);
  if (cluster == nullptr) return;
  auto changes = hold_changes(*cluster, plan.holds);
  const bool has_changes = !changes.empty();
  if (has_changes)
    journal_.append(name, std::move(changes), event::ACTOR_KIND_CONTROLLER, journal_.cause_of(name), now);
  if (append_timers(name, plan.timers, now) || has_changes) schedule_.unmark(name);  // the plan would be the same
}

bool Controller::append_timers(const std::string& name, state::TimerSet wanted, Time now) {
  const state::Cluster& cluster = *state().find_cluster(name);
  wanted.merge(command::timers_of_blocked_operations(state(), cluster));
  auto change = state::timer_changes(cluster, wanted);
  if (!change) return false;
  journal_.append(name, {std::move(*change)}, event::ACTOR_KIND_CONTROLLER, journal_.cause_of(name), now);
  return true;
}

}  // namespace esaas::loop
