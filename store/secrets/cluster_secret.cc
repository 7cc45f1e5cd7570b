#include "store/secrets/cluster_secret.h"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include <array>
#include <utility>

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

}  // namespace esaas::store
