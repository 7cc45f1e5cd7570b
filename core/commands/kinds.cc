#include "core/commands/kinds.h"

#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <array>
#include <set>

#include "core/commands/checks.h"
#include "core/commands/cluster_security.h"
#include "core/commands/companions.h"
#include "core/commands/contents.h"
#include "core/commands/copies.h"
#include "core/commands/keystore.h"
#include "core/commands/platforms.h"
#include "core/commands/second_chance.h"
#include "core/commands/validate.h"
#include "core/events/event.pb.h"

namespace esaas::command {
namespace {

using model::Request;

constexpr std::string_view kGone = "deleted data cannot be recovered";

// ---- What a row is made of ----

/// `validate` and `begin` of the message that `kGet` gives.
template <auto kGet>
Result<void> valid(const Request& request) {
  return validate((request.*kGet)());
}
template <auto kGet>
Result<Events> begun(const state::Cluster& cluster, const std::string& id, const Request& request) {
  return begin(cluster, id, (request.*kGet)());
}
Result<Events> asking(const state::Cluster& cluster, const std::string& id, const Request&) {
  return begin_asking(cluster, id);
}
Result<Events> created(const state::Cluster&, const std::string& id, const Request& request) {
  return begin_create(id, request.create());
}

// ---- Settings of indices ----

/// Each is logged once for each index, for an undo.
constexpr int kFiltersMax = 32;

/// "30s", "500ms", or "-1" for never.
bool is_interval(std::string_view text) {
  if (text == "-1") return true;
  const auto digits = static_cast<std::size_t>(std::ranges::find_if_not(text, is_digit) - text.begin());
  constexpr std::array<std::string_view, 5> kUnits{"ms", "s", "m", "h", "d"};
  return digits > 0 && digits < 10 && std::ranges::find(kUnits, text.substr(digits)) != kUnits.end();
}

bool is_filter(std::string_view key) {
  constexpr std::array<std::string_view, 3> kFilters{"include.", "exclude.", "require."};
  return std::ranges::any_of(kFilters, [&](std::string_view filter) { return key.starts_with(filter); });
}

Result<void> valid_index_settings(const Request& request) {
  const model::SetIndexSettings& wanted = request.index_settings();
  ESAAS_CHECK(validate_index_names(wanted.indices()));
  if (wanted.refresh_interval().empty() && wanted.routing().empty()) {
    return refuse("refresh_interval", "is required unless routing is given", "changes_something");
  }
  if (!wanted.refresh_interval().empty() && !is_interval(wanted.refresh_interval())) {
    return refuse("refresh_interval", "must be a time such as 30s or 500ms, or -1 for never", "interval");
  }
  if (wanted.routing_size() > kFiltersMax) {
    return refuse("routing", "has too many entries; the maximum is " + std::to_string(kFiltersMax), "settings_max");
  }
  std::set<std::string> seen;
  for (int i = 0; i < wanted.routing_size(); ++i) {
    const std::string field = "routing[" + std::to_string(i) + "].";
    const std::string& key = wanted.routing(i).key();
    if (!is_filter(key) || key.ends_with('.')) {
      return refuse(field + "key", "must be include., exclude. or require. followed by a node attribute",
                    "allocation_filter");
    }
    ESAAS_CHECK(validate_word(key, field + "key", "._-"));
    if (!seen.insert(key).second) return refuse(field + "key", "\"" + key + "\" is given twice", "unique");
    if (wanted.routing(i).value().size() > 255) return refuse(field + "value", "is too long", "length");
  }
  return {};
}

IndexRequest index_settings(const Request& request) {
  boost::json::object body;
  const model::SetIndexSettings& wanted = request.index_settings();
  if (!wanted.refresh_interval().empty()) body["index.refresh_interval"] = wanted.refresh_interval();
  // An empty value filters nothing, in every version.
  for (const model::Setting& one : wanted.routing()) body["index.routing.allocation." + one.key()] = one.value();
  return {.indices = &wanted.indices(),
          .method = "PUT",
          .action = "_settings",
          .body = serialize(body),
          .done = "The index settings are applied."};
}

IndexRequest open(const Request& request) {
  return {.indices = &request.open_indices().indices(),
          .method = "POST",
          .action = "_open",
          .done = "The indices are open."};
}

IndexRequest close(const Request& request) {
  return {.indices = &request.close_indices().indices(),
          .method = "POST",
          .action = "_close",
          .done = "The indices are closed: their data is kept but cannot be read or written."};
}

}  // namespace

std::optional<Kind> find_kind(const Request& request) {
  switch (request.kind_case()) {
    case Request::kCreate: return Kind{valid<&Request::create>, created, "delete the cluster instead"};
    case Request::kDelete:
      return Kind{nullptr, begun<&Request::delete_>,
                  request.delete_().keep_s() > 0 ? "undelete the cluster instead, while it is kept" : kGone};
    case Request::kScale: return Kind{valid<&Request::scale>, begun<&Request::scale>};
    case Request::kResize: return Kind{valid<&Request::resize>, begun<&Request::resize>};
    case Request::kSuspend: return Kind{nullptr, begun<&Request::suspend>};
    case Request::kMove: return Kind{valid<&Request::move>, begun<&Request::move>};
    case Request::kResume: return Kind{nullptr, begun<&Request::resume>};
    case Request::kLabel: return Kind{valid<&Request::label>};
    case Request::kRestart:
      return Kind{valid<&Request::restart>, begun<&Request::restart>, "a restart leaves nothing to undo"};
    case Request::kUpgrade: return Kind{valid<&Request::upgrade>, begun<&Request::upgrade>};
    case Request::kConfigure: return Kind{valid<&Request::configure>, begun<&Request::configure>};
    case Request::kInstallPlugin: return Kind{valid<&Request::install_plugin>, begun<&Request::install_plugin>};
    case Request::kRemovePlugin: return Kind{valid<&Request::remove_plugin>, begun<&Request::remove_plugin>};
    case Request::kProxies: return Kind{valid<&Request::proxies>, begun<&Request::proxies>};
    case Request::kInstallKibana: return Kind{valid<&Request::install_kibana>, begun<&Request::install_kibana>};
    case Request::kRemoveKibana: return Kind{nullptr, begun<&Request::remove_kibana>};
    case Request::kSetCompanion: return Kind{valid<&Request::set_companion>, begun<&Request::set_companion>};
    case Request::kRemoveCompanion: return Kind{valid<&Request::remove_companion>, begun<&Request::remove_companion>};
    case Request::kPolicies: return Kind{valid<&Request::policies>, begun<&Request::policies>};
    case Request::kLifecycle: return Kind{valid<&Request::lifecycle>, begun<&Request::lifecycle>};
    case Request::kContent: return Kind{valid<&Request::content>, begun<&Request::content>};
    case Request::kKeystore:
      return Kind{valid<&Request::keystore>, begun<&Request::keystore>, "set the earlier values again instead"};
    case Request::kSettings: return Kind{valid<&Request::settings>, asking};
    case Request::kReplicas: return Kind{valid<&Request::replicas>, begun<&Request::replicas>};
    case Request::kIndexSettings: return Kind{valid_index_settings, asking, {}, index_settings};
    case Request::kOpenIndices: return Kind{valid<&Request::open_indices>, asking, {}, open};
    case Request::kCloseIndices: return Kind{valid<&Request::close_indices>, asking, {}, close};
    case Request::kRegisterRepository:
      return Kind{valid<&Request::register_repository>, asking, "register it elsewhere instead"};
    case Request::kTakeSnapshot: return Kind{valid<&Request::take_snapshot>, asking, "delete the snapshot instead"};
    case Request::kDeleteSnapshot: return Kind{valid<&Request::delete_snapshot>, asking, kGone};
    case Request::kRestoreSnapshot:
      return Kind{valid<&Request::restore_snapshot>, begun<&Request::restore_snapshot>,
                  "delete or close the indices that were restored"};
    case Request::kSecurity:
      return Kind{valid<&Request::security>, begun<&Request::security>, "turn security on or off again instead"};
    case Request::kSetUser: return Kind{valid<&Request::set_user>, asking, "set or remove the user instead"};
    case Request::kRemoveUser: return Kind{valid<&Request::remove_user>, asking, "add the user again instead"};
    case Request::kCopy: return Kind{valid<&Request::copy>, asking, "switch back to the source, or release the copy"};
    case Request::kLimitCopy:
      return Kind{valid<&Request::limit_copy>, begun<&Request::limit_copy>, "set another limit instead"};
    case Request::kSwitchOver: return Kind{valid<&Request::switch_over>, asking, "switch to the other cluster instead"};
    case Request::kRelease: return Kind{nullptr, asking, "copy into a new cluster instead"};
    case Request::kUndelete: return Kind{nullptr, begun<&Request::undelete>, "delete the cluster instead"};
    case Request::kProtect:
      return Kind{valid<&Request::protect>, begun<&Request::protect>, "protect or unprotect the cluster instead"};
    case Request::kRestoreKept:
      return Kind{nullptr, begun<&Request::restore_kept>, "scale the group down, or restore the other volume"};
    case Request::kPurgeKept: return Kind{nullptr, begun<&Request::purge_kept>, kGone};
    case Request::KIND_NOT_SET: break;
  }
  return std::nullopt;
}

}  // namespace esaas::command
