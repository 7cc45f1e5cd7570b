#include "api/cli/fleet/firewall_rules.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <boost/json/value.hpp>

#include <set>

#include "core/base/json_reading.h"
#include "core/state/isolation.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

/// The rules of one version of IP.
struct Family {
  std::string name;  ///< as nftables has it
  std::set<std::string> reachable = {};
  std::set<std::string> guarded = {};
  std::set<std::string> peers = {};
  std::set<std::string> admitted = {};

  [[nodiscard]] std::string set_of(std::string_view what, std::string_view type,
                                   const std::set<std::string>& all) const {
    const std::string elements =
        all.empty() ? "" : fmt::format("    elements = {{ {} }}\n", fmt::join(all, ",\n      "));
    return fmt::format("  set {}_{} {{\n    typeof {}\n{}  }}\n", what, name, fmt::format(fmt::runtime(type), name),
                       elements);
  }

  [[nodiscard]] std::string sets() const {
    return set_of("reachable", "meta skgid . {0} daddr . tcp dport", reachable) +
           set_of("guarded", "{0} daddr . tcp dport", guarded) +
           set_of("peers", "{0} saddr . {0} daddr . tcp dport", peers);
  }

  [[nodiscard]] std::string going_out() const {
    return fmt::format("    meta skgid . {0} daddr . tcp dport @reachable_{0} accept\n", name);
  }

  [[nodiscard]] std::string coming_in() const {
    std::string rules;
    for (const std::string& network : admitted) rules += fmt::format("    {} saddr {} accept\n", name, network);
    return rules + fmt::format(
                       "    {0} saddr . {0} daddr . tcp dport @peers_{0} accept\n"
                       "    {0} daddr . tcp dport @guarded_{0} reject with tcp reset\n",
                       name);
  }
};

struct Rules {
  const FirewallOptions& options;
  Family v4{"ip"};
  Family v6{"ip6"};

  Family& family_of(const std::string& address) { return address.contains(':') ? v6 : v4; }
  [[nodiscard]] std::vector<std::string> addresses_of(const json::value& host) const {
    return options.resolve(std::string(host.as_string()));
  }

  void add(const json::value& cluster) {
    for (const json::value& door : cluster.at("reachable").as_array()) {
      for (const std::string& address : addresses_of(door.at("address"))) {
        family_of(address).reachable.insert(
            fmt::format("{} . {} . {}", cluster.at("group").as_int64(), address, door.at("port").as_int64()));
      }
    }
    for (const json::value& door : cluster.at("guarded").as_array()) {
      for (const std::string& address : addresses_of(door.at("address")))
        guard(address, door.at("port").as_int64(), cluster.at("peers").as_array());
    }
  }

  void guard(const std::string& address, std::int64_t port, const json::array& peers) {
    Family& family = family_of(address);
    family.guarded.insert(fmt::format("{} . {}", address, port));
    for (const json::value& peer : peers) {
      for (const std::string& from : addresses_of(peer)) {
        if (&family_of(from) == &family) family.peers.insert(fmt::format("{} . {} . {}", from, address, port));
      }
    }
  }
};

}  // namespace

std::string firewall_rules(const json::array& clusters, const FirewallOptions& options) {
  Rules rules{options};
  for (const json::value& cluster : clusters) rules.add(cluster);
  for (const std::string& network : options.admitted) rules.family_of(network).admitted.insert(network);
  const std::string gateways = clusters.empty() ? "" : text_at(clusters.front(), {"gateway_ports"});
  const auto closed = [](const std::string& ports) {
    return fmt::format("    meta skgid {}-{} tcp dport {{ {} }} reject with tcp reset\n", state::kFirstNetworkGroup,
                       state::kFirstNetworkGroup + state::kNetworkGroups - 1, ports);
  };
  // A rule of its own, since nftables refuses a set with ranges that overlap.
  const std::string rejections =
      closed(fmt::to_string(fmt::join(options.ports, ", "))) + (gateways.empty() ? "" : closed(gateways));
  // Only the first packet of a connection is judged: an answer may go to any port.
  return fmt::format(
      "table inet esaas\ndelete table inet esaas\ntable inet esaas {{\n{}{}"
      "  chain going_out {{\n    type filter hook output priority filter\n    tcp flags != syn / syn,ack accept\n{}{}"
      "{}  }}\n"
      "  chain coming_in {{\n    type filter hook input priority filter\n    tcp flags != syn / syn,ack accept\n"
      "    iif lo accept\n{}{}  }}\n}}\n",
      rules.v4.sets(), rules.v6.sets(), rules.v4.going_out(), rules.v6.going_out(), rejections, rules.v4.coming_in(),
      rules.v6.coming_in());
}

}  // namespace esaas::api::cli
