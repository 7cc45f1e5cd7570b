#pragma once
// Evacuations: agents that are taken down, or are to be left for another reason. What an inverse offer is answered is
// in reconcilers/nodes/volumes/maintenance.h, what becomes of the nodes there in
// reconcilers/nodes/volumes/evacuation.h. One thread.

#include <functional>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <string_view>

#include "core/base/time.h"
#include "reconcilers/mesos/scheduler/part.h"
#include "reconcilers/nodes/volumes/maintenance.h"
#include "reconcilers/plan/offers/offer.h"

namespace esaas::event {
class MaintenanceAnswered;
}  // namespace esaas::event

namespace esaas::mesos {

class Evacuations : Part {
 public:
  explicit Evacuations(const Part& shared) : Part(shared) {}

  void answer(const wire::scheduler::Event::InverseOffers& offers, Time now);
  /// An offer tells of a maintenance as long as there is one.
  void note(reconcile::Offer& offer, Time now);
  /// `is_drained` has every registered agent. One of which nothing is left, neither there nor here, is forgotten.
  void compare(const std::map<std::string, bool, std::less<>>& is_drained, Time now);
  void disconnected();

 private:
  reconcile::MaintenanceVerdict judge(const reconcile::MaintenanceWindow& window,
                                      std::span<const state::Cluster* const> there, Time now);
  void append_if_new(const reconcile::MaintenanceWindow& window, const std::string& hostname,
                     const reconcile::MaintenanceVerdict& verdict, Time now);
  [[nodiscard]] const state::Evacuation* find(std::string_view agent_id, model::EvacuationCause cause) const;
  void begin(const reconcile::MaintenanceWindow& window, const std::string& hostname, Time now);
  void end(const std::string& agent_id, model::EvacuationCause cause, std::string why, Time now);

  // By agent: the newest.
  std::map<std::string, std::shared_ptr<const event::MaintenanceAnswered>, std::less<>> answers_;
  std::map<std::string, Time, std::less<>> asked_at_;  // by agent: when the master last asked for a maintenance
};

}  // namespace esaas::mesos
