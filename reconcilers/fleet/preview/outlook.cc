#include "reconcilers/fleet/preview/outlook.h"

#include <algorithm>
#include <ranges>

#include "core/model/rule_ids.h"
#include "reconcilers/nodes/restarts/upgrade_obstacles.h"
#include "reconcilers/nodes/rules/node_rules.h"
#include "reconcilers/plan/requests/index_patterns.h"
#include "reconcilers/plan/requests/restored_names.h"

namespace esaas::reconcile {
namespace {

/// Each is tried on every index of the snapshot, on the HTTP thread.
constexpr int kNamesCheckedMax = 8;

}  // namespace

bool is_of_plugins(const Error& refusal) { return refusal.rule.starts_with("plugin_"); }

Error with_other_obstacles(Error refusal, const state::Cluster& cluster, const std::string& target,
                           const Observation& seen) {
  for (const std::string& obstacle : upgrade_obstacles(cluster, seen, target)) {
    refusal.detail += (refusal.detail.ends_with('.') ? " " : ". ") + obstacle;
  }
  return refusal;
}

std::optional<RestoreOutlook> outlook_of(const model::RestoreSnapshot& wanted, const Observation* seen) {
  if (seen == nullptr || seen->asked.snapshots.empty()) return std::nullopt;
  const auto snapshot = std::ranges::find(seen->snapshots, wanted.snapshot(), &SnapshotInfo::name);
  if (snapshot == seen->snapshots.end() || snapshot->state == "MISSING")
    return RestoreOutlook{.lacks = "repository " + wanted.repository() + " has no snapshot " + wanted.snapshot()};
  std::vector<std::string> names{"*"};
  if (!wanted.indices().empty()) names.assign(wanted.indices().begin(), wanted.indices().end());
  RestoreOutlook outlook{.is_complete = wanted.indices_size() <= kNamesCheckedMax};
  for (const std::string& name : names | std::views::take(kNamesCheckedMax)) {
    const IndexPatterns pattern(name);
    const IndexPatterns of_data_stream(".ds-" + name + "-*");
    bool is_there = name == "*";
    for (const std::string& index : snapshot->indices) {
      const bool is_of_stream = of_data_stream.match(index);
      if (!is_of_stream && !pattern.match(index)) continue;
      is_there = true;
      const std::string restored = restored_name(wanted, index);
      const auto here = std::ranges::lower_bound(seen->indices, restored, {}, &IndexInfo::name);
      if (here == seen->indices.end() || here->name != restored) continue;
      if (!here->open) outlook.closed.insert(restored);
      // Open indices with a dot may be left out.
      if (here->open && (is_of_stream || !restored.starts_with('.'))) outlook.open = restored;
    }
    if (!is_there) outlook.lacks = "snapshot " + wanted.snapshot() + " has no index " + name;
  }
  return outlook;
}

bool is_only_of_dry_run(const state::Hold& hold) {
  return hold.rule() == rule::kRehearsalWaitsForRoom || only_awaits_next_look(hold);
}

}  // namespace esaas::reconcile
