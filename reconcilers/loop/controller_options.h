#pragma once
// ControllerOptions: what the controller goes by besides its inputs. A plain value.

#include <chrono>
#include <optional>
#include <set>
#include <string>

#include "core/base/time.h"
#include "core/events/fwd.h"
#include "reconcilers/effects/mesos/reconciliation.h"
#include "reconcilers/guarded.h"
#include "reconcilers/plan/settings.h"
#include "reconcilers/reservations/adoption.h"

namespace esaas::loop {

struct ControllerOptions {
  reconcile::Settings settings;
  std::string version = "0.1.0";    ///< of the program, for ControllerStarted
  std::string principal = "esaas";  ///< of every reservation; the one that the master authenticates, if it does
  std::string name;                 ///< of this controller among those that share the log; empty: it is alone
  std::string why_it_leads;         ///< how the term before this one ended; empty: not known
  std::string task_user;            ///< tasks run as this user; empty: the agent's choice
  /// Of agents: the attribute that says at which address nodes are reached there; empty: the agent's own.
  std::string address_attribute;
  /// Of the framework to be taken over when the log knows none yet; empty: a new one. Another than the log's is not
  /// looked at.
  std::string framework_id;
  /// Part of every id that Mesos is given (model::incarnation_of); empty: none.
  std::string incarnation;
  /// The name of a log that has none yet; empty: it gets none.
  std::string installation;
  /// What the times of this life come from (state::begin_clock); absent: the log does not say it.
  std::optional<event::LogClock> clock;
  /// Clusters whose planning hung in the life before this one: they are set aside at the start.
  std::set<std::string> hung_clusters;
  reconcile::Planner planner = nullptr;  ///< null: reconcile::reconcile
  bool safe_defaults = false;            ///< for a log that this controller begins
  bool private_cluster_names = false;    ///< see command::Context
  reconcile::OrphanPolicy orphans = reconcile::OrphanPolicy::kAdopt;
  reconcile::UnknownTaskPolicy unknown_tasks = reconcile::UnknownTaskPolicy::kAdopt;
  mesos::ReconciliationConfig reconciliation;
  Duration poll_fast = std::chrono::milliseconds{100};     ///< while Elasticsearch's answer decides what happens next
  Duration poll_idle = std::chrono::seconds{10};           ///< else; below settings.observation_age_max
  Duration decline_idle = std::chrono::hours{1};           ///< filter for a role that wants nothing
  Duration decline_waiting = std::chrono::seconds{10};     ///< offers that do not fit what waits come back so often
  Duration revive_interval = std::chrono::seconds{1};      ///< REVIVE at most this often a role
  Duration ledger_period = std::chrono::minutes{10};       ///< the master's books are compared this often
  Duration out_of_sight_period = std::chrono::minutes{1};  ///< tasks on agents that are away are asked for this often
  Duration maintenance_period = std::chrono::minutes{1};   ///< an inverse offer is answered anew this often
  Duration digest_period = Duration{0};               ///< the log is signed this often when it grows; 0: when asked
  Duration suppress_after = std::chrono::seconds{5};  ///< a role that wants nothing is suppressed after this long
};

}  // namespace esaas::loop
