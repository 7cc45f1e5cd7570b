#include "store/views/undo.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <map>
#include <set>

#include "core/commands/companions.h"
#include "core/commands/groups.h"
#include "core/commands/kinds.h"
#include "core/commands/validate.h"
#include "core/model/engine.h"
#include "core/model/index_changes.h"
#include "core/model/request.h"
#include "core/model/resources.h"
#include "core/state/fleet_state.h"
#include "store/views/index_walk.h"
#include "store/views/operation_view.h"
#include "store/views/operation_walk.h"
#include "store/views/standing_changes.h"
#include "store/views/touched.h"

namespace esaas::store {
namespace {

using model::Request;
using Changes = std::vector<Change>;

std::unexpected<Error> refuse(std::string why, std::string rule) {
  return fail(ErrorCode::kConflict, std::move(why), "", std::move(rule));
}

/// Why there is no inverse; empty when there is one.
std::string_view why_no_inverse(const Request& request) {
  const auto kind = command::find_kind(request);
  return kind ? kind->no_inverse : "its kind is not known";
}

Result<void> check_status(const state::Operation& operation) {
  if (operation.status() == model::OPERATION_STATUS_QUEUED) {
    return refuse(operation.id() + " has not started: cancel it instead", "operation_has_begun");
  }
  if (operation.status() == model::OPERATION_STATUS_RUNNING && model::runs_alongside(operation.request())) {
    return refuse(operation.id() + " has not finished: undo it afterwards", "operation_is_over");
  }
  return {};
}

/// The first that was before and the last that came after, thing by thing; what came to nothing is left out.
class Merged {
 public:
  void add(Change change) {
    const auto known = positions_.find(change.thing);
    if (known == positions_.end()) {
      if (change.before == change.after) return;
      positions_.emplace(change.thing, all_.size());
      all_.push_back(std::move(change));
      return;
    }
    Change& first = all_[known->second];
    first.after = std::move(change.after);
    if (first.before == first.after) positions_.erase(known);
  }

  Changes take() {
    std::erase_if(all_, [](const Change& change) { return change.before == change.after; });
    return std::move(all_);
  }

 private:
  Changes all_;
  std::map<std::string, std::size_t> positions_;
};

/// 2.x answers 200 to settings of which it took only some: that is a refusal, and yet some are in force.
bool may_have_taken_part(const event::ElasticsearchRequestAnswered& answered) {
  return !answered.accepted() && answered.status() >= 200 && answered.status() < 300;
}

/// What the operation changed. A request that Elasticsearch has refused changed nothing, unless it took a part of it:
/// giving back what it did not take does no harm. One whose answer nobody waited for (the operation was cancelled) may
/// have been taken.
Result<Changes> changes_of_operation(const EventLog& log, std::string_view id) {
  Merged all;
  std::map<std::uint64_t, Changes> asked;
  OperationWalk walk(log, id);
  for (;;) {
    ESAAS_TRY(const event::Event* event, walk.next());
    if (event == nullptr) break;
    // Before its start it has only taken back the operation that it replaces.
    if (event->has_operation_started() && event->operation_started().id() == id) all = {};
    if (event->has_elasticsearch_request_answered()) {
      const auto& answered = event->elasticsearch_request_answered();
      const auto found = asked.find(answered.request_seq());
      if (found == asked.end()) continue;
      if (!answered.accepted() && !may_have_taken_part(answered)) found->second.clear();
      for (Change& change : found->second) all.add(std::move(change));
      asked.erase(found);
      continue;
    }
    Changes changes = changes_of(*event);
    if (event->has_elasticsearch_request_intended()) {
      asked.emplace(event->seq(), std::move(changes));
      continue;
    }
    for (Change& change : changes) all.add(std::move(change));
  }
  for (auto& [seq, changes] : asked) {
    for (Change& change : changes) all.add(std::move(change));
  }
  return all.take();
}

using Things = std::set<std::string_view>;

Things things_in(const Changes& all) {
  Things things;
  for (const Change& change : all) things.insert(change.thing);
  return things;
}

/// Only the replicas of a pattern are the same as something of another name: as those of any index.
bool concerns(const Things& things, std::string_view thing) {
  const auto is_same_as_first_from = [&](std::string_view from) {
    const auto found = things.lower_bound(from);
    return found != things.end() && model::is_same_thing(*found, thing);
  };
  return std::ranges::any_of(std::array{thing, model::kReplicasByPattern, model::kReplicasOf}, is_same_as_first_from);
}

/// Since when it may have changed something. What begins before it, while it waits, is what it finds.
std::uint64_t began_seq(const state::Operation& operation) {
  return std::max(operation.requested_seq(), operation.started_seq());
}

std::string whose(const event::Event& event) {
  return event.operation_id().empty()
             ? "the controller itself, for a policy (event " + std::to_string(event.seq()) + ")"
             : event.operation_id();
}

std::unexpected<Error> touched(const state::Operation& operation, const std::string& thing, const std::string& by) {
  return refuse(
      operation.id() + " cannot be undone: the " + thing + " was changed later by " + by + "; undo that first",
      "touched_later");
}

/// What has come since: the things that an earlier undo of the same operation gave back, by its id. Refused when a
/// later change of one of them still stands.
Result<std::map<std::string, std::string>> given_back_since(const EventLog& log, const state::Operation& operation,
                                                            const Changes& all) {
  const Things changed = things_in(all);
  std::map<std::string, StandingChanges> things;
  std::map<std::string, std::string> undoes;  // by operation
  IndexWalk walk(log, {.kind = IndexKind::kCluster, .value = operation.cluster(), .from_seq = began_seq(operation)});
  for (std::size_t scanned = 0;; ++scanned) {
    ESAAS_TRY(const event::Event* event, walk.next());
    if (event == nullptr) break;
    if (scanned == kViewScanMax) {
      return refuse(operation.id() + " is too old: more than " + std::to_string(kViewScanMax) +
                        " events of the cluster have followed it",
                    "recent_enough");
    }
    const std::string& id = event->operation_id();
    if (id == operation.id()) continue;
    if (event->has_operation_requested()) undoes[id] = event->operation_requested().request().undoes();
    if (event->has_operation_finished() && event->operation_finished().status() != model::OPERATION_STATUS_SUCCEEDED) {
      for (auto& [thing, standing] : things) standing.fail(id);
    }
    for (const Change& change : changes_of(*event)) {
      if (!concerns(changed, change.thing)) continue;
      things.try_emplace(change.thing, operation.id()).first->second.add(whose(*event), undoes[id]);
    }
  }
  std::map<std::string, std::string> given_back;
  for (const auto& [thing, standing] : things) {
    const std::string last = standing.ids().empty() ? "" : standing.ids().back();
    if (!last.empty() && last != operation.id()) return touched(operation, thing, last);
    if (last.empty()) given_back[thing] = standing.taken_back_by(operation.id());
  }
  return given_back;
}

/// One that waits has changed nothing yet, and finds what is given back when its turn comes. Another undo of the same
/// operation would give it back twice.
Result<void> check_open(const state::Operation& operation, const Changes& all, const OpenOperations& open) {
  const Things changed = things_in(all);
  for (const auto& other : open) {
    if (other->cluster() != operation.cluster() || other->id() == operation.id()) continue;
    const bool waits = other->status() == model::OPERATION_STATUS_QUEUED;
    if (waits ? other->undoes() != operation.id() : began_seq(*other) < began_seq(operation)) continue;
    for (const std::string& thing : model::things_of(other->request())) {
      if (!concerns(changed, thing)) continue;
      if (other->undoes() == operation.id()) {
        return refuse(operation.id() + " is already being undone by " + other->id(), "taken_back_once");
      }
      return touched(operation, thing, other->id());
    }
  }
  return {};
}

// ---- The requests ----

Request inverse_of_nodes(const Request& asked, const Changes& all, const state::Cluster& cluster,
                         const std::string& confirm) {
  model::ResizeNodeGroup resize;
  resize.set_group(all.front().group);
  for (const Change& change : all) {
    if (change.size_before) {
      *resize.mutable_resources() = *change.size_before;
    } else if (change.placement_before) {
      *resize.mutable_placement() = *change.placement_before;
    } else {
      resize.set_count(change.count_before);
    }
  }
  Request request;
  const model::NodeGroup* group = state::find_group(cluster.spec(), resize.group());
  if (asked.scale().has_add()) {
    *request.mutable_scale() = command::removal_of(resize.group(), confirm);
  } else if (asked.scale().remove() && group != nullptr) {
    *request.mutable_scale() = command::addition_of(*group, resize.count());
  } else if (resize.has_resources() || resize.has_placement()) {
    *request.mutable_resize() = std::move(resize);
  } else {
    request.mutable_scale()->set_group(resize.group());
    request.mutable_scale()->set_count(resize.count());
  }
  return request;
}

Request inverse_of_configuration(const Changes& all) {
  Request request;
  request.mutable_configure()->set_group(all.front().group);
  for (const Change& change : all) {
    model::Setting& setting = *request.mutable_configure()->add_settings();
    setting.set_key(change.key);
    setting.set_unset(!change.value_before);
    setting.set_value(change.value_before.value_or(""));
  }
  return request;
}

Request inverse_of_plugin(const Change& change) {
  Request request;
  if (change.plugin_before) {
    *request.mutable_install_plugin()->mutable_plugin() = *change.plugin_before;
  } else {
    request.mutable_remove_plugin()->set_name(change.key);
  }
  return request;
}

Request inverse_of_settings(const Changes& all) {
  Request request;
  for (const Change& change : all) {
    auto& settings = *request.mutable_settings();
    model::Setting& setting = change.scope == "persistent" ? *settings.add_persistent() : *settings.add_transient();
    setting.set_key(change.key);
    setting.set_unset(!change.value_before);
    setting.set_value(change.value_before.value_or(""));
  }
  return request;
}

/// One request for each number of replicas that there was, and for each so many indices as one may name.
Result<std::vector<Request>> inverse_of_replicas(const Changes& all, const std::string& confirm) {
  std::map<std::uint32_t, std::vector<Request>> by_number;
  for (const Change& change : all) {
    const std::string text = change.value_before.value_or("");
    std::uint32_t number = 0;
    const char* const end = text.data() + text.size();
    const auto read = std::from_chars(text.data(), end, number);
    if (read.ec != std::errc() || read.ptr != end) {
      return refuse("the log does not record how many replicas index " + change.scope + " had", "has_an_inverse");
    }
    std::vector<Request>& parts = by_number[number];
    if (parts.empty() || parts.back().replicas().indices_size() == command::kIndicesMax) parts.emplace_back();
    auto& replicas = *parts.back().mutable_replicas();
    replicas.set_replicas(number);
    replicas.add_indices(change.scope);
    if (number < 1) replicas.set_confirm(confirm);
  }
  std::vector<Request> requests;
  for (auto& [number, parts] : by_number) {
    for (Request& request : parts) requests.push_back(std::move(request));
  }
  return requests;
}

/// Indices that had the same values share requests.
std::vector<Request> inverse_of_indices(const Changes& all) {
  std::map<std::string, model::IndexValues> before;
  for (const Change& change : all) before[change.scope][change.key] = change.value_before.value_or("");
  std::map<model::IndexValues, std::vector<std::vector<std::string>>> alike;
  for (const auto& [index, values] : before) {
    auto& parts = alike[values];
    if (parts.empty() || std::ssize(parts.back()) == command::kIndicesMax) parts.emplace_back();
    parts.back().push_back(index);
  }
  std::vector<Request> requests;
  for (const auto& [values, parts] : alike) {
    for (const auto& indices : parts) requests.push_back(model::request_for(values, indices));
  }
  return requests;
}

/// Who was let in before. Passwords stay as they are now: what was replaced is erased.
Result<model::ProxyAccess> access_before(const model::ProxyAccess& before, const model::ProxyAccess& now) {
  model::ProxyAccess access = before;
  for (model::ProxyUser& user : *access.mutable_users()) {
    const auto known = std::ranges::find(now.users(), user.name(), &model::ProxyUser::name);
    if (known == now.users().end()) {
      return refuse("the password of " + user.name() + " was erased when the user was removed: add the user again",
                    "has_an_inverse");
    }
    user = *known;
  }
  return access;
}

Result<Request> inverse_of_proxies(const Changes& all, const state::Cluster& cluster) {
  Request request;
  auto& proxies = *request.mutable_proxies();
  if (const auto* group = state::find_group(cluster.spec(), "proxy")) proxies.set_count(group->count());
  for (const Change& change : all) {
    if (change.size_before) {
      *proxies.mutable_resources() = *change.size_before;
    } else if (!change.access_before) {
      proxies.set_count(change.count_before);
    } else {
      ESAAS_TRY(*proxies.mutable_access(), access_before(*change.access_before, cluster.spec().access()));
      if (cluster.spec().access().has_limits()) *proxies.mutable_limits() = proxies.access().limits();
      const bool same = proxies.access().SerializeAsString() == cluster.spec().access().SerializeAsString();
      if (cluster.spec().access().has_address()) proxies.mutable_access()->mutable_address();
      if (same && all.size() == 1)
        return refuse("only passwords were changed, and the previous ones are erased", "has_an_inverse");
    }
  }
  return request;
}

/// Only while nothing has been written by the newer version.
Result<Request> inverse_of_upgrade(const Changes& all, const state::Cluster& cluster, const std::string& confirm) {
  const std::string version = all.front().value_before.value_or("");
  if (model::is_older(version, cluster.version_joined())) {
    return refuse("nodes have run " + cluster.version_joined() + ", and " + version +
                      " cannot read their data: restore a snapshot into a cluster of " + version,
                  "has_an_inverse");
  }
  Request request;
  request.mutable_upgrade()->set_version(version);
  request.mutable_upgrade()->set_confirm(confirm);
  return request;
}

Request inverse_of_suspension(const Change& change) {
  Request request;
  if (change.before.empty()) {
    request.mutable_resume();
  } else {
    request.mutable_suspend();
  }
  return request;
}

/// Its group is kept without nodes: it comes back as it was.
Request inverse_of_kibana(const Change& change, const state::Cluster& cluster) {
  Request request;
  if (change.count_before == 0) {
    request.mutable_remove_kibana();
    return request;
  }
  auto& install = *request.mutable_install_kibana();
  if (const auto* group = state::find_group(cluster.spec(), change.group)) {
    install.set_version(group->version());
    *install.mutable_resources() = group->resources();
    install.set_preemptible(group->preemptible());
  }
  return request;
}

Result<Request> inverse_of_companion(const Changes& all, const state::Cluster& cluster) {
  const model::NodeGroup* now = state::find_group(cluster.spec(), all.front().group);
  if (now == nullptr) return refuse("there is no inverse", "has_an_inverse");
  model::NodeGroup group = *now;
  for (const Change& change : all) {
    if (change.definition_before) {
      *group.mutable_companion() = change.definition_before->companion();
      *group.mutable_constraints() = change.definition_before->constraints();
      group.set_preemptible(change.definition_before->preemptible());
    } else if (change.size_before) {
      *group.mutable_resources() = *change.size_before;
    } else {
      group.set_count(change.count_before);
    }
  }
  Request request;
  if (group.count() == 0) {
    request.mutable_remove_companion()->set_name(group.name());
  } else {
    *request.mutable_set_companion() = command::companion_request(group);
  }
  return request;
}

Request inverse_of_labels(const Changes& all) {
  Request request;
  for (const Change& change : all) {
    model::Label& label = *request.mutable_label()->add_labels();
    label.set_key(change.key);
    label.set_value(change.value_before.value_or(""));
  }
  return request;
}

Request inverse_of_contents(const Request& asked, const Change& change, const std::string& confirm) {
  Request request;
  if (model::Lifecycle lifecycle; asked.has_lifecycle() && lifecycle.ParseFromString(change.before)) {
    *request.mutable_lifecycle()->mutable_rules() = lifecycle.rules();
    request.mutable_lifecycle()->set_confirm(confirm);
  } else if (model::Content content; content.ParseFromString(change.before)) {
    *request.mutable_content()->mutable_items() = content.items();
  }
  return request;
}

Result<std::vector<Request>> inverse_of(const state::Operation& operation, const Changes& all,
                                        const state::Cluster& cluster, const std::string& confirm) {
  using Kind = model::ActiveKind;
  const Request& asked = operation.request();
  if (asked.has_settings()) return std::vector{inverse_of_settings(all)};
  if (asked.has_replicas()) return inverse_of_replicas(all, confirm);
  if (!model::index_values_of(asked).empty()) return inverse_of_indices(all);
  if (asked.has_policies()) {
    Request request;
    request.mutable_policies();  // without any it has none of its own, and its tenant's count again
    if (all.front().had_policies) *request.mutable_policies()->mutable_policies() = *all.front().policies_before;
    return std::vector{std::move(request)};
  }
  if (asked.has_lifecycle() || asked.has_content())
    return std::vector{inverse_of_contents(asked, all.front(), confirm)};
  const auto kind = model::active_kind_of(asked);
  if (!kind) return refuse("there is no inverse", "has_an_inverse");
  switch (*kind) {
    case Kind::kScale:
    case Kind::kResize: return std::vector{inverse_of_nodes(asked, all, cluster, confirm)};
    case Kind::kConfigure: return std::vector{inverse_of_configuration(all)};
    case Kind::kInstallPlugin:
    case Kind::kRemovePlugin: return std::vector{inverse_of_plugin(all.front())};
    case Kind::kProxies: {
      ESAAS_TRY(Request request, inverse_of_proxies(all, cluster));
      return std::vector{std::move(request)};
    }
    case Kind::kSetCompanion:
    case Kind::kRemoveCompanion: {
      ESAAS_TRY(Request request, inverse_of_companion(all, cluster));
      return std::vector{std::move(request)};
    }
    case Kind::kLabel: return std::vector{inverse_of_labels(all)};
    case Kind::kSuspend:
    case Kind::kResume: return std::vector{inverse_of_suspension(all.front())};
    case Kind::kInstallKibana:
    case Kind::kRemoveKibana: return std::vector{inverse_of_kibana(all.front(), cluster)};
    case Kind::kUpgrade: {
      ESAAS_TRY(Request request, inverse_of_upgrade(all, cluster, confirm));
      return std::vector{std::move(request)};
    }
    case Kind::kMove: {
      Request request;
      request.mutable_move()->set_platform(all.front().before);
      return std::vector{std::move(request)};
    }
    case Kind::kCreate:
    case Kind::kDelete:
    case Kind::kUndelete:
    case Kind::kRestoreVolume:
    case Kind::kSecurity:
    case Kind::kKeystore:
    case Kind::kRestart: break;
  }
  return refuse("there is no inverse", "has_an_inverse");
}

std::string told(const Change& change) {
  if (change.thing == model::kSuspension) {
    return change.before.empty() ? "The cluster is no longer suspended." : "The cluster is suspended again.";
  }
  std::string text = "The " + change.thing;
  if (change.size_before) return text + " becomes " + model::text_of(*change.size_before) + " again.";
  if (change.policies_before || change.access_before || change.definition_before || change.placement_before ||
      ((change.thing == "lifecycle" || change.thing == "content") && !change.before.empty()))
    return text + " returns to its previous value.";
  if (change.thing.starts_with("plugin ")) {
    return text + (change.plugin_before ? " is installed as it was before." : " is removed again.");
  }
  if (change.thing.starts_with("count ")) return text + " becomes " + std::to_string(change.count_before) + " again.";
  return text + (change.value_before ? " becomes \"" + *change.value_before + "\" again." : " is removed again.");
}

}  // namespace

Result<Undo> UndoView::undo(std::string_view operation_id, const state::Cluster& cluster, const OpenOperations& open,
                            const std::string& confirm) const {
  ESAAS_TRY(const state::Operation operation, OperationView(log_).find(operation_id));
  if (operation.cluster() != cluster.name()) {
    return fail(ErrorCode::kNotFound, operation.id() + " is not on cluster " + cluster.name());
  }
  if (const std::string_view why = why_no_inverse(operation.request()); !why.empty()) {
    return refuse(operation.id() + " cannot be undone: " + std::string(model::kind_of(operation.request())) +
                      " has no inverse; " + std::string(why),
                  "has_an_inverse");
  }
  ESAAS_CHECK(check_status(operation));
  ESAAS_TRY(Changes all, changes_of_operation(log_, operation.id()));
  if (all.empty()) return refuse(operation.id() + " has changed nothing", "changed_something");
  // A cluster of the same name that was made since is another one.
  if (cluster.created_seq() > operation.requested_seq()) {
    return fail(ErrorCode::kNotFound, "the cluster of " + operation.id() + " is gone");
  }
  ESAAS_CHECK(check_open(operation, all, open));
  ESAAS_TRY(const auto given_back, given_back_since(log_, operation, all));
  std::erase_if(all, [&](const Change& change) { return given_back.contains(change.thing); });
  if (all.empty()) {
    return refuse(operation.id() + " was already undone by " + given_back.begin()->second, "taken_back_once");
  }
  Undo undo;
  for (const Change& change : all) undo.changes.push_back(told(change));
  ESAAS_TRY(undo.requests, inverse_of(operation, all, cluster, confirm));
  for (Request& request : undo.requests) request.set_undoes(operation.id());
  return undo;
}

}  // namespace esaas::store
