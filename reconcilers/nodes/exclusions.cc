#include "reconcilers/nodes/exclusions.h"

#include <algorithm>
#include <string>
#include <vector>

#include "core/events/event.pb.h"
#include "core/state/outside.h"
#include "reconcilers/nodes/rules/node_rules.h"
#include "reconcilers/nodes/rules/operation_rules.h"
#include "reconcilers/plan/facts/master_count.h"
#include "reconcilers/plan/facts/returning.h"
#include "reconcilers/plan/requests/owners_settings.h"

namespace esaas::reconcile {
namespace {

using state::Node;

bool is_intended(const state::Cluster& cluster, const Node& node) {
  return std::ranges::find(cluster.exclusions_intended(), node.name()) != cluster.exclusions_intended().end();
}

bool is_to_be_excluded(const View& view, const Node& node) {
  return node.removing() && view.holds_data(node) && (may_run(node) || must_start_again(view, node));
}

/// A node that is to be drained is excluded only once its drain can come to an end.
bool may_be_excluded(const View& view, Draft& draft, const Node& node) {
  if (is_intended(view.cluster(), node) || !node.ever_joined()) return true;
  // It has started again, still counts as empty, and so must get no new shards.
  if (node.drain() == state::DRAIN_STATUS_FINISHED) return true;
  if (is_allowed(Before::kExclusion, view, draft, node)) return true;
  if (!view.is_known_and_not_red()) return false;
  // All that the owner has to mend is said at once.
  for (const NodeRule& rule : rules_for(Before::kDrain)) {
    auto other = rule.check(view, node);
    if (other && !is_overridden(view, rule.name, node.name())) draft.hold(rule.name, node.name(), std::move(*other));
  }
  return false;
}

/// The answer is from before a node that we have excluded was gone. What the owner has set since then is not in it, and
/// would be overwritten by what is put back.
bool lists_one_that_left(const View& view) {
  const auto& nodes = view.cluster().nodes();
  return std::ranges::any_of(view.cluster().exclusions_intended(), [&](const std::string& name) {
    const auto node = std::ranges::find(nodes, name, &Node::name);
    if (state::find_former_node(view.cluster(), name) != nullptr) return false;
    const bool has_left = node == nodes.end() || (node->removing() && !may_run(*node));
    return has_left && std::ranges::find(view.fresh()->nodes, name) != view.fresh()->nodes.end();
  });
}

event::Event intended(const View& view, const std::vector<std::string>& names, const event::OwnersExclusions& owners) {
  event::Event event;
  event::ExclusionsIntended& payload = *event.mutable_exclusions_intended();
  for (const std::string& name : names) payload.add_nodes(name);
  *payload.mutable_owners() = owners;
  if (!view.cluster().has_outside() || owner_excludes_by_name(*view.fresh())) return event;
  std::string& outside = *payload.mutable_outside_nodes();
  for (const std::string& name : names) {
    const Node* node = state::find_node(view.cluster(), name);
    if (node == nullptr || state::is_outside(*node)) outside += (outside.empty() ? "" : ",") + name;
  }
  return event;
}

/// Sorted.
std::vector<std::string> nodes_to_exclude(const View& view, Draft& draft) {
  std::vector<std::string> names;
  for (const Node& node : view.cluster().nodes()) {
    if (waits_for_quorum_of_two(view, node)) names.push_back(node.name());
  }
  const bool keeps_second_master_empty = !names.empty();
  for (const Node& node : view.cluster().nodes()) {
    if (!is_to_be_excluded(view, node)) continue;
    if (keeps_second_master_empty && view.is_master_eligible(node) && !is_intended(view.cluster(), node)) {
      draft.check_soon();  // with both excluded, a new index could have nowhere to go
    } else if (view.is_paused() && !is_intended(view.cluster(), node)) {
      hold_paused(view, draft);
    } else if (may_be_excluded(view, draft, node)) {
      names.push_back(node.name());
    }
  }
  std::ranges::move(state::shut_out_nodes(view.cluster()), std::back_inserter(names));
  std::ranges::sort(names);
  return names;
}

}  // namespace

void reconcile_exclusions(const View& view, Draft& draft) {
  const state::Cluster& cluster = view.cluster();
  const std::vector<std::string> names = nodes_to_exclude(view, draft);
  const bool is_outdated = shows_late_exclusions(view) || hides_persistent_exclusions(view);
  const bool is_borrowed = borrows_exclusions(cluster) || is_outdated;
  if (names.empty() && !is_borrowed) return;  // the setting is all the owner's
  if (view.fresh() == nullptr || (!is_borrowed && !knows_owners_settings(view))) return draft.check_soon();
  if (cluster.has_outside() && !view.fresh()->persistent_settings) return draft.check_soon();
  if (names.empty() && lists_one_that_left(view)) return draft.check_soon();
  event::OwnersExclusions owners = owners_exclusions(view);
  const bool is_new = !std::ranges::equal(names, cluster.exclusions_intended());
  const bool is_confirmed = !names.empty() && std::ranges::equal(names, cluster.exclusions_applied());
  const Shown in_force = shown(view, intended(view, names, owners).exclusions_intended());
  // An older program has not written down what the owner wants.
  const bool is_wish_new = cluster.has_owners_exclusions() ? !is_same_wish(owners, cluster.owners_exclusions())
                                                           : !is_same_wish(owners, event::OwnersExclusions{});
  const bool is_missing = !is_confirmed || in_force == Shown::kNo;
  // An answer to an older request may come when all was given back: then the log has no intent that could be repeated.
  const bool is_unlogged = is_missing && !cluster.has_owners_exclusions();
  if (is_new || is_wish_new || is_outdated || is_unlogged || (!names.empty() && in_force == Shown::kInPart)) {
    owners.set_turn(owners.turn() + 1);
    draft.act(action::kSetExclusions, intended(view, names, owners));
  } else if (is_missing) {
    draft.repeat(intended(view, names, owners));
    draft.check_soon();
  }
}

}  // namespace esaas::reconcile
