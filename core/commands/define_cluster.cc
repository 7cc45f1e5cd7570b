#include "core/commands/define_cluster.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>
#include <utility>

#include "core/commands/admission.h"
#include "core/commands/autoscaling.h"
#include "core/commands/calendars.h"
#include "core/commands/checks.h"
#include "core/commands/surroundings.h"
#include "core/definition/definition.h"
#include "core/definition/outcome.h"
#include "core/events/event.pb.h"

namespace esaas::command {
namespace {

/// Other commands wait while the steps are decided.
constexpr std::size_t kStepsMax = 256;

/// The steps so far, on a copy of the state.
class Trial {
 public:
  Trial(const state::FleetState& state, const state::Cluster* cluster, const DefineCluster& command,
        const Context& context)
      : state_(state), name_(command.cluster), context_(context), is_new_(cluster == nullptr) {
    if (is_new_) return;
    part_ = surroundings_of(state, name_);
    to_be_ = definition::cluster_to_be(state, *cluster);
  }

  [[nodiscard]] const state::Cluster& to_be() const { return to_be_; }

  Result<void> take(const SubmitOperation& step) {
    if (std::exchange(is_new_, false)) {
      // Only the whole state knows whether the name is free.
      ESAAS_TRY(Events created, decide(state_, step, context_));
      part_ = surroundings_of(state_, name_);
      fold(std::move(created));
      to_be_ = part_.clusters.at(name_);
      return {};
    }
    ESAAS_CHECK(check_no_removal_is_queued(step.request.scale()));
    // New groups run beside the one that they replace.
    if (step.request.scale().remove()) ESAAS_CHECK(admit_outcome(state_, to_be_));
    ESAAS_TRY(Events more, decide(part_, step, context_));
    const event::OperationRequested requested = more.front().operation_requested();
    ESAAS_CHECK(admit(state_, &part_.clusters.at(name_), requested.request()));
    fold(std::move(more));
    const Result<void> imagined = definition::imagine_success(to_be_, requested.request());
    if (imagined || std::ranges::count(part_.clusters.at(name_).queued_operations(), requested.id()) > 0)
      return imagined;
    to_be_ = definition::cluster_to_be(part_, part_.clusters.at(name_));  // it has replaced the active operation
    return {};
  }

  /// The group may be one that a queued operation adds.
  Result<void> take(const SetAutoscaling& step) {
    model::ClusterSpec& spec = *part_.clusters.at(name_).mutable_spec();
    spec.Swap(to_be_.mutable_spec());
    Result<Events> more = decide(part_, step, context_);
    spec.Swap(to_be_.mutable_spec());
    ESAAS_CHECK(more);
    fold(std::move(*more));
    return {};
  }

  Result<void> take(const SetWindows& step) {
    ESAAS_TRY(Events more, decide(part_, step, context_));
    fold(std::move(more));
    return {};
  }

  Result<Events> finish() {
    // A correction of the active operation overtakes the queue.
    const state::Cluster outcome = definition::cluster_to_be(part_, part_.clusters.at(name_));
    const auto wanted_of = [](const state::Cluster& cluster) {
      model::Definition wanted = definition::definition_of(cluster);
      wanted.clear_autoscaling();
      wanted.clear_windows();
      return wanted.SerializeAsString();
    };
    if (wanted_of(outcome) != wanted_of(to_be_)) {
      return fail(ErrorCode::kConflict,
                  "it has queued operations, which would take a part of this back: cancel them, or wait for their end",
                  "", "queue_is_empty");
    }
    ESAAS_CHECK(admit_outcome(state_, to_be_));
    return std::move(events_);
  }

 private:
  /// The addition would meet the group that it is to bring back, and the removal might then take the last masters.
  [[nodiscard]] Result<void> check_no_removal_is_queued(const model::ScaleNodeGroup& addition) const {
    for (const std::string& id : part_.clusters.at(name_).queued_operations()) {
      const model::ScaleNodeGroup& queued = part_.operations.at(id).request().scale();
      if (!addition.has_add() || !queued.remove() || queued.group() != addition.group()) continue;
      return fail(
          ErrorCode::kConflict,
          fmt::format("the removal of group {} is queued: to keep the group, first cancel {}", queued.group(), id), "",
          "queue_is_empty");
    }
    return {};
  }

  void fold(Events more) { command::fold(std::move(more), part_, context_, events_); }

  const state::FleetState& state_;
  const std::string& name_;
  Context context_;
  bool is_new_;
  state::FleetState part_;
  state::Cluster to_be_;
  Events events_;
};

}  // namespace

Result<Events> decide(const state::FleetState& state, const DefineCluster& command, const Context& context) {
  if (command.steps.empty()) return refuse("body", "changes nothing", "changes_something");
  if (command.steps.size() > kStepsMax)
    return refuse("body", fmt::format("has more than {} differences", kStepsMax), "steps_max");
  const auto* first = std::get_if<SubmitOperation>(&command.steps.front());
  const state::Cluster* cluster = nullptr;
  if (first == nullptr || !first->request.has_create()) {
    ESAAS_TRY(cluster, find_visible(state, command.cluster, context));
  }
  Trial trial(state, cluster, command, context);
  if (cluster != nullptr) ESAAS_CHECK(definition::check_tag(&trial.to_be(), command.tag));
  for (std::size_t index = 0; index < command.steps.size(); ++index) {
    Result<void> taken = std::visit([&](const auto& step) { return trial.take(step); }, command.steps[index]);
    if (!taken) return std::unexpected(of_step(std::move(taken).error(), index));
  }
  return trial.finish();
}

Command all_or_none(const std::vector<SubmitOperation>& operations) {
  if (operations.size() == 1) return operations.front();
  return DefineCluster{operations.front().cluster, {operations.begin(), operations.end()}};
}

Error of_step(Error error, std::size_t index) {
  error.field = fmt::format("steps[{}]{}{}", index, error.field.empty() ? "" : ".", error.field);
  return error;
}

std::optional<std::size_t> take_refused_step(Error& error) {
  static const RE2 kOfStep(R"((?s)steps\[(\d+)\]\.?(.*))");
  std::size_t index = 0;
  std::string field;
  if (!RE2::FullMatch(error.field, kOfStep, &index, &field)) return std::nullopt;
  error.field = std::move(field);
  return index;
}

}  // namespace esaas::command
