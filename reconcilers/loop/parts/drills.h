#pragma once
// Restore drills: restores a cluster's newest scheduled snapshot into a twin, counts what came back, and deletes the
// twin. Each step is an ordinary command, so another controller goes on from the log. One thread.

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "reconcilers/loop/front.h"
#include "reconcilers/loop/parts/cluster_polls.h"
#include "reconcilers/loop/platform.h"

namespace esaas::loop {

class Drills {
 public:
  using Accept = std::function<Result<Accepted>(const Submission&, Time)>;

  Drills(PlatformContext context, ClusterPolls& polls, Accept accept)
      : context_(std::move(context)), polls_(polls), accept_(std::move(accept)) {}

  /// The cluster is being planned. Without a drill that is due or open, this part does no work.
  void notice(const state::Cluster& cluster, Time now);
  void settle(Time now);
  [[nodiscard]] std::optional<Time> next() const { return due_; }

 private:
  /// "REPOSITORY/SNAPSHOT", or null unless a drill is due.
  [[nodiscard]] const std::string* snapshot_to_drill(const state::Cluster& cluster, Time now) const;
  [[nodiscard]] bool has_work(const state::Cluster& cluster, Time now) const;
  void begin(const state::Cluster& cluster, const std::string& snapshot, Time now);
  void advance(const state::Cluster& twin, Time now);
  /// The same step is the same operation, however often it is requested.
  Result<Accepted> request(const state::Cluster& twin, std::string_view step, model::Request what, Time now);
  /// Returns when the step succeeded. One that fails or is refused ends the drill.
  std::optional<Time> complete(const state::Cluster& twin, std::string_view step, model::Request what, Time now);
  void count(const state::Cluster& twin, Time restored_at, Time now);
  void end(const state::Cluster& cluster, std::string failure, Time now);

  const PlatformContext context_;
  ClusterPolls& polls_;
  const Accept accept_;
  std::optional<Time> due_;
};

}  // namespace esaas::loop
