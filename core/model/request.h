#pragma once
// What kinds of requests there are, and how they get on with each other (design law 13). Pure.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/model.pb.h"

namespace esaas::model {

/// "create", "scale", "put_settings", ...: the kind's name as JSON has it; empty when none is set.
std::string_view kind_of(const Request& request);

/// "create, scale, ...": all of them.
std::string kind_names();

/// It only tries its configuration on a throwaway node, and changes nothing.
bool is_rehearsal_only(const Request& request);

/// A copy, a switch or a release.
bool is_about_following(const Request& request);

/// A scale, a resize or a move.
bool may_add_masters(const Request& request);

/// Kinds of which one at a time has hold of a cluster: what they change, a running task may be made from.
enum class ActiveKind : std::uint8_t {
  kCreate,
  kDelete,
  kScale,
  kResize,
  kSuspend,
  kResume,
  kLabel,
  kRestart,
  kUpgrade,
  kConfigure,
  kInstallPlugin,
  kRemovePlugin,
  kProxies,
  kInstallKibana,
  kRemoveKibana,
  kSecurity,
  kSetCompanion,
  kRemoveCompanion,
  kUndelete,
  kRestoreVolume,
  kKeystore,
  kMove,
};
/// Nothing: it runs beside those.
std::optional<ActiveKind> active_kind_of(const Request& request);

/// It changes nothing that a running task was made from, so it runs beside one that does: settings, replicas, indices,
/// repositories and snapshots, policies, and whatever is only rehearsed. Two of one kind run one after the other all
/// the same.
bool runs_alongside(const Request& request);

// What requests and events change, by name: "count of group data", "setting a.b of group data", "version".
std::string count_of(const std::string& group);
std::string size_of(const std::string& group);
std::string placement_of_group(const std::string& group);
std::string definition_of(const std::string& group);
std::string node_setting(const std::string& group, const std::string& key);
std::string plugin_named(const std::string& name);
std::string cluster_setting(const std::string& scope, const std::string& key);
inline constexpr std::string_view kReplicasOf = "replicas of index ";
inline constexpr std::string_view kReplicasByPattern = "replicas of index *";
inline constexpr std::string_view kVersion = "version";
inline constexpr std::string_view kSuspension = "suspension";

/// What the request changes when it begins. Nothing for a rehearsal, a restart, a snapshot; nor for a create or a
/// delete, which are about all of it.
std::vector<std::string> things_of(const Request& request);

/// The same thing, or one that the other stands for (replicas by pattern).
bool is_same_thing(std::string_view left, std::string_view right);

}  // namespace esaas::model
