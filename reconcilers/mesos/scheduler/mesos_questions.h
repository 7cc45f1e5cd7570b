#pragma once
// MesosQuestions: explicit reconciliation: what Mesos may know of and has not said its last word on is asked about
// after each subscription, and what is out of sight every now and then (protocol/reconciliation.h). One thread.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/time.h"
#include "reconcilers/mesos/protocol/reconciliation.h"
#include "reconcilers/mesos/scheduler/part.h"

namespace esaas::mesos {

/// Operations on the node's place that were intended up to `durable` and of which Mesos has not said the last word.
std::vector<std::string> open_operations(const state::Node& node, std::uint64_t durable);

class MesosQuestions : Part {
 public:
  explicit MesosQuestions(const Part& shared);

  /// Asks what is due.
  void settle(Time now);
  [[nodiscard]] std::optional<Time> next() const;
  void task_answered(const std::string& task_id) { tasks_.answered(task_id); }
  void operation_answered(const std::string& operation_id) { operations_.answered(operation_id); }
  void ask_for_operations_by(Time moment) { operations_.ask_again_by(moment); }
  void disconnected();

 private:
  void ask_about_all(Time now);
  void ask_for_those_out_of_sight(Time now);
  void send_all(std::vector<wire::scheduler::Call> to_send);

  Reconciliation tasks_;
  Reconciliation operations_;
  Time out_of_sight_due_{};
};

}  // namespace esaas::mesos
