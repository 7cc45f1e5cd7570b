#include "api/cli/fleet/gateway_files.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "core/base/hash.h"
#include "core/base/json_reading.h"
#include "core/base/network.h"
#include "core/base/text.h"
#include "reconcilers/companions/haproxy/errors.h"
#include "reconcilers/companions/haproxy/launch.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

// A proxy may be away for 30 s, as in the restart of a cluster's only one: connecting is repeated each second. A
// client's first request gets a new connection, so it does not go to a machine that has vanished. After a reload the
// old process closes a connection only with an answer, or when it would have been idle for too long anyway.
constexpr std::string_view kGatewayHead = R"(# Written by esaas gateway.
global
    log /dev/log local0 notice
    stats socket unix@./{socket} mode 600 level admin expose-fd listeners
    fd-hard-limit 200000
    hard-stop-after 70m
    spread-checks 10
    ssl-default-bind-options ssl-min-ver TLSv1.2
{head_limits}defaults tcp
    log global
    balance leastconn
    option redispatch 1
    option tcpka
    retries 30
    timeout connect 2s
    timeout client 24d
    timeout server 24d
    default-server init-addr libc,none tcp-ut 30s
defaults http
    mode http
    log global
    balance leastconn
    http-reuse safe
    option idle-close-on-response
    option dontlognull
    option redispatch 1
    option allbackups
    option tcpka
    srvtcpka-idle 10s
    srvtcpka-intvl 3s
    retries 30
    retry-on conn-failure empty-response {try_another}
    timeout connect 2s
    timeout check 10s
    timeout http-request 30s
    timeout http-keep-alive 60s
    timeout client 10m
    default-server init-addr libc,none tcp-ut 30s
{errors})";

/// An agent chooses its host name.
bool is_usable(const json::value& server) {
  const std::string host = lower_case(string_at(server, {"host"}));
  return is_ip_address(host) || is_dns_name(host);
}

std::string endpoint_of(const json::value& server) {
  return host_and_port(string_at(server, {"host"}), static_cast<unsigned>(number_at(server, {"port"})));
}

std::string joined_texts(const json::array& texts) {
  std::string all;
  for (const json::value& text : texts) all.append(" ").append(string_at(text));
  return all;
}

class GatewayWriter {
 public:
  GatewayWriter(const json::object& head, const json::array& routes, const GatewayOptions& options)
      : head_(head), routes_(routes), options_(options) {}

  std::map<std::string, std::string> write() {
    text_ = fmt::format(kGatewayHead, fmt::arg("socket", kGatewaySocket), fmt::arg("head_limits", haproxy::kHeadLimits),
                        fmt::arg("try_another", haproxy::kTryAnotherProxy),
                        fmt::arg("errors", haproxy::error_pages("gateway", "proxy")));
    add_frontend();
    for (const json::value& route : routes_) add_backend(route);
    for (const json::value& route : routes_) add_transport(object_at(route, {"transport"}));
    files_[kGatewayConfiguration] = std::move(text_);
    return std::move(files_);
  }

 private:
  std::string part(std::string text) {
    std::string name = kGatewayPartPrefix + to_hex(to_bytes(blake2b_256(text)).substr(0, 16));
    files_.emplace(name, std::move(text));
    return name;
  }

  [[nodiscard]] std::string binds_of(std::int64_t port) const {
    std::vector<std::string> all;
    all.reserve(options_.addresses.size());
    for (const std::string& address : options_.addresses)
      all.push_back(host_and_port(address, static_cast<unsigned>(port)));
    return fmt::to_string(fmt::join(all, ","));
  }

  void add_balancers() {
    if (options_.balancers.empty()) return;
    text_ += fmt::format("    tcp-request connection expect-proxy layer4 if {{ src {} }}\n",
                         fmt::join(options_.balancers, " "));
  }

  /// All ports with TLS are on one line, so that HAProxy loads the certificates once.
  void add_frontend() {
    std::string certificates;
    for (const json::value& one : array_at(head_, {"certificates"}))
      certificates += part(text_at(one, {"pem"})) + joined_texts(array_at(one, {"names"})) + "\n";
    std::map<bool, std::vector<std::string>> binds;
    for (const json::value& route : routes_)
      binds[is_true(route, {"tls"})].push_back(binds_of(number_at(route, {"port"})));
    // HAProxy does not start without a listener.
    text_ += "frontend clients from http\n    bind unix@./unused.sock mode 600\n";
    for (const auto& [has_tls, ports] : binds) {
      text_ +=
          fmt::format("    bind {}{}\n", fmt::join(ports, ","), has_tls ? " ssl crt-list " + part(certificates) : "");
    }
    add_balancers();
    text_ += fmt::format(
        "    http-request set-var(txn.host) req.hdr(host),field(1,:),lower\n"
        "    http-request set-header {} %[src]\n"
        "    http-request set-header {} %[ssl_fc,iif(443,80)]\n"
        "    http-request set-path {}%[path]\n"
        "    http-request disable-l7-retry unless METH_GET\n"
        "    use_backend port-%[dst_port]\n",
        haproxy::kClientHeader, haproxy::kPortHeader, haproxy::kGatewayPath);
  }

  /// Checks also tell a proxy that has to move that this gateway still uses it, so they are at most 30 s apart.
  [[nodiscard]] std::size_t check_interval_ms() const {
    return std::clamp<std::size_t>(routes_.size() * 10, 2'000, 30'000);
  }

  /// Each proxy is there twice. Without checks it is the last resort, so that requests wait for it.
  void add_backend(const json::value& route) {
    const std::string_view token = string_at(route, {"token"});
    text_ += fmt::format(
        "backend port-{port} from http\n"
        "    description {cluster}\n"
        "    timeout server {timeout}s\n"
        "    http-request return {wrong} if {{ var(txn.host) -m end .{domain} }} !{{ var(txn.host) -m str{names} }}\n"
        "    http-request set-header {header} {token}\n"
        "    option httpchk\n"
        "    http-check send meth GET uri {path}{ready} hdr {header} {token}\n",
        fmt::arg("port", number_at(route, {"port"})), fmt::arg("cluster", string_at(route, {"cluster"})),
        fmt::arg("timeout", number_at(route, {"timeout_s"}) + 60), fmt::arg("domain", string_at(head_, {"domain"})),
        fmt::arg("wrong", haproxy::error_reply(421, "esaas_address_exception", "This port belongs to another name.")),
        fmt::arg("names", joined_texts(array_at(route, {"names"}))), fmt::arg("header", haproxy::kTokenHeader),
        fmt::arg("token", token), fmt::arg("path", haproxy::kGatewayPath), fmt::arg("ready", haproxy::kReadyPath));
    const json::array& proxies = array_at(route, {"proxies"});
    for (std::size_t at = 0; at < proxies.size(); ++at) {
      if (!is_usable(proxies[at])) continue;
      std::string server = endpoint_of(proxies[at]);
      if (const std::string pem = text_at(proxies[at], {"authorities"}); !pem.empty())
        server += " ssl verify required ca-file " + part(pem);
      text_ += fmt::format("    server spare{} {} backup\n", at, server);
      if (is_true(proxies[at], {"is_spare"})) continue;
      text_ += fmt::format(
          "    server proxy{} {} check inter {} fastinter 500 downinter 1s fall 2 rise 1 observe layer4 error-limit 1 "
          "on-error mark-down\n",
          at, server, check_interval_ms());
    }
  }

  void add_transport(const json::object& transport) {
    if (transport.empty()) return;
    const std::int64_t port = number_at(transport, {"port"});
    text_ += fmt::format("listen transport-{} from tcp\n    bind {}\n", port, binds_of(port));
    add_balancers();
    std::string allowed;
    for (const json::value& network : array_at(transport, {"allowed"})) allowed.append(string_at(network)).append("\n");
    if (!allowed.empty()) text_ += "    tcp-request session reject unless { src -f " + part(allowed) + " }\n";
    const json::array& nodes = array_at(transport, {"nodes"});
    for (std::size_t at = 0; at < nodes.size(); ++at) {
      if (is_usable(nodes[at])) text_ += fmt::format("    server node{} {}\n", at, endpoint_of(nodes[at]));
    }
  }

  const json::object& head_;
  const json::array& routes_;
  const GatewayOptions& options_;
  std::string text_;
  std::map<std::string, std::string> files_;
};

}  // namespace

std::map<std::string, std::string> gateway_files(const json::object& head, const json::array& routes,
                                                 const GatewayOptions& options) {
  return GatewayWriter(head, routes, options).write();
}

}  // namespace esaas::api::cli
