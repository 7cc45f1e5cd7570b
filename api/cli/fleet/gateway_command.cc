// esaas gateway: keeps an HAProxy on this machine as the controller's table says (decision 0060).

#include <fcntl.h>
#include <signal.h>
#include <sys/file.h>
#include <unistd.h>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <iostream>
#include <set>

#include "api/cli/commands.h"
#include "api/cli/fleet/gateway_files.h"
#include "api/cli/fleet/gateway_process.h"
#include "core/base/json_reading.h"
#include "core/base/network.h"
#include "core/base/text.h"
#include "store/os/durable_file.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

constexpr std::chrono::seconds kGatewayPoll{1};
/// Each reload leaves a process behind for a minute, so a large table is loaded less often.
constexpr int kRestAfterReload = 5;
constexpr char kKeptCertificates[] = "certificates.json";

struct GatewayCommand {
  GatewayOptions options;
  std::string data_dir = "/var/lib/esaas-gateway";
  std::string program = "haproxy";
};

class Gateway {
 public:
  Gateway(const Session& session, const GatewayCommand& command) : session_(session), command_(command) {}

  /// Until one of `signals`, which are blocked.
  void run(const sigset_t& signals) {
    // Its addresses work after a reboot, also while no controller answers.
    report(restart());
    for (const timespec poll{.tv_sec = kGatewayPoll.count(), .tv_nsec = 0};;) {
      if (std::chrono::steady_clock::now() >= not_before_) report(follow());
      if (::sigtimedwait(&signals, nullptr, &poll) > 0) return;
      if (const auto restarted = restart(); !restarted) report(restarted);
    }
  }

 private:
  Result<void> restart() const {
    std::error_code error;
    if (gateway_runs() || !std::filesystem::exists(kGatewayConfiguration, error)) return {};
    return start_gateway(command_.program);
  }

  Result<void> follow() {
    ESAAS_TRY(json::object head, session_.get(with_query("/v1/gateway", {{"serving", version_}})));
    if (text_at(head, {"version"}) == version_) return {};
    ESAAS_TRY(head["certificates"], keep_certificates(array_at(head, {"certificates"})));
    ESAAS_TRY(json::array routes, session_.list("/v1/gateway/addresses", 0));
    const Result<void> has_all_ports = drop_taken_ports(routes);
    auto files = gateway_files(head, routes, command_.options);
    version_.clear();
    if (files[kGatewayConfiguration] != loaded_) {
      const auto began = std::chrono::steady_clock::now();
      const Result<void> loaded = load_gateway(command_.program, files);
      not_before_ = began + (std::chrono::steady_clock::now() - began) * kRestAfterReload;
      ESAAS_CHECK(loaded);
      loaded_ = std::move(files[kGatewayConfiguration]);
      std::cerr << "esaas: serving " << routes.size() << (routes.size() == 1 ? " address\n" : " addresses\n");
    }
    if (has_all_ports) version_ = text_at(head, {"version"});
    return has_all_ports;
  }

  /// A controller that cannot read its certificate files sends none. The addresses must still follow their proxies.
  static Result<json::array> keep_certificates(const json::array& sent) {
    const std::string kept = store::read_whole(kKeptCertificates).value_or("");
    if (!sent.empty()) {
      if (const std::string text = json::serialize(sent); text != kept)
        ESAAS_CHECK(store::write_privately(kKeptCertificates, text));
      return sent;
    }
    boost::system::error_code error;
    const json::value former = json::parse(kept, error);
    if (!error && former.is_array()) return former.get_array();
    return fail(ErrorCode::kUnavailable, "the controller has no certificate for the gateways; `esaas doctor` says why");
  }

  /// One port that another program has must not keep HAProxy from starting. The error names one.
  Result<void> drop_taken_ports(json::array& routes) const {
    const std::set<std::string> own = own_ports();
    Result<void> outcome;
    const auto is_taken = [&](std::int64_t number) {
      const auto port = static_cast<std::uint16_t>(number);
      return std::ranges::any_of(command_.options.addresses, [&](const std::string& address) {
        const std::string endpoint = host_and_port(address, port);
        const std::string why = own.contains(endpoint) ? "" : why_port_is_taken(address, port);
        if (!why.empty()) outcome = fail(ErrorCode::kConflict, "cannot listen on " + endpoint + ": " + why);
        return !why.empty();
      });
    };
    json::array usable;
    for (json::value& route : routes) {
      if (const auto port = number_at(route, {"transport", "port"}); port != 0 && is_taken(port))
        route.as_object().erase("transport");
      if (!is_taken(number_at(route, {"port"}))) usable.push_back(std::move(route));
    }
    routes = std::move(usable);
    return outcome;
  }

  /// Where the running HAProxy listens.
  static std::set<std::string> own_ports() {
    constexpr std::string_view kBind = "    bind ";
    const std::string text = gateway_runs() ? store::read_whole(kGatewayConfiguration).value_or("") : "";
    std::set<std::string> all;
    for (const std::string_view line : split(text, '\n')) {
      if (!line.starts_with(kBind)) continue;
      for (const std::string_view one : split(split(line.substr(kBind.size()), ' ').front(), ',')) all.emplace(one);
    }
    return all;
  }

  void report(const Result<void>& outcome) {
    const std::string present = outcome ? "" : outcome.error().detail;
    if (std::exchange(trouble_, present) != present)
      std::cerr << "esaas: " << (present.empty() ? "the gateway is up to date" : present) << '\n';
  }

  const Session& session_;
  const GatewayCommand& command_;
  std::string version_;  // of the table, while all of it is served
  std::string loaded_;
  std::string trouble_;
  std::chrono::steady_clock::time_point not_before_;
};

/// HAProxy's files are named relative to it, since the path of a socket is limited. Returns the descriptor of its lock.
Result<int> enter_data_dir(const std::string& path) {
  std::error_code error;
  if (std::filesystem::create_directories(path, error))
    std::filesystem::permissions(path, std::filesystem::perms::owner_all, error);
  if (::chdir(path.c_str()) != 0) return store::io_error("enter", path);
  const int lock = ::open("lock", O_CREAT | O_RDWR | O_CLOEXEC, 0600);
  if (::flock(lock, LOCK_EX | LOCK_NB) == 0) return lock;
  if (errno != EWOULDBLOCK) return store::io_error("lock", path);
  return fail(ErrorCode::kConflict, "another gateway uses " + path);
}

Result<void> run_gateway(Session session, GatewayCommand command) {
  std::error_code error;
  if (command.program == "haproxy" && std::filesystem::exists("/usr/sbin/haproxy", error))
    command.program = "/usr/sbin/haproxy";
  for (std::string* path : {&session.token_file, &session.ca_file}) {
    if (!path->empty()) *path = std::filesystem::absolute(*path, error);
  }
  if (command.program.contains('/')) command.program = std::filesystem::absolute(command.program, error);
  ESAAS_CHECK(session.connect());
  ESAAS_TRY(const int lock, enter_data_dir(command.data_dir));
  ::signal(SIGPIPE, SIG_IGN);
  sigset_t signals;
  ::sigemptyset(&signals);
  for (const int signal : {SIGTERM, SIGINT}) ::sigaddset(&signals, signal);
  ::pthread_sigmask(SIG_BLOCK, &signals, nullptr);
  Gateway(session, command).run(signals);
  // A successor may start while the last requests end.
  stop_gateway([lock] { ::close(lock); });
  return {};
}

}  // namespace

void add_gateway_command(CLI::App& app, Session& session, Action& action) {
  const auto command = std::make_shared<GatewayCommand>();
  auto* gateway = app.add_subcommand("gateway", "Serve the clusters' addresses on this machine");
  gateway->add_option("--data-dir", command->data_dir, "Where it keeps HAProxy's configuration and keys")
      ->capture_default_str();
  gateway
      ->add_option("--listen", command->options.addresses, "IP addresses to listen on; :: stands for all of both kinds")
      ->delimiter(',')
      ->capture_default_str()
      ->check([](const std::string& text) { return is_ip_address(text) ? "" : text + " is no IP address"; });
  gateway
      ->add_option("--balancers", command->options.balancers, "Networks of load balancers that send the PROXY protocol")
      ->delimiter(',')
      ->check([](const std::string& text) { return Network::parse(text) ? "" : text + " is no address or network"; });
  gateway->add_option("--haproxy", command->program, "HAProxy 2.6 or later")->capture_default_str();
  gateway->callback([command, &session, &action] {
    action = [command, &session] {
      const Result<void> ended = run_gateway(session, *command);
      return ended ? kSuccess : print_error(ended.error());
    };
  });
}

}  // namespace esaas::api::cli
