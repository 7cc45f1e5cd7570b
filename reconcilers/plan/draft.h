#pragma once
// Draft: a plan while it is being made. It hands out the seq that the next event will get and keeps
// each offer and place from being used twice. Lives within one call of `reconcile`.

#include <initializer_list>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "core/model/figure.h"
#include "core/state/timers.h"
#include "reconcilers/plan/plan.h"
#include "reconcilers/plan/view.h"

namespace esaas::reconcile {

using event::Timer;
using model::figure;

/// What a rule says when it refuses: a sentence that stays the same while the situation does, and
/// the figures.
struct Refusal {
  std::string why;
  std::vector<model::Figure> basis;
};

class Draft {
 public:
  explicit Draft(const Input& input);

  /// The seq that the next event added by `act` will get.
  [[nodiscard]] std::uint64_t next_seq() const { return next_seq_; }

  void act(std::string name, std::vector<event::Event> events);
  void act(std::string name, event::Event event);
  void repeat(event::Event intent);
  void order(CopyOrder order) { plan_.copy = std::move(order); }
  /// `node` empty: the whole cluster. Looks again after the poll interval unless `next_check` says
  /// otherwise.
  void hold(std::string_view rule, std::string_view node, Refusal refusal);
  void hold(std::string_view rule, std::string_view node, Refusal refusal, Time next_check);
  /// The same, but said beside what the rule holds back already: its sentence and figures are added to that hold.
  void hold_also(std::string_view rule, std::string_view node, Refusal refusal);
  /// Repeats the cluster's holds whose rules have this prefix, for a plan that lacks the facts to judge them again.
  void hold_as_before(std::string_view rule_prefix);
  /// Keeps the timer running, and returns for how long every plan has.
  Duration wait(Timer::Kind kind, std::string_view subject = {});
  [[nodiscard]] bool waits(Timer::Kind kind) const { return plan_.timers.contains({kind, {}}); }

  /// Look again by then.
  void check_at(Time moment);
  void check_soon() { check_at(input_.now + input_.settings.poll_interval); }

  /// Offers that are still free in this plan.
  [[nodiscard]] bool is_free(std::size_t offer) const {
    return !input_.offers.is_taken(offer) && (is_used_.empty() || !is_used_[offer]);
  }
  /// Those that this plan uses.
  [[nodiscard]] const std::vector<std::size_t>& used() const { return used_; }
  void use(std::size_t offer);
  /// The same for a place on a platform that makes no offers.
  [[nodiscard]] bool is_ready(const std::string& place) const {
    return input_.ready.places.contains(place) && !used_places_.contains(place);
  }
  void use(const std::string& place) { used_places_.insert(place); }

  /// What is to be performed once more, so far.
  [[nodiscard]] const std::vector<event::Event>& repeats() const { return plan_.repeats; }

  /// The rule holds the node back so far.
  [[nodiscard]] bool has_hold(std::string_view rule, std::string_view node) const {
    return holds_.contains(key_of(rule, node));
  }
  /// The plan holds an action of this name.
  [[nodiscard]] bool has_action(std::string_view name) const;
  /// The plan kills the node's task; without a name, any task.
  [[nodiscard]] bool stops(std::string_view node = {}) const;

  [[nodiscard]] Plan take();

 private:
  [[nodiscard]] static std::string key_of(std::string_view rule, std::string_view node);

  const Input& input_;
  Plan plan_;
  std::unordered_map<std::string, std::size_t> holds_;  // of the plan, by rule and node
  std::uint64_t next_seq_;
  std::vector<std::size_t> used_;
  std::vector<bool> is_used_;  // empty until one is
  std::set<std::string> used_places_;
};

}  // namespace esaas::reconcile
