#include "reconcilers/nodes/voting.h"

#include <algorithm>
#include <iterator>

#include "core/events/event.pb.h"
#include "reconcilers/nodes/leaving.h"
#include "reconcilers/plan/facts/returning.h"
#include "reconcilers/plan/facts/votes.h"
#include "reconcilers/plan/voter_id.h"

namespace esaas::reconcile {
namespace {

using state::Node;

event::Event intended(const std::vector<std::string>& names) {
  event::Event event;
  event::VotingExclusionsIntended& payload = *event.mutable_voting_exclusions_intended();
  for (const std::string& name : names) payload.add_nodes(name);
  return event;
}

/// It may come back only to be drained, and then needs no vote. One that has stopped is excluded until the cluster is
/// seen without it: who takes the exclusion away before Elasticsearch has missed the node gives it its vote again.
bool stays_excluded(const View& view, const Node& node) {
  if (!std::ranges::contains(view.cluster().voting_exclusions_intended(), node.name())) return false;
  return may_run(node) || !view.answers_without(node);
}

/// The same of one that is forgotten.
bool is_unknown_member(const View& view, const std::string& name) {
  if (view.fresh() == nullptr || !std::ranges::contains(view.fresh()->nodes, name)) return false;
  return std::ranges::none_of(view.cluster().nodes(), [&](const Node& node) { return node.name() == name; });
}

/// It is no member, and has a volume to come back on: an id that nobody is known by may be the node's.
bool may_come_back(const View& view, const Node& node) {
  if (!view.is_master_eligible(node)) return false;
  if (may_run(node)) return !is_joined(node) || !view.is_listed(node);
  return node.removing() ? must_start_again(view, node) : is_reserved(node);
}

/// Ids of voters that are gone for good: nobody who may come back can have them. While that is not known there are none
/// but those that are excluded already and vote still.
std::vector<std::string> gone_voters(const View& view) {
  const auto& before = view.cluster().voting_exclusions_intended();
  const std::vector<std::string>* voters = voters_of(view);
  // What is older than an answer may show votes that are gone since.
  if (voters == nullptr || !view.fresh()->voting_exclusions) return {before.begin(), before.end()};
  const auto may_be_back = [&](const Node& node) { return may_come_back(view, node); };
  const bool is_sure = excludes_by_id(view) && std::ranges::none_of(view.cluster().nodes(), may_be_back);
  std::vector<std::string> ids;
  std::ranges::copy_if(*voters, std::back_inserter(ids), [&](const std::string& voter) {
    return is_id(voter) && (is_sure || std::ranges::contains(before, voter));
  });
  return ids;
}

/// An earlier request came through after all. Names are only ever added, so those that shall vote may be excluded with
/// those that shall not, and no vote can move. Clearing the list is harmless while none of the latter is being stopped.
bool is_blocked_by_an_older_name(const View& view) {
  const auto& wanted = view.cluster().voting_exclusions_intended();
  const auto is_wanted = [&](const std::string& name) { return std::ranges::contains(wanted, name); };
  const auto runs_on = [&](const std::string& name) {
    const Node* node = state::find_node(view.cluster(), name);
    return node != nullptr && is_joined(*node) && !node->task().kill_intended();
  };
  if (view.fresh() == nullptr || !view.fresh()->voting_exclusions) return false;
  return !std::ranges::all_of(*view.fresh()->voting_exclusions, is_wanted) && std::ranges::all_of(wanted, runs_on);
}

}  // namespace

void reconcile_voting(const View& view, Draft& draft) {
  const state::Cluster& cluster = view.cluster();
  std::vector<std::string> names;
  if (keeps_voting_configuration(view) && !is_led_by_an_older_master(view)) {
    for (const Node& node : cluster.nodes()) {
      if (!node.removing() || !view.is_master_eligible(node)) continue;
      if (stays_excluded(view, node) || (!view.is_paused() && waits_only_for_votes(view, node)))
        names.push_back(node.name());
    }
  }
  const auto& before = cluster.voting_exclusions_intended();
  std::ranges::copy_if(before, std::back_inserter(names),
                       [&](const std::string& name) { return is_unknown_member(view, name); });
  const bool is_confirmed = std::ranges::equal(before, cluster.voting_exclusions_applied());
  // The list is cleared to the end first, or the old confirmation of a name would pass for a new one.
  if ((before.empty() && !is_confirmed) || is_blocked_by_an_older_name(view)) names.clear();
  // Elasticsearch takes names or ids. A lost vote goes first: without it the others may be too few to take over that of
  // a node that leaves.
  bool is_by_id = std::ranges::any_of(before, is_id);
  if (!is_by_id && keeps_voting_configuration(view) && (before.empty() || !is_confirmed)) {
    is_by_id = std::ranges::any_of(gone_voters(view), is_id);
  }
  if (is_by_id) names = gone_voters(view);
  // Shorter only when nobody on it is left: Elasticsearch clears the list as a whole.
  if (!names.empty()) {
    for (const std::string& name : before) {
      if (is_id(name) == is_by_id && !std::ranges::contains(names, name)) names.push_back(name);
    }
  }
  std::ranges::sort(names);
  const bool is_new = !std::ranges::equal(names, before);
  if (!is_new && is_confirmed) return;
  if (view.fresh() == nullptr) return draft.check_soon();
  if (is_new) return draft.act(action::kSetVotingExclusions, intended(names));
  draft.repeat(intended(names));
  draft.check_soon();
}

}  // namespace esaas::reconcile
