#pragma once
// SideOperation: one operation that runs beside the active one, while it is reconciled: what all kinds of them share.
// Whatever it plans is its own, by its id. Lives within one call of `reconcile`.

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/commands/kinds.h"
#include "reconcilers/plan/requests/request_series.h"
#include "reconcilers/plan/requests/requests.h"

namespace esaas::reconcile {

class SideOperation {
 public:
  SideOperation(const View& view, Draft& draft, const state::Operation& operation)
      : view_(view), draft_(draft), operation_(operation) {}

  [[nodiscard]] const View& view() const { return view_; }
  [[nodiscard]] const state::Operation& record() const { return operation_; }
  [[nodiscard]] const model::Request& request() const { return operation_.request(); }

  /// For what it does that cannot be taken back.
  [[nodiscard]] model::Warrant warrant() const;

  /// What the cluster said, if it was asked after the operation had started and after every answer since; null: not
  /// yet, and the plan looks again soon.
  [[nodiscard]] const Observation* seen();
  /// The same, asked after this moment too.
  [[nodiscard]] const Observation* seen_after(std::int64_t moment_us);

  /// The operation's request of this purpose and subject, or null.
  [[nodiscard]] const state::ElasticsearchRequest* find(std::string_view purpose, std::string_view subject) const;
  /// `ask` for this operation.
  RequestAnswered ask(WantedRequest wanted);
  /// For many of one purpose. What it is asked must name the operation.
  [[nodiscard]] RequestSeries series(std::string_view purpose) { return {view_, draft_, operation_.id(), purpose}; }

  /// Says how far it is, if that is news.
  void step(std::string_view name, std::size_t done, std::size_t total);
  void hold(std::string_view rule, std::string_view why, std::vector<model::Figure> basis = {});
  Duration wait(Timer::Kind kind) { return draft_.wait(kind, operation_.id()); }
  void check_at(Time moment) { draft_.check_at(moment); }
  /// Appends a change that the operation has made.
  void note(std::string action, event::Event event);
  void succeed(std::string detail);
  void fail(std::string detail);

 private:
  void finish(model::OperationStatus status, std::string detail);

  const View& view_;
  Draft& draft_;
  const state::Operation& operation_;
};

/// Its answer came so late that it was repeated before.
inline bool may_have_been_sent_twice(const View& view, const state::ElasticsearchRequest& request) {
  return request.answered_at_us() - request.intended_at_us() >= view.settings().settings_repeat.count();
}

/// Of a kind that does no more.
void ask_about_indices(SideOperation& operation, const command::IndexRequest& asked);
// One function for each of the others.
void reconcile_settings(SideOperation& operation);
void reconcile_replicas(SideOperation& operation);
void reconcile_repository(SideOperation& operation);
void reconcile_take_snapshot(SideOperation& operation);
void reconcile_delete_snapshot(SideOperation& operation);
void reconcile_restore(SideOperation& operation);
void reconcile_user(SideOperation& operation);
void reconcile_content(SideOperation& operation);

}  // namespace esaas::reconcile
