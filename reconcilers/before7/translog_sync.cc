#include "reconcilers/before7/translog_sync.h"

#include <algorithm>
#include <iterator>

#include "core/events/event.pb.h"
#include "core/model/capabilities.h"
#include "core/state/evolve_elasticsearch.h"
#include "core/state/launch_inputs.h"
#include "reconcilers/before7/write_stop.h"
#include "reconcilers/plan/facts/allocation_setting.h"
#include "reconcilers/plan/requests/request_series.h"
#include "reconcilers/plan/steps/write_block.h"

namespace esaas::reconcile {
namespace {

bool is_marked(const IndexInfo& index) { return index.translog_durability == kSyncedForStop; }

bool is_killed_outright(const View& view, const state::Node* node) {
  return std::ranges::any_of(view.cluster().nodes(), [&](const state::Node& one) {
    return (node == nullptr || node == &one) && view.holds_data(one) && may_run(one) &&
           can::kLoseWritesInShutdown.contains(running_version(view.cluster(), one));
  });
}

/// Returns the engine's refusal, if there is one.
std::string set_durability(const View& view, Draft& draft, const std::vector<std::string>& indices,
                           std::string_view value) {
  RequestSeries series(view, draft, {}, kSetDurability);
  std::string refusal;
  for (const std::string& part : joined_in_parts(indices)) {
    series.put_right({.purpose = std::string(kSetDurability),
                      .subject = part,
                      .method = "PUT",
                      .path = es::with_timeouts("/" + path_escaped(part) + "/_settings"),
                      .body = es::durability_body(value)},
                     refusal);
  }
  return refusal;
}

/// A plain flush, because a synced one fails under writes. It covers all indices if the names do not fit one request.
WantedRequest flush_request(const std::vector<const IndexInfo*>& indices) {
  std::vector<std::string> names;
  std::ranges::transform(indices, std::back_inserter(names), &IndexInfo::name);
  const std::vector<std::string> parts = joined_in_parts(names);
  return {.purpose = std::string(state::kFlush),
          .method = "POST",
          .path = "/" + (parts.size() == 1 ? path_escaped(parts.front()) : "_all") +
                  "/_flush?wait_if_ongoing=true&ignore_unavailable=true"};
}

bool has_flushed_since(const View& view, Draft& draft, const WantedRequest& wanted, Time since) {
  const state::ElasticsearchRequest* flush = find_flush(view.cluster(), "", 0);
  if (flush != nullptr && from_us(flush->intended_at_us()) >= since && flush->path() == wanted.path) {
    if (follow_request(view, draft, *flush).progress == RequestProgress::kWaits) return false;
    // An accepted flush has a reason if some copies failed.
    if (flush->accepted() && flush->why().empty()) return true;
    draft.hold(rule::kWriteStopIsRefused, "", {"An async translog cannot be flushed. " + flush->why(), {}});
    if (view.now() < from_us(flush->answered_at_us()) + kPreparationPatience) return false;
  }
  draft.act(action::kFlushAll, intent_of(wanted));
  return false;
}

}  // namespace

bool wait_for_synced_translogs(const View& view, Draft& draft, const state::Node* node) {
  if (view.fresh() == nullptr || !is_killed_outright(view, node)) return true;
  const auto indices = indices_at_risk(view, node);
  if (indices.empty()) return true;
  if (draft.has_hold(rule::kWaitsForWritesToEnd, "")) return false;  // another node has asked in this plan
  std::vector<std::string> unmarked;
  for (const IndexInfo* index : indices) {
    if (!is_marked(*index) && !index->is_read_only && !is_read_only(*view.fresh())) unmarked.push_back(index->name);
  }
  const bool is_changing = repeat_unanswered(view, draft, {kSetDurability});
  const bool is_known = !is_changing && sees_all_answers(view);
  const std::string refusal = is_known ? set_durability(view, draft, unmarked, kSyncedForStop) : "";
  // The timer runs only while all are marked, so an earlier flush does not count for an index that is marked later.
  // The flush's own answer makes the observation outdated, which must not restart it.
  if (unmarked.empty() && !is_changing && (is_known || is_ending_writes(view))) {
    const Time since = view.now() - draft.wait(Timer::END_OF_WRITES);
    if (has_flushed_since(view, draft, flush_request(indices), since) && is_known) return true;
  }
  draft.hold(rule::kWaitsForWritesToEnd, "",
             {"The nodes stop once the indices with an async translog have all their writes on disk.", {}});
  if (!refusal.empty())
    draft.hold(rule::kWriteStopIsRefused, "", {"An async translog cannot be synced on every request." + refusal, {}});
  return false;
}

void restore_async_translogs(const View& view, Draft& draft) {
  if (repeat_unanswered(view, draft, {kSetDurability}) || !sees_all_answers(view) || is_read_only(*view.fresh()))
    return;
  std::vector<std::string> marked;
  for (const IndexInfo& index : view.fresh()->indices) {
    if (is_marked(index) && !index.is_read_only) marked.push_back(index.name);
  }
  if (const std::string refusal = set_durability(view, draft, marked, "async"); !refusal.empty())
    draft.hold(rule::kWriteStopIsRefused, "", {"A translog cannot be made async again." + refusal, {}});
}

bool shows_synced_translogs(const Observation& observation) {
  return std::ranges::any_of(observation.indices,
                             [](const IndexInfo& index) { return is_marked(index) && !index.is_read_only; });
}

}  // namespace esaas::reconcile
