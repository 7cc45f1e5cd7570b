#pragma once
// Part: what every part of the scheduler works with. On the controller's thread.

#include <optional>
#include <string>
#include <vector>

#include "reconcilers/loop/platform.h"
#include "reconcilers/mesos/config.h"
#include "reconcilers/mesos/scheduler/link.h"
#include "reconcilers/mesos/scheduler/offer_pool.h"

namespace esaas::mesos {

struct Subscription {
  bool connected = false;          ///< a master has the framework subscribed
  wire::DomainInfo master_domain;  ///< of the newest subscription
  bool ends_are_known = true;      ///< Mesos has told which tasks ended while no controller ran
  Duration clock_ahead = {};       ///< the master's of ours, by what it told last
  // What the master is to be asked, while it has the framework subscribed.
  std::optional<Time> books_due = {};  ///< what is reserved for us
  bool asks_for_tasks = false;         ///< about all tasks and operations, in the next turn
};

/// Holds only references: a part is made from a copy of it.
struct Part {
  /// Accepts the offer for the intents, which are durable, or declines it when none of them needs it.
  void use_offer(const std::string& cluster, const model::Place& place, const std::vector<event::Event>& intents,
                 const PooledOffer& offer) const;

  const loop::PlatformContext& context_;
  const SchedulerOptions& options_;
  Subscription& subscription_;
  Link& link_;
  loop::Journal& journal_ = context_.journal;
};

}  // namespace esaas::mesos
