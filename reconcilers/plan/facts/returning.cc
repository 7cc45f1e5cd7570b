#include "reconcilers/plan/facts/returning.h"

#include <algorithm>

#include "core/model/capabilities.h"
#include "reconcilers/plan/facts/health.h"

namespace esaas::reconcile {

namespace {

using state::Node;

/// A node whose task ended by itself gets one more start, and a further one if its agent's drain ended the task. The
/// count of failures may be 0 all the same: it omits preemptions, and begins anew with a change of the specification.
bool has_another_try(const Node& node) {
  if (!is_stopped(node)) return node.failures() != 0 || node.attempt() > 1;
  if (node.failures() != 0) return node.failures() == 1 || state::was_ended_by_drain(node);
  return node.attempt() > 0 && !node.task().kill_intended();
}

/// Since when the masters that stay could have elected one, as after a resume. One that keeps failing is no news.
Time silent_despite_masters_since(const View& view) {
  std::int64_t since_us = view.cluster().health_since_at_us();
  for (const Node& node : view.cluster().nodes()) {
    if (node.removing() || !view.is_master_eligible(node) || node.failures() > 1) continue;
    since_us = std::max(since_us, node.task().state_since_at_us());
  }
  const state::Operation* operation = view.input().operation;
  return from_us(operation == nullptr ? since_us : std::max(since_us, operation->started_at_us()));
}

/// Failures during an outage of the whole cluster say nothing about the node. So it waits a while for the cluster's
/// answer, and then gets one more start.
bool has_failed_before_answer(const View& view, const Node& node) {
  if (!is_stopped(node) || node.failures() == 0 || node.task().kill_intended()) return false;
  if (view.cluster().health().status() == model::HEALTH_STATUS_UNKNOWN)
    return view.now() < silent_despite_masters_since(view) + view.settings().unanswered_max;
  return node.task().state_since_at_us() < view.cluster().health_since_at_us();
}

}  // namespace

bool shows_every_shard(const View& view) { return view.is_known_and_not_red() && view.fresh()->closed_indices.empty(); }

std::optional<Refusal> refuse_unseen(const View& view) {
  return view.has_formed() && view.fresh() == nullptr ? refuse_unknown_health(view) : std::nullopt;
}

bool may_have_joined_unseen(const View& view, const Node& node) {
  if (node.ever_joined() || !view.holds_data(node)) return false;
  if (!has_another_try(node) && !has_failed_before_answer(view, node)) return false;
  if (view.fresh() == nullptr) return refuse_unseen(view).has_value();
  return !shows_every_shard(view) || (is_stopped(node) && !view.answers_without(node));
}

bool may_have_stale_copies(const View& view, const Node& node) {
  return node.removing() && view.holds_data(node) && node.drain() == state::DRAIN_STATUS_FINISHED &&
         can::kPromoteStaleCopies.contains(view.cluster().spec().version());
}

bool stays_red(const View& view) {
  return view.fresh() != nullptr && view.cluster().health().status() == model::HEALTH_STATUS_RED &&
         !view.is_known_and_not_red() &&
         view.now() >= from_us(view.cluster().health_since_at_us()) + std::chrono::seconds{10};
}

bool must_start_again(const View& view, const Node& node) {
  if (phase_of(node) != NodePhase::kRetired || !is_reserved(node) || view.keeps_nothing(node)) return false;
  if (!node.ever_joined())
    return view.fresh() != nullptr && view.answers_without(node) && may_have_joined_unseen(view, node);
  if (view.holds_data(node) && node.drain() != state::DRAIN_STATUS_FINISHED) {
    if (view.fresh() == nullptr) return true;
    return view.answers_without(node) && !shows_every_shard(view);
  }
  // The stop may have raced with the loss of the other copy.
  if (stays_red(view))
    return view.holds_data(node) && view.answers_without(node) &&
           !is_overridden(view, rule::kClusterIsNotRed, node.name());
  const bool was_silent = view.fresh() == nullptr && view.cluster().health().status() == model::HEALTH_STATUS_UNKNOWN;
  const Time since = may_have_stale_copies(view, node) ? silent_despite_masters_since(view)
                                                       : from_us(view.cluster().health_since_at_us());
  // Only its vote can help. A new master could take a data node's outdated indices for the cluster's.
  return was_silent && view.is_master_eligible(node) && view.now() >= since + view.settings().unanswered_max;
}

}  // namespace esaas::reconcile
