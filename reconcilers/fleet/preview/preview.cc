#include "reconcilers/fleet/preview/preview.h"

#include <algorithm>
#include <ranges>

#include "core/model/constraint_pattern.h"
#include "core/model/engine.h"
#include "core/model/request.h"
#include "core/state/companions.h"
#include "core/state/fleet_state.h"
#include "core/state/policies.h"
#include "core/state/transfers.h"
#include "reconcilers/fleet/preview/before_after.h"
#include "reconcilers/fleet/preview/consequences.h"
#include "reconcilers/fleet/preview/contents_outlook.h"
#include "reconcilers/fleet/preview/deletions.h"
#include "reconcilers/fleet/preview/log_path.h"
#include "reconcilers/fleet/preview/outlook.h"
#include "reconcilers/fleet/preview/proxy_addresses.h"
#include "reconcilers/fleet/preview/restart_time.h"
#include "reconcilers/fleet/preview/write_block.h"
#include "reconcilers/nodes/restarts/upgrade_obstacles.h"
#include "reconcilers/plan/requests/index_replicas.h"

namespace esaas::reconcile {
namespace {

/// That the request writes to or reads from; empty: none.
const std::string& repository_named_by(const model::Request& request) {
  return request.has_take_snapshot()      ? request.take_snapshot().repository()
         : request.has_delete_snapshot()  ? request.delete_snapshot().repository()
         : request.has_restore_snapshot() ? request.restore_snapshot().repository()
                                          : request.upgrade().repository();
}

state::Cluster cluster_met_by(const model::Request& request, const Circumstances& given) {
  if (given.cluster == nullptr) return {};
  // What other operations still have to do is no consequence of this one.
  const bool leaves_that_to_others = given.is_queued || request.has_label() || model::runs_alongside(request);
  return leaves_that_to_others ? when_converged(*given.cluster) : with_all_nodes(*given.cluster);
}

/// With the nodes that earlier operations add, and their empty disks. Nothing: they add none.
std::optional<Observation> seen_with_newcomers(const state::Cluster& cluster, const Observation& seen) {
  std::optional<Observation> later;
  for (const state::Node& node : cluster.nodes()) {
    if (node.ever_joined() || std::ranges::contains(seen.nodes, node.name())) continue;
    if (!later) later = seen;
    later->nodes.push_back(node.name());
    NodeInfo& info = later->node_infos.emplace_back();
    info.name = node.name();
    info.disk_total_mib = info.disk_available_mib = node.resources().disk_mib();
  }
  return later;
}

class Previewer {
 public:
  Previewer(const model::Request& request, const Circumstances& given)
      : request_(request), given_(given), before_(cluster_met_by(request, given)) {}

  Preview run() && {
    result_.after = before_;
    if (model::is_rehearsal_only(request_)) {
      tell("Only a temporary node tries the change; the cluster stays as it is.");
      impact_.takes = kNodeStarts;
      result_.fit.text = kNeedsNoRoom;
      return std::move(result_);
    }
    if (const auto begun = imagine_request(result_.after, request_); !begun && given_.is_queued)
      would_fail("It would be refused when its turn comes: " + begun.error().detail + ".");
    judge_nodes();
    if (given_.room != nullptr) judge_constraints(*given_.room);
    add_deletions(before_, request_, impact_);
    if (request_.has_lifecycle() || request_.has_content()) judge_contents();
    if (request_.has_policies()) judge_policies();
    if (request_.has_restore_snapshot()) judge_restore();
    judge_obstacles();
    tell_all(log_path_warnings(before_, request_));
    judge_data();
    judge_time();
    if (request_.proxies().count() > 0) judge_proxies();
    tell_all(write_block_outlook(before_, request_, given_.meter));
    if (given_.used != nullptr && switch_blocks_writes(before_, request_))
      tell_all(older_proxies_outlook(before_, *given_.used));
    if (!given_.direct_clients.empty() && model::is_about_following(request_)) tell(given_.direct_clients);
    impact_.access_widened = !request_.has_create() && widens_access(before_, result_.after);
    const bool is_upgrade =
        request_.has_upgrade() && model::is_older(before_.spec().version(), request_.upgrade().version());
    if (is_upgrade || request_.restart().authority() == model::AUTHORITY_STEP_DROP) impact_.reversible = false;
    return std::move(result_);
  }

 private:
  void tell(std::string sentence) { result_.sentences.push_back(std::move(sentence)); }
  void tell_all(std::vector<std::string> sentences) {
    std::ranges::move(sentences, std::back_inserter(result_.sentences));
  }
  void would_fail(const std::string& why) {
    result_.obstacles.push_back(why);
    tell(why);
  }

  void judge_nodes() {
    const state::Cluster& after = result_.after;
    std::set<std::string> cannot_grow = nodes_with_single_copies(before_, given_.seen);
    const bool is_judged = may_need_room(request_) && needs_room(&before_, after);
    result_.fit = !is_judged               ? Fit{.text = std::string(kNeedsNoRoom)}
                  : given_.room == nullptr ? unknown_fit(given_.why_no_room)
                                           : fit_of(*given_.room, after, !cannot_grow.empty(), given_.now);
    cannot_grow.insert(result_.fit.replaced.begin(), result_.fit.replaced.end());
    course_ = course_of(before_, after, request_, cannot_grow);
    const Interruption interruption = interruption_of(before_, after, request_, course_, given_.seen);
    tell_all(consequences({before_, request_, course_, interruption, given_.seen}));
    impact_.outage = interruption.outage;
    impact_.restarts = course_.engine_restarts();
    impact_.address_changed = changes_address(before_, after, course_);
    const bool may_be_replaced = course_.grows && (given_.room == nullptr || given_.seen == nullptr);
    if (!interruption.is_known) impact_.unknown.emplace("outage");
    if (may_be_replaced || request_.has_undelete()) impact_.unknown.emplace("address_changed");
    const std::uint64_t moved = request_.has_move() ? course_.replaced.size() : 0;
    result_.nodes = {course_.restarted.size() + course_.replaced.size() - moved, course_.added + moved,
                     course_.removed.size() + moved, course_.all_at_once};
  }

  /// Replacements take turns, and proxies that only leave do not.
  void judge_proxies() {
    const auto ending = ending_proxies(course_);
    tell_all(ending_addresses(before_, ending, given_.proxy_move_max));
    if (!ending.empty())
      impact_.takes += given_.proxy_move_max * (std::ssize(course_.replaced) + (course_.removed.empty() ? 0 : 1));
  }

  /// A misspelt `unlike` is kept by every node, and so would pass for a success.
  void judge_constraints(const OfferSet& room) {
    for (const model::Constraint& constraint : request_.resize().placement().constraints()) {
      if (constraint.operator_() != model::CONSTRAINT_OPERATOR_UNLIKE) continue;
      const re2::RE2 pattern(constraint.value(), model::constraint_pattern_options());
      const OfferedValues& values = room.values_of(constraint.attribute());
      const auto matches = [&](OfferedValues::Id id) {
        const auto text = values.text(id);
        return text && re2::RE2::FullMatch(std::string(*text), pattern);
      };
      if (std::ranges::none_of(std::views::iota(OfferedValues::Id{0}, static_cast<OfferedValues::Id>(values.size())),
                               matches))
        tell("Check the constraint: no agent has a " + constraint.attribute() + " that matches " + constraint.value() +
             ".");
    }
  }

  void judge_contents() {
    if (request_.has_content()) {
      tell_all(content_changes(before_, request_.content().items(), given_.seen));
    } else {
      tell_all(lifecycle_changes(result_.after, given_.seen, given_.now, impact_));
    }
    if (given_.seen == nullptr) tell("It is not known what would change in the engine: " + given_.why_unseen + ".");
  }

  void judge_policies() {
    const model::Policies& before = state::policies_in_force(before_, given_.tenant);
    const model::Policies& after = policies_after(request_.policies(), given_.tenant);
    tell_all(policy_changes(before, after));
    if (may_expire_more(before, after))
      tell(snapshots_that_go(before_.name(), after.snapshots(), given_.seen, given_.now, impact_));
    const bool is_stricter = !before.correct() || after.replicas_min() > before.replicas_min() ||
                             after.shards_per_node_max() != before.shards_per_node_max();
    if (after.correct() && is_stricter && (after.has_replicas_min() || after.has_shards_per_node_max()))
      impact_.unknown.emplace("data_moved");
  }

  void judge_restore() {
    const auto outlook = outlook_of(request_.restore_snapshot(), given_.seen);
    if (!outlook || !outlook->is_complete) impact_.doubt_deletions();
    if (request_.restore_snapshot().global_state()) impact_.reversible = false;
    if (!outlook) return;
    if (!outlook->lacks.empty()) tell("Check the names: " + outlook->lacks + ".");
    if (outlook->open.starts_with(".ds-")) {
      return would_fail("It would fail, because index " + outlook->open +
                        " of a data stream is open. Restore it under another name, with --prefix.");
    }
    if (!outlook->open.empty()) {
      return would_fail("It would fail, because index " + outlook->open +
                        " is open. Close it first: esaas cluster index close " + before_.name() + " " + outlook->open);
    }
    for (const std::string& index : outlook->closed) impact_.delete_for_good("index", index);
    if (!outlook->closed.empty())
      tell("Replaced by the snapshot, and later writes are lost: " +
           listed({outlook->closed.begin(), outlook->closed.end()}) + ".");
  }

  void judge_obstacles() {
    if (given_.seen == nullptr) return;
    if (request_.has_upgrade()) {
      std::ranges::move(upgrade_obstacles(before_, *given_.seen, request_.upgrade().version()),
                        std::back_inserter(result_.obstacles));
    }
    if (std::string missing = missing_bucket_plugin(before_, request_, *given_.seen); !missing.empty())
      would_fail(missing);
    // An open operation may be about to register it.
    const std::string& repository = repository_named_by(request_);
    if (!repository.empty() && before_.side_operations().empty() &&
        !std::ranges::contains(given_.seen->repositories, repository))
      would_fail("It would fail, because the cluster has no repository " + repository + ".");
  }

  void judge_data() {
    std::set<std::string> replaced;
    for (const Course::Member& one : course_.replaced) replaced.insert(one.node->name());
    const bool meets_later_nodes = given_.is_queued && given_.seen != nullptr && moves_what_nodes_keep(request_);
    const auto later = meets_later_nodes ? seen_with_newcomers(before_, *given_.seen) : std::nullopt;
    result_.data = data_moved(before_, request_, later ? &*later : given_.seen, given_.why_unseen, replaced);
    const bool is_up_to_the_engine = !request_.index_settings().routing().empty() || request_.has_restore_kept() ||
                                     steers_shards(request_.settings());
    if (is_up_to_the_engine) impact_.unknown.emplace("data_moved");
    if (!result_.data) return;
    const DataMoved& moved = *result_.data;
    tell(sentence_of(moved));
    if (may_copy_after_cold_start()) {
      tell("If a node is back later than the others, the engine may copy its shards to them.");
      impact_.unknown.emplace("data_moved");
    }
    if (!moved.obstacle.empty()) tell("It would wait. " + moved.obstacle);
    if (!moved.unknown.empty() && !request_.has_delete_()) impact_.unknown.emplace("data_moved");
    impact_.bytes_min = moved.least;
    impact_.bytes_max = moved.most;
  }

  void judge_time() {
    Duration copying = state::time_to_move(before_, course_.grows ? impact_.bytes_min : impact_.bytes_max);
    // Small shards take their time for other things than bytes.
    if (copying > Duration{} || impact_.bytes_min > 0) copying = std::max<Duration>(copying, std::chrono::minutes{1});
    for (const Course::Member& one : course_.restarted) {
      if (!course_.all_at_once) copying += recovery_of_one(before_, *one.group);
    }
    if (copying >= std::chrono::minutes{2}) tell("Copying the shards may take about " + to_text(copying) + ".");
    const bool is_at_once = course_.all_at_once || before_.phase() != result_.after.phase() || request_.has_release();
    const auto in_turn = std::ssize(course_.restarted) + std::ssize(course_.replaced) + std::ssize(course_.removed);
    const auto turns = is_at_once ? 1 : in_turn + (course_.added > 0 ? 1 : 0);
    const bool copies_unmeasured = !repository_named_by(request_).empty() || request_.has_copy() ||
                                   request_.has_switch_over() || impact_.unknown.contains("data_moved");
    const bool waits = !result_.fit.fits || (result_.data && !result_.data->obstacle.empty());
    if (copies_unmeasured || waits) impact_.unknown.emplace("seconds");
    impact_.takes = (request_.create().has_origin() ? Duration{} : kNodeStarts * turns) + copying;
    if (!copies_unmeasured) impact_.takes = std::max(impact_.takes, kRequestIsAnswered);
  }

  /// The hold on allocation is a transient setting, and ends with the last node.
  [[nodiscard]] bool may_copy_after_cold_start() const {
    std::uint32_t data_nodes = 0;
    for (const model::NodeGroup& group : before_.spec().node_groups())
      data_nodes += state::holds_data(group) ? group.count() : 0;
    return data_nodes > 2 && (course_.all_at_once || request_.has_resume() || request_.has_undelete());
  }

  static bool steers_shards(const model::PutClusterSettings& request) {
    const auto steers = [](const model::Setting& one) { return one.key().starts_with("cluster.routing."); };
    return std::ranges::any_of(request.persistent(), steers) || std::ranges::any_of(request.transient(), steers);
  }

  const model::Request& request_;
  const Circumstances& given_;
  const state::Cluster before_;
  Preview result_;
  Impact& impact_ = result_.impact;
  Course course_;
};

bool may_stop_engine_nodes(const state::Cluster& cluster, const model::Request& request) {
  return request.has_upgrade() || request.has_configure() || request.has_install_plugin() ||
         request.has_remove_plugin() || request.has_keystore() || request.has_suspend() || request.has_content() ||
         (request.has_restart() && state::companion_of(cluster, request) == nullptr);
}

}  // namespace

std::optional<Questions> questions_for(const state::Cluster& cluster, std::span<const model::Request> requests,
                                       const state::Tenant* tenant) {
  Questions questions;
  bool looks = false;
  for (const model::Request& request : requests) {
    looks |=
        may_stop_engine_nodes(cluster, request) || request.has_close_indices() || !repository_named_by(request).empty();
    questions.stores |= moves_what_nodes_keep(request);
    questions.nodes |= request.has_scale() || request.has_resize() || request.register_repository().has_type();
    questions = questions_about(cluster, request, std::move(questions));
    if (request.has_restore_snapshot())
      questions.snapshots.emplace_back(request.restore_snapshot().repository(), request.restore_snapshot().snapshot());
    const model::Policies& after = policies_after(request.policies(), tenant);
    if (request.has_policies() && may_expire_more(state::policies_in_force(cluster, tenant), after))
      questions.snapshots.emplace_back(after.snapshots().repository(), "");
  }
  return looks || questions != Questions() ? std::optional(std::move(questions)) : std::nullopt;
}

bool may_need_room(const model::Request& request) {
  return request.has_create() || model::may_add_masters(request) || request.has_resume() || request.has_undelete() ||
         request.has_proxies() || request.has_install_kibana() || request.has_set_companion() ||
         request.has_restore_kept();
}

Preview preview(const model::Request& request, const Circumstances& given) { return Previewer(request, given).run(); }

std::vector<Preview> preview_each(std::span<const model::Request> requests, Circumstances given) {
  std::vector<Preview> steps;
  steps.reserve(requests.size());
  Observation empty;  // a new cluster has nothing to lose
  for (const model::Request& request : requests) {
    given.cluster = &steps.emplace_back(preview(request, given)).after;
    given.is_queued |= !request.has_label() && !model::runs_alongside(request);
    if (!request.has_create()) continue;
    empty.asked = questions_for(*given.cluster, requests, given.tenant).value_or(Questions());
    empty.engine_time = given.now;
    for (const std::string& path : empty.asked.definitions) empty.definitions[path];
    given.seen = &empty;
  }
  return steps;
}

Preview as_one(std::vector<Preview> steps) {
  Preview all = std::move(steps.front());
  for (Preview& step : steps | std::views::drop(1)) {
    all.impact.add(step.impact);
    for (std::string& sentence : step.sentences) {
      if (!std::ranges::contains(all.sentences, sentence)) all.sentences.push_back(std::move(sentence));
    }
    std::ranges::move(step.obstacles, std::back_inserter(all.obstacles));
    all.nodes = {all.nodes.restarted + step.nodes.restarted, all.nodes.added + step.nodes.added,
                 all.nodes.removed + step.nodes.removed, all.nodes.all_at_once || step.nodes.all_at_once};
    if (all.data && step.data) {
      all.data->least += step.data->least;
      all.data->most += step.data->most;
      all.data->dropped += step.data->dropped;
    }
    if (all.fit.fits && step.fit.text != kNeedsNoRoom) all.fit = std::move(step.fit);
    all.after = std::move(step.after);
  }
  return all;
}

}  // namespace esaas::reconcile
