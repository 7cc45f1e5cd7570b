#include "reconcilers/engines/launch/secured.h"

#include <fmt/format.h>

namespace esaas::es {

std::string write_credentials() {
  return fmt::format(
      R"sh({{ [ -n "${0}" ] || {{ echo "ERROR: The controller could not issue a certificate: see its log." >&2; exit 1; }}; }} && )sh"
      R"sh(chmod 700 conf && printf %s "${0}" > conf/node.key && printf %s "${1}" > conf/node.crt && )sh"
      R"sh(printf %s "${2}" > conf/ca.crt && chmod 600 conf/node.key && unset {0} {1} {2} {3} && )sh",
      kKeyVariable, kCertificateVariable, kAuthorityVariable, kControllerHashVariable);
}

}  // namespace esaas::es
