#include "core/commands/keystore.h"

#include <algorithm>

#include "core/commands/checks.h"
#include "core/events/event.pb.h"
#include "core/model/capabilities.h"
#include "core/state/node_files.h"

namespace esaas::command {

Result<void> validate_keystore_key(const std::string& key, const std::string& field) {
  ESAAS_CHECK(validate_word(key, field, "._-", 200));
  if (key.contains('.') && is_lower(key.front()) && !key.starts_with("keystore.")) return {};
  return refuse(field, "must be the name of a secure setting, such as s3.client.default.access_key", "secure_setting");
}

Result<void> validate(const model::SetKeystore& request) {
  const auto& keys = request.keystore().keys();
  if (keys.size() > kKeystoreKeysMax)
    return refuse("keys", "has too many entries; the maximum is " + std::to_string(kKeystoreKeysMax), "keys_max");
  for (const std::string& key : keys) ESAAS_CHECK(validate_keystore_key(key, "keys"));
  return {};
}

Result<void> check_keystore(const state::FleetState& state, const state::Cluster* cluster,
                            const model::Request& request) {
  const model::ClusterSpec& created = request.create().spec();
  const std::string& version = (cluster == nullptr ? created : cluster->spec()).version();
  const bool is_in_settings = can::kKeysInSettings.contains(version);
  if (request.has_upgrade() && cluster != nullptr && cluster->spec().has_keystore() && is_in_settings &&
      !can::kKeysInSettings.contains(request.upgrade().version()))
    return refuse("version", "does not know the keys of the keystore: remove them first", "engine_has_keystore");
  if (!request.has_keystore() && !created.has_keystore()) return {};
  if (!is_in_settings && !can::kReloadKeystore.contains(version))
    return refuse("keystore", "needs Elasticsearch 2, 6.8 or later, or OpenSearch", "engine_has_keystore");
  // Any other key would be a setting that no rule has checked.
  const auto is_of_cloud = [](const std::string& key) { return key.starts_with("cloud."); };
  if (is_in_settings && !std::ranges::all_of(request.keystore().keystore().keys(), is_of_cloud))
    return refuse("keys", "must begin with cloud. on Elasticsearch 2, such as cloud.aws.access_key", "secure_setting");
  if (cluster != nullptr) {
    const model::Keystore& wanted = request.keystore().keystore();
    if (wanted.keys().empty() || wanted.secret_id() == state::keystore_id(*cluster)) return {};
    return refuse("keystore.secret_id", "is not a secret of cluster " + cluster->name(), "secret_of_the_cluster");
  }
  const auto has_it = [&, bytes = created.keystore().SerializeAsString()](const auto& entry) {
    const state::Cluster& other = entry.second;
    return other.tenant() == request.create().tenant() && other.spec().has_keystore() &&
           other.spec().keystore().SerializeAsString() == bytes;
  };
  if (std::ranges::any_of(state.clusters, has_it)) return {};
  return refuse("spec.keystore", "must be that of another cluster of the tenant", "secret_of_the_cluster");
}

event::Event keystore_changed(const state::Cluster& cluster, const model::Keystore& after) {
  event::Event event;
  *event.mutable_keystore_changed()->mutable_before() = cluster.spec().keystore();
  *event.mutable_keystore_changed()->mutable_after() = after;
  return event;
}

Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::SetKeystore& request) {
  ESAAS_CHECK(must_run(cluster));
  if (request.replaces() != cluster.spec().keystore().secret_version())
    return fail(ErrorCode::kConflict, "the keystore was changed meanwhile: repeat the request", "", "revision_matches");
  return Events{started(id), keystore_changed(cluster, request.keystore())};
}

}  // namespace esaas::command
