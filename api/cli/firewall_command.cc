// esaas firewall: keeps the nftables rules of an agent as the controller's table says.

#include <netdb.h>
#include <signal.h>

#include <array>
#include <chrono>
#include <cstdio>
#include <iostream>
#include <map>
#include <memory>
#include <thread>

#include "api/cli/commands.h"
#include "api/cli/firewall_rules.h"
#include "core/base/network.h"

namespace esaas::api::cli {
namespace {

constexpr std::chrono::seconds kFirewallPoll{1};
/// Somebody may have flushed the rules.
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

/// Without the address of some host the rules would cut its nodes off, or leave them open: the old ones stay.
Result<std::string> current_rules(const Session& session, const FirewallCommand& command) {
  ESAAS_TRY(const auto clusters, session.list(with_query("/v1/firewall", {{"address", command.address}}), 0));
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
  return rules;
}

Result<void> load_rules(const std::string& rules) {
  FILE* nft = ::popen("PATH=$PATH:/usr/sbin exec nft -f -", "we");  // NOLINT(cert-env33-c): the command is fixed
  const bool is_written = nft != nullptr && std::fwrite(rules.data(), 1, rules.size(), nft) == rules.size();
  if (nft != nullptr && ::pclose(nft) == 0 && is_written) return {};
  return fail(ErrorCode::kInternal, "nft did not take the rules: it needs root, and the package nftables");
}

int run_firewall(const Session& session, const FirewallCommand& command) {
  ::signal(SIGPIPE, SIG_IGN);
  std::string loaded;
  std::string last_failure;
  for (auto loaded_at = std::chrono::steady_clock::now();; std::this_thread::sleep_for(kFirewallPoll)) {
    const auto rules = current_rules(session, command);
    if (!rules && (command.once || command.prints)) return print_error(rules.error());
    if (command.prints) {
      std::cout << *rules;
      return kSuccess;
    }
    // While the controller is away the rules stay as they are, like the tasks.
    const std::string failure = rules ? "" : rules.error().detail;
    if (std::exchange(last_failure, failure) != failure && !rules) print_error(rules.error());
    const std::string& wanted = rules ? *rules : loaded;
    const auto now = std::chrono::steady_clock::now();
    if (wanted.empty() || (wanted == loaded && now < loaded_at + kRulesRewrittenEvery)) continue;
    if (const auto done = load_rules(wanted); !done) return print_error(done.error());
    if (command.once) return kSuccess;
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
      ->check([](const std::string& text) {
        return text.find_first_not_of("0123456789-") == std::string::npos ? "" : text + " is no port or range";
      });
  firewall->add_flag("--once", command->once, "Load the rules and exit, instead of keeping them current");
  firewall->add_flag("--print", command->prints, "Print the rules instead of loading them");
  firewall->callback(
      [command, &session, &action] { action = [command, &session] { return run_firewall(session, *command); }; });
}

}  // namespace esaas::api::cli
