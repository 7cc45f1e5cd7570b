#pragma once
// Quotas: what is intended goes to the master until it has answered, and what it holds is compared with the state after
// each subscription and every few minutes: what somebody else set by hand is told, and ours is sent again. One thread.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/base/time.h"
#include "reconcilers/mesos/scheduler/part.h"
#include "reconcilers/mesos/scheduler/quota_work.h"
#include "reconcilers/mesos/wire/master.pb.h"

namespace esaas::mesos {

class Quotas : Part {
 public:
  explicit Quotas(const Part& shared) : Part(shared) {}

  void subscribed(Time now) { work_.compare_due = now; }
  void disconnected() { work_.compare_due.reset(); }
  /// Sends what is due.
  void settle(Time now);
  [[nodiscard]] std::optional<Time> next() const;

  /// What came of Link::update_quota.
  void answered(const std::string& tenant_name, std::uint64_t seq, const Result<void>& outcome, Time now);
  /// What came of Link::ask_quotas.
  void told(const Result<wire::master::Response::GetQuota>& quotas, Time now);

 private:
  void compare(const state::Tenant& tenant, const wire::master::Response::GetQuota& quotas,
               std::vector<event::Event>& findings);

  QuotaWork work_;
};

}  // namespace esaas::mesos
