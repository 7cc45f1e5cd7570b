#pragma once
// TaskReports: what Mesos says of tasks: logged when it is new, acknowledged when it is durable. A live task that is
// not its node's latest is ended, adopted or reported, by policy. One thread.

#include <optional>
#include <set>
#include <string>

#include "core/base/time.h"
#include "core/model/ids.h"
#include "reconcilers/effects/mesos/wire/mesos.pb.h"
#include "reconcilers/loop/controller_options.h"
#include "reconcilers/loop/parts/conditions.h"
#include "reconcilers/loop/parts/failures.h"
#include "reconcilers/loop/parts/journal.h"
#include "reconcilers/loop/parts/mesos_questions.h"
#include "reconcilers/loop/ports.h"

namespace esaas::event {
class TaskStatusChanged;
}  // namespace esaas::event

namespace esaas::loop {

class TaskReports {
 public:
  TaskReports(const ControllerOptions& options, Conditions& conditions, Journal& journal, MesosQuestions& questions,
              Failures& failures, Ports& ports)
      : options_(options),
        conditions_(conditions),
        journal_(journal),
        questions_(questions),
        failures_(failures),
        ports_(ports) {}

  /// No controller ran since `away_since`.
  void begin(Time away_since, Time now);
  void take(const mesos::wire::TaskStatus& status, Time now);
  /// Up to when it is known what tasks have used: the end of the life before this one, until Mesos has told what ended
  /// since; nothing: up to now.
  [[nodiscard]] std::optional<Time> use_known_until() const;

 private:
  void take_of_node(const state::Node& node, const std::string& cluster, const mesos::wire::TaskStatus& status,
                    Time now);
  bool is_end_without_time(const state::Node* node, const mesos::wire::TaskStatus& status);
  void note_end_while_away(const mesos::wire::TaskStatus& status, event::TaskStatusChanged& change) const;
  void stray_task(const mesos::wire::TaskStatus& status, Time now);
  void unknown_task(const mesos::wire::TaskStatus& status, Time now);
  void adopt(const model::ParsedId& id, const mesos::wire::TaskStatus& status, Time now);
  void kill_unknown(const mesos::wire::TaskStatus& status, Time now);
  void append_about_stray(const mesos::wire::TaskStatus& status, event::Event event, event::ActorKind actor, Time now);

  const ControllerOptions& options_;
  Conditions& conditions_;
  Journal& journal_;
  MesosQuestions& questions_;
  Failures& failures_;
  Ports& ports_;
  std::set<std::string> ends_without_time_;  // told once, and asked for again
  std::set<std::string> strays_seen_;        // unknown ones that the log tells of
  std::set<std::string> strays_killed_;      // those that it tells are to be killed
  Time away_since_;
  Time started_at_;
  Duration mesos_clock_ahead_{};  // of ours, by what the master told last
};

}  // namespace esaas::loop
