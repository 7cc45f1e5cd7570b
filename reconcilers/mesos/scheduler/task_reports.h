#pragma once
// TaskReports: what Mesos says of tasks: logged when it is new, acknowledged when it is durable. A live task that is
// not its node's latest is ended, adopted or reported, by policy. One thread.

#include <optional>
#include <set>
#include <string>

#include "core/base/time.h"
#include "core/model/ids.h"
#include "reconcilers/mesos/scheduler/mesos_questions.h"
#include "reconcilers/mesos/scheduler/part.h"
#include "reconcilers/mesos/wire/mesos.pb.h"

namespace esaas::event {
class TaskStatusChanged;
}  // namespace esaas::event

namespace esaas::mesos {

class TaskReports : Part {
 public:
  TaskReports(const Part& shared, MesosQuestions& questions) : Part(shared), questions_(questions) {}

  /// No controller ran since `away_since`.
  void begin(Time away_since, Time now);
  void take(const wire::TaskStatus& status, Time now);
  /// Up to when it is known what tasks have used: the end of the life before this one, until Mesos has told what ended
  /// since; nothing: up to now.
  [[nodiscard]] std::optional<Time> use_known_until() const;

 private:
  void take_of_node(const state::Node& node, const std::string& cluster, const wire::TaskStatus& status, Time now);
  bool is_end_without_time(const state::Node* node, const wire::TaskStatus& status);
  void note_end_while_away(const wire::TaskStatus& status, event::TaskStatusChanged& change) const;
  void stray_task(const wire::TaskStatus& status, Time now);
  void unknown_task(const wire::TaskStatus& status, Time now);
  void adopt(const model::ParsedId& id, const wire::TaskStatus& status, Time now);
  void kill_unknown(const wire::TaskStatus& status, Time now);
  void append_about_stray(const wire::TaskStatus& status, event::Event event, event::ActorKind actor, Time now);

  MesosQuestions& questions_;
  std::set<std::string> ends_without_time_;  // told once, and asked for again
  std::set<std::string> strays_seen_;        // unknown ones that the log tells of
  std::set<std::string> strays_killed_;      // those that it tells are to be killed
  Time away_since_;
  Time started_at_;
};

}  // namespace esaas::mesos
