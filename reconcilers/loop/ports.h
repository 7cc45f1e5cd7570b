#pragma once
// Ports: all that the controller may do to the world beside its platform (platform.h). The host implements them with
// sockets and clocks, the simulation with models. Called on the controller's thread only; none blocks, and none calls
// back into the controller before it has returned.

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/events/fwd.h"
#include "core/model/health_check.h"
#include "core/state/state.pb.h"
#include "reconcilers/plan/copying.h"
#include "reconcilers/plan/observation.h"

namespace esaas::loop {

/// A managed cluster's nodes as Elasticsearch is reached: host and HTTP port, the likeliest to answer first.
struct ClusterAddress {
  std::string cluster;
  std::string version;  ///< the oldest that runs: what it takes the others take too
  std::vector<std::pair<std::string, std::uint32_t>> nodes;
  std::string keys = {};                ///< state::keys_of; empty: its nodes speak plain HTTP
  std::vector<std::string> names = {};  ///< as in es::Target
  model::Origin origin = {};            ///< of a cluster that was adopted
};

/// Where a companion answers the controller: a proxy's control port, the HTTP port of any other.
struct CompanionAddress {
  std::string cluster;
  std::string node;
  std::string task_id;
  std::string host;
  std::uint32_t port = 0;
  std::string hostname = {};                      ///< of its agent
  std::string keys = {};                          ///< state::keys_of of a secure proxy
  std::vector<std::string> names = {};            ///< further ones for its certificate
  std::vector<std::string> peers = {};            ///< the cluster's proxies, as HOST:PORT
  std::vector<std::uint32_t> gateway_ports = {};  ///< of the addresses that may lead to it
  std::string servers_keys = {};                  ///< and of the cluster that it sends requests to
  bool may_make_keys = false;                     ///< no node trusts an authority of its cluster yet
};

/// The work of one stage of a follower.
struct CopyJob {
  model::Following following;
  reconcile::CopyOrder order;
  ClusterAddress source;  ///< empty if `following` names a URL
  ClusterAddress follower;
  std::vector<CompanionAddress> proxies;  ///< whose recorded queries are compared
  Time began_at = {};
  std::string tenant = {};
};

/// An index that a job wants to delete from its follower.
struct IndexDrop {
  std::string index;
  std::string uuid;
  std::string why;  ///< what the source has answered
};

/// A task that failed, whose last words are wanted.
struct FailedTask {
  std::string cluster;
  std::string node;
  std::string task_id;
  std::string agent_id;
  std::uint64_t cause_seq = 0;  ///< of the event that told of its end
};

/// What applications need for a secured cluster.
struct ClientCredentials {
  std::string authority;                         ///< certificates, as PEM
  std::map<std::string, std::string> passwords;  ///< of the published users, by name
};

enum class Severity : std::uint8_t { kInfo, kWarning, kError };
/// Writes to the program's log: a snake_case name, and fields. Never a secret.
using Note = std::function<void(Severity, std::string_view, std::vector<std::pair<std::string, std::string>>)>;

class Ports {
 public:
  virtual ~Ports() = default;

  // ---- Elasticsearch ----
  /// Asks one cluster; the answer comes to ClusterPolls::answered, also when nobody answers (health UNKNOWN).
  virtual void elasticsearch_observe(ClusterAddress address, reconcile::Questions questions) = 0;
  /// Puts in force what an ExclusionsIntended, MinimumMasterNodesIntended, AllocationIntended or
  /// VotingExclusionsIntended says; the outcome comes to ElasticsearchRequests::setting_answered.
  virtual void elasticsearch_put(ClusterAddress address, event::Event intent) = 0;
  /// Sends what an ElasticsearchRequestIntended says (its `seq` is set); the answer, whatever its status, comes to
  /// ElasticsearchRequests::answered.
  virtual void elasticsearch_request(ClusterAddress address, event::Event intent) = 0;

  // ---- Companions ----
  /// Tells one proxy who may come in and where to send requests (a ServersIntended with its `seq`), and asks what is
  /// under way to each server; what came of it comes to Companions::proxy_answered. An intent without a seq only asks.
  virtual void proxy_follow(CompanionAddress address, model::ProxyAccess access, event::Event intent) = 0;
  /// Runs a health check; what came of it comes to Companions::probed.
  virtual void companion_probe(CompanionAddress address, model::HealthCheck check) = 0;
  /// Adds passwords and authorities to a launch that is about to be sent. Without them the task fails and says so.
  virtual void add_companion_secrets(const model::LaunchInputs& inputs, model::LaunchSpec& launch) = 0;

  // ---- Security and copies ----
  /// Adds the keystore that `inputs` names, and the password by which the node fetches files. Before add_credentials.
  virtual void add_file_secrets(const std::string& /*keys*/, const model::LaunchInputs& /*inputs*/,
                                model::LaunchSpec& /*launch*/) {}
  /// Adds a new certificate for the place to a launch that is about to be sent. Without one the task fails and says so.
  virtual void add_credentials(const std::string& keys, const model::Place& place, model::LaunchSpec& launch) = 0;
  virtual Result<ClientCredentials> client_credentials(const state::Cluster& /*cluster*/) { return {}; }
  /// False only when the secret store is known to lack them.
  virtual bool has_keys(const std::string& /*keys*/) { return true; }
  /// What came of it comes to Copies::answered. Each index that it deletes passes Copies::permit_drop first.
  virtual void copy_start(CopyJob job) = 0;
  /// The follower's job sends no further request, and what its passes have learnt is forgotten.
  virtual void copy_stop(const std::string& follower) = 0;
  /// For the job that is under way; later ones have it in their `following`.
  virtual void copy_limit(const std::string& /*follower*/, std::uint32_t /*rate_max_mib*/) {}

  // ---- The log ----
  /// Completes and signs what DigestWork asks for (store::sign_digest), elsewhere: it reads much. What comes of it
  /// comes to Digests::answered.
  virtual void digest_sign(event::DigestSigned asked) = 0;

  // ---- The rest ----
  /// Of the cluster's newest samples that began at `since` or later; nothing: there is none.
  virtual std::optional<model::Load> load_of(const state::Cluster& /*cluster*/, Time /*since*/) { return std::nullopt; }
  /// Reads the end of what the task wrote; it, or why it cannot be had, comes to Failures::read.
  virtual void read_failure(FailedTask task) = 0;
  /// Runs `function` on the controller's thread, soon, and then Controller::turn. May be called from any thread.
  virtual void post(std::function<void()> function) = 0;
  /// Names the cluster that the thread works on, for whoever finds it stuck; "" when that work is over.
  virtual void works_on(const std::string& /*cluster*/) {}
  /// A commit failed: this controller must never run again (design law 2).
  virtual void fatal(const Error& error) = 0;
  /// For the program's log: a snake_case name, and fields. Never a secret.
  virtual void note(std::string_view what, std::vector<std::pair<std::string_view, std::string>> fields) = 0;
};

}  // namespace esaas::loop
