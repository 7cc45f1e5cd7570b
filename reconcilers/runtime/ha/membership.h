#pragma once
// Membership: this controller among the others. One thread takes part in the election; another probes the leader (on a
// standby) or Mesos (on the leader), and writes this controller's presence. Thread-safe.
//
// The election chooses the heir: the one standby that claims the log when no lease holds. A leader leaves the group, so
// a rebalance never disturbs it, and a failover never waits for one. If the election brings no heir, as when a
// stranger's consumer is in the group, the first standby by name claims.

#include <atomic>
#include <functional>
#include <map>
#include <mutex>
#include <stop_token>
#include <thread>

#include "core/commands/decide.h"
#include "reconcilers/fleet/preview/plan_watch.h"
#include "reconcilers/runtime/ha/peer_link.h"
#include "reconcilers/runtime/ha/peers.h"
#include "reconcilers/runtime/ha/shared_topic.h"
#include "reconcilers/runtime/kafka/election.h"

namespace esaas::ha {

class Membership final : public Peers {
 public:
  /// What the controller's main thread knows of it.
  struct Standing {
    std::uint64_t generation = 0;  ///< of the term in which it leads; 0: it is a standby
    std::uint64_t seq = 0;
    std::string problem = {};                     ///< why it cannot lead
    bool is_halted = false;                       ///< the problem is that Kafka has lost part of the log, or could
    bool abstains = false;                        ///< it could, but has just made way
    bool is_verified = false;                     ///< a standby's copy has been compared with the topic, and follows it
    std::optional<http_client::Peer> mesos = {};  ///< the master that a leader is subscribed to
    std::optional<std::string> refill_step = {};
    std::function<bool()> lease_holds = nullptr;  ///< of a leader
  };

  /// The references outlive it.
  Membership(const HaConfig& config, std::string version, SharedTopic& shared, PeerLink& link);

  /// Call once, when the topics exist. kUnavailable: Kafka's settings cannot be used.
  Result<void> start();
  void set(Standing standing);

  /// For its presence.
  void offer(std::optional<store::topic::Copy> copy);
  /// Of the others, those that it knew before its start. They are forgotten unless they are heard within a day.
  void remember(std::vector<std::string> controllers);
  /// The others, by name.
  [[nodiscard]] std::vector<std::string> known() const;

  /// Kafka hears this one, and the others have had their say since it has: one of them may know of a loss.
  [[nodiscard]] bool has_heard_others() const;
  /// This standby is the heir, Kafka hears it, and no lease holds. To be asked often.
  [[nodiscard]] bool should_claim();
  /// The last probe of a leader's master succeeded.
  [[nodiscard]] bool reaches_mesos() const;

  /// For the leader to log.
  void relay(const command::Caller& use);
  void relay(const reconcile::PlanWatch::Difference& difference);
  void set_plans_pending(std::size_t clusters) { plans_pending_ = clusters; }

  [[nodiscard]] ControllerView self() const override;
  [[nodiscard]] std::optional<ControllerView> leader() const override;
  [[nodiscard]] std::vector<ControllerView> all() const override;
  [[nodiscard]] bool is_current() const override;

 private:
  void take_part(const std::stop_token& stop, kafka::Election& election);
  void announce(const std::stop_token& stop);
  void probe();
  [[nodiscard]] store::topic::Presence presence() const;
  [[nodiscard]] std::uint64_t leading_generation() const;

  const HaConfig& config_;
  const std::string version_;
  const std::uint64_t process_;
  SharedTopic& shared_;
  PeerLink& link_;
  std::atomic<Time> heir_since_ = Time::max();
  const Time started_at_;
  std::pair<Time, Time> vacancy_;    // since and until when `should_claim` has seen one
  std::uint64_t failed_probes_ = 0;  // of the leader, in a row; the announcer's own

  mutable std::mutex mutex_;
  Standing standing_{.problem = "it is starting"};
  std::uint64_t reaches_ = 0;
  bool reaches_mesos_ = false;
  std::optional<store::topic::Copy> copy_;
  std::vector<std::string> remembered_;
  std::uint64_t plan_differences_ = 0;
  std::atomic<std::size_t> plans_pending_ = 0;
  std::vector<std::pair<Time, store::topic::Difference>> untold_;
  std::map<std::string, store::topic::TokenUse> uses_;  // by token and address

  std::jthread announcer_;
  std::jthread elector_;
};

}  // namespace esaas::ha
