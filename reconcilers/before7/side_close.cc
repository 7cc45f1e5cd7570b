#include "reconcilers/before7/side_close.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <ranges>
#include <set>
#include <vector>

#include "core/events/event.pb.h"
#include "core/state/close_blocks.h"
#include "core/state/evolve_elasticsearch.h"
#include "reconcilers/engines/rest/requests.h"
#include "reconcilers/plan/action_names.h"
#include "reconcilers/plan/steps/write_block.h"

namespace esaas::reconcile {
namespace {

constexpr char kFlushForClose[] = "flush_for_close";
/// A write that has passed the block may still be on its way to the primary, where the flush would see it.
constexpr Duration kBlockSettles = std::chrono::seconds{1};

using Requests = std::vector<const state::ElasticsearchRequest*>;

Requests requests_of(const SideOperation& operation, std::string_view purpose) {
  Requests requests;
  for (const state::ElasticsearchRequest& request : operation.view().cluster().requests()) {
    if (request.operation() == operation.record().id() && request.purpose() == purpose) requests.push_back(&request);
  }
  return requests;
}

/// Those that were asked already, and new ones for the names that they lack: patterns reach more as time goes on.
std::vector<std::string> subjects_for(const Requests& asked, std::vector<std::string> names) {
  std::vector<std::string> subjects;
  std::set<std::string_view> covered;
  for (const state::ElasticsearchRequest* request : asked) {
    subjects.push_back(request->subject());
    for (const auto name : std::views::split(request->subject(), ',')) covered.emplace(name.begin(), name.end());
  }
  std::erase_if(names, [&](const std::string& name) { return covered.contains(name); });
  for (std::string& part : joined_in_parts(names)) subjects.push_back(std::move(part));
  return subjects;
}

WantedRequest write_block(const SideOperation& operation, const std::string& indices, bool blocked) {
  WantedRequest request =
      write_block_request(blocked ? state::kBlockForClose : state::kUnblockAfterClose, indices, blocked);
  request.operation = operation.record().id();
  return request;
}

bool is_to_be_unblocked(const View& view, std::span<const IndexInfo* const> indices) {
  const auto& left = view.cluster().write_blocks().indices();
  const std::set<std::string_view> names(left.begin(), left.end());
  const auto lifts = [](const state::ElasticsearchRequest& request) {
    return request.purpose() == state::kUnblockCommitted && !request.answered();
  };
  const bool may_be_lifted = !sees_all_answers(view) || std::ranges::any_of(view.cluster().requests(), lifts);
  return std::ranges::any_of(indices, [&](const IndexInfo* index) {
    return names.contains(index->name) || (index->awaits_commit && may_be_lifted);
  });
}

bool has_come(SideOperation& operation, Time moment) {
  if (operation.view().now() >= moment) return true;
  operation.check_at(moment);
  return false;
}

/// Since when no write begins; nothing: not all blocks are in force yet.
Result<std::optional<Time>> block(SideOperation& operation, std::vector<std::string> names) {
  RequestSeries series = operation.series(state::kBlockForClose);
  Time since = from_us(operation.record().started_at_us());
  bool waits = false;
  for (const std::string& subject : subjects_for(requests_of(operation, state::kBlockForClose), std::move(names))) {
    const RequestAnswered answer = series.ask(write_block(operation, subject, true));
    if (answer.progress == RequestProgress::kRefused) return fail(ErrorCode::kConflict, std::string(answer.why));
    if (answer.progress == RequestProgress::kWaits) {
      waits = true;
      continue;
    }
    // A repetition that is still on its way would block the indices again after the end.
    const Duration wait = may_have_been_sent_twice(operation.view(), *answer.request) ? kRequestLasts : kBlockSettles;
    since = std::max(since, from_us(answer.request->answered_at_us()) + wait);
  }
  return waits ? std::nullopt : std::optional(since);
}

Result<bool> flush(SideOperation& operation, std::vector<std::string> names, Time since) {
  RequestSeries series = operation.series(kFlushForClose);
  bool is_done = true;
  for (const std::string& subject : subjects_for(requests_of(operation, kFlushForClose), std::move(names))) {
    WantedRequest wanted = synced_flush_request(kFlushForClose, subject);
    wanted.operation = operation.record().id();
    const RequestAnswered answer = series.ask(wanted);
    if (answer.progress == RequestProgress::kWaits) is_done = false;
    if (answer.progress != RequestProgress::kRefused) continue;
    const Writes writes = writes_after(operation.view(), answer.request, since);
    is_done = is_done && writes == Writes::kEnded;
    operation.check_at(operation.view().now() + operation.view().settings().poll_interval);
    if (writes == Writes::kNeedFlush) operation.note(action::kAskElasticsearch, intent_of(wanted));
    if (writes == Writes::kRunning) {
      return fail(ErrorCode::kConflict,
                  "Writes are still under way, and a close could lose them. Try again later. Elasticsearch says: " +
                      std::string(answer.why));
    }
  }
  return is_done;
}

}  // namespace

Result<bool> stop_writes_for_close(SideOperation& operation, std::span<const IndexInfo* const> indices) {
  // A block that is about to be lifted would look like the owner's, and protect nothing.
  if (is_to_be_unblocked(operation.view(), indices)) return false;
  std::vector<std::string> open;
  std::vector<std::string> writable;
  for (const IndexInfo* index : indices) {
    if (index->open) open.push_back(index->name);
    if (index->open && !index->blocks_writes) writable.push_back(index->name);
  }
  const bool is_ending = !requests_of(operation, state::kUnblockAfterClose).empty();
  ESAAS_TRY(const std::optional<Time> since, block(operation, is_ending ? std::vector<std::string>{} : writable));
  if (!since || !has_come(operation, *since)) return false;
  ESAAS_TRY(const bool is_flushed, flush(operation, is_ending ? std::vector<std::string>{} : open, *since));
  if (is_ending) return fail(ErrorCode::kConflict, "The indices changed while they were closed: close them again.");
  return is_flushed;
}

void end_without_blocks(SideOperation& operation, const Result<std::string>& outcome) {
  RequestSeries series = operation.series(state::kUnblockAfterClose);
  std::string left;
  bool waits = false;
  for (const auto* block : state::close_blocks_of(operation.view().cluster(), operation.record().id())) {
    // Also one that was refused is lifted: an earlier repetition of it may have been accepted.
    const RequestAnswered answer = block->answered() ? series.ask(write_block(operation, block->subject(), false))
                                                     : operation.ask(write_block(operation, block->subject(), true));
    waits = waits || answer.progress == RequestProgress::kWaits;
    if (answer.progress == RequestProgress::kRefused && block->accepted() && left.empty()) {
      left = fmt::format(" Writes to {} are still blocked: set index.blocks.write to false. Elasticsearch says: {}",
                         block->subject(), answer.why);
    }
  }
  if (waits) return;
  if (outcome && left.empty()) return operation.succeed(*outcome);
  operation.fail((outcome ? *outcome : outcome.error().detail) + left);
}

}  // namespace esaas::reconcile
