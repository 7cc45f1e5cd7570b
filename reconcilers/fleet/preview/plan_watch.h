#pragma once
// PlanWatch: where a standby would act otherwise than the leader whose events it folds, which shows another version or
// another configuration before a failover does. A standby has no offers and asks no Elasticsearch, so it compares what
// follows from the log alone:
//   - what it would do with a cluster and the leader has not done
//   - what it would have launched a node with
// Pure: events and time in, differences out.

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/state/fleet_state.h"
#include "reconcilers/plan/settings.h"

namespace esaas::reconcile {

class PlanWatch {
 public:
  /// A cluster is planned when it has been quiet for so long, and again as much later: the leader has had its turn by
  /// then, also one that waited for a poll.
  static constexpr Duration kGrace = std::chrono::seconds{12};

  struct Difference {
    std::string cluster;
    std::uint64_t seq = 0;
    std::string what;  ///< a sentence
  };

  /// Told of each cluster before it is planned, and of "" afterwards. False: the cluster is left out.
  using Planning = std::function<bool(const std::string& cluster)>;

  /// `settings` outlives the watch.
  explicit PlanWatch(const Settings& settings, Planning planning = nullptr)
      : settings_(settings), planning_(std::move(planning)) {}

  /// Plans every cluster after the grace: for when a leader has just begun to act.
  void begin(const state::FleetState& state, Time now);
  /// `now` is of any clock that does not jump.
  void take(const event::Event& event, Time now);
  /// What was found since the last call. A difference that lasts is found once.
  std::vector<Difference> look(const state::FleetState& state, Time now);
  /// How many clusters are still to be planned.
  [[nodiscard]] std::size_t pending() const { return due_.size(); }

 private:
  struct Watched {
    Time due;
    std::string suspected = {};  // the actions of the last look
    std::string told = {};
  };

  void plan_at(const std::string& cluster, Time due);

  const Settings& settings_;
  Planning planning_;
  std::map<std::string, Watched> watched_;
  std::set<std::pair<Time, std::string>> due_;
  std::set<std::string> told_launches_;  // by their words, which name no cluster: one cause is told once
  std::vector<Difference> found_;
};

}  // namespace esaas::reconcile
