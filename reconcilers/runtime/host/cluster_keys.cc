#include "reconcilers/runtime/host/cluster_keys.h"

#include <openssl/rand.h>
#include <boost/asio/ssl/context.hpp>

#include <charconv>

#include "core/base/hash.h"
#include "core/base/url.h"
#include "core/events/event.pb.h"
#include "core/model/address.h"
#include "core/state/companions.h"
#include "core/state/node_files.h"
#include "core/state/security.h"
#include "reconcilers/engines/rest/security.h"
#include "reconcilers/runtime/clients/haproxy_identity.h"
#include "reconcilers/runtime/host/remote_access.h"
#include "reconcilers/runtime/tls/bcrypt.h"
#include "reconcilers/runtime/tls/seal.h"
#include "store/secrets/cluster_secret.h"
#include "store/secrets/user_secret.h"

namespace esaas::loop {
namespace {

constexpr Duration kAuthorityLifetime = std::chrono::days{30 * 365};
/// 256 random bits need no slow hash.
constexpr unsigned kLowestCost = 4;
/// What Elasticsearch expects of a hash in its API.
constexpr unsigned kUserCost = 10;

Result<void> trust(boost::asio::ssl::context& tls, const std::string& authorities) {
  boost::system::error_code error;
  tls.add_certificate_authority(boost::asio::buffer(authorities), error);
  if (!error) tls.set_verify_mode(boost::asio::ssl::verify_peer, error);
  if (!error) return {};
  return fail(ErrorCode::kDataLoss, "The cluster's certificate authority cannot be used: " + error.message());
}

/// Elasticsearch knows the controller by its password, OpenSearch by its certificate.
Result<es::Target> access_by(const tls::KeyPair& authority, const std::string& trusted, const std::string& password) {
  ESAAS_TRY(
      const auto own,
      tls::issue(authority, {.name = es::kControllerName, .use = tls::Use::kClient, .lifetime = kAuthorityLifetime}));
  es::Target access;
  ESAAS_TRY(access.tls, haproxy::client_context({own.certificate, own.key}));
  ESAAS_CHECK(trust(*access.tls, trusted));
  access.authorization = basic_authorization(es::kControllerName, password);
  return access;
}

}  // namespace

Result<const ClusterKeys::Keys*> ClusterKeys::find(const std::string& id) {
  if (const auto known = known_.find(id); known != known_.end()) return &known->second;
  if (secrets_ == nullptr) return fail(ErrorCode::kUnavailable, "there is no secret store");
  const state::Authorities ids = state::authorities_of(id);
  ESAAS_TRY(const auto secret, store::get_cluster_secret(*secrets_, ids.signing));
  Keys keys;
  keys.authority = {secret.authority, secret.authority_key};
  ESAAS_TRY(keys.trusted, store::trusted_authorities(*secrets_, id));
  keys.is_complete = ids.also_trusted.empty() || keys.trusted != secret.authority;
  keys.password = secret.password;
  ESAAS_TRY(keys.password_hash, tls::bcrypt(secret.password, kLowestCost));
  ESAAS_TRY(keys.access, access_by(keys.authority, keys.trusted, secret.password));
  keys.anonymous = std::make_shared<boost::asio::ssl::context>(boost::asio::ssl::context::tls_client);
  ESAAS_CHECK(trust(*keys.anonymous, keys.trusted));
  return &known_.emplace(id, std::move(keys)).first->second;
}

Result<void> ClusterKeys::make(const std::string& secret_id, const std::string& password) {
  ESAAS_TRY(const auto authority,
            tls::make_authority("ESaaS " + secret_id.substr(secret_id.find('/') + 1), kAuthorityLifetime));
  return store::put_cluster_secret(*secrets_, secret_id, {authority.certificate, authority.key, password});
}

Result<const ClusterKeys::Keys*> ClusterKeys::find_complete(const std::string& id) {
  ESAAS_TRY(const Keys* keys, find(id));
  if (keys->is_complete) return keys;
  // The password stays: nodes before and after a restart must take the same.
  ESAAS_CHECK(make(state::authorities_of(id).also_trusted, keys->password));
  known_.erase(id);
  return find(id);
}

Result<const ClusterKeys::Keys*> ClusterKeys::find_or_make(const std::string& id) {
  auto found = find_complete(id);
  if (found || found.error().code != ErrorCode::kNotFound) return found;
  std::string random(32, '\0');
  if (RAND_bytes(reinterpret_cast<unsigned char*>(random.data()), static_cast<int>(random.size())) != 1) {
    return fail(ErrorCode::kInternal, "OpenSSL has no random bytes");
  }
  const state::Authorities ids = state::authorities_of(id);
  const auto other = store::get_cluster_secret(*secrets_, ids.also_trusted);
  ESAAS_CHECK(make(ids.signing, other ? other->password : to_hex(random)));
  return find_complete(id);
}

void ClusterKeys::forget(const std::string& id) {
  std::erase_if(known_, [&](const auto& entry) {
    const state::Authorities ids = state::authorities_of(entry.first);
    return ids.signing == id || ids.also_trusted == id || entry.first.starts_with(id + "@");
  });
}

bool ClusterKeys::has(const std::string& id) {
  const auto found = find(id);
  return found || found.error().code != ErrorCode::kNotFound;
}

Result<void> ClusterKeys::store_owners_keys(const std::string& id, const std::string& url) {
  const auto remote = std::ranges::find(remotes_, url, &model::RemoteCluster::url);
  if (remote == remotes_.end() || !remote->take_over || id.contains('@')) return {};
  ESAAS_TRY(const store::ClusterSecret secret, read_owners_keys(*remote));
  return store::put_cluster_secret(*secrets_, id, secret);
}

es::Target ClusterKeys::target_of(ClusterAddress address) {
  es::Target target;
  if (!address.keys.empty()) {
    // If that fails, the hold keys_are_missing says so.
    if (!has(address.keys)) std::ignore = store_owners_keys(address.keys, address.origin.url());
    const auto keys = find(address.keys);
    if (keys) target = (*keys)->access;
    if (!keys) address.nodes.clear();
  }
  target.cluster = address.origin.url().empty() ? address.cluster : address.origin.cluster_name();
  target.id = std::move(address.cluster);
  target.names = std::move(address.names);
  for (auto& [host, port] : address.nodes) target.endpoints.push_back({std::move(host), port});
  return target;
}

Result<es::Target> ClusterKeys::target_as(ClusterAddress address, const std::string& user) {
  const std::string id = address.keys;
  es::Target target = target_of(std::move(address));
  if (id.empty()) return target;
  ESAAS_TRY(const Keys* keys, find(id));
  ESAAS_TRY(const std::string password, companion_password(id, user));
  target.tls = keys->anonymous;
  target.authorization = basic_authorization(user, password);
  return target;
}

Result<void> ClusterKeys::add_credentials(const std::string& id, const model::Place& place, model::LaunchSpec& launch) {
  ESAAS_TRY(const Keys* keys, find_or_make(id));
  ESAAS_TRY(const auto own,
            tls::issue(keys->authority,
                       {es::kNodeName, tls::Use::kBoth, {model::address_of(place), place.hostname()}, lifetime_}));
  const auto add = [&](const char* name, const std::string& value) {
    model::EnvironmentVariable& variable = *launch.add_environment();
    variable.set_name(name);
    variable.set_value(value);
  };
  add(es::kKeyVariable, own.key);
  add(es::kCertificateVariable, own.certificate);
  add(es::kAuthorityVariable, keys->trusted);
  add(es::kControllerHashVariable, keys->password_hash);
  return {};
}

Result<void> ClusterKeys::add_certificate(const CompanionAddress& proxy, haproxy::Orders& orders) {
  ESAAS_TRY(const Keys* keys, proxy.may_make_keys ? find_or_make(proxy.keys) : find_complete(proxy.keys));
  ESAAS_TRY(const Keys* servers, find_complete(proxy.servers_keys));
  // It is no client certificate, so it cannot join the cluster.
  std::vector<std::string> names{proxy.host, proxy.hostname};
  names.insert(names.end(), proxy.names.begin(), proxy.names.end());
  ESAAS_TRY(const auto own, tls::issue(keys->authority, {"proxy", tls::Use::kServer, names, lifetime_}));
  orders.certificate = own.certificate + own.key;
  orders.authority = servers->trusted;
  // While the address moves, requests go to the nodes of either cluster.
  if (servers != keys) orders.authority += keys->trusted;
  return {};
}

Result<void> ClusterKeys::add_file_secrets(const std::string& id, const model::LaunchInputs& inputs,
                                           model::LaunchSpec& launch) {
  const auto add = [&](const char* name, const Result<std::string>& secret) -> Result<void> {
    ESAAS_CHECK(secret);
    model::EnvironmentVariable& variable = *launch.add_environment();
    variable.set_name(name);
    variable.set_value(*secret);
    return {};
  };
  if (const model::Keystore& keystore = inputs.keystore(); inputs.has_keystore())
    ESAAS_CHECK(add(es::kKeystoreVariable,
                    stored_secret(keystore.secret_id() + "@" + std::to_string(keystore.secret_version()))));
  if (!inputs.secure() || !inputs.has_files_seq()) return {};
  ESAAS_CHECK(find_or_make(id));
  return add(es::kFilesPasswordVariable, companion_password(id, state::kFilesUser));
}

Result<std::string> ClusterKeys::server_pem(const model::Upstream& upstream) {
  ESAAS_TRY(const Keys* keys, find_complete(upstream.keys()));
  const std::vector<std::string> names(upstream.served_as().begin(), upstream.served_as().end());
  ESAAS_TRY(const auto own, tls::issue(keys->authority, {"companion", tls::Use::kServer, names, lifetime_}));
  return own.certificate + own.key;
}

Result<std::string> ClusterKeys::authority_of(const std::string& id) {
  ESAAS_TRY(const Keys* keys, find_complete(id));
  return keys->trusted;
}

Result<std::string> ClusterKeys::companion_password(const std::string& id, const std::string& user) {
  ESAAS_TRY(const Keys* keys, find(id));
  // BLAKE2 has no length extension, so a secret prefix makes it a keyed hash.
  return to_hex(to_bytes(blake2b_256(keys->password + "/" + user)));
}

std::function<Result<std::string>()> ClusterKeys::hash_for(const std::string& id,
                                                           const event::ElasticsearchRequestIntended& request) {
  const std::string& subject = request.subject();
  if (request.purpose() == state::kGrantCompanion && subject.starts_with("user/")) {
    return [password = companion_password(id, subject.substr(subject.find('/') + 1))]() -> Result<std::string> {
      return password ? tls::bcrypt(*password, kUserCost) : password;
    };
  }
  if (const std::size_t colon = subject.find(':');
      request.purpose() == state::kOfferNodeFiles && colon != std::string::npos) {
    return [this, subject, colon]() -> Result<std::string> {
      ESAAS_TRY(const std::string values, stored_secret(subject.substr(colon + 1)));
      return tls::seal(values, values.substr(0, values.find(',')), subject.substr(0, colon));
    };
  }
  if (request.purpose() != es::kPutUser) return nullptr;
  return [this, subject] { return password_hash(subject); };
}

Result<std::string> ClusterKeys::password_hash(const std::string& subject) const {
  ESAAS_TRY(const std::string secret, stored_secret(subject));
  return store::read_user_secret(secret).hash;
}

Result<ClientCredentials> ClusterKeys::of_clients(const state::Cluster& cluster) {
  ClientCredentials credentials;
  ESAAS_TRY(credentials.authority, authority_of(state::keys_of(cluster)));
  for (const model::ClusterUser& user : cluster.users().items()) {
    if (!user.publish()) continue;
    ESAAS_TRY(const std::string secret, stored_secret(es::secret_subject(user)));
    credentials.passwords.emplace(user.name(), store::read_user_secret(secret).password);
  }
  return credentials;
}

Result<std::string> ClusterKeys::stored_secret(const std::string& subject) const {
  if (secrets_ == nullptr) return fail(ErrorCode::kUnavailable, "there is no secret store");
  const std::size_t at = subject.rfind('@');
  std::uint32_t version = 0;
  std::from_chars(subject.data() + (at + 1), subject.data() + subject.size(), version);
  return secrets_->get(subject.substr(0, at), version);
}

}  // namespace esaas::loop
