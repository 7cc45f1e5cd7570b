// esaas firewall: keeps the nftables rules of an agent as the controller's table says.

#include <netdb.h>
#include <re2/re2.h>
#include <signal.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <iostream>
#include <map>
#include <memory>
#include <optional>
#include <thread>
#include <tuple>

#include "api/cli/commands.h"
#include "api/cli/fleet/firewall_rules.h"
#include "core/base/network.h"

namespace esaas::api::cli {
namespace {

constexpr std::chrono::seconds kFirewallPoll{1};
/// Somebody may have changed a set; a flush of the rules is seen at once.
constexpr std::chrono::seconds kRulesRewrittenEvery{30};

struct FirewallCommand {
  FirewallOptions rules;
  std::string address;
  bool prints = false;
  bool once = false;
};

std::vector<std::string> numeric_addresses(const std::string& host) {
  addrinfo wanted{};
  wanted.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (::getaddrinfo(host.c_str(), nullptr, &wanted, &found) != 0) return {};
  std::vector<std::string> addresses;
  for (const addrinfo* one = found; one != nullptr; one = one->ai_next) {
    std::array<char, NI_MAXHOST> text{};
    if (::getnameinfo(one->ai_addr, one->ai_addrlen, text.data(), text.size(), nullptr, 0, NI_NUMERICHOST) == 0)
      addresses.emplace_back(text.data());
  }
  ::freeaddrinfo(found);
  return addresses;
}

/// Nothing for what is no port or range.
std::optional<std::pair<std::int64_t, std::int64_t>> range_of(const std::string& text) {
  std::int64_t first = 0;
  std::int64_t last = 0;
  if (re2::RE2::FullMatch(text, R"((\d+))", &first)) return range_of(text + "-" + text);
  if (!re2::RE2::FullMatch(text, R"((\d+)-(\d+))", &first, &last) || first > last || last > 65'535) return std::nullopt;
  return std::pair(first, last);
}

/// Tasks of other clusters could reach such a port.
std::string find_open_port(const boost::json::array& clusters, const std::vector<std::string>& ports) {
  std::vector<std::pair<std::int64_t, std::int64_t>> ranges;
  for (const std::string& text : ports) ranges.push_back(*range_of(text));
  for (const auto& cluster : clusters) {
    for (const auto& door : cluster.at("guarded").as_array()) {
      const auto port = door.at("port").to_number<std::int64_t>();
      if (std::ranges::none_of(ranges, [&](const auto& one) { return one.first <= port && port <= one.second; }))
        return "--ports lacks " + std::to_string(port) + ", on which a node listens, so other tasks can reach it";
    }
  }
  return {};
}

struct CurrentRules {
  std::string text;
  std::string flaw;  ///< empty: none
};

/// Without the address of some host the rules would cut its nodes off, or leave them open: the old ones stay.
Result<CurrentRules> current_rules(const Session& session, const FirewallCommand& command, bool are_in_force) {
  const std::string target =
      with_query("/v1/firewall", {{"address", command.address}, {"in_force", are_in_force ? "true" : ""}});
  ESAAS_TRY(const auto clusters, session.list(target, 0));
  std::map<std::string, std::vector<std::string>> resolved;
  FirewallOptions options = command.rules;
  options.resolve = [&](const std::string& host) {
    const auto known = resolved.find(host);
    return known != resolved.end() ? known->second : resolved[host] = numeric_addresses(host);
  };
  std::string rules = firewall_rules(clusters, options);
  for (const auto& [host, addresses] : resolved) {
    if (addresses.empty()) return fail(ErrorCode::kUnavailable, "the host " + host + " has no address");
  }
  return CurrentRules{std::move(rules), find_open_port(clusters, options.ports)};
}

Result<void> load_rules(const std::string& rules) {
  FILE* nft = ::popen("PATH=$PATH:/usr/sbin exec nft -f -", "we");  // NOLINT(cert-env33-c): the command is fixed
  const bool is_written = nft != nullptr && std::fwrite(rules.data(), 1, rules.size(), nft) == rules.size();
  if (nft != nullptr && ::pclose(nft) == 0 && is_written) return {};
  return fail(ErrorCode::kInternal, "nft did not take the rules: it needs root, and the package nftables");
}

bool are_rules_loaded() {
  // NOLINTNEXTLINE(cert-env33-c,concurrency-mt-unsafe): the command is fixed, and there is one thread
  return std::system("PATH=$PATH:/usr/sbin; nft list chain inet esaas going_out 2>/dev/null | grep -q reject") == 0;
}

int run_firewall(const Session& session, const FirewallCommand& command) {
  ::signal(SIGPIPE, SIG_IGN);
  std::string loaded;
  std::string trouble;
  for (auto loaded_at = std::chrono::steady_clock::now();; std::this_thread::sleep_for(kFirewallPoll)) {
    const auto rules = current_rules(session, command, !loaded.empty() && trouble.empty());
    if (!rules && (command.once || command.prints)) return print_error(rules.error());
    const std::string& present = rules ? rules->flaw : rules.error().detail;
    if (std::exchange(trouble, present) != present && !present.empty()) std::cerr << "esaas: " << present << '\n';
    if (command.prints) {
      std::cout << rules->text;
      return kSuccess;
    }
    // While the controller is away the rules stay as they are, like the tasks.
    const std::string& wanted = rules ? rules->text : loaded;
    const auto now = std::chrono::steady_clock::now();
    if (wanted.empty() || (wanted == loaded && now < loaded_at + kRulesRewrittenEvery && are_rules_loaded())) continue;
    if (const auto done = load_rules(wanted); !done) return print_error(done.error());
    if (command.once) {
      std::ignore = current_rules(session, command, trouble.empty());
      return kSuccess;
    }
    loaded = std::string(wanted);
    loaded_at = now;
  }
}

}  // namespace

void add_firewall_command(CLI::App& app, Session& session, Action& action) {
  const auto command = std::make_shared<FirewallCommand>();
  auto* firewall =
      app.add_subcommand("firewall", "On an agent, as root: let only their own cluster connect to its nodes");
  firewall->add_option("--address", command->address,
                       "The address of this agent's nodes; default: all, as for the embedded Mesos");
  firewall
      ->add_option("--admit", command->rules.admitted, "Networks that may reach all nodes: those of the controllers")
      ->delimiter(',')
      ->check([](const std::string& text) { return Network::parse(text) ? "" : text + " is no address or network"; });
  firewall
      ->add_option("--ports", command->rules.ports,
                   "Ports and ranges of Mesos and its tasks, closed to tasks of other clusters")
      ->delimiter(',')
      ->capture_default_str()
      ->check([](const std::string& text) { return range_of(text) ? "" : text + " is no port or range"; });
  firewall->add_flag("--once", command->once, "Load the rules and exit, instead of keeping them current");
  firewall->add_flag("--print", command->prints, "Print the rules instead of loading them");
  firewall->callback(
      [command, &session, &action] { action = [command, &session] { return run_firewall(session, *command); }; });
}

}  // namespace esaas::api::cli
