#pragma once
// What the configuration says of the gateways, which serve each cluster's address (decision 0060). A plain value.

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/network.h"

namespace esaas::model {

struct Gateways {
  std::string domain = {};  ///< its wildcard record leads to the gateways; or an IP address. Empty: there are none
  std::uint32_t first_port = 20'000;
  std::uint32_t last_port = 29'999;
  /// Each with a chain and its key. The first that covers a name is served for it.
  std::vector<std::string> certificate_files = {};
  /// The authority that issues the other certificates, with its chain and key; empty: the installation's own.
  std::string authority_file = {};
  /// The only domains below which that authority issues added names.
  std::vector<std::string> authority_domains = {};

  [[nodiscard]] bool exist() const { return !domain.empty(); }
  /// Of the address with this name.
  [[nodiscard]] std::string host_of(const std::string& name) const {
    return is_ip_address(domain) ? domain : name + "." + domain;
  }
  /// Whether a tenant may add the name to its address. A company's authority must not sign any name.
  [[nodiscard]] bool admits(std::string_view name) const {
    return authority_file.empty() || is_ip_address(name) ||
           std::ranges::any_of(authority_domains, [&](const std::string& one) { return name.ends_with("." + one); });
  }
};

}  // namespace esaas::model
