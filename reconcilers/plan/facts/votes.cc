#include "reconcilers/plan/facts/votes.h"

#include <algorithm>

#include "core/events/event.pb.h"
#include "core/model/capabilities.h"
#include "core/state/launch_inputs.h"
#include "reconcilers/plan/facts/master_count.h"
#include "reconcilers/plan/voter_id.h"

namespace esaas::reconcile {

namespace {

using state::Node;

}  // namespace

bool excludes_by_id(const View& view) {
  return std::ranges::all_of(view.cluster().nodes(), [&](const Node& node) {
    if (view.is_companion(node) || !may_run(node)) return true;
    return can::kExcludeVotersById.contains(running_version(view.cluster(), node));
  });
}

const std::vector<std::string>* voters_of(const View& view) {
  if (view.fresh() == nullptr || !view.fresh()->voting_configuration) return nullptr;
  return view.fresh()->voting_configuration->empty() ? nullptr : &*view.fresh()->voting_configuration;
}

bool keeps_voting_configuration(std::string_view version) { return can::kKeepVotes.contains(version); }

bool keeps_voting_configuration(const View& view) {
  return keeps_voting_configuration(view.cluster().spec().version());
}

bool is_led_by_an_older_master(const View& view) {
  if (view.fresh() == nullptr || voters_of(view) != nullptr) return false;
  return std::ranges::any_of(view.cluster().nodes(), [&](const Node& node) {
    return view.is_master_eligible(node) && is_joined(node) &&
           !keeps_voting_configuration(running_version(view.cluster(), node));
  });
}

bool keeps_lost_vote(const View& view) {
  const std::vector<std::string>* voters = voters_of(view);
  return voters != nullptr && !excludes_by_id(view) && std::ranges::any_of(*voters, is_id);
}

VoteCount count_votes(const View& view, const Node& node) {
  VoteCount count;
  const auto is_other = [&](const Node& other) {
    return &other != &node && view.is_master_eligible(other) && is_joined(other) && view.is_listed(other);
  };
  const std::vector<std::string>* voters = voters_of(view);
  for (const Node& other : view.cluster().nodes()) {
    if (!is_other(other)) continue;
    if (voters != nullptr && !std::ranges::contains(*voters, other.name())) continue;
    ++count.others;
  }
  if (voters != nullptr) {
    count.needed = quorum(static_cast<std::uint32_t>(voters->size()));
  } else if (const std::uint32_t in_force = count_masters(view).in_force_max; in_force != 0) {
    count.needed = std::max(in_force, view.cluster().minimum_master_nodes_intended());
  }
  return count;
}

bool may_have_vote(const View& view, const Node& node) {
  if (!keeps_voting_configuration(view) || !view.is_master_eligible(node)) return false;
  if (is_led_by_an_older_master(view)) return false;
  const std::vector<std::string>* voters = voters_of(view);
  if (voters == nullptr || std::ranges::contains(*voters, node.name())) return true;
  if (!node.removing() || !is_joined(node)) return false;
  const auto& excluded = view.cluster().voting_exclusions_applied();
  // A request that clears the list may have taken effect without an answer.
  const bool is_excluded =
      std::ranges::contains(excluded, node.name()) && !view.cluster().voting_exclusions_intended().empty();
  return !is_excluded && std::ranges::none_of(excluded, is_id);
}

}  // namespace esaas::reconcile
