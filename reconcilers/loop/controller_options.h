#pragma once
// ControllerOptions: what the controller goes by besides its inputs. A plain value.

#include <chrono>
#include <optional>
#include <set>
#include <string>

#include "core/base/time.h"
#include "core/events/fwd.h"
#include "reconcilers/guarded.h"
#include "reconcilers/plan/settings.h"

namespace esaas::loop {

struct ControllerOptions {
  reconcile::Settings settings;
  std::string version = "0.1.0";  ///< of the program, for ControllerStarted
  std::string name;               ///< of this controller among those that share the log; empty: it is alone
  std::string why_it_leads;       ///< how the term before this one ended; empty: not known
  std::string task_user;          ///< tasks run as this user; empty: the agent's choice
  /// Part of every id that Mesos is given (model::incarnation_of); empty: none.
  std::string incarnation;
  /// The name of a log that has none yet; empty: it gets none.
  std::string installation;
  /// What the times of this life come from (state::begin_clock); absent: the log does not say it.
  std::optional<event::LogClock> clock;
  /// Clusters whose planning hung in the life before this one: they are set aside at the start.
  std::set<std::string> hung_clusters;
  reconcile::Planner planner = nullptr;                 ///< null: reconcile::reconcile
  bool safe_defaults = false;                           ///< for a log that this controller begins
  bool private_cluster_names = false;                   ///< see command::Context
  Duration poll_fast = std::chrono::milliseconds{100};  ///< while Elasticsearch's answer decides what happens next
  Duration poll_idle = std::chrono::seconds{10};        ///< else; below settings.observation_age_max
  std::optional<Duration> poll_at_rest;                 ///< absent: poll_idle, and up to twice that in a large fleet
  Duration digest_period = Duration{0};                 ///< the log is signed this often when it grows; 0: when asked
  Duration load_patience = Duration{0};                 ///< how long a campaign waits for a cluster's sample
};

}  // namespace esaas::loop
