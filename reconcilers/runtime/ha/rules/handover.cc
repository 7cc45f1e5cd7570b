#include "reconcilers/runtime/ha/rules/handover.h"

#include <algorithm>

#include "core/base/backoff.h"

namespace esaas::loop {
namespace {

/// 2^7 leases: some eight minutes.
constexpr int kLeasesMax = 128;

}  // namespace

std::optional<std::string> Handover::look(const Condition& condition, const Succession& others, Time now) {
  bool has_successor = false;
  bool is_reached = false;
  for (const auto& [name, member] : others.members()) {
    if (name == name_ || !member.is_there(now)) continue;
    has_successor = has_successor || member.presence.problem().empty();
    is_reached = is_reached || member.presence.reaches() == generation_;
  }
  if (condition.reaches_mesos) mesos_at_ = now;
  if (is_reached || !has_successor) standby_at_ = now;
  if (mesos_at_ == now && standby_at_ == now) handovers_ = 0;

  if (!condition.can_write && has_successor) return name_ + " could not write to its disk";
  const Duration patience = doubled(lease_, handovers_, kLeasesMax * lease_);
  std::optional<std::string> why;
  if (now - mesos_at_ >= patience && condition.was_displaced) {
    why = "another scheduler took the place of " + name_ + " in Mesos";
  } else if (now - mesos_at_ >= patience && has_successor) {
    why = name_ + " could not reach the platform";
  } else if (now - standby_at_ >= patience) {
    why = "no standby could reach " + name_;
  }
  if (why) ++handovers_;
  return why;
}

}  // namespace esaas::loop
