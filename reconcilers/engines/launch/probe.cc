#include "reconcilers/engines/launch/probe.h"

#include <fmt/format.h>

#include "reconcilers/engines/launch/shell_text.h"

namespace esaas::es {
namespace {

constexpr int kListenerTriesSeconds = 15;
constexpr int kCallerTriesSeconds = 35;
constexpr int kListensSeconds = 120;

/// It tries again, because firewalls and Services learn of a new task a moment after its start.
constexpr std::string_view kReach = R"sh(for tool in bash openssl timeout; do
  command -v $tool >/dev/null || {{ echo "ERROR: A probe needs $tool." >&2; exit 1; }}
done
deadline=$(($(date +%s) + {}))
reach() {{
  until timeout 3 bash -c ': </dev/tcp/$0/$1' "$1" "$2" 2>/dev/null; do
    [ "$(date +%s)" -lt $deadline ] || {{ echo "ERROR: {} from platform "{}" to $1:$2." >&2; exit 1; }}
    sleep 1
  done
}}
)sh";

model::LaunchSpec reaching(std::string_view platform, const std::vector<HostPort>& targets, int seconds) {
  model::LaunchSpec spec;
  spec.set_command(fmt::format(kReach, seconds, kNoConnection, shell_word(platform)));
  for (const HostPort& target : targets)
    *spec.mutable_command() += fmt::format("reach {} {}\n", shell_word(target.host), target.port);
  spec.set_kill_grace_ms(1000);
  return spec;
}

}  // namespace

model::LaunchSpec listening_probe(std::string_view platform, const std::vector<HostPort>& members, std::uint32_t port) {
  model::LaunchSpec spec = reaching(platform, members, kListenerTriesSeconds);
  // Without a certificate it completes no handshake, and so tells nobody anything.
  *spec.mutable_command() += fmt::format(
      "exec timeout {} openssl s_server -quiet -www -nocert -accept 0.0.0.0:{} 2>/dev/null\n", kListensSeconds, port);
  return spec;
}

model::LaunchSpec calling_probe(std::string_view platform, const HostPort& listener) {
  return reaching(platform, {listener}, kCallerTriesSeconds);
}

}  // namespace esaas::es
