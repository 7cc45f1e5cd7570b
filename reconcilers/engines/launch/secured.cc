#include "reconcilers/engines/launch/secured.h"
#include "core/model/capabilities.h"

#include <fmt/format.h>
#include <algorithm>

namespace esaas::es {

void keep_own_access(const LaunchInput& input, NodeSettings& own) {
  const auto is_set = [&](const std::string& prefix) {
    return std::ranges::any_of(input.settings,
                               [&](const model::Setting& one) { return one.key().starts_with(prefix); });
  };
  // The owner's are the further items of the list.
  for (auto& [key, value] : own) {
    if (key.ends_with("_dn") && is_set(key + ".")) key += ".0";
  }
  // The file realm and the native one are there by default only while no other is configured.
  const std::string realms = "xpack.security.authc.realms.";
  if (!is_set(realms)) return;
  const bool names_type_first = can::kKeepVotes.contains(input.version);
  for (const auto& [type, order] : {std::pair{"file", "-1000001"}, {"native", "-1000000"}}) {
    const std::string realm =
        names_type_first ? fmt::format("{0}{1}.esaas_{1}.", realms, type) : fmt::format("{}esaas_{}.", realms, type);
    own.emplace_back(realm + "order", order);
    if (!names_type_first) own.emplace_back(realm + "type", type);
  }
}

std::string write_credentials() {
  return fmt::format(
      R"sh({{ [ -n "${0}" ] || {{ echo "ERROR: The controller could not issue a certificate: see its log." >&2; exit 1; }}; }} && )sh"
      R"sh(chmod 700 conf && printf %s "${0}" > conf/node.key && printf %s "${1}" > conf/node.crt && )sh"
      R"sh(printf %s "${2}" > conf/ca.crt && chmod 600 conf/node.key && unset {0} {1} {2} {3} && )sh",
      kKeyVariable, kCertificateVariable, kAuthorityVariable, kControllerHashVariable);
}

}  // namespace esaas::es
