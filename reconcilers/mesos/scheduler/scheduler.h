#pragma once
// Scheduler: Mesos as the controller's platform. It turns intents into calls, and what the master says into events and
// capacity. A state machine without I/O on the controller's thread: calls go out through Link.

#include <string>
#include <vector>

#include "reconcilers/loop/platform.h"
#include "reconcilers/mesos/scheduler/evacuations.h"
#include "reconcilers/mesos/scheduler/mesos_questions.h"
#include "reconcilers/mesos/scheduler/offer_desk.h"
#include "reconcilers/mesos/scheduler/operation_reports.h"
#include "reconcilers/mesos/scheduler/part.h"
#include "reconcilers/mesos/scheduler/quotas.h"
#include "reconcilers/mesos/scheduler/reservation_audit.h"
#include "reconcilers/mesos/scheduler/reserved_places.h"
#include "reconcilers/mesos/scheduler/task_reports.h"

namespace esaas::mesos {

class Scheduler final : public loop::Platform {
 public:
  /// `link` outlives it.
  Scheduler(loop::PlatformContext context, SchedulerOptions options, Link& link);
  Scheduler(const Scheduler&) = delete;
  Scheduler& operator=(const Scheduler&) = delete;

  // ---- What the master says ----
  void subscribed(const wire::scheduler::Event::Subscribed& event, bool confirmation_needed, Time now);
  void take(const wire::scheduler::Event& event, Time now);
  void disconnected();
  /// `for_good`: the framework is torn down, which is logged; otherwise another scheduler took over this one's place.
  void stopped(bool for_good, const std::string& why, Time now);
  [[nodiscard]] OfferDesk& offers() { return offers_; }
  [[nodiscard]] ReservationAudit& audit() { return audit_; }
  [[nodiscard]] Quotas& quotas() { return quotas_; }

  // ---- Platform ----
  void begin(Time away_since, Time now) override;
  void connect() override;
  void before_plans(Time now) override;
  void after_plans(Time now) override;
  [[nodiscard]] std::optional<Time> next() const override;
  [[nodiscard]] loop::Capacity capacity_for(const state::Cluster& cluster) const override;
  [[nodiscard]] const reconcile::OfferSet* offers_for(const state::Cluster& cluster) const override;
  Effect prepare(const std::string& cluster, const std::vector<event::Event>& intents) override;
  void planned(const std::string& cluster, const reconcile::OfferSet& seen, Time now) override;
  void forget(const std::string& cluster) override { offers_.forget(cluster); }
  void tenants_changed(Time now) override { offers_.take_roles(now); }
  [[nodiscard]] Result<void> check(const command::Command& command,
                                   const std::vector<event::Event>& events) const override {
    return audit_.check_lost(command, events);
  }
  void compare(ReservationAudit::Answer answer, Time now) override { audit_.ask(std::move(answer), now); }
  [[nodiscard]] loop::PlatformStatus status() const override {
    return {subscription_.connected, tasks_.use_known_until(), audit_.newest()};
  }

 private:
  void take_offers(const wire::scheduler::Event::Offers& offers, Time now);
  [[nodiscard]] std::string role_of(const std::string& cluster) const;

  const loop::PlatformContext context_;
  const SchedulerOptions options_;
  Subscription subscription_;
  Link& link_;
  loop::Journal& journal_ = context_.journal;
  const Part shared_{context_, options_, subscription_, link_};
  OfferDesk offers_{shared_};
  Evacuations evacuations_{shared_};
  ReservedPlaces places_{shared_};
  ReservationAudit audit_{shared_, offers_, places_, evacuations_};
  MesosQuestions questions_{shared_};
  TaskReports tasks_{shared_, questions_};
  OperationReports operations_{shared_, questions_, places_};
  Quotas quotas_{shared_};
};

}  // namespace esaas::mesos
