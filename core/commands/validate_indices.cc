// Indices, repositories, snapshots and policies: what a request about them must be in itself.

#include <algorithm>

#include "core/commands/checks.h"
#include "core/commands/repositories.h"
#include "core/commands/validate.h"
#include "core/model/repository_settings.h"

namespace esaas::command {
namespace {

constexpr std::size_t kIndexLengthMax = 255;
constexpr std::size_t kLocationLengthMax = 1000;

using Names = google::protobuf::RepeatedPtrField<std::string>;

Result<void> validate_indices(const Names& names) {
  if (names.size() > kIndicesMax) {
    return refuse("indices", "has too many entries; the maximum is " + std::to_string(kIndicesMax), "indices_max");
  }
  for (int i = 0; i < names.size(); ++i) {
    ESAAS_CHECK(validate_index(names[i], "indices[" + std::to_string(i) + "]"));
  }
  return {};
}

/// All of a cluster is closed with `suspend`, which says so.
Result<void> refuse_all(const Names& names) {
  for (int i = 0; i < names.size(); ++i) {
    if (names[i] != "_all" && names[i].find_first_not_of('*') != std::string::npos) continue;
    return refuse("indices[" + std::to_string(i) + "]",
                  "would close every index: list the indices, or suspend the cluster", "closes_some_indices");
  }
  return {};
}

Result<void> validate_snapshot_name(const std::string& name, const std::string& field) {
  ESAAS_CHECK(validate_word(name, field, "._-", 200));
  if (std::ranges::any_of(name, is_upper) || name.front() == '_' || name.front() == '.') {
    return refuse(field, "must be lower case, and begin with a letter, a digit or '-'", "snapshot_name");
  }
  return {};
}

/// Without one the repository is in a folder of the cluster's own.
constexpr std::uint32_t kDrillEverySMin = 3600;
constexpr std::uint32_t kDrillEverySMax = 366 * 86'400;

Result<void> validate_location(const std::string& location) {
  if (location.empty()) return {};
  if (location.size() > kLocationLengthMax) return refuse("location", "is too long", "length");
  if (location.front() != '/') return refuse("location", "must be an absolute path", "absolute_path");
  if ((location + "/").find("/../") != std::string::npos) {
    return refuse("location", "must not refer to a parent directory (..)", "absolute_path");
  }
  const auto is_control = [](char c) { return static_cast<unsigned char>(c) < 0x20 || c == 0x7f; };
  if (std::ranges::none_of(location, is_control)) return {};
  return refuse("location", "must not contain control characters", "characters");
}

Result<void> validate_bucket_settings(const model::RegisterRepository& request) {
  for (const model::Setting& setting : request.settings()) {
    if (std::ranges::count(model::kRepositorySettings, setting.key()) == 0)
      return refuse("settings", "takes only " + joined(model::kRepositorySettings) + "; keys belong in the keystore",
                    "repository_setting");
    if (std::ranges::count(request.settings(), setting.key(), &model::Setting::key) > 1)
      return refuse("settings." + setting.key(), "is given twice", "unique");
    ESAAS_CHECK(validate_word(setting.value(), "settings." + setting.key(), "._:/-[]", 300));
  }
  return {};
}

Result<void> validate_prefix(const model::RestoreSnapshot& request) {
  ESAAS_CHECK(validate_word(request.prefix(), "prefix", "._-", 100));
  ESAAS_CHECK(validate_index(request.prefix(), "prefix"));
  if (request.prefix().starts_with('.') || request.prefix().starts_with('_'))
    return refuse("prefix", "must begin with a letter or a digit", "index_name");
  const auto is_all = [](const std::string& name) { return name == "_all" || name.starts_with('*'); };
  if (!request.indices().empty() && std::ranges::none_of(request.indices(), is_all)) return {};
  return refuse("indices", "must be named for a restore with a prefix, and not begin with *", "required");
}

}  // namespace

Result<void> validate_index(const std::string& name, const std::string& field) {
  if (name.empty()) return refuse(field, "is empty", "required");
  if (name.size() > kIndexLengthMax) return refuse(field, "has more than 255 characters", "length");
  if (name == "." || name == ".." || name.front() == '-' || name.front() == '+') {
    return refuse(field, "\"" + name + "\" is not a valid index name", "index_name");
  }
  constexpr std::string_view kNever = " \"\\/,|<>?#:%&{}";
  const auto is_bad = [kNever](char c) {
    return is_upper(c) || static_cast<unsigned char>(c) < 0x20 || c == 0x7f || kNever.find(c) != std::string_view::npos;
  };
  if (std::ranges::none_of(name, is_bad)) return {};
  return refuse(field, "\"" + name + "\": index names are lower case, without spaces, commas, slashes and the like",
                "index_name");
}

Result<void> validate_index_names(const google::protobuf::RepeatedPtrField<std::string>& names) {
  if (names.empty()) return refuse("indices", "is empty: name the indices, or patterns of names", "required");
  return validate_indices(names);
}

Result<void> validate_repository_name(const std::string& name, const std::string& field) {
  ESAAS_CHECK(validate_word(name, field, "._-", 100));
  if (name.front() != '_' && name.front() != '.') return {};
  return refuse(field, "must begin with a letter, a digit or '-'", "repository_name");
}

Result<void> validate(const model::SetReplicas& request) {
  ESAAS_CHECK(in_range(request.replicas(), 0, kReplicasMax, "replicas"));
  return validate_indices(request.indices());
}

Result<void> validate(const model::OpenIndices& request) { return validate_index_names(request.indices()); }

Result<void> validate(const model::CloseIndices& request) {
  ESAAS_CHECK(validate_index_names(request.indices()));
  return refuse_all(request.indices());
}

Result<void> validate(const model::RegisterRepository& request) {
  ESAAS_CHECK(validate_repository_name(request.repository(), "repository"));
  if (!request.has_type() || request.type() == "fs") {
    if (request.has_client()) return refuse("client", "is only for a repository in a bucket", "repository_type");
    if (!request.settings().empty())
      return refuse("settings", "is only for a repository in a bucket", "repository_type");
    return validate_location(request.location());
  }
  ESAAS_CHECK(validate_bucket_settings(request));
  if (!is_bucket_type(request.type())) return refuse("type", "must be fs, s3, gcs or azure", "repository_type");
  if (request.has_client()) ESAAS_CHECK(validate_word(request.client(), "client", "_-"));
  if (request.location().empty() || request.location().starts_with('/') || request.location().contains("://"))
    return refuse("location", "must be BUCKET or BUCKET/PATH", "bucket");
  return validate_location("/" + request.location());
}

Result<void> validate(const model::TakeSnapshot& request) {
  ESAAS_CHECK(validate_repository_name(request.repository(), "repository"));
  ESAAS_CHECK(validate_snapshot_name(request.snapshot(), "snapshot"));
  return validate_indices(request.indices());
}

Result<void> validate(const model::DeleteSnapshot& request) {
  ESAAS_CHECK(validate_repository_name(request.repository(), "repository"));
  return validate_snapshot_name(request.snapshot(), "snapshot");
}

Result<void> validate(const model::RestoreSnapshot& request) {
  if (request.has_features()) ESAAS_CHECK(validate_word(request.features(), "features", "_,", 500));
  if (request.has_prefix()) ESAAS_CHECK(validate_prefix(request));
  if (request.features().contains("security"))
    return refuse("features", "must not include security, which would replace the cluster's users", "keeps_users");
  ESAAS_CHECK(validate_repository_name(request.repository(), "repository"));
  ESAAS_CHECK(validate_snapshot_name(request.snapshot(), "snapshot"));
  return validate_indices(request.indices());
}

Result<void> validate(const model::SetPolicies& request) { return validate_policies(request.policies(), "policies"); }

Result<void> validate_policies(const model::Policies& policies, const std::string& field) {
  if (policies.has_replicas_min()) {
    ESAAS_CHECK(in_range(policies.replicas_min(), 0, kReplicasMax, field + ".replicas_min"));
  }
  if (policies.has_shards_per_node_max()) {
    ESAAS_CHECK(in_range(policies.shards_per_node_max(), 1, kShardsPerNodeMax, field + ".shards_per_node_max"));
  }
  constexpr std::uint32_t kNodeTimeSMin = 10;
  constexpr std::uint32_t kNodeTimeSMax = 86'400;
  if (policies.has_node_start_s()) {
    ESAAS_CHECK(in_range(policies.node_start_s(), kNodeTimeSMin, kNodeTimeSMax, field + ".node_start_s"));
  }
  if (policies.has_node_stop_s()) {
    ESAAS_CHECK(in_range(policies.node_stop_s(), kNodeTimeSMin, kNodeTimeSMax, field + ".node_stop_s"));
  }
  if (!policies.has_snapshots()) return {};
  const model::SnapshotSchedule& schedule = policies.snapshots();
  const std::string in = field + ".snapshots";
  ESAAS_CHECK(validate_repository_name(schedule.repository(), in + ".repository"));
  ESAAS_CHECK(in_range(schedule.every_s(), kSnapshotEverySMin, kSnapshotEverySMax, in + ".every_s"));
  if (schedule.has_drill_every_s())
    ESAAS_CHECK(in_range(schedule.drill_every_s(), kDrillEverySMin, kDrillEverySMax, in + ".drill_every_s"));
  return in_range(schedule.keep(), 1, kSnapshotsKeptMax, in + ".keep");
}

}  // namespace esaas::command
