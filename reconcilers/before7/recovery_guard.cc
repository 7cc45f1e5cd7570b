#include "reconcilers/before7/recovery_guard.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <ranges>
#include <set>
#include <utility>
#include <vector>

#include "core/model/capabilities.h"
#include "core/state/following.h"
#include "core/state/launch_inputs.h"
#include "core/state/outside.h"
#include "core/state/removals.h"
#include "reconcilers/before7/recovery_guard_nodes.h"
#include "reconcilers/before7/write_stop.h"
#include "reconcilers/engines/rest/errors.h"
#include "reconcilers/engines/rest/requests.h"
#include "reconcilers/plan/facts/allocation_setting.h"
#include "reconcilers/plan/facts/assignment.h"
#include "reconcilers/plan/facts/downtime.h"
#include "reconcilers/plan/facts/shard_facts.h"
#include "reconcilers/plan/requests/index_replicas.h"
#include "reconcilers/plan/requests/request_series.h"

namespace esaas::reconcile {
namespace {

using state::Node;

constexpr std::string_view kSetting = "index.recovery.initial_shards";
constexpr std::string_view kDefault = "quorum";
/// What the documentation calls kAllCopies.
constexpr std::string_view kFull = "full";
/// Once every data node is a member the engine picks the newest copy anyway. This only lets it finish by itself.
constexpr Duration kAskedEverybody = std::chrono::minutes{1};

// ---- What is in force ----

/// Of an index that has no value of its own: what the nodes are started with. Never ours.
std::string_view default_of(const state::Cluster& cluster) {
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    if (!state::is_in_use(cluster, group)) continue;
    for (const model::Setting& setting : group.settings()) {
      if (setting.key() == kSetting) return setting.value() == kAllCopies ? kFull : std::string_view(setting.value());
    }
  }
  return kDefault;
}

bool is_ours(const IndexInfo& index) {
  return index.initial_shards == kAllCopies || index.initial_shards == kAllNodes ||
         index.initial_shards == kWhileClosed;
}

/// An index that was closed under its guard may have a stale copy, and keeps the guard until it is opened.
bool has_temporary_guard(const IndexInfo& index) {
  return index.open ? is_ours(index) : index.initial_shards == kWhileClosed;
}

/// An upgrade removes every guard.
bool has_removable_guard(const View& view, const IndexInfo& index) {
  return has_temporary_guard(index) ||
         (is_ours(index) && !can::kPromoteStaleCopies.contains(view.cluster().spec().version()));
}

/// Nobody has set another value than what is the default anyway, so that ours may take its place.
bool is_free(const IndexInfo& index, std::string_view by_default) {
  return index.initial_shards.empty() || index.initial_shards == kDefault || index.initial_shards == by_default;
}

// ---- Indices ----

struct Copies {
  bool all_started = true;
  bool primary_is_nowhere = false;
  bool primary_fails = false;
};
using CopiesByIndex = std::map<std::string_view, Copies>;

/// 2.x retries a failed recovery at once and without end, so the copy alternates between initializing and unassigned.
bool is_failing(const View& view, const ShardCopy& copy) {
  if (copy.failed_at_us == 0) return false;
  return copy.state == ShardState::kInitializing ||
         view.fresh()->observed_at < from_us(copy.failed_at_us) + kAskedEverybody;
}

CopiesByIndex copies_by_index(const View& view) {
  const bool knows = guard::knows_of_every_node(view);
  CopiesByIndex indices;
  for (const ShardCopy& copy : view.fresh()->shards) {
    Copies& copies = indices[copy.index];
    copies.all_started = copies.all_started && knows && is_in_sync(copy);
    if (!copy.primary) continue;
    copies.primary_fails |= is_failing(view, copy);
    copies.primary_is_nowhere |= copies.primary_fails || copy.state == ShardState::kUnassigned;
  }
  return indices;
}

/// An index without replicas too: a move may have left an older copy behind.
bool may_be_guarded(const View& view, const IndexInfo& index, const CopiesByIndex& indices) {
  const std::string_view by_default = default_of(view.cluster());
  if (by_default == kFull || guard::count_data_nodes(view) < 2) return false;
  if (!index.open) return is_free(index, by_default);
  if (!is_free(index, by_default) && index.initial_shards != kAllCopies) return false;
  const auto copies = indices.find(index.name);
  return copies != indices.end() && !copies->second.primary_is_nowhere;
}

// ---- What is asked ----

using IndexNames = std::set<std::string_view>;

void add_indices_of(const state::ElasticsearchRequest& request, IndexNames& names) {
  for (const auto part : request.subject() | std::views::split(',')) names.emplace(part.begin(), part.end());
}

/// The indices of the requests that Elasticsearch refused of late; with `alone`, of those that were about only one.
IndexNames refused_indices(const View& view, std::string_view purpose, bool alone) {
  IndexNames names;
  for (const state::ElasticsearchRequest& request : view.cluster().requests()) {
    if (request.purpose() != purpose || !request.answered() || request.accepted()) continue;
    if (!alone || !request.subject().contains(',')) add_indices_of(request, names);
  }
  return names;
}

bool was_blocked(const state::ElasticsearchRequest& request) {
  const es::ErrorKind kind = es::kind_of_error(request.why());
  return request.answered() && (kind == es::ErrorKind::kIndexIsReadOnly || kind == es::ErrorKind::kClusterIsReadOnly);
}

/// The request was refused for a block of its one index or of the cluster, which has been lifted since.
bool is_unblocked(const View& view, const state::ElasticsearchRequest& request) {
  if (!was_blocked(request) || is_read_only(*view.fresh())) return false;
  const auto& indices = view.fresh()->indices;
  const auto index = std::ranges::lower_bound(indices, request.subject(), {}, &IndexInfo::name);
  return index != indices.end() && index->name == request.subject() && !index->is_read_only;
}

/// Their guard was refused because they take no writes, so no copy of them becomes stale.
IndexNames read_only_indices(const View& view) {
  IndexNames names;
  for (const state::ElasticsearchRequest& request : view.cluster().requests()) {
    if (request.purpose() != kSetGuard || request.subject().contains(',')) continue;
    if (was_blocked(request) && !is_unblocked(view, request)) names.insert(request.subject());
  }
  return names;
}

WantedRequest request_for(std::string_view purpose, std::string_view value, const std::string& names) {
  WantedRequest request;
  request.purpose = purpose;
  request.subject = names;
  request.method = "PUT";
  request.path = es::with_timeouts("/" + path_escaped(names) + "/_settings");
  request.body = es::initial_shards_body(value);
  return request;
}

/// What was refused together is asked for one by one: one of them may have been the reason.
void ask_for(const View& view, Draft& draft, std::string_view purpose, std::string_view value,
             const std::vector<std::string>& names, std::string& why) {
  const IndexNames refused = refused_indices(view, purpose, false);
  std::vector<std::string> together;
  RequestSeries series(view, draft, {}, purpose);
  for (const std::string& name : names) {
    if (const auto* last = series.find(name); last != nullptr && is_unblocked(view, *last)) {
      series.intend(request_for(purpose, value, name));
    } else if (refused.contains(name)) {
      series.put_right(request_for(purpose, value, name), why);
    } else {
      together.push_back(name);
    }
  }
  for (const std::string& part : joined_in_parts(together)) series.put_right(request_for(purpose, value, part), why);
}

/// A hold goes on while what it is about can not be seen.
void say_again(const View& view, Draft& draft, std::string_view rule, std::string_view node) {
  for (const state::Hold& hold : view.cluster().holds()) {
    if (hold.rule() != rule || hold.node() != node) continue;
    draft.hold(rule, node, {hold.why(), {hold.basis().begin(), hold.basis().end()}});
  }
}

// ---- Red because of it ----

/// Guarded or not. A shard without files is not retried.
std::vector<std::string> failing_ones(const View& view) {
  std::set<std::string> names;
  for (const ShardCopy& copy : view.fresh()->shards) {
    if (!copy.primary || !is_failing(view, copy)) continue;
    if (!std::ranges::binary_search(view.fresh()->shards_without_files, ShardName{copy.index, copy.shard}))
      names.insert(copy.index);
  }
  return {names.begin(), names.end()};
}

/// The guarded indices that lack a primary, of which none fails.
std::vector<std::string> red_ones(const View& view, const CopiesByIndex& indices) {
  std::vector<std::string> names;
  for (const IndexInfo& index : view.fresh()->indices) {
    const auto copies = indices.find(index.name);
    if (!is_ours(index) || copies == indices.end()) continue;
    if (copies->second.primary_is_nowhere && !copies->second.primary_fails) names.push_back(index.name);
  }
  return names;
}

/// The cause may pass, as a full disk does. So only a person gives up the writes that this copy alone may have.
void hold_failing(Draft& draft, const std::vector<std::string>& names) {
  if (names.empty()) return;
  draft.hold(rule::kNewestCopyFails, "",
             {fmt::format("The newest copy of a shard of {} has failed, and Elasticsearch retries it. The log of its "
                          "node has the cause. If the copy cannot be repaired, see newest_copy_fails in the manual.",
                          listed(names)),
              {figure("indices", names.size())}});
}

/// Returns whether no further copy can come.
bool hold_red(const View& view, Draft& draft, const std::vector<std::string>& names) {
  if (names.empty()) return false;
  const std::vector<std::string> away = guard::nodes_away(view);
  std::string why = fmt::format(
      "No shard copy of {} is promoted to primary until all copies are found: a missing copy may have newer writes.",
      listed(names));
  if (!away.empty()) why += " Node " + away.front() + " is away." + how_to_give_up(view, away.front());
  draft.hold(rule::kWaitsForNewestCopy, "",
             {std::move(why), {figure("indices", names.size()), figure("nodes_away", listed(away))}});
  if (!away.empty()) return false;
  const Duration complete_for = draft.wait(Timer::NEWEST_COPY);
  draft.hold(rule::kNewestCopyIsMissing, "",
             {fmt::format("All data nodes have joined, but a shard copy of {} is still missing. Unless it is found "
                          "soon, the newest available copy becomes the primary.",
                          listed(names)),
              {figure("indices", names.size())}});
  return complete_for >= kAskedEverybody && view.knows_of_last_change();
}

// ---- Set, and taken away ----

/// Both lists are sorted.
void set_guards(const View& view, Draft& draft, const CopiesByIndex& indices, const std::vector<std::string>& exposed,
                const std::vector<std::string>& released) {
  const bool is_2x = is_of_2x(view);
  const bool is_one_away = !guard::nodes_away(view).empty();
  const bool has_everybody = !is_one_away && view.knows_of_last_change();
  const bool stops_a_node = is_2x && std::ranges::any_of(guard::nodes_in_step(view), [&](const Node* node) {
                              return guard::needs_guard(view, *node);
                            });
  const IndexNames refused = read_only_indices(view);
  std::map<std::string_view, std::vector<std::string>> by_value;
  for (const IndexInfo& index : view.fresh()->indices) {
    if (index.is_read_only && !is_ours(index) && refused.contains(index.name)) continue;
    const auto copies = indices.find(index.name);
    const bool is_red = copies != indices.end() && copies->second.primary_is_nowhere;
    const bool is_exposed = std::ranges::binary_search(exposed, index.name);
    const bool must_be_raised = is_2x && is_ours(index) && index.initial_shards != kAllNodes &&
                                !std::ranges::binary_search(released, index.name);
    const bool is_due = stops_a_node && may_be_guarded(view, index, indices);
    if (!index.open) {
      if (is_due) by_value[kWhileClosed].push_back(index.name);
    } else if ((!is_red || is_one_away) && (is_exposed || must_be_raised || is_due)) {
      by_value[kAllNodes].push_back(index.name);
    } else if (is_ours(index) && index.initial_shards != kAllCopies && is_red && has_everybody) {
      by_value[kAllCopies].push_back(index.name);
    }
  }
  for (const std::string_view value : {kAllCopies, kAllNodes, kWhileClosed}) {
    std::string refusal;
    ask_for(view, draft, kSetGuard, value, by_value[value], refusal);
    if (refusal.empty()) continue;
    draft.hold(rule::kRecoveryGuardIsRefused, "",
               {"A stale shard copy may become primary if another node is lost now." + refusal,
                {figure("indices", listed(by_value[value]))}});
  }
}

/// Indices with a shard of which some data node has no copy that is in sync: its disk may hold a stale one.
IndexNames lacking_on_some_node(const View& view) {
  std::map<ShardKey, std::ptrdiff_t> in_sync;
  for (const ShardCopy& copy : view.fresh()->shards) in_sync[key_of(copy)] += is_in_sync(copy) ? 1 : 0;
  const std::ptrdiff_t data_nodes = guard::count_data_nodes(view);
  IndexNames names;
  for (const ShardCopy& copy : view.fresh()->shards) {
    if (in_sync[key_of(copy)] < data_nodes) names.insert(copy.index);
  }
  return names;
}

/// Names of those that are guarded and need not be any more.
std::vector<std::string> no_longer_guarded(const View& view, const Draft& draft, const CopiesByIndex& indices,
                                           bool stops_nodes, bool red_in_vain) {
  const bool stays = stops_nodes || guard::has_leaving_node(view) ||
                     (guard::is_more_to_come(view, draft) && !guard::is_long_ago(view));
  const bool knows = guard::knows_of_every_node(view);
  const IndexNames lacking = lacking_on_some_node(view);
  std::vector<std::string> names;
  for (const IndexInfo& index : view.fresh()->indices) {
    if (!has_removable_guard(view, index)) continue;
    const auto found = indices.find(index.name);
    const Copies copies = found == indices.end() ? Copies{} : found->second;
    const bool none_is_stale = copies.all_started || (knows && !lacking.contains(index.name));
    if ((!stays && none_is_stale) || (red_in_vain && copies.primary_is_nowhere && !copies.primary_fails)) {
      names.push_back(index.name);
    }
  }
  return names;
}

bool is_removal_overdue(const View& view, const state::ElasticsearchRequest& request) {
  return request.purpose() == kTakeGuardAway && !request.answered() &&
         view.now() >= from_us(request.intended_at_us()) + view.with_slowness(kPreparationPatience);
}

/// Elasticsearch refused, or has not answered for too long: it is asked again, and nobody waits for it.
IndexNames asked_in_vain(const View& view) {
  IndexNames names = refused_indices(view, kTakeGuardAway, true);
  for (const state::ElasticsearchRequest& request : view.cluster().requests()) {
    if (is_removal_overdue(view, request)) add_indices_of(request, names);
  }
  return names;
}

/// A slow cluster may show a crashed node only when it is back, and recovers over its stale copies.
bool recovers_after_crash(const View& view, const Node& node) {
  if (node.attempt() < 2 || !is_joined(node) || !is_recent(view, node.task().launched_at_us())) return false;
  const auto& indices = view.fresh()->indices;
  return std::ranges::any_of(view.fresh()->shards, [&](const ShardCopy& copy) {
    if (is_in_sync(copy) || copy.primary || (!copy.node.empty() && copy.node != node.name())) return false;
    const auto index = std::ranges::lower_bound(indices, copy.index, {}, &IndexInfo::name);
    return index != indices.end() && !is_ours(*index) && index->created_at_us < node.task().launched_at_us();
  });
}

bool may_leave_stale_copies(const View& view) {
  const auto was_unblocked = [&](const auto& request) {
    return request.purpose() == kSetGuard && is_unblocked(view, request);
  };
  const auto may_be_stale = [&](const Node& node) {
    // It may have joined and failed between two answers.
    const bool is_unseen = view.holds_data(node) && node.attempt() > 0 && !node.ever_joined() && has_place(node);
    return is_unseen || recovers_after_crash(view, node);
  };
  if (std::ranges::any_of(view.cluster().requests(), was_unblocked)) return true;
  return !view.cluster().has_full_restart() && (!guard::nodes_away(view).empty() || guard::has_leaving_node(view) ||
                                                std::ranges::any_of(view.cluster().nodes(), may_be_stale));
}

/// Names of the unguarded indices of which some volume may have a stale copy.
std::vector<std::string> exposed_to_stale_copies(const View& view) {
  const std::string_view by_default = default_of(view.cluster());
  if (by_default == kFull || guard::count_data_nodes(view) < 2) return {};
  const IndexNames read_only = read_only_indices(view);
  const IndexNames lacking = lacking_on_some_node(view);
  IndexNames exposed;
  for (const ShardCopy& copy : view.fresh()->shards) {
    if (!is_in_sync(copy) && lacking.contains(copy.index) && !read_only.contains(copy.index))
      exposed.insert(copy.index);
  }
  std::vector<std::string> names;
  for (const IndexInfo& index : view.fresh()->indices) {
    if (index.replicas > 0 && is_free(index, by_default) && exposed.contains(index.name)) names.push_back(index.name);
  }
  return names;
}

/// Names of the indices that are to be guarded before the node stops.
std::vector<std::string> unguarded_for(const View& view, const Node& node) {
  if (!guard::needs_guard(view, node)) return {};
  const CopiesByIndex indices = copies_by_index(view);
  const IndexNames read_only = read_only_indices(view);
  std::vector<std::string> names;
  for (const IndexInfo& index : view.fresh()->indices) {
    if (may_be_guarded(view, index, indices) && !read_only.contains(index.name)) names.push_back(index.name);
  }
  return names;
}

/// After a start of all nodes, each replica is stale until it has recovered. These indices lack no copy, so kAllCopies
/// protects them then, and lets them start without the controller.
std::vector<std::string> whole_and_unguarded(const View& view) {
  if (view.cluster().phase() == state::CLUSTER_PHASE_DELETING) return {};
  if (!can::kPromoteStaleCopies.contains(view.cluster().spec().version())) return {};
  const CopiesByIndex indices = copies_by_index(view);
  const IndexNames read_only = read_only_indices(view);
  std::vector<std::string> names;
  for (const IndexInfo& index : view.fresh()->indices) {
    if (!index.open || index.replicas == 0 || is_ours(index) || read_only.contains(index.name)) continue;
    if (may_be_guarded(view, index, indices) && indices.at(index.name).all_started) names.push_back(index.name);
  }
  return names;
}

/// A running node has dropped out since the full restart began, and it or its copies are not back. If the engine has
/// promoted an older copy meanwhile, the absent one may have as high a version, which no guard can tell.
bool heals_before_full_restart(const View& view) {
  const state::FullRestart& restart = view.cluster().full_restart();
  if (!restart.prepared() || restart.stopped() || view.fresh() == nullptr || !is_of_2x(view)) return false;
  if (view.cluster().health_since_at_us() <= restart.since_at_us() || is_ending_writes(view)) return false;
  bool is_one_away = false;
  for (const Node& node : view.cluster().nodes()) {
    if (!view.holds_data(node) || (node.attempt() == 0 && !node.has_kept_volume())) continue;
    // A missing primary may be on a node that leaves, or that has joined unseen.
    if ((node.removing() || !node.ever_joined()) && view.is_known_and_not_red()) continue;
    if (!may_run(node) || node.task().kill_intended()) return false;
    is_one_away |= !view.is_listed(node);
  }
  return is_one_away || refuse_unassigned_shards(view);
}

}  // namespace

bool is_of_2x(const View& view) {
  bool runs = false;
  for (const Node& node : view.cluster().nodes()) {
    if (view.is_companion(node) || !may_run(node)) continue;
    if (!can::kPromoteStaleCopies.contains(running_version(view.cluster(), node))) return false;
    runs = true;
  }
  return runs;
}

void reconcile_recovery_guard(const View& view, Draft& draft) {
  if (!can::kPromoteByVersion.contains(view.cluster().spec().version())) return;
  const bool in_step = !guard::nodes_in_step(view).empty();
  const bool stops_all = view.cluster().full_restart().prepared() && !view.cluster().full_restart().stopped();
  if (!in_step && stops_all && (view.fresh() == nullptr || view.is_known_and_not_red())) return;
  const auto is_member = [&](const Node& node) { return !view.is_companion(node) && is_joined(node); };
  // The answer is from before all nodes stopped.
  if (view.fresh() != nullptr && std::ranges::none_of(view.cluster().nodes(), is_member)) return;
  const bool waits = repeat_unanswered(view, draft, {kSetGuard, kTakeGuardAway});
  if (waits || !sees_all_answers(view)) {
    for (const std::string_view rule : {rule::kWaitsForNewestCopy, rule::kNewestCopyIsMissing, rule::kNewestCopyFails,
                                        rule::kRecoveryGuardIsRefused}) {
      say_again(view, draft, rule, "");
    }
    if (state::timer_since(view.cluster(), Timer::NEWEST_COPY)) draft.wait(Timer::NEWEST_COPY);
    return;
  }
  const bool has_guards = std::ranges::any_of(view.fresh()->indices,
                                              [&](const IndexInfo& index) { return has_removable_guard(view, index); });
  // A watched cluster gets no new guard: its owner has not made it depend on the controller.
  const bool is_exposed = is_of_2x(view) && !state::is_watched(view.cluster()) && may_leave_stale_copies(view);
  if (is_of_2x(view)) hold_failing(draft, failing_ones(view));
  if (!in_step && !has_guards && !is_exposed) return;
  const CopiesByIndex indices = copies_by_index(view);
  const bool red_in_vain = hold_red(view, draft, red_ones(view, indices));
  const auto names = no_longer_guarded(view, draft, indices, in_step || stops_all, red_in_vain);
  set_guards(view, draft, indices, is_exposed ? exposed_to_stale_copies(view) : std::vector<std::string>(), names);
  std::string why;
  ask_for(view, draft, kTakeGuardAway, default_of(view.cluster()), names, why);
  if (!why.empty()) {
    draft.hold(rule::kRecoveryGuardIsRefused, "",
               {"The setting that keeps stale shard copies from becoming primary cannot be removed." + why,
                {figure("indices", listed(names))}});
  }
  if (has_guards) draft.check_soon();
}

bool wait_for_guard(const View& view, Draft& draft, const Node* node) {
  const std::string name = node == nullptr ? "" : node->name();
  // Whoever lets a node of a silent cluster stop has overridden the rules.
  if (view.fresh() == nullptr || !is_of_2x(view) || is_overridden(view, rule::kWaitsForRecoveryGuard, name))
    return true;
  if (is_ending_writes(view) || (node != nullptr && (!is_joined(*node) || !guard::is_in_step(view, *node))))
    return true;
  if (node != nullptr && !guard::needs_guard(view, *node)) return true;
  std::vector<std::string> names = node == nullptr ? exposed_to_stale_copies(view) : unguarded_for(view, *node);
  // A removal of the guard may be newer than the observation.
  const bool is_known = sees_all_answers(view) && guard::knows_of_every_node(view);
  if (names.empty() && node == nullptr && heals_before_full_restart(view)) {
    repeat_unanswered(view, draft, {kSetGuard, kTakeGuardAway});
    draft.hold(rule::kWaitsForRecoveryGuard, name,
               {"The nodes stop once every data node has joined again and its shard copies are started.", {}});
    return false;
  }
  const std::string_view value = names.empty() ? kAllCopies : kAllNodes;
  if (names.empty() && node == nullptr) names = whole_and_unguarded(view);
  if (names.empty()) return is_known && !repeat_unanswered(view, draft, {kSetGuard, kTakeGuardAway});
  std::string why = node == nullptr ? "The nodes stop once Elasticsearch confirms that stale shard copies cannot "
                                      "become primary (index.recovery.initial_shards)."
                                    : "The node stops once Elasticsearch confirms that stale shard copies cannot "
                                      "become primary (index.recovery.initial_shards).";
  if (node == nullptr && !repeat_unanswered(view, draft, {kSetGuard, kTakeGuardAway}) && is_known)
    ask_for(view, draft, kSetGuard, value, names, why);
  draft.hold(rule::kWaitsForRecoveryGuard, name, {std::move(why), {figure("indices", listed(names))}});
  return false;
}

bool is_guarded(const View& view, const Node& node) {
  return view.fresh() == nullptr || !is_of_2x(view) || is_overridden(view, rule::kWaitsForRecoveryGuard, node.name()) ||
         unguarded_for(view, node).empty();
}

bool is_guard_gone(const View& view) {
  if (view.fresh() == nullptr || !is_of_2x(view)) return true;
  const auto is_being_set = [](const state::ElasticsearchRequest& request) {
    return request.purpose() == kSetGuard && !request.answered();
  };
  if (std::ranges::any_of(view.cluster().requests(), is_being_set)) return false;
  // While all turns are taken by requests that stay unanswered, the other indices are not asked for.
  if (std::cmp_greater_equal(std::ranges::count_if(view.cluster().requests(),
                                                   [&](const auto& one) { return is_removal_overdue(view, one); }),
                             kRequestsAtOnce))
    return true;
  const IndexNames in_vain = asked_in_vain(view);
  return std::ranges::all_of(view.fresh()->indices, [&](const IndexInfo& index) {
    return !has_removable_guard(view, index) || in_vain.contains(index.name);
  });
}

bool wait_for_guard_to_go(const View& view, Draft& draft, std::string_view what) {
  if (is_guard_gone(view) || is_overridden(view, rule::kWaitsForRecoveryGuard, "")) return true;
  // A copy that cannot be assigned keeps its guard for as long, but not the operation.
  const model::Health& health = view.fresh()->health;
  if (health.unassigned_shards() > 0 && health.initializing_shards() == 0 && guard::is_long_ago(view)) return true;
  if (!sees_all_answers(view)) {
    say_again(view, draft, rule::kWaitsForRecoveryGuard, "");
    draft.check_soon();
    return false;
  }
  draft.hold(rule::kWaitsForRecoveryGuard, "",
             {fmt::format("{} when Elasticsearch uses its default for shard recovery again "
                          "(index.recovery.initial_shards), which happens once all copies are started.",
                          what),
              {}});
  return false;
}

bool shows_guard(const Observation& observation) {
  return std::ranges::any_of(observation.indices, has_temporary_guard);
}

}  // namespace esaas::reconcile
