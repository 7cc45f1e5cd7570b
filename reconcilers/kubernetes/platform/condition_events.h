#pragma once
// ConditionEvents: a cluster's conditions that need attention, as Events of its disruption budget. That is the one
// object that every cluster has under its own name. An Event is sent once: one that is lost comes with the next
// reminder.

#include <map>
#include <string>

#include "reconcilers/fleet/reports/conditions.h"
#include "reconcilers/kubernetes/platform/round.h"

namespace esaas::kubernetes {

class ConditionEvents {
 public:
  ConditionEvents(const Options& options, const loop::PlatformContext& context, const Cache& cache, Link& link)
      : options_(options), context_(context), cache_(cache), link_(link) {}

  /// What `tell` needs. It borrows from the state.
  [[nodiscard]] reports::Situation situation_at(Time now) const;
  void tell(const state::Cluster& cluster, reports::Situation& situation);
  void forget(const std::string& cluster) { told_.erase(cluster); }

 private:
  void send(const state::Cluster& cluster, const Meta& subject, const char* type, const std::string& reason,
            const std::string& message, Time now);

  const Options& options_;
  const loop::PlatformContext& context_;
  const Cache& cache_;
  Link& link_;
  std::map<std::string, std::map<std::string, Time>> told_;  // by cluster, and by the condition's key
};

}  // namespace esaas::kubernetes
