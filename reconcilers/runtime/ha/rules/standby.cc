#include "reconcilers/runtime/ha/rules/standby.h"

#include <utility>
#include <variant>

#include "core/events/event.pb.h"
#include "reconcilers/loop/changed_objects.h"
#include "reconcilers/loop/owed_answers.h"

namespace esaas::loop {

Standby::Standby(state::FleetState state, const store::EventLog& log, const reconcile::Settings& settings,
                 RelayUse relay, reconcile::PlanWatch::Planning planning)
    : state_(std::move(state)), log_(log), relay_(std::move(relay)), plans_(settings, std::move(planning)) {
  published_.reset(state_);
}

Result<std::vector<reconcile::PlanWatch::Difference>> Standby::advance(bool leader_acts, Time now) {
  if (leader_acts && !compares_) plans_.begin(state_, now);
  compares_ = leader_acts;
  if (state_.seq() < log_.last_seq()) {
    ChangedObjects changed;
    ESAAS_TRY(const auto cursor, log_.read(state_.seq() + 1, {.as_logged = true}));
    for (;;) {
      ESAAS_TRY(const event::Event* event, cursor->next());
      if (event == nullptr) break;
      if (compares_) plans_.take(*event, now);
      state::evolve(state_, *event);
      changed.note(*event, state_);
    }
    published_.publish(changed.copy_from(state_));
  }
  if (!compares_) return {};
  return plans_.look(state_, now);
}

/// A use is refused although it was relayed: it is then told again until the log has it.
void Standby::submit(std::vector<Submission> submissions, Answers answers) {
  for (const Submission& submission : submissions) {
    if (std::holds_alternative<command::NoteTokenUse>(submission.command)) relay_(submission.caller);
  }
  answers(std::vector<Result<Accepted>>(submissions.size(), std::unexpected(no_leader())));
}

void Standby::preview(Submission /*submission*/, std::function<void(Result<Preview>)> answer) {
  answer(std::unexpected(no_leader()));
}
void Standby::ledger(std::function<void(Result<reconcile::Ledger>)> answer) { answer(std::unexpected(no_leader())); }
void Standby::observe(std::string /*cluster*/, reconcile::Questions /*questions*/,
                      std::function<void(Result<reconcile::Observation>)> answer) {
  answer(std::unexpected(no_leader()));
}
void Standby::read_log(TaskOnAgent /*task*/, std::function<void(Result<TaskLog>)> answer) {
  answer(std::unexpected(no_leader()));
}
void Standby::sign_digest(command::Caller /*caller*/, std::function<void(Result<std::uint64_t>)> answer) {
  answer(std::unexpected(no_leader()));
}

ControllerStatus Standby::status() const {
  const auto head = published_.head();
  ControllerStatus status;
  status.mesos_problem = "standby";
  status.framework_id = head->framework_id();
  status.stopped_reason = head->framework_stopped();
  status.durable_seq = status.sequenced_seq = published_.seq();
  status.leader_term = head->leader_term();
  return status;
}

}  // namespace esaas::loop
