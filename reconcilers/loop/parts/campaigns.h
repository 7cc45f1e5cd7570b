#pragma once
// Campaigns: when each open campaign is planned (reconcilers/fleet/campaigns), and the agents that are made safe to
// stop. It remembers only when to look again, so another controller goes on from the log. One thread.

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "reconcilers/fleet/campaigns/plan.h"
#include "reconcilers/loop/cluster_schedule.h"
#include "reconcilers/loop/front.h"
#include "reconcilers/loop/parts/cluster_polls.h"
#include "reconcilers/loop/platform.h"

namespace esaas::loop {

class Campaigns {
 public:
  /// What only the controller can do.
  struct Controller {
    /// As if so many events came before.
    std::function<Result<std::vector<event::Event>>(const Submission&, std::size_t events_before, Time)> decide;
    Journal::Changed changed;
  };

  Campaigns(PlatformContext context, Platform& platform, ClusterPolls& polls, Controller controller)
      : context_(std::move(context)), platform_(platform), polls_(polls), controller_(std::move(controller)) {}

  /// Plans all of them in the next turn: something has changed that any may wait for.
  void look_at_all(Time now);
  /// Something was logged about the cluster, which may have ended a step.
  void changed(const std::string& cluster, Time now);
  void settle(Time now);
  [[nodiscard]] std::optional<Time> next() const { return earliest({due_.next(), agents_due_}); }

 private:
  void advance(const model::Campaign& campaign, Time now);
  /// False: the cluster has refused the step after all.
  bool start(campaigns::Start step, const command::Caller& caller, Time now);
  void refuse(const command::SubmitOperation& operation, const Error& error, Time now);
  void advance_agents(Time now);

  const PlatformContext context_;
  Platform& platform_;
  ClusterPolls& polls_;
  const Controller controller_;
  Alarms due_;  // by campaign
  std::map<std::string, Time, std::less<>> rests_until_;
  std::optional<Time> agents_due_;
  Time books_due_;
};

}  // namespace esaas::loop
