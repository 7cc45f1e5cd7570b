// Proxies and Kibana: what a request for them must be in itself.

#include <set>

#include "core/base/network.h"
#include "core/commands/checks.h"
#include "core/commands/validate.h"
#include "core/commands/validate_group.h"
#include "core/model/engine.h"

namespace esaas::command {
namespace {

Result<void> validate_user(const model::ProxyUser& user, const std::string& field) {
  ESAAS_CHECK(validate_word(user.name(), field + ".name", "._@-", 64));
  ESAAS_CHECK(validate_word(user.secret_id(), field + ".secret_id", "._/-", 128));
  return {};
}

Result<void> validate_limits(const model::ProxyLimits& limits, const std::string& field) {
  constexpr std::uint64_t kLimitMax = 1'000'000;
  if (limits.users_size() > kProxyUsersMax) {
    return refuse(field + ".users", "has too many entries; the maximum is " + std::to_string(kProxyUsersMax),
                  "users_max");
  }
  std::set<std::string_view> seen;
  for (int i = 0; i < limits.users_size(); ++i) {
    const model::UserLimit& limit = limits.users(i);
    const std::string one = field + ".users[" + std::to_string(i) + "]";
    if (!limit.user().empty()) ESAAS_CHECK(validate_word(limit.user(), one + ".user", "._@-:", 64));
    if (!seen.insert(limit.user()).second)
      return refuse(one + ".user", "\"" + limit.user() + "\" is given twice", "unique");
    ESAAS_CHECK(in_range(limit.requests_per_s(), 0, kLimitMax, one + ".requests_per_s"));
    ESAAS_CHECK(in_range(limit.concurrent(), 0, kLimitMax, one + ".concurrent"));
  }
  return {};
}

Result<void> validate_address(const model::AddressOptions& address, const std::string& field) {
  constexpr int kNamesMax = 16;
  constexpr std::uint64_t kTimeoutSecondsMax = 3600;
  if (address.names_size() > kNamesMax)
    return refuse(field + ".names", "has too many entries; the maximum is " + std::to_string(kNamesMax), "names_max");
  std::set<std::string_view> seen;
  for (int i = 0; i < address.names_size(); ++i) {
    const std::string& name = address.names(i);
    const std::string one = field + ".names[" + std::to_string(i) + "]";
    if (!is_dns_name(name) && !is_ip_address(name))
      return refuse(one, "\"" + name + "\" must be a DNS name in small letters, or an IP address", "host_name");
    if (!seen.insert(name).second) return refuse(one, "\"" + name + "\" is given twice", "unique");
  }
  return in_range(address.request_timeout_s(), 0, kTimeoutSecondsMax, field + ".request_timeout_s");
}

}  // namespace

Result<void> validate_access(const model::ProxyAccess& access, const std::string& field) {
  if (access.users_size() > kProxyUsersMax) {
    return refuse(field + ".users", "has too many entries; the maximum is " + std::to_string(kProxyUsersMax),
                  "users_max");
  }
  if (access.allowed_size() > kNetworksMax) {
    return refuse(field + ".allowed", "has too many entries; the maximum is " + std::to_string(kNetworksMax),
                  "networks_max");
  }
  std::set<std::string_view> seen;
  for (int i = 0; i < access.users_size(); ++i) {
    const std::string one = field + ".users[" + std::to_string(i) + "]";
    ESAAS_CHECK(validate_user(access.users(i), one));
    if (!seen.insert(access.users(i).name()).second) {
      return refuse(one + ".name", access.users(i).name() + " is given twice", "unique");
    }
  }
  for (int i = 0; i < access.allowed_size(); ++i) {
    if (Network::parse(access.allowed(i))) continue;
    return refuse(field + ".allowed[" + std::to_string(i) + "]",
                  "\"" + access.allowed(i) + "\" must be a network in CIDR notation, such as 10.0.0.0/8", "cidr");
  }
  ESAAS_CHECK(validate_address(access.address(), field + ".address"));
  return validate_limits(access.limits(), field + ".limits");
}

Result<void> validate(const model::SetProxies& request) {
  ESAAS_CHECK(in_range(request.count(), 0, kCompanionsMax, "count"));
  ESAAS_CHECK(validate_resources(request.resources(), "resources", true));
  ESAAS_CHECK(validate_access(request.access(), "access"));
  ESAAS_CHECK(validate_limits(request.limits(), "limits"));
  return validate_constraints(request.constraints(), "constraints");
}

Result<void> validate(const model::InstallKibana& request) {
  if (!request.version().empty() && !model::parse_engine(request.version())) {
    return refuse("version", "\"" + request.version() + "\" must be a version, such as 5.1.1", "version");
  }
  return validate_resources(request.resources(), "resources", true);
}

}  // namespace esaas::command
