#include "core/model/request.h"

#include <google/protobuf/descriptor.h>

namespace esaas::model {
namespace {

bool is_pattern(const std::string& index) { return index == "_all" || index.find('*') != std::string::npos; }

std::vector<std::string> replicas_of(const SetReplicas& request) {
  std::vector<std::string> things;
  if (request.indices().empty()) things.emplace_back(kReplicasByPattern);
  for (const std::string& index : request.indices()) {
    things.push_back(is_pattern(index) ? std::string(kReplicasByPattern) : std::string(kReplicasOf) + index);
  }
  return things;
}

}  // namespace

std::string_view kind_of(const Request& request) {
  const auto* field = Request::descriptor()->FindFieldByNumber(static_cast<int>(request.kind_case()));
  return field == nullptr ? std::string_view{} : std::string_view(field->name());
}

std::string kind_names() {
  std::string names;
  const auto* kinds = Request::descriptor()->FindOneofByName("kind");
  for (int i = 0; i < kinds->field_count(); ++i) names += (i == 0 ? "" : ", ") + kinds->field(i)->name();
  return names;
}

bool is_rehearsal_only(const Request& request) { return request.rehearsal() == REHEARSAL_ONLY; }

bool is_about_following(const Request& request) {
  return request.has_copy() || request.has_switch_over() || request.has_release();
}

bool may_add_masters(const Request& request) {
  return request.has_scale() || request.has_resize() || request.has_move();
}

std::optional<ActiveKind> active_kind_of(const Request& request) {
  switch (request.kind_case()) {
    case Request::kCreate: return ActiveKind::kCreate;
    case Request::kDelete: return ActiveKind::kDelete;
    case Request::kScale: return ActiveKind::kScale;
    case Request::kResize: return ActiveKind::kResize;
    case Request::kSuspend: return ActiveKind::kSuspend;
    case Request::kResume: return ActiveKind::kResume;
    case Request::kLabel: return ActiveKind::kLabel;
    case Request::kRestart: return ActiveKind::kRestart;
    case Request::kUpgrade: return ActiveKind::kUpgrade;
    case Request::kConfigure: return ActiveKind::kConfigure;
    case Request::kInstallPlugin: return ActiveKind::kInstallPlugin;
    case Request::kRemovePlugin: return ActiveKind::kRemovePlugin;
    case Request::kProxies: return ActiveKind::kProxies;
    case Request::kInstallKibana: return ActiveKind::kInstallKibana;
    case Request::kRemoveKibana: return ActiveKind::kRemoveKibana;
    case Request::kSecurity: return ActiveKind::kSecurity;
    case Request::kSetCompanion: return ActiveKind::kSetCompanion;
    case Request::kRemoveCompanion: return ActiveKind::kRemoveCompanion;
    case Request::kUndelete: return ActiveKind::kUndelete;
    case Request::kKeystore: return ActiveKind::kKeystore;
    case Request::kMove: return ActiveKind::kMove;
    case Request::kRestoreKept:
      return request.restore_kept().index() ? std::nullopt : std::optional(ActiveKind::kRestoreVolume);
    case Request::kProtect:
    case Request::kPurgeKept:
    case Request::kSettings:
    case Request::kReplicas:
    case Request::kIndexSettings:
    case Request::kOpenIndices:
    case Request::kCloseIndices:
    case Request::kRegisterRepository:
    case Request::kTakeSnapshot:
    case Request::kDeleteSnapshot:
    case Request::kRestoreSnapshot:
    case Request::kPolicies:
    case Request::kLifecycle:
    case Request::kContent:
    case Request::kSetUser:
    case Request::kRemoveUser:
    case Request::kCopy:
    case Request::kLimitCopy:
    case Request::kSwitchOver:
    case Request::kRelease:
    case Request::KIND_NOT_SET: break;
  }
  return std::nullopt;
}

bool runs_alongside(const Request& request) {
  if (is_rehearsal_only(request)) return true;
  return request.kind_case() != Request::KIND_NOT_SET && !active_kind_of(request);
}

std::string count_of(const std::string& group) { return "count of group " + group; }
std::string size_of(const std::string& group) { return "size of group " + group; }
std::string placement_of_group(const std::string& group) { return "placement of group " + group; }
std::string definition_of(const std::string& group) { return "definition of companion " + group; }
std::string node_setting(const std::string& group, const std::string& key) {
  return "setting " + key + " of group " + group;
}
std::string plugin_named(const std::string& name) { return "plugin " + name; }
std::string cluster_setting(const std::string& scope, const std::string& key) { return scope + " setting " + key; }

std::vector<std::string> things_of(const Request& request) {
  std::vector<std::string> things;
  if (is_rehearsal_only(request)) return things;
  switch (request.kind_case()) {
    case Request::kScale: return {count_of(request.scale().group())};
    case Request::kResize:
      if (request.resize().has_resources()) things.push_back(size_of(request.resize().group()));
      if (request.resize().has_placement()) things.push_back(placement_of_group(request.resize().group()));
      if (request.resize().count() != 0) things.push_back(count_of(request.resize().group()));
      break;
    case Request::kConfigure:
      for (const Setting& one : request.configure().settings()) {
        things.push_back(node_setting(request.configure().group(), one.key()));
      }
      break;
    case Request::kInstallPlugin: return {plugin_named(request.install_plugin().plugin().name())};
    case Request::kRemovePlugin: return {plugin_named(request.remove_plugin().name())};
    case Request::kUpgrade: return {std::string(kVersion)};
    case Request::kSuspend:
    case Request::kResume: return {std::string(kSuspension)};
    case Request::kSettings:
      for (const Setting& one : request.settings().persistent())
        things.push_back(cluster_setting("persistent", one.key()));
      for (const Setting& one : request.settings().transient())
        things.push_back(cluster_setting("transient", one.key()));
      break;
    case Request::kReplicas: return replicas_of(request.replicas());
    case Request::kPolicies: return {"policies"};
    case Request::kLifecycle: return {"lifecycle"};
    case Request::kContent: return {"content"};
    case Request::kKeystore: return {"keystore"};
    case Request::kProxies:
      things.push_back(count_of("proxy"));
      if (request.proxies().has_resources()) things.push_back(size_of("proxy"));
      if (request.proxies().has_access() || request.proxies().has_limits()) things.emplace_back("access");
      break;
    case Request::kInstallKibana:
    case Request::kRemoveKibana: return {count_of("kibana")};
    case Request::kSetCompanion: {
      const std::string& name = request.set_companion().name();
      return {count_of(name), size_of(name), definition_of(name)};
    }
    case Request::kRemoveCompanion: return {count_of(request.remove_companion().name())};
    case Request::kSecurity: return {"security"};
    case Request::kMove: return request.move().platform().empty() ? things : std::vector<std::string>{"platform"};
    case Request::kCreate:
    case Request::kDelete:
    case Request::kUndelete:
    case Request::kProtect:
    case Request::kRestoreKept:
    case Request::kPurgeKept:
    case Request::kLabel:
    case Request::kRestart:
    case Request::kIndexSettings:
    case Request::kOpenIndices:
    case Request::kCloseIndices:
    case Request::kRegisterRepository:
    case Request::kTakeSnapshot:
    case Request::kDeleteSnapshot:
    case Request::kRestoreSnapshot:
    case Request::kSetUser:
    case Request::kRemoveUser:
    case Request::kCopy:
    case Request::kLimitCopy:
    case Request::kSwitchOver:
    case Request::kRelease:
    case Request::KIND_NOT_SET: break;
  }
  return things;
}

bool is_same_thing(std::string_view left, std::string_view right) {
  if (left == right) return true;
  return (left == kReplicasByPattern && right.starts_with(kReplicasOf)) ||
         (right == kReplicasByPattern && left.starts_with(kReplicasOf));
}

}  // namespace esaas::model
