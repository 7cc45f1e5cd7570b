#pragma once
// Link: all that the scheduler may say to Mesos. client/connection.cc implements it with sockets, the simulation with
// a model. Called on the controller's thread; none blocks, and none calls back before it has returned.

#include <cstdint>
#include <string>
#include <vector>

#include "reconcilers/mesos/wire/quota.pb.h"
#include "reconcilers/mesos/wire/scheduler.pb.h"

namespace esaas::mesos {

class Link {
 public:
  virtual ~Link() = default;

  /// Asked for once, when the log says under which id (empty: a new framework). An id that the log does not hold is of
  /// a framework to be taken over: Scheduler::subscribed must ask for its confirmation, as for a new one.
  virtual void subscribe(const std::string& framework_id, const std::vector<std::string>& roles) = 0;
  virtual void confirm_framework_id() = 0;
  /// Calls go out in order. Dropped when there is no subscription: reconciliation settles what was lost.
  virtual void send(wire::scheduler::Call call) = 0;
  virtual void set_roles(const std::vector<std::string>& roles) = 0;

  /// GET_AGENTS at the leading master's operator API; what came of it goes to ReservationAudit::answered.
  virtual void ask_agents() = 0;
  /// UPDATE_QUOTA there; the outcome, with the same tenant and seq, goes to Quotas::answered.
  virtual void update_quota(const std::string& tenant, std::uint64_t seq, const wire::quota::QuotaConfig& config) = 0;
  /// GET_QUOTA there; the answer goes to Quotas::told.
  virtual void ask_quotas() = 0;
};

}  // namespace esaas::mesos
