#pragma once
// All that the Mesos framework can be told. Plain values.

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/time.h"
#include "reconcilers/mesos/master_address.h"
#include "reconcilers/nodes/volumes/adoption.h"

namespace boost::asio::ssl {
class context;
}  // namespace boost::asio::ssl

namespace esaas::mesos {

struct ReconciliationConfig {
  std::size_t batch_size = 500;  ///< subjects in one call
  Duration backoff_first = std::chrono::seconds(2);
  Duration backoff_longest = std::chrono::minutes(1);
  Duration period = std::chrono::minutes(15);
  std::uint64_t jitter_seed = 0;
};

/// What the scheduler goes by besides loop::ControllerOptions.
struct SchedulerOptions {
  std::string principal = "esaas";  ///< of every reservation; the one that the master authenticates, if it does
  /// Of agents: the attribute that says at which address nodes are reached there; empty: the agent's own.
  std::string address_attribute;
  /// Of the framework to be taken over when the log knows none yet; empty: a new one. Another than the log's is not
  /// looked at.
  std::string framework_id;
  reconcile::OrphanPolicy orphans = reconcile::OrphanPolicy::kAdopt;
  reconcile::UnknownTaskPolicy unknown_tasks = reconcile::UnknownTaskPolicy::kAdopt;
  ReconciliationConfig reconciliation;
  Duration decline_idle = std::chrono::hours{1};           ///< filter for a role that wants nothing
  Duration decline_waiting = std::chrono::seconds{10};     ///< offers that do not fit what waits come back so often
  Duration revive_interval = std::chrono::seconds{1};      ///< REVIVE at most this often a role
  Duration suppress_after = std::chrono::seconds{5};       ///< a role that wants nothing is suppressed after this long
  Duration ledger_period = std::chrono::minutes{10};       ///< the master's books are compared this often
  Duration out_of_sight_period = std::chrono::minutes{1};  ///< tasks on agents that are away are asked for this often
  Duration maintenance_period = std::chrono::minutes{1};   ///< an inverse offer is answered anew this often
  bool tasks_trim_output = false;                          ///< the agents do not
};

struct FrameworkSpec {
  std::string name = "esaas";
  std::string user;       ///< the default user of tasks; cannot change later
  std::string principal;  ///< must equal the principal of every reservation and the credentials;
                          ///< cannot change later
  std::vector<std::string> roles;
  std::string id;  ///< of an earlier subscription, or empty
  std::string hostname;
  std::string webui_url;
  std::chrono::seconds failover_timeout = std::chrono::weeks(2);
};

struct SessionConfig {
  std::vector<Endpoint> masters;  ///< at least one, unless masters_detected
  bool masters_detected = false;  ///< begin without masters and wait for on_leader
  std::string principal = {};     ///< whose credentials are sent, for texts; empty: none are
  bool tls = false;               ///< which scheme a redirect may name
  bool takes_over = false;  ///< the id that start() is given is in no log yet: it needs confirmation like a new one
  std::uint64_t jitter_seed = 0;
  Duration backoff_first = std::chrono::milliseconds(500);
  Duration backoff_longest = std::chrono::seconds(15);
  Duration subscribe_timeout = std::chrono::seconds(30);  ///< from OpenStream to SUBSCRIBED
  Duration confirm_timeout = std::chrono::seconds(30);    ///< for confirm_framework_id_durable
  Duration heartbeat_default = std::chrono::seconds(15);  ///< when SUBSCRIBED names no interval
  int heartbeats_missed_max = 5;
  int redirects_max = 5;
};

struct ZookeeperConfig {
  ZookeeperGroup group;  ///< with a user: digest authentication with group.password
  std::chrono::milliseconds session_timeout = std::chrono::seconds(10);
  std::chrono::milliseconds retry_after = std::chrono::seconds(1);  ///< after a read or a handle that failed
};

/// HTTP basic authentication, as masters with --authenticate_http_frameworks ask for.
struct Credentials {
  std::string principal;
  std::string secret;
};

struct ClientConfig {
  std::vector<Endpoint> masters;                  ///< see parse_master_address; at least one, unless zookeeper
  std::optional<ZookeeperConfig> zookeeper = {};  ///< where the leading master is found instead
  std::optional<Credentials> credentials = {};
  boost::asio::ssl::context* tls = nullptr;  ///< null speaks plain HTTP; not owned
  /// Before a new framework subscribes, the master is asked whether one like it has live tasks (live_framework.h).
  /// While it has, there is no subscription; a master that does not answer such questions is subscribed to with a note.
  bool refuses_beside_live_tasks = false;
  /// The id that start() is given is named by a person and in no log yet. Before the first subscription the master is
  /// asked whether it knows that framework as ours (live_framework.h), and as for a new one the id must be confirmed.
  bool takes_over = false;
  std::uint64_t jitter_seed = 0;
  std::size_t calls_queued_max = 4096;  ///< send() beyond it fails with kResourceExhausted
  std::chrono::milliseconds call_timeout = std::chrono::seconds(30);  ///< from send() to the answer
  std::optional<SessionConfig> session = {};  ///< other waits than the defaults; its masters, tls and seed are replaced
};

}  // namespace esaas::mesos
