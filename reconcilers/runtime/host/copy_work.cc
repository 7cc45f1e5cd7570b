#include "reconcilers/runtime/host/copy_work.h"

#include <set>
#include <string>
#include <utility>

#include "core/base/text.h"
#include "core/model/remote_cluster.h"

namespace esaas::loop {
namespace {

constexpr int kComparisonsMax = 3;

void append(std::vector<std::string>& all, const auto& more) {
  for (const std::string& text : more) all.push_back(to_valid_utf8(text));
}

}  // namespace

Result<reconcile::CopyResult> CopyWork::run() const {
  const model::Following& following = job.following;
  const std::vector<std::string> blocked(following.blocked().begin(), following.blocked().end());
  if (job.order.task == reconcile::CopyTask::kRecall) {
    ESAAS_TRY(const auto complete_at, copy::read_complete_at(follower));
    return reconcile::CopyResult{.recalled = complete_at};
  }
  if (job.order.task == reconcile::CopyTask::kMark) {
    ESAAS_CHECK(copy::mark_as_leader(source, std::to_string(following.seq())));
    return {};
  }
  if (job.order.task == reconcile::CopyTask::kGuard)
    return copier.guard().run(follower, blocked, own_sockets, job.order.guard, job.began_at);
  switch (following.stage()) {
    case model::COPY_STAGE_COMPARING: return prepare_switch();
    case model::COPY_STAGE_LAST_PASS: {
      if (model::is_url(following.source())) return last_pass_of_url();
      ESAAS_CHECK(copy::block_writes(source, blocked));
      // Hits and aggregations of a busy index can be compared only now.
      return compare(1);
    }
    case model::COPY_STAGE_UNBLOCKING: {
      ESAAS_CHECK(copy::unblock_writes(source, blocked));
      return {};
    }
    case model::COPY_STAGE_RESCUING: {
      ESAAS_TRY(const auto lost, copy::rescue_lost_writes(follower, source, std::to_string(following.seq())));
      ESAAS_TRY(auto writable, copy::writable_indices(follower));
      ESAAS_TRY(std::string uuid, copier.cluster_uuid(follower));
      return reconcile::CopyResult{
          .lost_writes = lost, .writable = std::move(writable), .source_uuid = std::move(uuid)};
    }
    default: return pass();
  }
}

Result<reconcile::CopyResult> CopyWork::pass() const {
  ESAAS_TRY(std::string uuid, copier.cluster_uuid(source));
  if (!job.following.source_uuid().empty() && uuid != job.following.source_uuid()) {
    if (model::is_url(job.following.source())) {
      return fail(ErrorCode::kConflict,
                  "Another cluster answers at the URL now, and following it would erase the copy. Bring the source "
                  "back, or detach the copy.");
    }
    return fail(ErrorCode::kConflict,
                "The source has formed anew without its data, and following it would erase the copy. Restore its "
                "volume if `esaas kept list` has it, force a switch, or detach the copy.");
  }
  for (const es::SettingRequest& user : users) {
    ESAAS_TRY(const auto answer, follower.request(user.method, user.path, user.body));
    if (answer.status != 404 || user.method != "DELETE") ESAAS_CHECK(es::check_put(answer));
  }
  const reconcile::CopyOrder& order = job.order;
  const bool switches =
      job.following.stage() == model::COPY_STAGE_COMPARING || job.following.stage() == model::COPY_STAGE_LAST_PASS;
  reconcile::CopyResult result{.source_uuid = std::move(uuid)};
  if (!order.restore.empty()) result.restored = copy::restore_index(follower, source, order.restore);
  const bool is_foreign = model::is_url(job.following.source());
  const copy::Terms terms{
      .permit_drop = [this](const copy::Drop& drop) { return permit({drop.index, drop.uuid, drop.why}); },
      .kept = order.kept,
      .tiers = order.tiers,
      .began_at = job.began_at,
      .has_users = !job.follower.keys.empty() && !is_foreign,
      .checks_users = switches || !users.empty(),
      // A former source has had none since it became the source.
      .has_receipts = job.following.stage() != model::COPY_STAGE_COPYING || !job.following.has_lost_writes(),
      .is_source_foreign = is_foreign,
      .shards_at_once = shards_at_once,
      .meter = order.meter.get()};
  ESAAS_TRY(copy::Pass done, copier.pass(source, follower, terms));
  // A person accepts known differences. What fails for a moment would lose documents that nobody has heard of.
  for (const Error& trouble : done.troubles) {
    if (switches && trouble.code != ErrorCode::kInvalidArgument) return std::unexpected(trouble);
    result.troubles.push_back(to_valid_utf8(trouble.detail) + ".");
  }
  result.documents = done.documents;
  result.changes = done.written + done.deleted;
  result.writable = std::move(done.writable);
  result.is_complete = done.is_complete;
  result.to_keep = std::move(done.to_keep);
  result.kept_gone = std::move(done.kept_gone);
  append(result.notes, done.notes);
  append(result.obstacles, done.obstacles);
  return result;
}

Result<reconcile::CopyResult> CopyWork::prepare_switch() const {
  copier.forget_comparisons();
  ESAAS_TRY(reconcile::CopyResult result, compare(kComparisonsMax));
  // The writes that arrived during the comparison would otherwise be copied under the block.
  ESAAS_TRY(reconcile::CopyResult newest, pass());
  result.writable = std::move(newest.writable);
  return result;
}

/// Only an ordinary pass, until that finds every index blocked.
Result<reconcile::CopyResult> CopyWork::last_pass_of_url() const {
  ESAAS_TRY(reconcile::CopyResult result, pass());
  if (!result.writable.empty()) return result;
  ESAAS_CHECK(copy::await_running_writes(source));
  return compare(1);
}

/// Writes go on meanwhile, so only a difference that survives several passes counts.
Result<reconcile::CopyResult> CopyWork::compare(int rounds) const {
  std::set<std::pair<std::string, std::string>> open;
  for (const model::SearchQuery& query : job.order.queries) open.emplace(query.path(), query.body());
  const std::size_t count = open.size();
  for (int round = 1;; ++round) {
    ESAAS_TRY(reconcile::CopyResult result, pass());
    result.queries = count;
    for (const auto& [path, body] : std::exchange(open, {})) {
      ESAAS_TRY(const auto differences, copier.compare(source, follower, {{path, body}}));
      if (differences.empty()) continue;
      open.emplace(path, body);
      result.differences.push_back(to_valid_utf8(differences.front()));
    }
    if (!open.empty() && round < rounds) continue;
    ESAAS_TRY(copy::Parity parity, copier.compare_contents(source, follower));
    append(result.obstacles, parity.obstacles);
    append(result.notes, parity.notes);
    return result;
  }
}

}  // namespace esaas::loop
