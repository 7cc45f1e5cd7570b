#include "reconcilers/mesos/scheduler/scheduler.h"

#include <algorithm>
#include <utility>

#include "core/events/event.pb.h"
#include "core/model/ids.h"
#include "core/state/launch_inputs.h"
#include "core/state/proxies.h"
#include "reconcilers/loop/intent_parts.h"
#include "reconcilers/mesos/protocol/calls.h"
#include "reconcilers/mesos/scheduler/intents.h"

namespace esaas::mesos {
namespace {

/// After a subscription: by then the master has the roles, and agents that came back with it.
constexpr Duration kFirstLedger = std::chrono::seconds{10};

std::optional<Duration> shortened_grace(const state::Cluster& cluster, const state::Node& node) {
  return state::has_unsafe_shutdown(cluster, node) ? Duration{} : state::shortened_proxy_grace(cluster, node);
}

}  // namespace

void Part::use_offer(const std::string& cluster, const model::Place& place, const std::vector<event::Event>& intents,
                     const PooledOffer& offer) const {
  const WireIdentity identity{.principal = options_.principal,
                              .task_user = context_.options.task_user,
                              .tasks_trim_output = options_.tasks_trim_output};
  auto call = accept_call(cluster, place, intents, offer, identity);
  link_.send(call ? std::move(*call) : calls::decline({offer.view.id}, calls::Refusal{0}));
}

Scheduler::Scheduler(loop::PlatformContext context, SchedulerOptions options, Link& link)
    : context_(std::move(context)), options_(std::move(options)), link_(link) {}

void Scheduler::subscribed(const wire::scheduler::Event::Subscribed& event, bool confirmation_needed, Time now) {
  subscription_.connected = true;
  subscription_.master_domain = event.master_info().domain();
  subscription_.books_due = now + std::min(options_.ledger_period, kFirstLedger);
  quotas_.subscribed(now);
  offers_.subscribed();
  if (journal_.state().head.framework_id() != event.framework_id().value()) {
    event::Event registered;
    registered.mutable_framework_registered()->set_framework_id(event.framework_id().value());
    journal_.append_fleet(std::move(registered), event::ACTOR_KIND_MESOS, now);
  }
  journal_.when_durable([this, confirmation_needed, now] {
    if (confirmation_needed) link_.confirm_framework_id();
    // Not yet: intents in this same part are about to be sent. Asked about before their ACCEPT, the master would say
    // that it does not know them, and a task that is taken for gone and then launched would run beside its successor.
    subscription_.asks_for_tasks = true;
    offers_.revive_all(now);
  });
  context_.schedule.mark_all();
}

void Scheduler::disconnected() {
  subscription_.connected = false;
  subscription_.asks_for_tasks = false;
  subscription_.books_due.reset();
  evacuations_.disconnected();
  audit_.disconnected();
  operations_.disconnected();
  quotas_.disconnected();
  offers_.disconnected();
  questions_.disconnected();
}

void Scheduler::stopped(bool for_good, const std::string& why, Time now) {
  disconnected();
  context_.conditions.stopped_reason = why;
  context_.ports.note("framework_stopped", {{"why", why}});
  // A framework that was to be taken over is none of this log's yet: the next start may name another.
  if (!for_good || journal_.state().head.framework_id().empty()) return;
  event::Event event;
  event.mutable_framework_stopped()->set_reason(why);
  journal_.append_fleet(std::move(event), event::ACTOR_KIND_MESOS, now);
}

void Scheduler::take(const wire::scheduler::Event& event, Time now) {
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
      context_.ports.note("mesos_failure", {{"agent", event.failure().agent_id().value()}});
      break;
    default: break;
  }
}

void Scheduler::take_offers(const wire::scheduler::Event::Offers& offers, Time now) {
  for (const auto& wire_offer : offers.offers()) {
    PooledOffer offer{.view = to_view(wire_offer, options_.principal, subscription_.master_domain), .wire = wire_offer};
    take_address(offer.view, options_.address_attribute);
    offers_.note_static_reservations(wire_offer.resources(), now);
    evacuations_.note(offer.view, now);
    places_.follow(offer, now);
    places_.adopt_all(offer, now);
    if (!places_.release_orphans(offer, now)) offers_.add(std::move(offer));
  }
  offers_.show(now);
}

void Scheduler::begin(Time away_since, Time now) {
  tasks_.begin(away_since, now);
  context_.conditions.stopped_reason = journal_.state().head.framework_stopped();
}

/// A framework that is named becomes the log's only when a master has answered to it: it may be mistyped.
void Scheduler::connect() {
  const std::string& known = journal_.state().head.framework_id();
  link_.subscribe(known.empty() ? options_.framework_id : known, offers_.roles());
}

void Scheduler::before_plans(Time now) {
  questions_.settle(now);
  audit_.settle(now);
}

void Scheduler::after_plans(Time now) {
  offers_.settle(now);
  quotas_.settle(now);
}

std::optional<Time> Scheduler::next() const {
  return earliest({audit_.next(), offers_.next(), quotas_.next(), questions_.next()});
}

loop::Capacity Scheduler::capacity_for(const state::Cluster& cluster) const {
  const std::string role = model::role_of_tenant(cluster.tenant());
  return {.ledger = audit_.lines_of(cluster.name()), .refusal = offers_.refusal_of(role), .claims = &offers_.claims()};
}

const reconcile::OfferSet* Scheduler::offers_for(const state::Cluster& cluster) const {
  const auto& pool = offers_.pool();
  return subscription_.connected ? &pool.of_role(model::role_of_tenant(cluster.tenant())) : &pool.none();
}

std::string Scheduler::role_of(const std::string& cluster) const {
  return model::role_of_tenant(journal_.state().find_cluster(cluster)->tenant());
}

loop::Platform::Effect Scheduler::prepare(const std::string& cluster, const std::vector<event::Event>& intents) {
  std::optional<PooledOffer> offer;
  for (const event::Event& intent : intents) {
    const std::string* id = loop::offer_id_of(intent);
    if (id != nullptr && !id->empty() && !offer) offer = offers_.take(*id);
    // What is to be given back of a kept volume goes with its agent's next offer.
    if (intent.has_kept_began() || intent.has_kept_purged()) offers_.seek(role_of(cluster));
  }
  return
      [this, cluster, offer = std::move(offer)](const model::Place& place, const std::vector<event::Event>& durable) {
        if (offer) shared_.use_offer(cluster, place, durable, *offer);
        const state::Cluster* found = journal_.state().find_cluster(cluster);
        for (const event::Event& intent : durable) {
          if (!intent.has_task_kill_intended()) continue;
          const event::TaskKillIntended& kill = intent.task_kill_intended();
          const state::Node* node = found == nullptr ? nullptr : state::find_node(*found, kill.node());
          link_.send(node == nullptr ? kill_call(kill, {})
                                     : kill_call(kill, node->task().agent_id(), shortened_grace(*found, *node)));
        }
      };
}

void Scheduler::planned(const std::string& cluster, const reconcile::OfferSet& seen, Time now) {
  audit_.note_holds(cluster, now);
  offers_.note_want(cluster, role_of(cluster), seen, now);
}

}  // namespace esaas::mesos
