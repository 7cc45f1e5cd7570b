#pragma once
// Standby: the fleet's state on a controller that does not lead. It folds what its copy of the log has, shows it as a
// leader would, and refuses whatever needs the leader. When it is promoted, the state goes to the controller as it is.
//
// The methods of Front are for any thread, the others for the one that follows the topic.

#include <functional>
#include <vector>

#include "core/state/fleet_state.h"
#include "reconcilers/fleet/preview/plan_watch.h"
#include "reconcilers/loop/published_front.h"
#include "store/log/event_log.h"

namespace esaas::loop {

class Standby final : public PublishedFront {
 public:
  /// Told of a token's use that the log does not know, for the leader to log. Any thread.
  using RelayUse = std::function<void(const command::Caller&)>;

  /// `state` is a fold of the beginning of `log`. The references outlive the standby.
  Standby(state::FleetState state, const store::EventLog& log, const reconcile::Settings& settings, RelayUse relay,
          reconcile::PlanWatch::Planning planning = nullptr);

  /// Folds and publishes what the log has gained. Plans are compared only while `leader_acts`, which means that this
  /// copy is current and the leader is subscribed to Mesos. `now` is of a steady clock. Errors: the log's.
  Result<std::vector<reconcile::PlanWatch::Difference>> advance(bool leader_acts, Time now);
  [[nodiscard]] const state::FleetState& state() const { return state_; }
  [[nodiscard]] std::size_t plans_pending() const { return plans_.pending(); }
  /// What was published stays readable.
  [[nodiscard]] state::FleetState promote() { return std::move(state_); }

  void submit(std::vector<Submission> submissions, Answers answers) override;
  void preview(Submission submission, std::function<void(Result<Preview>)> answer) override;
  void ledger(std::function<void(Result<reconcile::Ledger>)> answer) override;
  void observe(std::string cluster, reconcile::Questions questions,
               std::function<void(Result<reconcile::Observation>)> answer) override;
  void read_log(TaskOnAgent task, std::function<void(Result<TaskLog>)> answer) override;
  void sign_digest(command::Caller caller, std::function<void(Result<std::uint64_t>)> answer) override;
  [[nodiscard]] ControllerStatus status() const override;

 private:
  [[nodiscard]] const PublishedState& published() const override { return published_; }

  state::FleetState state_;
  const store::EventLog& log_;
  const RelayUse relay_;
  PublishedState published_;
  reconcile::PlanWatch plans_;
  bool compares_ = false;
};

}  // namespace esaas::loop
