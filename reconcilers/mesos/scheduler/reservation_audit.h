#pragma once
// ReservationAudit: what the log says is reserved beside what the master's books say, on demand and every few minutes
// (reconcilers/nodes/volumes/ledger.h). One thread.

#include <functional>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/commands/decide.h"
#include "reconcilers/mesos/scheduler/agent_books.h"
#include "reconcilers/mesos/scheduler/evacuations.h"
#include "reconcilers/mesos/scheduler/offer_desk.h"
#include "reconcilers/mesos/scheduler/part.h"
#include "reconcilers/mesos/scheduler/reserved_places.h"
#include "reconcilers/nodes/volumes/ledger.h"

namespace esaas::mesos {

class ReservationAudit : Part {
 public:
  using Answer = std::function<void(Result<reconcile::Ledger>)>;

  ReservationAudit(const Part& shared, OfferDesk& offers, ReservedPlaces& places, Evacuations& evacuations)
      : Part(shared), offers_(offers), places_(places), evacuations_(evacuations) {}

  /// Compares the state with the master's books, which are asked for now; whoever asks meanwhile gets the same answer.
  void ask(Answer answer, Time now);
  /// Asks without being asked, every SchedulerOptions::ledger_period.
  void settle(Time now);
  [[nodiscard]] std::optional<Time> next() const;
  /// Asks sooner while the cluster has an unreachable node, or is red and has given up a volume.
  void note_holds(const std::string& name, Time now);
  /// The roles that the master shows to our principal: what is reserved for others it leaves out of its books. Told
  /// before what came of Link::ask_agents.
  void roles_shown(const std::set<std::string, std::less<>>& roles);
  /// What came of Link::ask_agents, as `reader` has read it.
  void answered(Result<AgentBooks> agents, Time now);
  [[nodiscard]] AgentReader reader() const {
    return {options_.principal, options_.address_attribute, subscription_.master_domain};
  }
  void disconnected();

  /// The newest comparison.
  [[nodiscard]] const reconcile::Ledger& newest() const { return ledger_; }
  [[nodiscard]] std::span<const reconcile::LedgerLine> lines_of(std::string_view cluster) const;
  /// What a living agent has is not lost by anybody's word on the agent; of a single node it may be, with its disk.
  [[nodiscard]] Result<void> check_lost(const command::Command& command, const std::vector<event::Event>& events) const;

 private:
  struct Check {
    Time asked_at;
    std::set<std::string> asked_about;  ///< places that were reserved
    std::set<std::string> known;        ///< places of any kind
    std::vector<Answer> answers;
  };
  void ask_agents(Time now);
  reconcile::MasterBooks take_in(AgentBooks listed, Check& check, Time now);
  [[nodiscard]] std::set<std::string, std::less<>> hidden_roles() const;

  OfferDesk& offers_;
  ReservedPlaces& places_;
  Evacuations& evacuations_;
  std::optional<Check> check_;                                     // on its way
  reconcile::Ledger ledger_;                                       // the newest
  std::optional<std::set<std::string, std::less<>>> shown_roles_;  // while subscribed, once the master has said it
  std::set<std::string, std::less<>> registered_agents_;           // as the newest books have them
};

}  // namespace esaas::mesos
