#include "api/routes/restore_outlook.h"

#include <algorithm>
#include <ranges>

#include "api/routes/look.h"
#include "reconcilers/requests/index_patterns.h"

namespace esaas::api {
namespace {

/// Each is tried on every index of the snapshot, on the HTTP thread.
constexpr int kNamesCheckedMax = 8;

RestoreOutlook outlook_of(const model::RestoreSnapshot& wanted, const reconcile::Observation& seen) {
  const auto snapshot = std::ranges::find(seen.snapshots, wanted.snapshot(), &reconcile::SnapshotInfo::name);
  if (snapshot == seen.snapshots.end() || snapshot->state == "MISSING")
    return {.lacks = "repository " + wanted.repository() + " has no snapshot " + wanted.snapshot()};
  std::vector<std::string> names{"*"};
  if (!wanted.indices().empty()) names.assign(wanted.indices().begin(), wanted.indices().end());
  RestoreOutlook outlook;
  for (const std::string& name : names | std::views::take(kNamesCheckedMax)) {
    const reconcile::IndexPatterns pattern(name);
    const reconcile::IndexPatterns of_data_stream(".ds-" + name + "-*");
    bool is_there = name == "*";
    for (const std::string& index : snapshot->indices) {
      const bool is_of_stream = of_data_stream.match(index);
      if (!is_of_stream && !pattern.match(index)) continue;
      is_there = true;
      const auto here = std::ranges::lower_bound(seen.indices, index, {}, &reconcile::IndexInfo::name);
      // Open indices with a dot may be left out.
      if (here != seen.indices.end() && here->name == index && here->open && (is_of_stream || !index.starts_with('.')))
        outlook.open = index;
    }
    if (!is_there) outlook.lacks = "snapshot " + wanted.snapshot() + " has no index " + name;
  }
  return outlook;
}

}  // namespace

boost::asio::awaitable<std::optional<RestoreOutlook>> look_at_restore(const Call& call, std::string cluster,
                                                                      const model::RestoreSnapshot& wanted) {
  reconcile::Questions questions;
  questions.snapshots.emplace_back(wanted.repository(), wanted.snapshot());
  const auto seen = co_await look_at(call, std::move(cluster), std::move(questions));
  if (!seen || seen->asked.snapshots.empty()) co_return std::nullopt;
  co_return outlook_of(wanted, *seen);
}

}  // namespace esaas::api
