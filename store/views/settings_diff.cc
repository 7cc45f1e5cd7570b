#include "store/views/settings_diff.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "store/views/index_walk.h"
#include "store/views/operation_view.h"

namespace esaas::store {
namespace {

/// By cluster and path.
using Changes = std::map<std::pair<std::string, std::string>, Difference>;

/// A change counts from when the engine accepted it.
Result<void> add_accepted(const EventLog& log, const IndexQuery& operation, Changes& changes) {
  IndexWalk walk(log, operation);
  for (;;) {
    ESAAS_TRY(const event::Event* answer, walk.next());
    if (answer == nullptr) return {};
    if (!answer->elasticsearch_request_answered().accepted()) continue;
    ESAAS_TRY(const event::Event intent, log.read_one(answer->elasticsearch_request_answered().request_seq()));
    for (const event::SettingChange& one : intent.elasticsearch_request_intended().changes()) {
      const auto [found, is_first] =
          changes.try_emplace({intent.cluster(), "settings." + one.scope() + "[" + one.key() + "]"});
      if (is_first && !one.unset_before()) found->second.before = one.before();
      found->second.after = one.unset_after() ? boost::json::value() : boost::json::value(one.after());
    }
  }
}

}  // namespace

Result<void> add_settings_diff(const EventLog& log, const state::FleetState& before, const state::FleetState& after,
                               const DiffQuery& query, Diff& diff) {
  const bool is_backwards = after.seq() < before.seq();
  const state::FleetState& older = is_backwards ? after : before;
  const state::FleetState& newer = is_backwards ? before : after;
  std::uint64_t first = older.seq() + 1;
  for (const auto& [id, open] : older.operations) {
    if (open.request().has_settings()) first = std::min(first, open.requested_seq());
  }
  Changes changes;
  IndexWalk requests(log,
                     {.kind = IndexKind::kActionAudit, .value = "settings", .from_seq = first, .to_seq = newer.seq()});
  for (std::size_t scanned = 0; !diff.truncated; ++scanned) {
    ESAAS_TRY(const event::Event* request, requests.next());
    if (request == nullptr) break;
    diff.truncated = scanned == kViewScanMax || diff.differences.size() + changes.size() >= query.limit;
    const state::Cluster* cluster = newer.find_cluster(request->cluster());
    // An earlier cluster of that name may have been another tenant's.
    if (cluster == nullptr || cluster->created_seq() > request->seq()) continue;
    if (!query.tenant.empty() && query.tenant != cluster->tenant()) continue;
    if (!query.cluster.empty() && query.cluster != cluster->name()) continue;
    ESAAS_CHECK(
        add_accepted(log, {IndexKind::kOperation, request->operation_id(), older.seq() + 1, newer.seq()}, changes));
  }
  for (auto& [key, change] : changes) {
    if (change.before == change.after) continue;
    if (is_backwards) change.before.swap(change.after);
    std::tie(change.cluster, change.path) = key;
    change.object = "cluster";
    change.name = change.cluster;
    change.tenant = newer.find_cluster(change.cluster)->tenant();
    if (change.before.is_null()) change.kind = DifferenceKind::kAdded;
    if (change.after.is_null()) change.kind = DifferenceKind::kRemoved;
    diff.differences.push_back(std::move(change));
  }
  std::ranges::stable_sort(diff.differences, {}, [](const Difference& one) { return std::tie(one.object, one.name); });
  return {};
}

}  // namespace esaas::store
