#include "reconcilers/plan/facts/certificates.h"

#include <algorithm>

#include "core/state/security.h"

namespace esaas::reconcile {

std::optional<Time> first_expiry(const View& view) {
  std::optional<Time> first;
  for (const state::Node& node : view.cluster().nodes()) {
    const state::Task& task = node.task();
    if (!task.inputs().has_renew_at_us() || !may_run(node)) continue;
    // It is due for renewal after two thirds of its lifetime.
    const Time expiry =
        from_us(task.inputs().renew_at_us() + (task.inputs().renew_at_us() - task.launched_at_us()) / 2);
    first = std::min(expiry, first.value_or(expiry));
  }
  return first;
}

bool has_expired_certificate(const View& view) {
  const std::optional<Time> expiry = first_expiry(view);
  return expiry && *expiry <= view.now();
}

bool has_expiring_certificate(const View& view) {
  if (!view.cluster().spec().security()) return false;
  const Duration lifetime = view.settings().certificate_lifetime;
  return std::ranges::any_of(view.cluster().nodes(), [&](const state::Node& node) {
    if (view.is_companion(node) || !may_run(node)) return false;
    const state::Task& task = node.task();
    const Time launched = from_us(task.launched_at_us());
    // An adopted task's certificate is of unknown age, but has at least a third left.
    const Duration valid =
        task.inputs().has_renew_at_us() ? (from_us(task.inputs().renew_at_us()) - launched) * 3 / 2 : lifetime / 3;
    return view.now() + std::min<Duration>(valid / 6, std::chrono::weeks{2}) >= launched + valid;
  });
}

bool has_plain_node(const View& view) {
  return std::ranges::any_of(view.cluster().nodes(), [&](const state::Node& node) {
    return state::may_run(node) && !view.is_companion(node) && !state::runs_secured(view.cluster(), node);
  });
}

bool has_lost_keys(const View& view) { return view.input().lacks_keys && state::has_used_keys(view.cluster()); }

std::optional<Refusal> refuse_lost_keys(const View& view) {
  if (!has_lost_keys(view)) return std::nullopt;
  const std::string& name = view.cluster().name();
  return Refusal{
      "The secret store has lost the cluster's certificate authority. Restore a backup with secrets, or make "
      "a new authority, which clients must then trust: esaas cluster restart " +
          name + " --full --confirm " + name,
      {}};
}

bool may_replace_keys(const View& view) {
  if (view.input().operation == nullptr) return false;
  const model::Request& request = view.input().operation->request();
  return request.restart().full() || request.has_resume() || request.has_undelete() || request.has_security();
}

}  // namespace esaas::reconcile
