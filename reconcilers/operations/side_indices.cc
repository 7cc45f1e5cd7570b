// Requests about named indices. Elasticsearch resolves aliases by itself; of a data stream it wants the names of the
// indices behind it. Patterns are resolved here: version 8 refuses them, and old versions match them by backtracking.

#include <algorithm>
#include <ranges>
#include <vector>

#include "core/model/capabilities.h"
#include "core/model/index_changes.h"
#include "core/model/request.h"
#include "reconcilers/operations/side_operation.h"
#include "reconcilers/requests/index_replicas.h"

namespace esaas::reconcile {
namespace {

using Names = google::protobuf::RepeatedPtrField<std::string>;

bool is_pattern(const std::string& name) { return name.contains('*'); }

/// As Elasticsearch has it since it hides indices, only a pattern that begins with a dot reaches those.
bool fits(const View& view, const IndexInfo& index, const std::string& pattern) {
  const bool hides = !pattern.starts_with('.') && can::kHiddenIndices.contains(view.cluster().spec().version());
  const auto fits_name = [&](const std::string& name) {
    return !(hides && name.starts_with('.')) && matches(pattern, name);
  };
  return fits_name(index.name) || std::ranges::any_of(index.aliases, fits_name);
}

std::vector<std::string> resolved(const View& view, const Names& names) {
  std::vector<std::string> indices;
  for (const std::string& name : names) {
    const std::size_t before = indices.size();
    const bool expands = is_pattern(name);
    for (const IndexInfo& index : view.fresh()->indices) {
      const bool is_behind = index.name.starts_with(".ds-") && index.name != name && goes_by(index, name);
      if (is_behind || (expands && fits(view, index, name))) {
        indices.push_back(index.name);
      }
    }
    if (indices.size() == before && !expands) indices.push_back(name);
  }
  return indices;
}

std::string value_of(const IndexInfo& index, const std::string& key) {
  if (key == model::kIndexState) return index.open ? "open" : "closed";
  // 2.x cannot remove a setting, so an undo writes the default.
  if (key == model::kRefreshInterval) return index.refresh_interval.empty() ? "1s" : index.refresh_interval;
  for (const std::string& filter : index.filters) {
    if (filter.starts_with(key + "=")) return filter.substr(key.size() + 1);
  }
  return {};
}

/// What the request changes of the indices in `part`, for an undo.
std::vector<event::SettingChange> changes_in(const SideOperation& operation, const std::string& part) {
  std::vector<std::string> names;
  for (const auto name : std::views::split(part, ',')) names.emplace_back(name.begin(), name.end());
  const model::IndexValues wanted = model::index_values_of(operation.request());
  std::vector<event::SettingChange> changes;
  for (const IndexInfo& index : operation.view().fresh()->indices) {
    if (std::ranges::none_of(names, [&](const std::string& name) { return fits(operation.view(), index, name); }))
      continue;
    for (const auto& [key, after] : wanted) {
      const std::string before = value_of(index, key);
      if (before == after) continue;
      event::SettingChange& change = changes.emplace_back();
      change.set_scope(index.name);
      change.set_key(key);
      change.set_before(before);
      change.set_unset_before(before.empty());
      change.set_after(after);
      change.set_unset_after(after.empty());
    }
  }
  return changes;
}

}  // namespace

/// One request for as many names as fit into a path, one after the other.
void ask_about_indices(SideOperation& operation, const command::IndexRequest& asked) {
  // Patterns are resolved from an answer that is newer than the operation.
  if (operation.seen() == nullptr && std::ranges::any_of(*asked.indices, is_pattern)) return;
  if (auto why = refuse_costly_patterns(*asked.indices, *operation.view().fresh())) return operation.fail(*why);
  const auto parts = joined_in_parts(resolved(operation.view(), *asked.indices));
  if (parts.empty()) return operation.succeed("No index matches, so nothing was changed.");
  for (const std::string& part : parts) {
    WantedRequest wanted{
        .purpose = std::string(model::kind_of(operation.request())),
        .subject = part,
        .method = std::string(asked.method),
        .path = "/" + path_escaped(part) + "/" + std::string(asked.action) + "?master_timeout=10s&timeout=10s",
        .body = asked.body};
    if (operation.find(wanted.purpose, part) == nullptr) {
      if (operation.seen() == nullptr) return;
      wanted.changes = changes_in(operation, part);
    }
    const RequestAnswered answer = operation.ask(std::move(wanted));
    if (answer.progress == RequestProgress::kWaits) return;
    if (answer.progress == RequestProgress::kRefused) return operation.fail(std::string(answer.why));
  }
  operation.succeed(std::string(asked.done));
}

}  // namespace esaas::reconcile
