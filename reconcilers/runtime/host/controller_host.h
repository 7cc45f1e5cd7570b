#pragma once
// ControllerHost: the Controller with a thread, a clock and sockets. It implements Front for the API's threads, and
// Ports for the controller with the clients of its platforms, the Elasticsearch client and the log writer.
//
// Threads: everything of the controller, its clients included, runs on one thread of the host's own; the log writer
// has another, and snapshots are written on a third. Front's methods may be called from any thread. Lifetime: the log
// and the snapshot store outlive the host. Answers that are still awaited when the host stops never come: stop the HTTP
// server first.

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/state/fleet_state.h"
#include "reconcilers/kubernetes/config.h"
#include "reconcilers/loop/controller.h"
#include "reconcilers/loop/published_front.h"
#include "reconcilers/mesos/config.h"
#include "reconcilers/runtime/host/recent_loads.h"
#include "store/log/event_log.h"
#include "store/log/free_space.h"
#include "store/secrets/secret_store.h"
#include "store/snapshots/snapshot_store.h"

namespace esaas::loop {

struct HostConfig {
  ControllerOptions controller;
  mesos::SchedulerOptions scheduler;
  mesos::ClientConfig mesos;                   ///< no masters: the controller runs without Mesos, and says so
  mesos::FrameworkSpec framework;              ///< id and roles are filled in from the state
  std::vector<kubernetes::Config> kubernetes;  ///< one for each scheduled platform of the controller's settings
  std::uint64_t snapshot_events = 100'000;
  std::uint64_t free_space_reserve_bytes = 0;
  store::SpaceProbe free_space;  ///< null: never below the reserve. Asked before each group of commands
  /// `log` cannot be written: whatever the state tells is answered, changes are refused as below the reserve, and
  /// nothing is begun, neither a leader term nor a conversation with Mesos.
  bool only_reads = false;
  /// The time of everything that is logged; needed. It must never go back while the host lives.
  std::function<Time()> now;
  std::size_t queued_commands_max = 16'384;
  /// For each answer to a poll. Only then does a slow cluster count as unknown.
  Duration elasticsearch_timeout = std::chrono::seconds{60};
  /// Of one conversation with a companion.
  Duration companion_timeout = std::chrono::seconds{3};
  /// For conversations with proxies (haproxy::client_context); null: there are none. Outlives the host.
  boost::asio::ssl::context* proxy_tls = nullptr;
  std::string gateway_key = {};  ///< the password of gateway::find_secret; empty: there are no gateways
  /// What the events only refer to; null: nothing. What nothing refers to any more is erased. Outlives the host.
  store::SecretStore* secrets = nullptr;
  /// Filled by the monitor; null: campaigns compare no load. Outlives the host.
  const RecentLoads* loads = nullptr;
  /// Gets each launch that secrets were added to, and may take them out for another way to the task.
  std::function<void(model::LaunchSpec&)> withhold_secrets = [](model::LaunchSpec&) {};
  /// For the program's log; any thread. May be null.
  Note note;
  /// A commit failed, and what was sequenced is lost. Without `may_act` it must end the process; with it, it returns
  /// and the term is over.
  std::function<void(const Error&)> on_fatal;
  /// The lease of a leader among several controllers; null: it is alone. Asked before every step. From its first false
  /// on nothing is done or sent, and whoever waits for an answer is told that the outcome is unknown.
  std::function<bool()> may_act;
  /// The controller's thread counts as stuck after so long without coming round.
  Duration stuck_after = std::chrono::seconds{10};
  /// It has been stuck for twice that, while it worked on this cluster or on none (""). On another thread. May be null.
  std::function<void(const std::string& cluster)> on_stuck;
};

class ControllerHost final : public PublishedFront {
 public:
  /// `recovered` is the fold of all of `log`. `snapshots` may be null: none are written.
  ControllerHost(HostConfig config, store::EventLog& log, store::SnapshotStore* snapshots, state::FleetState recovered);
  /// Stops, if that has not been done.
  ~ControllerHost() override;

  /// Begins the leader term and subscribes. Call once.
  void start();
  /// Leaves Mesos without ending the framework (its tasks go on), lets what is sequenced become durable, writes a last
  /// snapshot, and ends the threads.
  void stop();
  /// Ends the term at once, as a lease that ran out would. Any thread. Only with `may_act`.
  void end_term();

  void submit(std::vector<Submission> submissions, Answers answers) override;
  void preview(Submission submission, std::function<void(Result<Preview>)> answer) override;
  void try_each(std::vector<Submission> operations, std::function<void(Result<Trials>)> answer) override;
  void ledger(std::function<void(Result<reconcile::Ledger>)> answer) override;
  void observe(std::string cluster, reconcile::Questions questions,
               std::function<void(Result<reconcile::Observation>)> answer) override;
  void read_log(TaskOnAgent task, std::function<void(Result<TaskLog>)> answer) override;
  void read_documents(std::string cluster, EngineRead read,
                      std::function<void(Result<es::RequestAnswer>)> answer) override;
  void read_searches(std::string cluster, std::function<void(Result<haproxy::Searches>)> answer) override;
  void propose_adoption(std::string url, std::string tenant,
                        std::function<void(Result<reconcile::AdoptionProposal>)> answer) override;
  void vet(std::shared_ptr<const state::Cluster> cluster,
           std::function<void(std::vector<std::string>)> answer) override;
  void refresh_survey(std::function<void()> done) override;
  void sign_digest(command::Caller caller, std::function<void(Result<std::uint64_t>)> answer) override;
  [[nodiscard]] ControllerStatus status() const override;

 private:
  [[nodiscard]] const PublishedState& published() const override;

  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace esaas::loop
