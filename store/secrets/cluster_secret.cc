#include "store/secrets/cluster_secret.h"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include <array>
#include <utility>

#include "core/state/security.h"

namespace esaas::store {
namespace {

constexpr std::array kSecretMembers{std::pair("authority", &ClusterSecret::authority),
                                    std::pair("authority_key", &ClusterSecret::authority_key),
                                    std::pair("password", &ClusterSecret::password)};

}  // namespace

Result<void> put_cluster_secret(SecretStore& secrets, const std::string& id, const ClusterSecret& secret) {
  boost::json::object object;
  for (const auto& [name, member] : kSecretMembers) object[name] = secret.*member;
  ESAAS_CHECK(secrets.put(id, boost::json::serialize(object)));
  return {};
}

Result<ClusterSecret> get_cluster_secret(const SecretStore& secrets, const std::string& id) {
  ESAAS_TRY(const std::string text, secrets.get(id, 1));
  boost::json::error_code error;
  const boost::json::value value = boost::json::parse(text, error);
  ClusterSecret secret;
  for (const auto& [name, member] : kSecretMembers) {
    const boost::json::value* found = value.is_object() ? value.get_object().if_contains(name) : nullptr;
    if (found == nullptr || !found->is_string()) return fail(ErrorCode::kDataLoss, "secret " + id + " lacks " + name);
    secret.*member = std::string_view(found->get_string());
  }
  return secret;
}

Result<std::string> trusted_authorities(const SecretStore& secrets, std::string_view keys) {
  const state::Authorities ids = state::authorities_of(keys);
  ESAAS_TRY(const ClusterSecret signing, get_cluster_secret(secrets, ids.signing));
  if (ids.also_trusted.empty()) return signing.authority;
  const auto other = get_cluster_secret(secrets, ids.also_trusted);
  if (!other && other.error().code != ErrorCode::kNotFound) return std::unexpected(other.error());
  return signing.authority + (other ? other->authority : "");
}

}  // namespace esaas::store
