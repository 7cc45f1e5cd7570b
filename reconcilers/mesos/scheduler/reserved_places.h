#pragma once
// ReservedPlaces: what is reserved for us, as offers and the master's books show it, against what the state says is
// ours: places whose machine came back as another agent are followed; what has no owner is adopted, given back or kept,
// by policy. One thread.

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "core/base/time.h"
#include "reconcilers/mesos/scheduler/offer_pool.h"
#include "reconcilers/mesos/scheduler/part.h"
#include "reconcilers/nodes/volumes/orphans.h"

namespace esaas::mesos {

class ReservedPlaces : Part {
 public:
  explicit ReservedPlaces(const Part& shared) : Part(shared) {}

  /// A machine that lost its agent's identity (a reboot, a removed agent that was started again) registers as a new
  /// agent and still has what was reserved and the volumes. The volume's id is what a place is known by.
  void follow(const PooledOffer& offer, Time now);
  /// A place that was given up for lost, or that the log has forgotten, is its node's again while the node has no
  /// other. `source`: of its volume; null for the agent's root disk.
  bool adopt(const reconcile::Offer& agent, const reconcile::ReservedPart& part, const model::DiskSource* source,
             Time now);
  /// Puts a volume that nothing owns on its cluster's list of kept data, if that is its fate.
  void keep(const reconcile::Offer& agent, const reconcile::ReservedPart& part, const model::DiskSource* source,
            Time now);
  /// Adopts or keeps what the offer shows.
  void adopt_all(const PooledOffer& offer, Time now);
  /// True when the offer shows a reservation of ours that no node owns, and was used to give back all or part of it.
  bool release_orphans(const PooledOffer& offer, Time now);

  /// Mesos gave back what had no owner, or refused to: then it is not tried again for a while.
  void note_released(const std::string& volume_id) { pauses_.erase(volume_id); }
  void note_refused(const std::string& volume_id, std::string why, Time now);
  /// In Mesos's words; empty: it has not refused.
  [[nodiscard]] std::string_view refusal_of(const std::string& volume_id) const;

 private:
  struct Pause {
    std::uint32_t failures = 0;  ///< in a row
    Time until;
    std::string why;
  };
  [[nodiscard]] reconcile::OrphanFate fate_of(const reconcile::ReservedPart& part) const;
  [[nodiscard]] bool owns(const reconcile::ReservedPart& part) const;
  [[nodiscard]] const state::Node* owner_of(const reconcile::ReservedPart& part) const;

  std::map<std::string, Pause> pauses_;  // by volume
};

}  // namespace esaas::mesos
