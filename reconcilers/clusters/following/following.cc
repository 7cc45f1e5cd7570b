#include "reconcilers/clusters/following/following.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <ranges>
#include <set>

#include "core/commands/copies.h"
#include "core/events/event.pb.h"
#include "core/gate/warrants.h"
#include "core/model/health.h"
#include "core/model/request.h"
#include "core/state/addresses.h"
#include "core/state/following.h"
#include "core/state/security.h"
#include "reconcilers/before7/first_commit.h"
#include "reconcilers/clusters/following/carrying.h"
#include "reconcilers/clusters/following/direct_clients.h"
#include "reconcilers/clusters/following/failover.h"
#include "reconcilers/clusters/following/kept_indices.h"
#include "reconcilers/clusters/following/report_texts.h"
#include "reconcilers/clusters/following/stage_events.h"
#include "reconcilers/clusters/following/write_blocks.h"
#include "reconcilers/engines/copy/index_names.h"
#include "reconcilers/engines/rest/requests.h"
#include "reconcilers/nodes/proxies/bulks.h"
#include "reconcilers/nodes/proxies/servers.h"
#include "reconcilers/nodes/proxies/shielding.h"
#include "reconcilers/nodes/proxies/upstream.h"
#include "reconcilers/plan/facts/health.h"
#include "reconcilers/plan/steps/side_operation.h"
#include "reconcilers/plan/steps/write_block.h"

namespace esaas::reconcile {
namespace {

using command::kCopyIsStalled;

constexpr std::string_view kBlocks = "Blocks the switch: ";
constexpr Duration kRetryPause = std::chrono::seconds{5};
constexpr Duration kProxiesMoveWithin = std::chrono::minutes{1};
/// The proxies close their last connections meanwhile.
constexpr Duration kClientsAreToldAfter = std::chrono::seconds{10};
constexpr std::size_t kFindingsMax = 20;
/// The source takes no writes while the last pass is repeated.
constexpr int kBlocksOfAnIndexMax = 3;

/// Of several the newest comes first: a forced switch or a release does not wait for a copy.
const state::Operation* newest_operation(const View& view) {
  const state::Operation* newest = nullptr;
  for (const state::Operation* one : view.input().side_operations) {
    if (model::is_about_following(one->request())) newest = one;
  }
  return newest;
}

bool has_step(const SideOperation& operation, std::string_view name) {
  return std::ranges::count(operation.record().steps(), name, &state::Step::name) != 0;
}

/// At most kFindingsMax of them, each of one line.
std::vector<std::string> shown(const std::vector<std::string>& texts, std::string_view prefix = {}) {
  std::vector<std::string> lines;
  for (const std::string& text : texts | std::views::take(kFindingsMax))
    std::ranges::replace(lines.emplace_back(std::string(prefix) + text), '\n', ' ');
  if (texts.size() > kFindingsMax)
    lines.push_back(fmt::format("{}{} more of this kind are not shown.", prefix, texts.size() - kFindingsMax));
  return lines;
}

/// For the end of a switch's sentence.
std::string left_behind(const View& view) {
  std::string text;
  for (const state::Cluster* former : view.followers()) {
    for (const std::string& difference : former->following().left_behind().items()) text += "\n" + difference;
  }
  return text.empty() ? text : " What differs:" + text;
}

std::vector<event::ClusterUserChanged> user_changes(const state::Cluster& source, const state::Cluster& follower) {
  std::vector<event::ClusterUserChanged> changes;
  if (!follower.spec().security()) return changes;
  for (const model::ClusterUser& user : source.users().items()) {
    const model::ClusterUser* own = state::find_user(follower, user.name());
    if (own != nullptr && own->SerializeAsString() == user.SerializeAsString()) continue;
    *changes.emplace_back().mutable_after() = user;
    if (own != nullptr) *changes.back().mutable_before() = *own;
  }
  for (const model::ClusterUser& own : follower.users().items()) {
    if (state::find_user(source, own.name()) == nullptr) *changes.emplace_back().mutable_before() = own;
  }
  return changes;
}

class Follower {
 public:
  Follower(const View& view, Draft& draft) : view_(view), draft_(draft), next_(view.cluster().following()) {
    if (const state::Operation* record = newest_operation(view)) operation_.emplace(view, draft, *record);
    const CopyReport* report = view.input().copy;
    if (report != nullptr && report->stage_seq == next_.seq()) report_ = report;
  }

  void reconcile() {
    if (!view_.cluster().has_following()) return stand_alone();
    if (!is_of_url() && view_.source() == nullptr) {
      return act({following_ended("Its source is gone.")},
                 gate::by_evidence(from_us(next_.since_at_us()), view_.now(), "The log has its source's deletion."));
    }
    // Its switch still waited for the proxies. To repeat it would undo the later one, for ever if that does the same.
    if (operation_ && has_step(*operation_, "switch"))
      return operation_->succeed("The switch was made, and " + next_.source() + " has taken over again since.");
    if (request().has_release() || request().switch_over().force()) return act_at_once();
    switch (next_.stage()) {
      case model::COPY_STAGE_COPYING: return state::is_guarded(next_) ? guard() : copy();
      case model::COPY_STAGE_FOLLOWING: return follow();
      case model::COPY_STAGE_COMPARING: return compare();
      case model::COPY_STAGE_LAST_PASS: return is_of_url() ? last_pass_of_url() : last_pass();
      case model::COPY_STAGE_UNBLOCKING: return unblock();
      default: return rescue();
    }
  }

 private:
  [[nodiscard]] const model::Request& request() const {
    return operation_ ? operation_->request() : model::Request::default_instance();
  }

  [[nodiscard]] bool is_of_url() const { return state::follows_url(view_.cluster()); }

  [[nodiscard]] bool wants_switch() const {
    return operation_ && !request().copy().standby() && !operation_->record().paused();
  }

  /// The switch would replace that block, or have its own lifted.
  [[nodiscard]] bool source_uses_blocks() const { return !is_of_url() && waits_for_first_commit(*view_.source()); }

  [[nodiscard]] bool accepts_differences() const {
    return request().copy().accept_differences() || request().switch_over().accept_differences();
  }

  /// `warrant` is for the addresses that move.
  void act(std::vector<event::Event> events, const std::optional<model::Warrant>& warrant = {}) {
    for (event::Event& event : events) {
      event.set_operation_id(operation_ ? operation_->record().id() : "");
      if (warrant && event.has_following_changed()) *event.mutable_warrant() = *warrant;
    }
    draft_.act(action::kChangeFollowing, std::move(events));
  }

  void enter(model::CopyStage stage, std::string why) {
    act({stage_changed(view_.cluster(), next_, stage, std::move(why))});
  }

  void keep_findings(const CopyResult& result) {
    next_.clear_findings();
    for (const auto& lines :
         {shown(result.troubles, kBlocks), shown(result.obstacles, kBlocks), shown(result.differences, kBlocks),
          shown(is_of_url() ? std::vector<std::string>() : differences_in_setup(view_)), shown(result.notes)})
      next_.mutable_findings()->Add(lines.begin(), lines.end());
  }

  /// Nothing is compared for a forced switch: the newest pass and the last comparison are all that is known.
  void keep_what_is_known() {
    if (report_ != nullptr && report_->result) {
      const std::vector<std::string> earlier(next_.findings().begin(), next_.findings().end());
      keep_findings(*report_->result);
      for (const std::string& finding : earlier) {
        if (finding.starts_with(kBlocks) && !std::ranges::contains(next_.findings(), finding))
          next_.add_findings("Found earlier: " + finding.substr(kBlocks.size()));
      }
    }
    next_.add_findings("The clusters were not compared for this switch.");
  }

  /// Whoever waits for the operation sees the holds that name it.
  void hold(std::string_view rule, std::string why, std::vector<model::Figure> basis = {}) {
    if (operation_) return operation_->hold(rule, why, std::move(basis));
    draft_.hold(rule, "", {std::move(why), std::move(basis)});
  }

  /// A node that hangs still counts as serving, so no standby takes over from it.
  [[nodiscard]] std::string way_without_source() const {
    if (next_.stage() != model::COPY_STAGE_FOLLOWING || is_of_url() || model::is_known(view_.source()->health()))
      return {};
    return fmt::format("\nTo go on without the source: esaas cluster follower switch {0} --force --confirm {0}",
                       view_.cluster().name());
  }

  /// A failure is known until the next attempt has ended, which for a first copy may take hours.
  [[nodiscard]] std::string long_attempt() const {
    if (next_.stage() != model::COPY_STAGE_COPYING || view_.now() < report_->ended_at + 3 * kRetryPause) return {};
    return "\nAnother attempt is under way; `esaas cluster show --follower` shows how far it is.";
  }

  /// Orders the stage's work once more, after a pause.
  void order() {
    if (operation_ && view_.cluster().phase() == state::CLUSTER_PHASE_SUSPENDED)
      hold(rule::kSideOperationWaitsForResume, "The cluster is suspended; this continues when it is resumed.");
    const bool has_failed = report_ != nullptr && !report_->result;
    if (has_failed) hold(kCopyIsStalled, report_->result.error().detail + way_without_source() + long_attempt());
    if (report_ != nullptr && !has_failed && !report_->result->troubles.empty()) {
      const auto& troubles = report_->result->troubles;
      hold(kCopyIsStalled,
           fmt::format("Some indices cannot be copied. The other indices are copied.\n{}",
                       fmt::join(shown(troubles), "\n")),
           {figure("indices", troubles.size())});
    }
    const Time due = report_ == nullptr
                         ? view_.now()
                         : report_->ended_at + (has_failed ? kRetryPause : view_.settings().poll_interval);
    if (view_.now() < due) return draft_.check_at(due);
    draft_.check_soon();
    if (state::is_guarded(next_)) return draft_.order(guard_order(view_, operation_ ? &operation_->record() : nullptr));
    const auto& queries = request().has_copy() ? request().copy().queries() : request().switch_over().queries();
    CopyOrder order{.queries = {queries.begin(), queries.end()}};
    if (!is_of_url()) order.users = user_changes(*view_.source(), view_.cluster());
    add_kept_indices(view_, order);
    for (const model::NodeGroup& group : view_.cluster().spec().node_groups()) {
      if (group.count() > 0 && !state::tier_of(group).empty()) order.tiers.emplace_back(state::tier_of(group));
    }
    draft_.order(std::move(order));
  }

  /// Null until the stage's work has succeeded.
  const CopyResult* work() {
    if (report_ != nullptr && report_->result) return &*report_->result;
    order();
    return nullptr;
  }

  bool still_fits() {
    const auto fits = command::check_following(*view_.input().fleet, view_.cluster(), request());
    if (!fits) operation_->fail(fits.error().detail);
    return fits.has_value();
  }

  /// Deletes the copier's digests. A refusal means that there are none.
  void end_copy(std::string done) {
    const RequestAnswered answer = operation_->ask({.purpose = "end_copy",
                                                    .method = "DELETE",
                                                    .path = std::string("/") + copy::kReceipts,
                                                    .warrant = operation_->warrant()});
    if (answer.progress != RequestProgress::kWaits) operation_->succeed(std::move(done));
  }

  /// Before a copy, and after a switch.
  void stand_alone() {
    if (has_step(*operation_, "switch")) {
      const auto has_moved = [](const state::Cluster* one) { return has_moved_its_address(*one); };
      if (!has_moved(&view_.cluster()) || !std::ranges::all_of(view_.followers(), has_moved)) {
        if (view_.now() >= from_us(operation_->record().started_at_us()) + kProxiesMoveWithin) {
          hold(rule::kWaitsForProxies,
               "A proxy may still lead to the former source. Proxies move when " + view_.cluster().name() + " serves.");
        }
        return draft_.check_soon();
      }
      const auto wants_proxies = [](const state::Cluster* one) { return state::wants_proxies(*one); };
      const bool has_address = wants_proxies(&view_.cluster()) || std::ranges::any_of(view_.followers(), wants_proxies);
      return operation_->succeed(
          (has_address ? "The address leads to " : "Neither cluster has proxies, so point the clients to ") +
          view_.cluster().name() + ". The former source follows it until it is released." + left_behind(view_));
    }
    if (has_step(*operation_, "detach") && request().has_release()) return end_copy("The cluster stands on its own.");
    if (has_step(*operation_, "detach") || has_step(*operation_, "last pass")) {
      return end_copy("The copy has ended. Point the clients to " + view_.cluster().name() +
                      "; `esaas cluster timeline` has what differs from the source.");
    }
    if (has_step(*operation_, "copy")) return operation_->fail("Another operation has ended the copy.");
    if (!still_fits()) return;
    if (view_.fresh() == nullptr)
      return operation_->hold(rule::kSideOperationWaitsForHealth,
                              "The cluster does not answer; this continues when it does.");
    const Observation* seen = operation_->seen();
    if (seen == nullptr) return;
    for (const IndexInfo& index : seen->indices) {
      if (!copy::is_system_name(index.name))
        return operation_->fail("A copy needs an empty cluster, and this one has index " + index.name + ".");
    }
    act(copy_began(view_.cluster(), request().copy()), operation_->warrant());
    operation_->step("copy", 0, 1);
  }

  /// It needs nothing of the source, so it is the way on when that is lost (law 14).
  void detach() {
    std::vector<event::Event> events;
    // A guard's last job may block an index again until the copy has ended.
    if (next_.stage() != model::COPY_STAGE_RESCUING) leave_write_blocks(view_.cluster(), events);
    // A former source still has the write block of its switch.
    const auto& own = (state::has_own_blocks(next_) ? next_ : model::Following::default_instance()).blocked();
    for (const std::string& part : joined_in_parts({own.begin(), own.end()})) {
      const RequestAnswered answer = operation_->ask(write_block_request("unblock_writes", part, false));
      if (answer.progress == RequestProgress::kWaits) return;
      // A full disk refuses it. The cluster tries again by itself.
      if (answer.progress == RequestProgress::kRefused && events.empty()) leave_write_blocks(view_.cluster(), events);
    }
    events.push_back(following_ended("It is detached from " + next_.source() + "."));
    act(std::move(events), operation_->warrant());
    operation_->step("detach", 1, 1);
  }

  void act_at_once() {
    if (!still_fits()) return;
    if (request().release().detach() || is_of_url()) return detach();
    if (request().has_release()) return act(cluster_released(view_), operation_->warrant());
    if (view_.is_known_and_not_red())
      return take_over(true, "The switch from " + next_.source() + " was forced.", operation_->warrant());
    // One missed poll, or a new index without its primary, passes. Much later, a switch would surprise its author.
    const Time end =
        from_us(operation_->record().started_at_us()) + view_.with_slowness(view_.settings().unanswered_max);
    if (view_.now() >= end) return operation_->fail("The cluster is red or does not answer, so it cannot take over.");
    operation_->hold(rule::kSideOperationWaitsForHealth,
                     "The cluster is red or does not answer; the switch waits about a minute for it to recover.");
    operation_->check_at(end);
  }

  void take_over(bool forced, const std::string& why, const model::Warrant& warrant) {
    if (forced) keep_what_is_known();
    act(switched(view_, forced, why, {next_.findings().begin(), next_.findings().end()}), warrant);
    if (operation_) operation_->step("switch", 1, 1);
  }

  bool fails_over() {
    if (is_of_url()) return false;
    const Failover failover = judge_failover(view_, draft_);
    if (failover.warrant) take_over(true, failover.warrant->why(), *failover.warrant);
    return failover.is_near;
  }

  void copy() {
    // After a switch the former source catches up without an operation.
    if (!operation_ && state::is_first_copy(next_)) {
      return act({following_ended("The copy was cancelled.")},
                 gate::by_request(view_.cluster().revision(), "A person cancelled the copy."));
    }
    // The report is of the stage before until the first pass has ended.
    if (const CopyReport* newest = view_.input().copy; operation_ && newest != nullptr && newest->progress)
      operation_->hold(rule::kSideOperationWaitsForShards, progress_text(*newest->progress));
    const CopyResult* result = work();
    if (result == nullptr) return;
    const bool is_whole = result->troubles.empty();
    if (!is_whole && request().has_copy() && wants_switch() && !accepts_differences()) return order();
    const std::string note = copy::kDirectWritesAreKept;
    const bool was_written_to = std::ranges::contains(next_.findings(), note);
    keep_findings(*result);
    if (was_written_to && !std::ranges::contains(next_.findings(), note)) next_.add_findings(note);
    next_.set_source_uuid(result->source_uuid);
    enter(model::COPY_STAGE_FOLLOWING,
          fmt::format("The copy of {1} {2} follows it (documents: {0}).", result->documents, next_.source(),
                      is_whole ? "is complete and" : "lacks some indices and"));
    if (request().has_copy() && is_whole) operation_->step("copy", 1, 1);
  }

  [[nodiscard]] bool has_whole_copy() const {
    const auto& steps = operation_->record().steps();
    const auto step = std::ranges::find(steps, "copy", &state::Step::name);
    return (step != steps.end() && step->done() == 1) ||
           (report_ != nullptr && report_->result && report_->result->troubles.empty());
  }

  /// A former source is blocked again. Any other follower tells of them once, since such clients may go on for long.
  bool tells_of_direct_writes() {
    const std::string note = is_of_url() ? copy::kDirectWritesAreKeptHere : copy::kDirectWritesAreKept;
    if (report_ == nullptr || !report_->result || !std::ranges::contains(report_->result->notes, note)) return false;
    const bool is_told = std::ranges::contains(next_.findings(), note);
    if (!is_told) next_.add_findings(note);
    if (next_.has_lost_writes()) note_blocks(report_->result->writable);
    if (is_told && next_.blocked().empty()) return false;
    enter(next_.blocked().empty() ? model::COPY_STAGE_FOLLOWING : model::COPY_STAGE_COPYING, note);
    return true;
  }

  void follow() {
    const bool is_ready = is_of_url() || view_.fresh() == nullptr || carry_repositories(view_, draft_);
    if (request().copy().standby() && is_ready && (accepts_differences() || has_whole_copy()))
      return operation_->succeed(fmt::format("The standby follows {}.{}{}", next_.source(),
                                             next_.findings().empty() ? "" : "\n", fmt::join(next_.findings(), "\n")));
    if (fails_over() || tells_of_direct_writes()) return;
    if (wants_switch() && source_uses_blocks())
      hold(kCopyIsStalled, "The switch waits until `esaas why` shows no waits_for_first_commit for " + next_.source());
    if (!wants_switch() || !is_ready || source_uses_blocks()) return order();
    enter(model::COPY_STAGE_COMPARING, "Queries run on both clusters.");
  }

  /// Otherwise the operation fails, and the follower goes to `fallback`.
  bool answers_alike(CopyResult result, model::CopyStage fallback) {
    if (view_.fresh() != nullptr && !view_.is_known_and_not_red())
      result.obstacles.push_back("The target is red." + indices_without_primary(*view_.fresh()));
    keep_findings(result);
    operation_->step("same answers", result.queries - result.differences.size(), result.queries);
    if ((result.differences.empty() && result.obstacles.empty() && result.troubles.empty()) || accepts_differences())
      return true;
    enter(fallback, summary_of(result));
    operation_->fail(fmt::format(
        "{} The copy keeps following; `esaas cluster follower switch {} --accept-differences` switches anyway.\n{}",
        summary_of(result), view_.cluster().name(), fmt::join(next_.findings(), "\n")));
    return false;
  }

  void compare() {
    if (!wants_switch()) return enter(model::COPY_STAGE_FOLLOWING, "The switch is no longer wanted.");
    if (source_uses_blocks()) return enter(model::COPY_STAGE_FOLLOWING, "The source waits for a first commit.");
    if (fails_over()) return;
    if (!is_of_url() && source_has_consumers(view_)) return draft_.check_soon();
    const CopyResult* result = work();
    if (result == nullptr || !answers_alike(*result, model::COPY_STAGE_FOLLOWING)) return;
    if (is_of_url()) return enter(model::COPY_STAGE_LAST_PASS, "The last pass waits until the source refuses writes.");
    next_.mutable_blocked()->Assign(result->writable.begin(), result->writable.end());
    enter(model::COPY_STAGE_LAST_PASS, "Writes to " + next_.source() + " are blocked for the last pass.");
  }

  [[nodiscard]] std::string completion(const CopyResult& result) const {
    std::string why = fmt::format("The copy of {1} is complete and takes over (documents: {0}). {2}", result.documents,
                                  next_.source(), summary_of(result));
    for (const std::string& finding : next_.findings()) why += "\n" + finding;
    return why;
  }

  void fail_last_pass(const std::string& why) {
    enter(model::COPY_STAGE_UNBLOCKING, "The last pass failed.");
    operation_->fail("The last pass failed, so the address stays: " + why);
  }

  /// 0: there is none.
  [[nodiscard]] std::chrono::seconds block_limit() const {
    return std::chrono::seconds{std::max(request().copy().max_block_s(), request().switch_over().max_block_s())};
  }

  /// Gives the switch up if writes have been blocked for as long as its request allows.
  bool exceeds_block_limit() {
    const std::chrono::seconds limit = block_limit();
    if (limit.count() == 0) return false;
    if (const Time end = from_us(next_.since_at_us()) + limit; view_.now() < end) {
      draft_.check_at(end);
      return false;
    }
    enter(model::COPY_STAGE_UNBLOCKING, "The write block has reached its limit.");
    operation_->fail(
        fmt::format("The switch did not commit within {}, so the write block is being lifted. The address "
                    "stays, and the copy keeps following.",
                    to_text(limit)));
    return true;
  }

  void order_after_bulks() {
    const std::string proxy = proxy_that_passes_bulks(view_);
    if (proxy.empty()) return order();
    if (block_limit().count() == 0 && view_.now() >= from_us(next_.since_at_us()) + kBulksAreWaitedFor) {
      enter(model::COPY_STAGE_UNBLOCKING, "A proxy still passes bulk requests.");
      return operation_->fail(why_bulks_end_the_switch(proxy));
    }
    if (view_.now() >= from_us(next_.since_at_us()) + kBulksEndWithin)
      hold(rule::kWaitsForProxies, "The write block waits for bulk requests that are under way through the proxies.");
    draft_.check_soon();
  }

  void last_pass() {
    if (!wants_switch()) return enter(model::COPY_STAGE_UNBLOCKING, "The switch is no longer wanted.");
    if (exceeds_block_limit()) return;
    if (report_ == nullptr) return order_after_bulks();
    if (!report_->result && report_->result.error().rule == copy::kWritesHaveEnded) return order();
    if (!report_->result) return fail_last_pass(report_->result.error().detail);
    const CopyResult& result = *report_->result;
    for (const std::string& index : result.writable) {
      if (std::ranges::count(next_.blocked(), index) >= kBlocksOfAnIndexMax)
        return fail_last_pass("the write block of index " + index + " is lifted again and again");
    }
    if (!result.writable.empty()) {
      next_.mutable_blocked()->Add(result.writable.begin(), result.writable.end());
      return enter(model::COPY_STAGE_LAST_PASS, "Indices that were created meanwhile are blocked too.");
    }
    if (!answers_alike(result, model::COPY_STAGE_UNBLOCKING)) return;
    take_over(false, completion(result), operation_->warrant());
  }

  /// Passes go on until the source's owner has blocked its writes.
  void last_pass_of_url() {
    if (!wants_switch()) return enter(model::COPY_STAGE_FOLLOWING, "The switch is no longer wanted.");
    const CopyResult* result = work();
    if (result == nullptr) return;
    if (!result->writable.empty()) {
      operation_->hold(
          rule::kWritersAreNotStopped,
          fmt::format("Index {} of the source still takes writes. Stop the programs that write there, and "
                      "then run: {}",
                      result->writable.front(), command_that_blocks_writes(next_.source(), result->writable.front())));
      return order();
    }
    if (!answers_alike(*result, model::COPY_STAGE_FOLLOWING)) return;
    act({following_ended(completion(*result))}, operation_->warrant());
    operation_->step("last pass", 1, 1);
  }

  void unblock() {
    if (!fails_over() && work() != nullptr) enter(model::COPY_STAGE_FOLLOWING, next_.source() + " takes writes again.");
  }

  void wait_for_proxies() {
    // The new leader takes writes already, and a log that is restored meanwhile must not copy over them.
    const bool has_failed = report_ != nullptr && !report_->result;
    if (!has_failed || view_.now() >= report_->ended_at + kRetryPause) draft_.order({.task = CopyTask::kMark});
    if (has_failed) {
      draft_.check_soon();
      return hold(
          kCopyIsStalled,
          fmt::format(
              "{0} cannot be marked as the leader: {2} (If it is lost: esaas cluster follower delete {1} --detach "
              "--confirm {1})",
              next_.source(), view_.cluster().name(), report_->result.error().detail));
    }
    if (view_.now() < from_us(next_.since_at_us()) + kProxiesMoveWithin) return draft_.check_soon();
    draft_.hold(
        kCopyIsStalled, "",
        {fmt::format("A proxy may still lead to {0}, so its lost writes cannot be counted yet. Proxies move when {1} "
                     "serves; one on an unreachable agent must come back or be given up (esaas cluster node-lost).",
                     view_.cluster().name(), next_.source()),
         {}},
        view_.now() + kRetryPause);
  }

  void rescue() {
    // Until every proxy has moved, more writes may arrive here.
    if (!has_left_this_cluster(view_)) return wait_for_proxies();
    // The volume may have lost writes too.
    const state::Operation* active = view_.input().operation;
    if (active != nullptr && active->request().has_restore_kept()) return draft_.check_soon();
    const CopyResult* result = work();
    if (result == nullptr) return;
    std::string why = result->lost_writes == 0
                          ? "The switch lost no write."
                          : fmt::format("Writes lost by the switch: {}. They are kept in index {} of {}.",
                                        result->lost_writes, copy::kLostWrites, next_.source());
    if (!next_.source_uuid().empty() && result->source_uuid != next_.source_uuid()) {
      why =
          view_.cluster().name() + " came back without its data: the switch may have lost writes that are not counted.";
      next_.mutable_left_behind()->add_items(why);
    }
    next_.set_lost_writes(result->lost_writes);
    note_blocks(result->writable);
    next_.clear_source_uuid();
    enter(model::COPY_STAGE_COPYING, std::move(why));
  }

  void note_blocks(const std::vector<std::string>& indices) {
    const std::set<std::string> listed(next_.blocked().begin(), next_.blocked().end());
    for (const std::string& index : indices) {
      if (!listed.contains(index)) next_.add_blocked(index);
    }
  }

  /// To catch up, a former source has to take writes, and then takes those of any client.
  void guard() {
    const Duration waited = view_.now() - from_us(next_.since_at_us());
    if (waited < kProxiesMoveWithin && is_used_by_companions(view_)) return draft_.check_soon();
    const CopyResult* result = work();
    if (result != nullptr && !result->direct_clients) {
      next_.clear_blocked();
      return enter(model::COPY_STAGE_COPYING, "It catches up with " + next_.source() + ".");
    }
    if (result == nullptr) return draft_.hold_as_before(rule::kDirectClientsAreSeen);
    if (!result->writable.empty()) {
      note_blocks(result->writable);
      return enter(model::COPY_STAGE_COPYING, "Indices that were created meanwhile are blocked too.");
    }
    if (result->direct_clients->are_seen && waited >= kClientsAreToldAfter) {
      hold(rule::kDirectClientsAreSeen, why_it_stays_blocked(view_.cluster(), *result->direct_clients));
    } else {
      draft_.hold_as_before(rule::kDirectClientsAreSeen);
    }
    order();
  }

  const View& view_;
  Draft& draft_;
  model::Following next_;
  std::optional<SideOperation> operation_;
  const CopyReport* report_ = nullptr;  // of the present stage
};

}  // namespace

void reconcile_following(const View& view, Draft& draft) {
  if (view.input().fleet == nullptr) return;
  const CopyReport* report = view.cluster().has_following() ? view.input().copy : nullptr;
  reconcile_kept_indices(view, draft, report != nullptr && report->result ? &*report->result : nullptr);
  if (!view.cluster().has_following() && newest_operation(view) == nullptr) return;
  Follower(view, draft).reconcile();
}

}  // namespace esaas::reconcile
