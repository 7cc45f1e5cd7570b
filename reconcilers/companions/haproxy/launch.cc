#include "reconcilers/companions/haproxy/launch.h"

#include <fmt/format.h>

#include "core/model/address.h"
#include "reconcilers/companions/haproxy/script.h"
#include "reconcilers/companions/launch.h"
#include "reconcilers/engines/launch/shell_text.h"

namespace esaas::haproxy {
namespace {

/// For the requests that are under way.
constexpr std::uint32_t kKillGraceMs = kRequestTimeoutS * 1000;

/// SIGTERM may go to every process of the task, and is HAProxy's hard stop. So it ignores that, and gets its soft stop
/// from the shell. A trap interrupts the first wait.
constexpr std::string_view kStart = R"sh((trap '' TERM; exec {} -db -f haproxy.cfg) &
trap 'kill -USR1 $! || :; wait $! || :; exit 0' TERM
wait $!
)sh";

bool is_host(std::string_view host) {
  constexpr std::string_view kAllowed = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-:";
  return !host.empty() && host.find_first_not_of(kAllowed) == std::string_view::npos;
}

}  // namespace

Result<model::LaunchSpec> render_launch(const LaunchInput& input, const Program& program) {
  if (program.controller_certificate.empty()) {
    return fail(ErrorCode::kUnavailable, "The controller has no certificate, so it cannot control proxies.");
  }
  if (!is_host(model::address_of(input.place))) {
    return fail(ErrorCode::kInvalidArgument,
                "\"" + model::address_of(input.place) + "\" is not a valid host name or address.");
  }
  model::CompanionKind kind{.source = {.image = program.image}, .kill_grace_ms = kKillGraceMs};
  kind.files = {{"haproxy.cfg", render_configuration(input)},
                {std::string(kScriptFile), std::string(kScript)},
                {"controller.crt", program.controller_certificate}};
  std::string& command = kind.command;
  command +=
      "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 3650 -subj /CN=proxy "
      "-keyout control.key -out control.crt 2> openssl.log || { cat openssl.log >&2; exit 1; }\n"
      "cat control.crt control.key > control.pem\n"
      "rm control.key\n";
  for (const std::string_view file : {kUsersFile, kNetworksFile, kDoorsFile, kQueriesFile, kRecentFile, kSlowFile}) {
    command += fmt::format(": > {}\n", file);
  }
  if (input.secure) {
    // Nobody trusts these two: the controller replaces them before it opens the port.
    command += fmt::format("cp control.pem {}\ncp control.crt {}\n", kCertificateFile, kAuthorityFile);
    // HAProxy 2.6 gives a new authority only to servers that have a client certificate, and OpenSearch refuses one that
    // it does not know. TLS 1.3 cannot sign with this curve, so this one is never sent.
    command +=
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:secp256k1 -nodes -subj /CN=unsent -keyout unsent.pem "
        "-out unsent.pem\n";
  }
  command += fmt::format(kStart, es::shell_word(program.program));
  return companion::render_launch(kind, {});
}

}  // namespace esaas::haproxy
