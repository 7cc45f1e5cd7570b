#pragma once
// ClusterPolls: when each cluster's Elasticsearch is asked how it is, and what it said last. One thread.

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/commands/decide.h"
#include "reconcilers/loop/cluster_schedule.h"
#include "reconcilers/loop/controller_options.h"
#include "reconcilers/loop/parts/answer_times.h"
#include "reconcilers/loop/parts/journal.h"
#include "reconcilers/loop/parts/poll_lane.h"
#include "reconcilers/loop/ports.h"
#include "reconcilers/plan/observation.h"

namespace esaas::loop {

/// The nodes that Elasticsearch is asked at; none when none of it runs.
ClusterAddress address_of(const state::Cluster& cluster);

class ClusterPolls {
 public:
  ClusterPolls(const ControllerOptions& options, Journal& journal, ClusterSchedule& schedule, Ports& ports)
      : options_(options), journal_(journal), schedule_(schedule), ports_(ports) {}

  /// The newest answer; null before the first.
  [[nodiscard]] const reconcile::Observation* newest(const std::string& cluster) const;
  /// Asks every cluster soon, those first whose answer decides something.
  void begin(Time now);
  /// Asks the cluster now.
  void ask_at_once(const std::string& cluster, Time now);
  /// True, and asks it now, if the cluster is polled and has not reported its health at `since` or later.
  bool awaits(const state::Cluster& cluster, Time since, Time now);
  /// Asks again as soon as what happens with the cluster needs it.
  void plan(const std::string& name, Time now);
  /// Asks those whose time has come, as far as there is room; an answer makes room.
  void ask_due(Time now);
  [[nodiscard]] std::optional<Time> next() const { return due_.next(); }
  /// What came of Ports::elasticsearch_observe.
  void answered(const std::string& cluster_name, reconcile::Observation observation, Time now);

  /// Elasticsearch has just taken a request: what was seen of the cluster's settings is older than that.
  void forget_settings_of(const std::string& cluster_name, Time now);
  /// Something of the cluster was logged.
  void changed(const std::string& cluster) { unchanged_.erase(cluster); }
  void forget(const std::string& cluster);

  /// What Elasticsearch shows may forbid a command that the state allows.
  Result<void> check(const command::Command& command, Time now);

 private:
  /// False when there is no node to ask.
  bool ask(const std::string& name, Time now);
  void ask_for_progress(const state::Cluster& cluster, reconcile::Questions& questions, Time now);
  void note_pace(const state::Cluster& cluster, reconcile::Observation& observation, Duration took, Time now);
  /// The new facts, and whether the answer shows settings of ours.
  std::pair<std::vector<event::Event>, bool> read(const state::Cluster& cluster, reconcile::Observation& observation,
                                                  Time now);
  [[nodiscard]] bool is_overtaken(const std::string& cluster, const reconcile::Observation& observation) const;
  [[nodiscard]] std::optional<Time> upkeep_due(const state::Cluster& cluster) const;
  [[nodiscard]] Duration idle_interval() const;
  [[nodiscard]] Duration interval_of(const state::Cluster& cluster) const;

  const ControllerOptions& options_;
  Journal& journal_;
  ClusterSchedule& schedule_;
  Ports& ports_;
  std::map<std::string, reconcile::Observation, std::less<>> observations_;
  std::map<std::string, Time, std::less<>> answered_at_;  // the last request that changed something
  struct Upkeep {
    Time asked_at;
    std::uint64_t revision = 0;
    bool is_open = false;  // its answer is still to come
  };
  std::map<std::string, Upkeep, std::less<>> upkeep_;
  Alarms due_;
  PollLane busy_{2'048};
  PollLane resting_{512};
  std::map<std::string, Time> under_way_;            // sent or waiting, and since when
  std::map<std::string, Duration> took_;             // the last one; a slow cluster is left alone for twice as long
  std::map<std::string, AnswerTimes> answer_times_;  // of the polls that were answered
  std::map<std::string, Time> progress_due_;         // of clusters that move data
  std::map<std::string, std::uint32_t> silent_;      // polls in a row that nobody answered
  std::map<std::string, std::uint32_t> unchanged_;   // polls since anything of the cluster was logged
  Time checked_at_;                                  // all commands of a batch have the same time
  std::map<std::string, std::uint32_t> checks_;      // at that time
};

}  // namespace esaas::loop
