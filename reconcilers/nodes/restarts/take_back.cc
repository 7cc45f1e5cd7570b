#include "reconcilers/nodes/restarts/take_back.h"

#include <algorithm>

#include "core/commands/begin.h"
#include "core/commands/keystore.h"
#include "core/events/event.pb.h"
#include "core/state/fleet_state.h"
#include "core/state/launch_inputs.h"

namespace esaas::reconcile {
namespace {

using state::Node;

/// The first failure of a task is tried again at once; the second one is no hiccup.
constexpr std::uint32_t kFailuresMax = 2;

/// What of the nodes' configuration the operation changed, changed back.
std::vector<event::Event> changes_back(const View& view, const model::ClusterSpec& before, const std::string& why) {
  constexpr auto kBytes = [](const auto& item) { return item.SerializeAsString(); };
  const auto equal = [&](const auto& a, const auto& b) { return std::ranges::equal(a, b, {}, kBytes, kBytes); };
  const model::ClusterSpec& now = view.cluster().spec();
  std::vector<event::Event> events;
  for (const model::NodeGroup& group : now.node_groups()) {
    const model::NodeGroup* old = state::find_group(before, group.name());
    if (old == nullptr || equal(old->settings(), group.settings())) continue;
    event::NodeGroupConfigured& payload = *events.emplace_back().mutable_node_group_configured();
    payload.set_group(group.name());
    *payload.mutable_before() = group.settings();
    *payload.mutable_after() = old->settings();
    payload.set_why(why);
  }
  if (!equal(before.plugins(), now.plugins())) {
    event::PluginsChanged& payload = *events.emplace_back().mutable_plugins_changed();
    *payload.mutable_before() = now.plugins();
    *payload.mutable_after() = before.plugins();
    payload.set_why(why);
  }
  if (kBytes(before.keystore()) != kBytes(now.keystore()))
    events.push_back(command::keystore_changed(view.cluster(), before.keystore()));
  if (before.security() != now.security())
    events.emplace_back().mutable_security_changed()->set_enabled(before.security());
  if (before.version() != now.version()) {
    event::ClusterVersionChanged& payload = *events.emplace_back().mutable_cluster_version_changed();
    payload.set_before(now.version());
    payload.set_after(before.version());
    payload.set_why(why);
  }
  return events;
}

bool is_new(const View& view, const state::Operation& operation, const Node& node) {
  return !view.is_companion(node) && node.task().has_inputs() && node.task().launch_seq() > operation.started_seq() &&
         state::runs_as_wanted(view.cluster(), node);
}

/// It ended by itself, again, and says why: one that was killed from outside has nothing to say.
bool fails_to_start(const Node& node) {
  return node.task().state() == model::TASK_STATE_FAILED && !node.task().kill_intended() &&
         node.failures() >= kFailuresMax && !node.failure().why().empty();
}

/// A throwaway node has started with it: what keeps this one down has another reason.
bool is_proven(const View& view, const state::Operation& operation) {
  return std::ranges::any_of(view.cluster().rehearsals(), [&](const state::Rehearsal& one) {
    return one.operation() == operation.id() && one.outcome() == event::REHEARSAL_OUTCOME_PASSED;
  });
}

/// What a newer version may have written, an older one cannot read: then only a correction leads on.
bool may_go_back(const View& view, const model::ClusterSpec& before) {
  return before.version() == view.cluster().spec().version() ||
         command::go_back_to(view.cluster(), before.version()).has_value();
}

std::string why_of(const Node& node) { return node.name() + " does not start with it: " + node.failure().why(); }

}  // namespace

void take_back(const View& view, Draft& draft, const state::Operation& operation, const std::string& why) {
  std::vector<event::Event> events;
  if (operation.has_spec_before()) events = changes_back(view, operation.spec_before(), why);
  const bool takes_back = !events.empty();
  if (view.cluster().has_full_restart() && !view.cluster().full_restart().prepared()) {
    events.emplace_back().mutable_full_restart_ended()->set_why(why);
  }
  event::OperationFinished& finished = *events.emplace_back().mutable_operation_finished();
  finished.set_id(operation.id());
  finished.set_status(model::OPERATION_STATUS_FAILED);
  finished.set_detail(why + (why.ends_with('.') ? "" : ".") +
                      (takes_back ? " The previous configuration is restored." : " Nothing was changed."));
  draft.act(action::kTakeBack, std::move(events));
}

void reconcile_trial(const View& view, Draft& draft) {
  const state::Operation* operation = view.input().operation;
  // What takes a change back leads to what ran before.
  if (operation == nullptr || !operation->has_spec_before() || !operation->request().undoes().empty()) return;
  const auto& nodes = view.cluster().nodes();
  const auto failed = std::ranges::find_if(
      nodes, [&](const Node& node) { return fails_to_start(node) && is_new(view, *operation, node); });
  if (failed == nodes.end() || is_proven(view, *operation)) return;
  const bool has_joined =
      std::ranges::any_of(nodes, [&](const Node& node) { return is_joined(node) && is_new(view, *operation, node); });
  if (has_joined || !may_go_back(view, operation->spec_before())) return;
  if (changes_back(view, operation->spec_before(), {}).empty()) return;
  take_back(view, draft, *operation, why_of(*failed));
}

}  // namespace esaas::reconcile
