#include "reconcilers/nodes/rules/calendar_rules.h"

#include <algorithm>

#include "core/state/campaigns.h"
#include "core/state/launch_inputs.h"
#include "core/state/timetable.h"
#include "reconcilers/plan/facts/certificates.h"

namespace esaas::reconcile {
namespace {

/// A freeze may be lifted, or windows changed, without any event of this cluster.
constexpr Duration kLooksEvery = std::chrono::seconds{10};

/// A primary on a newer node gets no replica on an older one, so this must not last until the next window.
bool runs_two_versions(const View& view) {
  const std::string* first = nullptr;
  return std::ranges::any_of(view.cluster().nodes(), [&](const state::Node& node) {
    if (view.is_companion(node) || !node.has_task() || node.removing()) return false;
    const std::string& version = state::running_version(view.cluster(), node);
    if (first == nullptr) first = &version;
    return version != *first;
  });
}

}  // namespace

bool waits_for_calendar(const View& view, Draft& draft, const std::string& campaign) {
  if (view.input().fleet == nullptr) return false;
  const state::Fleet& head = view.input().fleet->head;
  const model::Campaign* open = state::find_campaign(head, campaign);
  state::Timetable timetable = open == nullptr ? state::Timetable(head) : state::Timetable(head, *open);
  const auto closure = timetable.closure(view.cluster(), view.now());
  if (closure && !draft.has_hold(closure->rule, ""))
    draft.hold(closure->rule, "", {closure->why(), {}}, std::min(closure->until, view.now() + kLooksEvery));
  return closure.has_value();
}

bool step_waits_for_calendar(const View& view, Draft& draft) {
  const state::Operation* operation = view.input().operation;
  if (operation == nullptr || !operation->has_campaign()) return false;
  return !runs_two_versions(view) && !has_expiring_certificate(view) &&
         waits_for_calendar(view, draft, operation->campaign());
}

}  // namespace esaas::reconcile
