#pragma once
// A Kafka cluster that the configuration names. A plain value without secrets.

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

namespace esaas::model {

struct KafkaCluster {
  std::string name = {};
  std::vector<std::string> brokers = {};        ///< HOST:PORT
  std::string security_protocol = "plaintext";  ///< or ssl, sasl_plaintext, sasl_ssl
  std::string ca_file = {};                     ///< on the controller's machine; empty: the system's authorities
  std::string sasl_mechanism = "PLAIN";
  std::string sasl_username = {};
  std::string password_file = {};         ///< on the controller's machine
  std::vector<std::string> tenants = {};  ///< that may use it; "*": all
  std::string certificate_file = {};      ///< on the controller's machine: a client's certificate, chain and key

  [[nodiscard]] bool uses_tls() const { return security_protocol.ends_with("ssl"); }
  [[nodiscard]] bool uses_sasl() const { return security_protocol.starts_with("sasl_"); }
  /// A tenant's own code could keep these credentials, and use them for the other tenants' consumer groups.
  [[nodiscard]] bool shares_credentials() const {
    return (uses_sasl() || !certificate_file.empty()) && (tenants.size() > 1 || admits("*"));
  }
  [[nodiscard]] bool admits(std::string_view tenant) const {
    return std::ranges::any_of(tenants, [&](const std::string& one) { return one == "*" || one == tenant; });
  }
};

}  // namespace esaas::model
