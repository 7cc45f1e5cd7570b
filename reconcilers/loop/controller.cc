// The turn: what is looked at, what is appended, and what is done once it is durable.

#include "reconcilers/loop/controller.h"

#include <algorithm>
#include <exception>
#include <limits>
#include <map>
#include <utility>

#include "core/base/assert.h"
#include "core/commands/repositories.h"
#include "core/commands/set_aside.h"
#include "core/events/event.pb.h"
#include "core/model/ids.h"
#include "core/state/security.h"
#include "reconcilers/loop/admission.h"
#include "reconcilers/loop/holds.h"
#include "reconcilers/loop/working_on.h"
#include "reconcilers/placement/waiting.h"
#include "reconcilers/reconcile.h"
#include "reconcilers/reservations/kept.h"

namespace esaas::loop {
namespace {

namespace wire = mesos::wire;

/// How often one cluster is reconciled within one turn before the others have theirs: intents that were just sequenced
/// may make room for the next ones at once.
constexpr int kRoundsPerTurn = 8;
/// Events that may wait for the disk before commands are refused.
constexpr std::size_t kBacklogMax = 32'768;
/// After a subscription: by then the master has the roles, and agents that came back with it.
constexpr Duration kFirstLedger = std::chrono::seconds{10};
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

const std::string* offer_id_of(const event::Event& event) {
  if (event.has_place_intended()) return &event.place_intended().offer_id();
  if (event.has_task_launch_intended()) return &event.task_launch_intended().offer_id();
  if (event.has_rehearsal_intended()) return &event.rehearsal_intended().launch().offer_id();
  if (event.has_place_release_intended()) return &event.place_release_intended().offer_id();
  if (event.has_place_growth_intended()) return &event.place_growth_intended().offer_id();
  if (event.has_volume_growth_intended()) return &event.volume_growth_intended().offer_id();
  if (event.has_place_growth_release_intended()) return &event.place_growth_release_intended().offer_id();
  return nullptr;
}

}  // namespace

Controller::Controller(ControllerOptions options, state::FleetState state, const store::EventLog& log,
                       store::LogWriter& writer, PublishedState& published, Ports& ports)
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
      offers_(options_, conditions_, journal_, schedule_, ports),
      polls_(options_, journal_, schedule_, ports),
      requests_(journal_, schedule_, polls_, repeats_, ports),
      companions_(options_.settings, journal_, schedule_, ports),
      copies_(journal_, schedule_, ports),
      effects_(options_, conditions_, journal_, repeats_, requests_, companions_, ports),
      evacuations_(options_, journal_, schedule_, ports,
                   [this](const state::Cluster& cluster, Time now) {
                     return input_of(journal_.state(), cluster, offers_.pool().none(), now);
                   }),
      places_(options_, conditions_, log, journal_, effects_),
      audit_(options_, conditions_, journal_, schedule_, offers_, places_, evacuations_, ports),
      failures_(journal_, ports),
      questions_(options_, conditions_, journal_, ports),
      tasks_(options_, conditions_, journal_, questions_, failures_, ports),
      operations_(journal_, questions_, places_, ports),
      quotas_(options_, conditions_, journal_, ports),
      digests_(options_.digest_period, conditions_, journal_, ports) {}

void Controller::start(Time now) {
  const Time before = from_us(state().head.time_at_us());
  event::Event event;
  event.mutable_controller_started()->set_version(options_.version);
  event.mutable_controller_started()->set_term(state().head.leader_term() + 1);
  if (state().head.installation().empty()) event.mutable_controller_started()->set_installation(options_.installation);
  event.mutable_controller_started()->set_task_user(options_.task_user);
  if (options_.safe_defaults && state().seq() == 0) event.mutable_controller_started()->set_safe_defaults(true);
  if (!options_.name.empty()) event.mutable_controller_started()->set_controller(options_.name);
  if (!options_.why_it_leads.empty()) event.mutable_controller_started()->set_why(options_.why_it_leads);
  if (options_.clock) *event.mutable_controller_started()->mutable_clock() = *options_.clock;
  journal_.append_fleet(std::move(event), event::ACTOR_KIND_CONTROLLER, now);
  tasks_.begin(std::min(before, now), now);
  conditions_.incarnation = model::incarnation_of(options_.incarnation, state().head.installation());
  conditions_.started_at = now;
  repository_roots_.own_folder = command::own_repositories_folder(state().head);
  conditions_.stopped_reason = state().head.framework_stopped();
  digests_.begin(now);
  set_aside_hung(now);
  prolong_what_is_kept(now);
  look_at_all(state(), schedule_, now);
  polls_.begin(now);
  journal_.when_durable([this] {
    if (!conditions_.stopped_reason.empty()) return;
    // One that is named becomes the log's only when a master has answered to it: it may be mistyped.
    const std::string& known = state().head.framework_id();
    ports_.mesos_start(known.empty() ? options_.framework_id : known, offers_.roles());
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
        "When its cause is gone: esaas cluster reinstate " +
        name);
    journal_.append(name, {std::move(event)}, event::ACTOR_KIND_CONTROLLER, journal_.cause_of(name), now);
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
  if (schedule_.take_all_marked()) look_at_all(state(), schedule_, now);
  for (const std::string& name : schedule_.checks.take_due(now)) schedule_.mark_dirty(name);
  questions_.settle(now);
  audit_.settle(now);
  digests_.settle(now);
  reconcile_dirty(now);
  offers_.settle(now);
  quotas_.settle(now);
  polls_.ask_due(now);
  journal_.flush();

  std::optional<Time> next = schedule_.checks.next();
  for (const auto& other :
       {polls_.next(), digests_.next(), audit_.next(), offers_.next(), quotas_.next(), questions_.next()}) {
    if (other && (!next || *other < *next)) next = other;
  }
  return next;
}

// ---- Mesos ----

void Controller::mesos_subscribed(const wire::scheduler::Event::Subscribed& event, bool confirmation_needed, Time now) {
  conditions_.connected = true;
  conditions_.master_domain = event.master_info().domain();
  conditions_.books_due = now + std::min(options_.ledger_period, kFirstLedger);
  quotas_.subscribed(now);
  offers_.subscribed();
  if (journal_.state().head.framework_id() != event.framework_id().value()) {
    event::Event registered;
    registered.mutable_framework_registered()->set_framework_id(event.framework_id().value());
    journal_.append_fleet(std::move(registered), event::ACTOR_KIND_MESOS, now);
  }
  journal_.when_durable([this, confirmation_needed, now] {
    if (confirmation_needed) ports_.mesos_confirm_framework_id();
    // Not yet: intents in this same part are about to be sent. Asked about before their ACCEPT, the master would say
    // that it does not know them, and a task that is taken for gone and then launched would run beside its successor.
    conditions_.asks_for_tasks = true;
    offers_.revive_all(now);
  });
  look_at_all(state(), schedule_, now);
}

void Controller::mesos_disconnected() {
  conditions_.connected = false;
  conditions_.asks_for_tasks = false;
  conditions_.books_due.reset();
  evacuations_.disconnected();
  audit_.disconnected();
  operations_.disconnected();
  quotas_.disconnected();
  offers_.disconnected();
  questions_.disconnected();
}

void Controller::mesos_stopped(bool for_good, const std::string& why, Time now) {
  mesos_disconnected();
  conditions_.stopped_reason = why;
  ports_.note("framework_stopped", {{"why", why}});
  // A framework that was to be taken over is none of this log's yet: the next start may name another.
  if (!for_good || journal_.state().head.framework_id().empty()) return;
  event::Event event;
  event.mutable_framework_stopped()->set_reason(why);
  journal_.append_fleet(std::move(event), event::ACTOR_KIND_MESOS, now);
}

void Controller::mesos_event(const wire::scheduler::Event& event, Time now) {
  switch (event.type()) {
    case wire::scheduler::Event::OFFERS: take_offers(event.offers(), now); break;
    case wire::scheduler::Event::INVERSE_OFFERS: evacuations_.answer(event.inverse_offers(), now); break;
    case wire::scheduler::Event::RESCIND: offers_.take(event.rescind().offer_id().value()); break;
    case wire::scheduler::Event::UPDATE: tasks_.take(event.update().status(), now); break;
    case wire::scheduler::Event::UPDATE_OPERATION_STATUS:
      operations_.take(event.update_operation_status().status(), now);
      break;
    case wire::scheduler::Event::FAILURE:
      // Not reliable and not ordered: the statuses of the agent's tasks tell what happened.
      ports_.note("mesos_failure", {{"agent", event.failure().agent_id().value()}});
      break;
    default: break;
  }
}

void Controller::take_offers(const wire::scheduler::Event::Offers& offers, Time now) {
  for (const auto& wire_offer : offers.offers()) {
    PooledOffer offer{.view = to_view(wire_offer, options_.principal, conditions_.master_domain), .wire = wire_offer};
    take_address(offer.view, options_.address_attribute);
    offers_.note_static_reservations(wire_offer.resources(), now);
    evacuations_.note(offer.view, now);
    places_.follow(offer, now);
    places_.adopt_all(offer, now);
    if (!places_.release_orphans(offer, now)) offers_.add(std::move(offer));
  }
  offers_.show(now);
}

// ---- Clusters ----

void Controller::changed(const std::string& cluster_name, Time now) {
  schedule_.mark_dirty(cluster_name);
  polls_.changed(cluster_name);
  copies_.changed(cluster_name);
  if (const state::Cluster* cluster = state().find_cluster(cluster_name)) {
    (void)start_queued(*cluster, now);  // a fault shows when the cluster is planned
    return;
  }
  schedule_.forget(cluster_name);
  offers_.forget(cluster_name);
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

reconcile::Input Controller::input_of(const state::FleetState& state, const state::Cluster& cluster,
                                      const reconcile::OfferSet& offers, Time now) const {
  return {.cluster = cluster,
          .operation = state.find_operation(cluster.active_operation()),
          .side_operations = state::side_operations_of(state, cluster),
          .tenant = state.find_tenant(cluster.tenant()),
          .fleet = &journal_.state(),
          .observation = polls_.newest(cluster.name()),
          .proxies = companions_.of(cluster.name()),
          .offers = offers,
          .ledger = audit_.lines_of(cluster.name()),
          .setting_answers = requests_.answers_of(cluster.name()),
          .settings = options_.settings,
          .now = now,
          .next_seq = state.seq() + 1,
          .incarnation = conditions_.incarnation,
          .started_at = conditions_.started_at,
          .role_refusal = offers_.refusal_of(model::role_of_tenant(cluster.tenant())),
          .claims = &offers_.claims(),
          .fleet_proxies = &companions_.all(),
          .copy = copies_.report_of(cluster.name()),
          .lacks_keys = cluster.spec().security() && !ports_.has_keys(state::keys_of(cluster))};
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
  // A wait may have become too long since the last event.
  const Result<bool> has_begun = start_queued(*cluster, now);
  if (has_begun.value_or(false)) return true;
  const std::string role = model::role_of_tenant(cluster->tenant());
  const bool wants = conditions_.connected && reconcile::wants_offers(*cluster, now);
  const reconcile::OfferSet& offers = wants ? offers_.pool().of_role(role) : offers_.pool().none();
  const reconcile::Plan plan = has_begun ? plan_of(input_of(state(), *cluster, offers, now))
                                         : reconcile::set_aside(has_begun.error().detail, now);
  append_actions(name, plan, now);
  if (plan.next_check) {
    schedule_.checks.set(name, std::max(*plan.next_check, now + std::chrono::milliseconds{1}));
  } else {
    schedule_.checks.clear(name);
  }
  if (!plan.actions.empty()) return true;
  append_holds(name, plan, now);
  for (const event::Event& repeat : plan.repeats) effects_.repeat(name, repeat, now);
  audit_.note_holds(name, now);
  if (plan.copy) copies_.order(name, *plan.copy, now);
  offers_.note_want(name, role, offers, now);
  polls_.plan(name, now);
  return false;
}

void Controller::append_actions(const std::string& name, const reconcile::Plan& plan, Time now) {
  for (const reconcile::Action& action : plan.actions) {
    std::optional<PooledOffer> offer;
    for (const event::Event& event : action.events) {
      const std::string* id = offer_id_of(event);
      if (id != nullptr && !id->empty() && !offer) offer = offers_.take(*id);
      // What is to be given back of a kept volume goes with its agent's next offer.
      if (event.has_kept_began() || event.has_kept_purged())
        offers_.seek(model::role_of_tenant(state().find_cluster(name)->tenant()));
    }
    std::vector<event::Event> intents = action.events;
    std::uint64_t seq = journal_.next_seq();
    for (event::Event& intent : intents) intent.set_seq(seq++);
    journal_.append(name, action.events, event::ACTOR_KIND_CONTROLLER, journal_.cause_of(name), now);
    effects_.when_durable(name, std::move(intents), std::move(offer));
  }
}

void Controller::append_holds(const std::string& name, const reconcile::Plan& plan, Time now) {
  const state::Cluster* cluster = journal_.state().find_cluster(name);
  if (cluster == nullptr) return;
  auto changes = hold_changes(*cluster, plan.holds);
  if (changes.empty()) return;
  journal_.append(name, std::move(changes), event::ACTOR_KIND_CONTROLLER, journal_.cause_of(name), now);
  schedule_.unmark(name);  // a hold changes nothing that a plan depends on
}

}  // namespace esaas::loop
