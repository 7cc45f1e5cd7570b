// A cluster's keystore. Values go to the secret store, and no answer or event has them.

#include <map>

#include "api/auth/token.h"
#include "api/routes/body.h"
#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/handlers.h"
#include "api/routes/kept_secrets.h"
#include "api/routes/read_pool.h"
#include "api/routes/submit.h"
#include "core/base/json_reading.h"
#include "core/base/text.h"
#include "core/base/url.h"
#include "core/commands/checks.h"
#include "core/commands/keystore.h"
#include "core/state/node_files.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

/// With all keys it has to fit in one environment variable.
constexpr std::size_t kSecretBytesMax = std::size_t{96} << 10;

/// In base64, by key; empty: the key is removed.
using Changes = std::map<std::string, std::string>;

Result<Changes> read_changes(json::object body, const model::Keystore& present) {
  Changes changes;
  for (const auto& [key, value] : object_at(body, {"values"})) {
    const std::string name(key);
    ESAAS_CHECK(command::validate_keystore_key(name, "values"));
    if (value.is_null() && std::ranges::count(present.keys(), name) == 0)
      return fail(ErrorCode::kNotFound, "values: the keystore has no key " + name, "values", "known_key");
    if (!value.is_null() && string_at(value).empty())
      return command::refuse("values", name + " needs a text, or null to remove it", "type");
    changes[name] = to_base64(string_at(value));
  }
  body.erase("values");
  ESAAS_CHECK(refuse_rest(body, "values, reason"));
  if (changes.empty()) return command::refuse("values", "is missing", "required");
  return changes;
}

/// In the format of engines/launch/node_files.h. The key that seals it stays, since the running nodes have it.
Result<std::uint32_t> store_values(store::SecretStore* secrets, const model::Keystore& present, const std::string& id,
                                   Changes values) {
  if (secrets == nullptr) return fail(ErrorCode::kUnavailable, "no secret store is available");
  const auto is_changed = [&](const std::string& key) { return values.contains(key); };
  auto before = secrets->get(present.secret_id(), present.secret_version());
  // A secret that is lost can only be replaced as a whole.
  if (!before && !std::ranges::all_of(present.keys(), is_changed)) return std::unexpected(before.error());
  const std::string known = before.value_or(auth::random_secret());
  std::string secret = known.substr(0, known.find(','));
  for (const std::string_view entry : split(known, ',')) {
    if (const std::size_t colon = entry.find(':'); colon != std::string_view::npos)
      values.emplace(entry.substr(0, colon), entry.substr(colon + 1));
  }
  for (const auto& [key, value] : values) {
    if (!value.empty()) secret.append(",").append(key).append(":").append(value);
  }
  if (secret.size() > kSecretBytesMax) return command::refuse("values", "must not exceed 64 KiB in all", "length");
  return secrets->put(id, secret);
}

}  // namespace

Answer change_keystore(Call& call) {
  ESAAS_CO_TRY(auto asked, read_cluster_change(call));
  auto& [options, body, operation] = asked;
  ESAAS_CO_TRY(const auto cluster, find_cluster(call, operation.cluster));
  const model::Keystore& present = cluster->spec().keystore();
  ESAAS_CO_TRY(const Changes changes, read_changes(std::move(body), present));
  Changes all = changes;
  for (const std::string& key : present.keys()) all.emplace(key, "as it is");
  operation.request.mutable_keystore()->set_replaces(present.secret_version());
  model::Keystore& wanted = *operation.request.mutable_keystore()->mutable_keystore();
  for (const auto& [key, value] : all) {
    if (!value.empty()) wanted.add_keys(key);
  }
  const auto kept = std::make_shared<store::SecretReferences>();
  if (!wanted.keys().empty()) wanted.set_secret_id(state::keystore_id(*cluster));
  if (!wanted.keys().empty() && !options.dry_run) {
    std::function<Result<std::uint32_t>()> keep = [secrets = call.foundation.secrets, present, id = wanted.secret_id(),
                                                   changes] { return store_values(secrets, present, id, changes); };
    ESAAS_CO_TRY(const std::uint32_t version,
                 co_await call.foundation.reads.run<std::uint32_t>(call.exchange, std::move(keep)));
    wanted.set_secret_version(version);
    kept->emplace(wanted.secret_id(), version);
  }
  auto answer = co_await submit_operation(call, std::move(options), std::move(operation));
  if (came_to_nothing(answer)) co_await forget(call, kept);
  co_return answer;
}

}  // namespace esaas::api
