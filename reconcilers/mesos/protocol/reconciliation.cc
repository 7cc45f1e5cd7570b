#include "reconcilers/mesos/protocol/reconciliation.h"

#include <algorithm>
#include <utility>

#include "core/base/assert.h"

namespace esaas::mesos {

using calls::Subject;
using wire::scheduler::Call;

namespace {

Call build(Reconciliation::Kind kind, const std::vector<Subject>& subjects) {
  return kind == Reconciliation::Kind::kTasks ? calls::reconcile_tasks(subjects)
                                              : calls::reconcile_operations(subjects);
}

}  // namespace

Reconciliation::Reconciliation(Kind kind, ReconciliationConfig config)
    : kind_(kind), config_(config), backoff_(config.backoff_first, config.backoff_longest, config.jitter_seed) {
  ESAAS_ASSERT(config.batch_size > 0, "a batch holds at least one subject");
}

std::vector<Call> Reconciliation::begin(std::vector<Subject> subjects, Time now) {
  unanswered_.clear();
  for (auto& subject : subjects) unanswered_[std::move(subject.id)] = std::move(subject.agent_id);
  period_ends_.reset();
  backoff_.reset();
  phase_ = Phase::kExplicit;
  ask_again_ = now;
  return on_time(now);
}

void Reconciliation::abandon() {
  phase_ = Phase::kIdle;
  unanswered_.clear();
  period_ends_.reset();
}

void Reconciliation::answered(std::string_view id) {
  const auto found = unanswered_.find(id);
  if (found == unanswered_.end()) return;
  unanswered_.erase(found);
  if (unanswered_.empty() && phase_ == Phase::kExplicit) phase_ = Phase::kImplicit;
}

std::vector<Call> Reconciliation::on_time(Time now) {
  if (phase_ == Phase::kExplicit && unanswered_.empty()) phase_ = Phase::kImplicit;
  if (phase_ == Phase::kImplicit) {
    finish(now);
    return {build(kind_, {})};
  }
  if (phase_ != Phase::kExplicit || now < ask_again_) return {};
  ask_again_ = now + backoff_.next();
  std::vector<Subject> subjects;
  subjects.reserve(unanswered_.size());
  for (const auto& [id, agent_id] : unanswered_) subjects.push_back({id, agent_id});
  return ask(kind_, subjects, config_.batch_size);
}

std::optional<Time> Reconciliation::next_wake() const {
  switch (phase_) {
    case Phase::kExplicit: return ask_again_;
    case Phase::kImplicit: return Time::min();
    case Phase::kIdle: return period_ends_;
  }
  ESAAS_ASSERT(false, "every phase knows its wake");
  std::unreachable();
}

std::vector<Call> Reconciliation::ask(Kind kind, const std::vector<Subject>& subjects, std::size_t batch_size) {
  std::vector<Call> out;
  for (std::size_t first = 0; first < subjects.size(); first += batch_size) {
    const auto begin = subjects.begin() + static_cast<std::ptrdiff_t>(first);
    const auto count = static_cast<std::ptrdiff_t>(std::min(batch_size, subjects.size() - first));
    out.push_back(build(kind, {begin, begin + count}));
  }
  return out;
}

void Reconciliation::finish(Time now) {
  phase_ = Phase::kIdle;
  period_ends_ = now + config_.period;
}

}  // namespace esaas::mesos
