// Requests about named indices. Elasticsearch resolves aliases by itself; of a data stream it wants the names of the
// indices behind it. Patterns are resolved here: version 8 refuses them, and old versions match them by backtracking.

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <unordered_set>
#include <vector>

#include "core/model/capabilities.h"
#include "core/model/index_changes.h"
#include "core/model/request.h"
#include "core/state/launch_inputs.h"
#include "reconcilers/before7/side_close.h"
#include "reconcilers/engines/rest/requests.h"
#include "reconcilers/plan/requests/index_patterns.h"
#include "reconcilers/plan/steps/side_operation.h"

namespace esaas::reconcile {
namespace {

/// Half of what the changes of one request may have in the log. The other half is for those that aliases reach.
constexpr std::size_t kChangesBytes = 384U << 10U;
/// Of one change at most: the index's name, the key and both values.
constexpr std::size_t kChangeBytes = 1024;

using Indices = std::vector<const IndexInfo*>;
/// What each name of a request stands for, if it is an alias, a data stream or kAllIndices.
using Behind = std::map<std::string_view, Indices>;

const IndexInfo* find_index(const View& view, std::string_view name) {
  const auto& all = view.fresh()->indices;
  const auto found = std::ranges::lower_bound(all, name, std::less{}, &IndexInfo::name);
  return found == all.end() || found->name != name ? nullptr : &*found;
}

/// As Elasticsearch has it since it hides indices, only a pattern that begins with a dot reaches those.
Indices fitting(const View& view, std::string_view pattern) {
  const bool hides = !pattern.starts_with('.') && can::kHiddenIndices.contains(view.cluster().spec().version());
  const IndexPatterns patterns(pattern);
  const auto fits = [&](const std::string& name) { return !(hides && name.starts_with('.')) && patterns.match(name); };
  Indices indices;
  for (const IndexInfo& index : view.fresh()->indices) {
    if (fits(index.name) || std::ranges::any_of(index.aliases, fits)) indices.push_back(&index);
  }
  return indices;
}

Behind indices_behind(const View& view, const NamesOrPatterns& names) {
  Behind behind;
  for (const std::string& name : names) {
    if (!has_wildcard(name)) behind.try_emplace(name);
  }
  for (const IndexInfo& index : view.fresh()->indices) {
    for (const std::string& alias : index.aliases) {
      if (const auto found = behind.find(alias); found != behind.end()) found->second.push_back(&index);
    }
  }
  if (behind.contains(kAllIndices)) behind[kAllIndices] = fitting(view, kAllIndices);
  return behind;
}

/// Each once. Aliases stay as they are, unless they reach more indices than one request may change.
std::vector<std::string> resolved(const View& view, const NamesOrPatterns& names, const Behind& behind,
                                  std::size_t names_max) {
  std::size_t reached = 0;
  for (const auto& [name, indices] : behind) reached += indices.size();
  std::vector<std::string> result;
  std::unordered_set<const IndexInfo*> taken;
  std::set<std::string_view> seen;
  for (const std::string& name : names) {
    if (!seen.insert(name).second) continue;
    Indices indices = has_wildcard(name) ? fitting(view, name) : behind.at(name);
    if (!has_wildcard(name) && reached <= names_max) {
      std::erase_if(indices,
                    [&](const IndexInfo* one) { return name == kAllIndices || !one->name.starts_with(".ds-"); });
    }
    if (!has_wildcard(name) && indices.empty()) {
      const IndexInfo* own = find_index(view, name);
      if (own == nullptr || taken.insert(own).second) result.push_back(name);
    }
    for (const IndexInfo* index : indices) {
      if (taken.insert(index).second) result.push_back(index->name);
    }
  }
  return result;
}

std::string value_of(const IndexInfo& index, const std::string& key) {
  if (key == model::kIndexState) return index.open ? "open" : "closed";
  // 2.x cannot remove a setting, so an undo writes the default.
  if (key == model::kRefreshInterval) return index.refresh_interval.empty() ? "1s" : index.refresh_interval;
  const std::string prefix = key + "=";
  for (const std::string& filter : index.filters) {
    if (filter.starts_with(prefix)) return filter.substr(prefix.size());
  }
  return {};
}

/// In the order of their names.
Indices reached_by(const View& view, std::string_view part, const Behind& behind) {
  std::set<const IndexInfo*> reached;
  for (const auto range : std::views::split(part, ',')) {
    const std::string_view name(range.begin(), range.end());
    if (const IndexInfo* index = find_index(view, name)) reached.insert(index);
    if (const auto found = behind.find(name); found != behind.end())
      reached.insert(found->second.begin(), found->second.end());
  }
  return {reached.begin(), reached.end()};
}

/// What the request changes of them, for an undo.
std::vector<event::SettingChange> changes_in(const Indices& reached, const model::IndexValues& wanted) {
  std::vector<event::SettingChange> changes;
  for (const IndexInfo* index : reached) {
    for (const auto& [key, after] : wanted) {
      const std::string before = value_of(*index, key);
      if (before == after) continue;
      event::SettingChange& change = changes.emplace_back();
      change.set_scope(index->name);
      change.set_key(key);
      change.set_before(before);
      change.set_unset_before(before.empty());
      change.set_after(after);
      change.set_unset_after(after.empty());
    }
  }
  return changes;
}

/// The values before are the engine's, and may be of any length.
bool fit_the_log(const std::vector<event::SettingChange>& changes) {
  std::size_t bytes = 0;
  for (const event::SettingChange& change : changes) bytes += change.ByteSizeLong();
  return bytes <= 4 * kChangesBytes;
}

std::unexpected<Error> failure(std::string why) { return fail(ErrorCode::kConflict, std::move(why)); }

/// From 6.7 on a close begins with a write block, which an unfinished attempt leaves until the index is opened. The
/// failure of the operation; empty: not yet.
Result<std::string> fail_without_block(SideOperation& operation, const state::ElasticsearchRequest& close) {
  constexpr char kReopen[] = "reopen_after_close";
  std::string open;
  if (operation.find(kReopen, close.subject()) == nullptr) {
    if (operation.seen() == nullptr) return "";
    const Behind behind = indices_behind(operation.view(), operation.request().close_indices().indices());
    for (const auto range : std::views::split(close.subject(), ',')) {
      const std::string name(range.begin(), range.end());
      const Indices reached = reached_by(operation.view(), name, behind);
      if (!reached.empty() && std::ranges::all_of(reached, &IndexInfo::open)) open += (open.empty() ? "" : ",") + name;
    }
    if (open.empty()) return failure(close.why());
  }
  const RequestAnswered answer = operation.ask({.purpose = kReopen,
                                                .subject = close.subject(),
                                                .method = "POST",
                                                .path = es::with_timeouts("/" + path_escaped(open) + "/_open")});
  if (answer.progress == RequestProgress::kWaits) return "";
  if (answer.progress != RequestProgress::kRefused) return failure(close.why());
  return failure(close.why() + "\nThe indices may refuse writes until you open them.");
}

/// One request for as many names as fit into a path, one after the other. The sentence of the end; empty: not yet.
Result<std::string> ask_in_parts(SideOperation& operation, const command::IndexRequest& asked) {
  const View& view = operation.view();
  const std::string purpose(model::kind_of(operation.request()));
  // Before the patterns are resolved once more: most passes only wait.
  for (const state::ElasticsearchRequest& request : view.cluster().requests()) {
    if (request.operation() != operation.record().id() || request.purpose() != purpose || request.accepted()) continue;
    const RequestAnswered answer = operation.ask({.purpose = purpose, .subject = request.subject()});
    if (answer.progress != RequestProgress::kRefused) return "";
    if (operation.request().has_close_indices() && may_have_been_sent_twice(view, request) &&
        can::kCloseAfterWrites.contains(state::oldest_version(view.cluster())))
      return fail_without_block(operation, request);
    return failure(std::string(answer.why));
  }
  // Patterns are resolved from an answer that is newer than the operation.
  if (operation.seen() == nullptr && std::ranges::any_of(*asked.indices, has_wildcard)) return "";
  if (auto why = refuse_costly_patterns(*asked.indices, view, operation.record())) return failure(*why);
  const model::IndexValues values = model::index_values_of(operation.request());
  const std::size_t names_max =
      std::max<std::size_t>(kChangesBytes / kChangeBytes / std::max<std::size_t>(values.size(), 1), 1);
  const Behind behind = indices_behind(view, *asked.indices);
  const auto parts = joined_in_parts(resolved(view, *asked.indices, behind, names_max), names_max);
  if (parts.empty()) return "No index matches, so nothing was changed.";
  const RequestSeries series = operation.series(purpose);
  const auto part = std::ranges::find_if(parts, [&](const std::string& one) { return series.find(one) == nullptr; });
  if (part == parts.end()) return std::string(asked.done);
  if (operation.seen() == nullptr) return "";
  if (auto why = refuse_many_requests(std::max(parts.size(), series.size() + 1))) return failure(*why);
  const Indices reached = reached_by(view, *part, behind);
  auto changes = changes_in(reached, values);
  if (!fit_the_log(changes))
    return failure("The present settings of " + *part + " are too long to be recorded for an undo.");
  if (operation.request().has_close_indices() &&
      !can::kCloseAfterWrites.contains(state::oldest_version(view.cluster()))) {
    ESAAS_TRY(const bool are_stopped, stop_writes_for_close(operation, reached));
    if (!are_stopped) return "";
  }
  operation.ask({.purpose = purpose,
                 .subject = *part,
                 .method = std::string(asked.method),
                 .path = es::with_timeouts("/" + path_escaped(*part) + "/" + std::string(asked.action)),
                 .body = asked.body,
                 .changes = std::move(changes)});
  return "";
}

}  // namespace

void ask_about_indices(SideOperation& operation, const command::IndexRequest& asked) {
  const Result<std::string> outcome = ask_in_parts(operation, asked);
  if (!outcome || !outcome->empty()) end_without_blocks(operation, outcome);
}

}  // namespace esaas::reconcile
