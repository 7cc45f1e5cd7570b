#pragma once
// OfferDesk: the offers on hand, for which roles there shall be more, and who has them first. A role that wants nothing
// is suppressed, one that waits is revived now and then, and what nobody takes is declined. One thread.

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/base/time.h"
#include "reconcilers/mesos/scheduler/offer_pool.h"
#include "reconcilers/mesos/scheduler/part.h"
#include "reconcilers/nodes/placement/waiting.h"
#include "reconcilers/plan/offers/claims.h"

namespace esaas::mesos {

class OfferDesk : Part {
 public:
  using Roles = std::set<std::string, std::less<>>;

  explicit OfferDesk(const Part& shared) : Part(shared) {}

  // ---- Roles ----
  /// Of all tenants.
  [[nodiscard]] std::vector<std::string> roles() const;
  /// A tenant's role, and the one below it if there are static reservations (static_reservations.h).
  [[nodiscard]] std::vector<std::string> roles_with(const std::string& role) const;
  /// Without those that are refused.
  [[nodiscard]] std::vector<std::string> roles_in_force() const;
  /// Why the master does not let the framework have the role; empty: it does.
  [[nodiscard]] std::string_view refusal_of(const std::string& role) const;
  /// Tenants have come or gone.
  void take_roles(Time now);
  /// The roles that the master does not let the framework have, with its words: their tenants wait, the others go on.
  void refuse(std::map<std::string, std::string, std::less<>> why_by_role, Time now);
  /// Nobody tells of static reservations but offers and the master's books.
  void note_static_reservations(const google::protobuf::RepeatedPtrField<wire::Resource>& resources, Time now);
  void note_static_role(const std::string& role, Time now);

  // ---- Offers ----
  [[nodiscard]] const OfferPool& pool() const { return offers_; }
  void subscribed();
  void revive_all(Time now);
  void disconnected() { offers_.clear(); }
  void add(PooledOffer offer) { offers_.add(std::move(offer)); }
  std::optional<PooledOffer> take(std::string_view offer_id) { return offers_.take(offer_id); }
  /// Has the clusters looked at that what was added may serve.
  void show(Time now);
  /// The cluster was reconciled with these offers: does it wait for others?
  void note_want(const std::string& name, const std::string& role, const reconcile::OfferSet& seen, Time now);
  /// Something is reserved for the role that only an offer serves to give back.
  void seek(const std::string& role);
  /// Declines what is left, and revives and suppresses roles.
  void settle(Time now);
  [[nodiscard]] std::optional<Time> next() const;
  void forget(const std::string& cluster);

  /// Agents that are kept for clusters which have waited for long.
  [[nodiscard]] const reconcile::Claims& claims() const { return claims_; }
  /// As the master's books have the agents.
  void set_rooms(std::vector<reconcile::AgentRoom> rooms) { rooms_ = std::move(rooms); }

 private:
  struct Role {
    bool revived = true;  ///< else suppressed
    Time since;
  };
  [[nodiscard]] bool is_wanted(const std::string& role) const;
  void note_revived(const std::string& role, Time now);
  void settle_roles(Time now);
  /// False: the role is at rest, and needs no further look.
  bool settle_role(const std::string& name, Time now);

  OfferPool offers_;
  std::map<std::string, std::set<std::string>> wanting_;  // clusters with a node that waits for an offer, by role
  std::map<std::string, Role> subscribed_;                // roles that the master lets us have
  Roles restless_;  // all that are not suppressed or want offers: a turn must not cost a look at every tenant
  std::set<std::string> informed_;                  // clusters that wait and have seen offers since they wait for this
  std::set<std::string> revive_due_;                // roles with a new want since the last REVIVE
  std::set<std::string> orphaned_;                  // roles with reservations to give back
  std::map<std::string, std::uint64_t> last_want_;  // what each waiting cluster waited for when it was last looked at
  Time shown_at_;                                   // to every cluster that waits
  std::map<std::string, std::string, std::less<>> refused_;  // why, by role
  Roles static_roles_;  // tenants' roles for which an operator has reserved something
  std::vector<reconcile::AgentRoom> rooms_;
  reconcile::Claims claims_;
};

}  // namespace esaas::mesos
