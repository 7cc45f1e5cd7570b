#include "reconcilers/nodes/restarts/setting_changes.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>

#include "core/model/capabilities.h"
#include "reconcilers/engines/rest/requests.h"
#include "reconcilers/plan/requests/policy_requests.h"
#include "reconcilers/plan/requests/request_series.h"

namespace esaas::reconcile {
namespace {

using SettingList = std::vector<model::Setting>;

constexpr std::string_view kRemoveOld = "remove_old_settings";
constexpr std::string_view kClusterSettings = "/_cluster/settings?flat_settings=true";
constexpr std::string_view kArchived = "archived.";

/// One that a running cluster can change, and the first major version without it. By what 5.6.16, 6.8.23 and 7.17.28
/// list with include_defaults.
struct Old {
  model::Engines target;
  std::string_view key;
};
constexpr model::Engines kTo6{{{6}, {7}}};
constexpr model::Engines kTo7{{{7}, {8}}, {{1}, {2}}};
constexpr model::Engines kTo8{{{8}, {9}}, {{2}, {3}}};

constexpr std::array kOldOfClusters{
    Old{kTo6, "cluster.routing.allocation.snapshot.relocation_enabled"},
    Old{kTo6, "gateway.initial_shards"},
    Old{kTo6, "indices.store.throttle.max_bytes_per_sec"},
    Old{kTo6, "indices.store.throttle.type"},
    Old{kTo6, "indices.ttl.interval"},
    Old{kTo6, "ingest.new_date_format"},
    Old{kTo8, "discovery.zen.commit_timeout"},
    Old{kTo8, "discovery.zen.minimum_master_nodes"},
    Old{kTo8, "discovery.zen.no_master_block"},
    Old{kTo8, "discovery.zen.publish_diff.enable"},
    Old{kTo8, "discovery.zen.publish_timeout"},
};

constexpr std::array kOldOfIndices{
    Old{kTo6, "index.recovery.initial_shards"},
    Old{kTo6, "index.shared_filesystem.recover_on_any_node"},
    Old{kTo6, "index.store.throttle.max_bytes_per_sec"},
    Old{kTo6, "index.store.throttle.type"},
    Old{kTo7, "index.merge.policy.reclaim_deletes_weight"},
    Old{kTo7, "index.ttl.disable_purge"},
};

model::Setting setting(std::string key, std::optional<std::string> value = {}) {
  model::Setting made;
  made.set_key(std::move(key));
  made.set_unset(!value);
  if (value) made.set_value(std::move(*value));
  return made;
}

/// The same under the name that the later version has for it; nothing: it has none.
std::optional<model::Setting> successor_of(std::string_view key, const std::string& value) {
  if (key == "script.max_compilations_per_minute") return setting("script.max_compilations_rate", value + "/1m");
  return std::nullopt;
}

/// What is to be sent for one scope, and noted of it.
struct Removal {
  SettingList settings;
  std::vector<event::SettingChange> changes;

  void remove(std::string_view scope, const model::Setting& found) {
    event::SettingChange& change = changes.emplace_back();
    change.set_scope(std::string(scope));
    change.set_key(found.key());
    change.set_before(found.value());
    change.set_unset_after(true);
  }
};

WantedRequest request_for(std::string_view purpose, const Removal& persistent, const Removal& transient) {
  WantedRequest request;
  request.purpose = purpose;
  request.method = "PUT";
  request.path = es::with_timeouts(kClusterSettings);
  request.body = es::settings_body(persistent.settings, transient.settings);
  request.changes = persistent.changes;
  request.changes.insert(request.changes.end(), transient.changes.begin(), transient.changes.end());
  return request;
}

// ---- Before ----

Removal old_ones(std::string_view target, std::string_view scope, const SettingList& seen) {
  Removal removal;
  for (const model::Setting& found : seen) {
    const auto old = std::ranges::find(kOldOfClusters, found.key(), &Old::key);
    if (old == kOldOfClusters.end() || !old->target.contains(target)) continue;
    removal.settings.push_back(setting(found.key()));
    removal.remove(scope, found);
  }
  return removal;
}

bool remove_from_cluster(const View& view, Draft& draft, const state::Operation& operation, std::string_view target) {
  WantedRequest request;
  if (find_request(view.cluster(), operation.id(), kRemoveOld) == nullptr) {
    if (!sees_all_answers(view) || !view.fresh()->transient_settings) {
      draft.check_soon();
      return false;
    }
    const Removal persistent = old_ones(target, "persistent", *view.fresh()->persistent_settings);
    const Removal transient = old_ones(target, "transient", *view.fresh()->transient_settings);
    if (persistent.settings.empty() && transient.settings.empty()) return true;
    request = request_for(kRemoveOld, persistent, transient);
  }
  request.operation = operation.id();
  request.purpose = kRemoveOld;
  return ask(view, draft, request).progress != RequestProgress::kWaits;
}

/// Whether an index has such a setting is not looked at: a pattern removes what it fits, and nothing is no error.
WantedRequest index_request(const state::Operation& operation, std::string_view target, std::string_view indices) {
  std::string body = R"({"archived.*":null)";
  for (const Old& old : kOldOfIndices) {
    if (old.target.contains(target)) body += fmt::format(R"(,"{}*":null)", old.key);
  }
  WantedRequest request;
  request.operation = operation.id();
  request.purpose = kRemoveOld;
  request.subject = indices;
  request.method = "PUT";
  request.path = es::with_timeouts("/" + path_escaped(indices) + "/_settings?expand_wildcards=all");
  request.body = body + "}";
  return request;
}

/// Indices that nobody may change (read-only ones) make Elasticsearch refuse the request for all. Then each is asked
/// for alone, a few at a time, and those are left as they are.
bool remove_from_indices(const View& view, Draft& draft, const state::Operation& operation, std::string_view target) {
  if (view.fresh()->indices.empty()) return true;
  const RequestAnswered all = ask(view, draft, index_request(operation, target, "_all"));
  if (all.progress != RequestProgress::kRefused) return all.progress == RequestProgress::kAccepted;
  RequestSeries series(view, draft, operation.id(), kRemoveOld);
  std::size_t waiting = 0;
  for (const IndexInfo& index : view.fresh()->indices) {
    const RequestAnswered one = series.ask(index_request(operation, target, index.name));
    if (one.progress == RequestProgress::kWaits && ++waiting == kRequestsAtOnce) return false;
  }
  return waiting == 0;
}

// ---- After ----

bool is_archived(const model::Setting& setting) { return setting.key().starts_with(kArchived); }

bool has_archived(const std::optional<SettingList>& seen) { return seen && std::ranges::any_of(*seen, is_archived); }

Removal archived_ones(std::string_view scope, const std::optional<SettingList>& seen, bool translates) {
  Removal removal;
  if (!seen) return removal;
  for (const model::Setting& found : *seen) {
    if (!is_archived(found)) continue;
    if (removal.settings.empty()) removal.settings.push_back(setting("archived.*"));
    removal.remove(scope, found);
    const auto successor = successor_of(found.key().substr(kArchived.size()), found.value());
    const auto is_set = [&](const model::Setting& one) { return one.key() == successor->key(); };
    if (translates && successor && std::ranges::none_of(*seen, is_set)) removal.settings.push_back(*successor);
  }
  return removal;
}

}  // namespace

bool remove_old_settings(const View& view, Draft& draft, const state::Operation& operation) {
  const std::string& from = view.cluster().spec().version();
  const std::string& to = operation.request().upgrade().version();
  // 2.x can remove no setting, and what restarts all at once archives all.
  if (!can::kUnsetSettings.contains(from) || model::is_same_major(from, to)) return true;
  return remove_from_cluster(view, draft, operation, to) && remove_from_indices(view, draft, operation, to);
}

void remove_archived_settings(const View& view, Draft& draft) {
  if (repeat_unanswered(view, draft, {kRemoveArchived})) return;
  if (!sees_all_answers(view)) return;
  const Observation& seen = *view.fresh();
  if (!has_archived(seen.persistent_settings) && !has_archived(seen.transient_settings)) return;
  const auto wanted = [&](bool translates) {
    return request_for(kRemoveArchived, archived_ones("persistent", seen.persistent_settings, translates),
                       archived_ones("transient", seen.transient_settings, translates));
  };
  WantedRequest request = wanted(true);
  // A value that the new name does not take must not keep the others.
  const auto* known = find_request(view.cluster(), {}, kRemoveArchived);
  if (known != nullptr && known->answered()) {
    request = wanted(false);
    request.subject = "without successors";
  }
  std::string why;
  put_right(view, draft, request, why);
}

}  // namespace esaas::reconcile
