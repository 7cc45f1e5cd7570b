#include "reconcilers/runtime/kafka/error_text.h"

#include <fmt/format.h>

namespace esaas::kafka {
namespace {

/// Earlier ones send their nonce twice, which Kafka 4 takes for a wrong password.
constexpr int kScramMended = 0x02060100;

}  // namespace

std::string explain_error(std::string_view text, int version) {
  if (version >= kScramMended || !text.contains("invalid credentials") || !text.contains("SCRAM"))
    return std::string(text);
  return fmt::format(
      "{}. Kafka 4 says so to librdkafka {}.{}.{} also when the password is right: install librdkafka 2.6.1 or later, "
      "or use a client certificate or the mechanism PLAIN over TLS",
      text, version >> 24, (version >> 16) & 0xff, (version >> 8) & 0xff);
}

}  // namespace esaas::kafka
