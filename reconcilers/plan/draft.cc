#include "reconcilers/plan/draft.h"

#include <algorithm>

#include "core/base/assert.h"
#include "core/base/text.h"
#include "core/events/event.pb.h"

namespace esaas::reconcile {
namespace {

// Holds and outcomes quote the engine, and are logged.
constexpr std::size_t kHoldBytesMax = 8'000;
constexpr std::size_t kFigureBytesMax = 2'000;
constexpr std::size_t kFiguresMax = 256;
constexpr std::size_t kOutcomeBytesMax = 64'000;

void abridge(std::string& text, std::size_t bytes_max) { text = abridged(std::move(text), bytes_max); }

void abridge(Refusal& refusal) {
  abridge(refusal.why, kHoldBytesMax);
  for (model::Figure& one : refusal.basis) {
    if (one.value().size() > kFigureBytesMax) abridge(*one.mutable_value(), kFigureBytesMax);
  }
}

void abridge(event::Event& event) {
  if (event.operation_finished().detail().size() > kOutcomeBytesMax)
    abridge(*event.mutable_operation_finished()->mutable_detail(), kOutcomeBytesMax);
  if (event.policy_run_finished().failure().size() > kHoldBytesMax)
    abridge(*event.mutable_policy_run_finished()->mutable_failure(), kHoldBytesMax);
}

}  // namespace

Draft::Draft(const Input& input) : input_(input), next_seq_(input.next_seq) {}

Plan Draft::take() { return std::move(plan_); }

void Draft::act(std::string name, std::vector<event::Event> events) {
  ESAAS_ASSERT(!events.empty(), name);
  for (event::Event& event : events) abridge(event);
  next_seq_ += events.size();
  plan_.actions.push_back({std::move(name), std::move(events)});
}

void Draft::act(std::string name, event::Event event) {
  std::vector<event::Event> events;
  events.push_back(std::move(event));
  act(std::move(name), std::move(events));
}

void Draft::repeat(event::Event intent) { plan_.repeats.push_back(std::move(intent)); }

std::string Draft::key_of(std::string_view rule, std::string_view node) {
  std::string key;
  key.reserve(rule.size() + node.size() + 1);
  return key.append(rule).append(1, ' ').append(node);
}

void Draft::hold(std::string_view rule, std::string_view node, Refusal refusal) {
  hold(rule, node, std::move(refusal), input_.now + input_.settings.poll_interval);
}

void Draft::hold(std::string_view rule, std::string_view node, Refusal refusal, Time next_check) {
  if (!holds_.emplace(key_of(rule, node), plan_.holds.size()).second) return;
  abridge(refusal);
  plan_.holds.push_back(
      {std::string(rule), std::string(node), std::move(refusal.why), std::move(refusal.basis), next_check});
  check_at(next_check);
}

void Draft::hold_also(std::string_view rule, std::string_view node, Refusal refusal) {
  const auto known = holds_.find(key_of(rule, node));
  if (known == holds_.end()) return hold(rule, node, std::move(refusal));
  Hold& found = plan_.holds[known->second];
  abridge(refusal);
  found.why = abridged(found.why + " " + refusal.why, kHoldBytesMax);
  if (found.basis.size() >= kFiguresMax) return;
  for (model::Figure& one : refusal.basis) found.basis.push_back(std::move(one));
}

void Draft::hold_as_before(std::string_view rule_prefix) {
  for (const state::Hold& before : input_.cluster.holds()) {
    if (!before.rule().starts_with(rule_prefix)) continue;
    hold(before.rule(), before.node(), {before.why(), {before.basis().begin(), before.basis().end()}},
         input_.now + std::chrono::minutes{1});
  }
}

Duration Draft::wait(Timer::Kind kind, std::string_view subject) {
  plan_.timers.emplace(kind, subject);
  return std::max(input_.now - state::timer_since(input_.cluster, kind, subject).value_or(input_.now), Duration{});
}

void Draft::check_at(Time moment) {
  if (!plan_.next_check || moment < *plan_.next_check) plan_.next_check = moment;
}

void Draft::use(std::size_t offer) {
  ESAAS_ASSERT(is_free(offer), "an offer is used twice in one plan");
  is_used_.resize(input_.offers.size());
  is_used_[offer] = true;
  used_.push_back(offer);
}

bool Draft::stops(std::string_view node) const {
  const auto kills = [&](const event::Event& event) {
    return event.has_task_kill_intended() && (node.empty() || event.task_kill_intended().node() == node);
  };
  return std::ranges::any_of(plan_.actions,
                             [&](const Action& action) { return std::ranges::any_of(action.events, kills); });
}

bool Draft::has_action(std::string_view name) const {
  return std::ranges::find(plan_.actions, name, &Action::name) != plan_.actions.end();
}

}  // namespace esaas::reconcile
