#include "reconcilers/companions/haproxy/launch.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/model/address.h"
#include "reconcilers/companions/launch.h"
#include "reconcilers/engines/launch/secured.h"
#include "reconcilers/engines/launch/shell_text.h"

namespace esaas::haproxy {
namespace {

constexpr std::uint32_t kThreadsMax = 8;
constexpr std::uint32_t kKillGraceMs = 5'000;

/// One thread for each core that the proxy is given: by itself it would take all of the machine's.
std::uint32_t threads_of(const model::Resources& resources) {
  return std::clamp((resources.cpus_milli() + 999) / 1000, 1U, kThreadsMax);
}

bool is_host(std::string_view host) {
  constexpr std::string_view kAllowed = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-:";
  return !host.empty() && host.find_first_not_of(kAllowed) == std::string_view::npos;
}

std::string global_part(const LaunchInput& input) {
  return fmt::format(
      "# The proxy {} of cluster {}. What changes while it runs, it is told over its control port.\n"
      "global\n"
      "    log stdout format raw local0 notice\n"
      "    stats socket unix@./control.sock mode 600 level admin\n"
      "    nbthread {}\n"
      "    fd-hard-limit 20000\n"
      "    ssl-default-bind-options ssl-min-ver TLSv1.2\n",
      input.node, input.cluster, threads_of(input.resources));
}

std::string_view defaults_part() {
  // A request has a connection to the node of its own: a node that closes does so between requests, and what failed to
  // connect may be tried elsewhere whatever it is. A node that vanished with its machine is noticed by TCP: a server
  // that is down has its connections left alone, because those that are being tried elsewhere would be cut with them.
  return "defaults\n"
         "    mode http\n"
         "    log global\n"
         "    option http-server-close\n"
         "    option dontlognull\n"
         "    option redispatch 1\n"
         "    option clitcpka\n"
         "    option srvtcpka\n"
         "    srvtcpka-idle 10s\n"
         "    srvtcpka-intvl 3s\n"
         "    srvtcpka-cnt 3\n"
         "    retries 3\n"
         "    timeout connect 1s\n"
         "    timeout check 5s\n"
         "    timeout queue 10s\n"
         "    timeout http-request 30s\n"
         "    timeout http-keep-alive 60s\n"
         "    timeout client 10m\n"
         "    timeout server 10m\n";
}

std::string passwords_part(const LaunchInput& input) {
  // The nodes check them. The list exists all the same, so that every proxy answers the same questions.
  if (input.secure) return fmt::format("    acl unused str(-),map({}) -m found\n", kUsersFile);
  return fmt::format(
      "    http-request auth realm {cluster} unless {{ str(users),map_str({doors},listed) -m str all }} || "
      "{{ req.hdr(authorization),sha2(256),hex,map({users}) -m found }}\n"
      "    http-request del-header authorization\n",
      fmt::arg("cluster", input.cluster), fmt::arg("doors", kDoorsFile), fmt::arg("users", kUsersFile));
}

/// Keeps a sample of 64 small searches that succeeded, which a copy of the cluster has to answer alike.
std::string recording_part() {
  return fmt::format(
      "    acl declares_the_map str(-),map({0}) -m found\n"
      "    acl is_sample path_end /_search /_count\n"
      "    acl is_small req.body_size le 4000\n"
      "    acl is_special urlp(scroll) -m found\n"
      "    acl is_special req.hdr(content-encoding) -m found\n"
      "    http-request set-var-fmt(txn.query) %[pathq,hex]:%[req.body,hex] if only_reads is_sample is_small "
      "!is_special || posts is_sample is_small !is_special\n"
      "    http-response set-map({0}) %[rand(64)] %[var(txn.query)] if {{ status 200 }} {{ var(txn.query) -m found "
      "}}\n",
      kQueriesFile);
}

/// Requests are counted by their credentials and not by the name in them, which a secured cluster's nodes check only
/// later: nobody can use up another user's limit.
std::string_view identity_part() {
  return "    http-request set-var(txn.user) http_auth_user,bytes(0,64)\n"
         "    http-request set-var-fmt(txn.user) %[src] unless { var(txn.user) -m len gt 0 }\n"
         "    http-request set-var-fmt(txn.client) %[src]\n"
         "    http-request set-var(txn.client) req.hdr(authorization),sha2(256),bytes(0,16),hex\n";
}

/// Only admitted requests count, so a client that keeps asking still gets its share.
std::string limits_part() {
  std::string text = "    stick-table type string len 48 size 100k expire 1m store gpc0,gpc0_rate(1s)\n";
  for (const auto& [variable, door] : {std::pair("rate", kRateDoor), std::pair("concurrency", kConcurrencyDoor)}) {
    text += fmt::format(
        "    http-request set-var(txn.{0}) str({1}),map_str({2},0)\n"
        "    http-request set-var(txn.{0}) str({1}),concat(,txn.user),map_str({2})\n",
        variable, door, kDoorsFile);
  }
  const auto refuse = [](std::string_view what, std::string_view condition) {
    return fmt::format(
        R"(    http-request return status 429 hdr retry-after 1 content-type application/json string )"
        R"('{{"error":{{"type":"esaas_limit_exception","reason":"This user has exceeded its limit of {}."}},"status":429}}' )"
        "if {}\n",
        what, condition);
  };
  return text + "    http-request track-sc0 var(txn.client)\n" +
         refuse("concurrent requests",
                "!{ var(txn.concurrency) -m str 0 } { sc0_trackers,sub(txn.concurrency) gt 0 }") +
         refuse("requests a second", "!{ var(txn.rate) -m str 0 } { sc0_gpc0_rate,sub(txn.rate) ge 0 }") +
         "    http-request sc-inc-gpc0(0)\n";
}

/// Each search takes the place of another by chance, so the maps hold a sample of the recent ones (runtime.h).
std::string sampling_part() {
  return fmt::format(
      "    acl declares_the_samples str(-),map({recent}),map({slow}) -m found\n"
      "    acl is_search path_end /_search /_count /_msearch /_search/template\n"
      "    http-request set-var-fmt(txn.search) %[date]:%[var(txn.user),hex]:%[pathq,bytes(0,300),hex]:"
      "%[req.body,bytes(0,2000),hex] if is_search\n"
      "    http-request set-var(txn.began) date(0,ms) if is_search\n"
      "    acl was_searched var(txn.began) -m found\n"
      "    http-response set-var(txn.took) date(0,ms),sub(txn.began) if was_searched\n"
      "    http-response set-map({recent}) %[rand(256)] %[var(txn.took)]:%[var(txn.search)] if was_searched "
      "!{{ status 401 }}\n"
      "    http-response set-map({slow}) %[rand(128)] %[var(txn.took)]:%[var(txn.search)] if was_searched "
      "!{{ status 401 }} {{ var(txn.took) -m int ge {slow_ms} }}\n",
      fmt::arg("recent", kRecentFile), fmt::arg("slow", kSlowFile), fmt::arg("slow_ms", kSlowMs));
}

std::string check_part(bool secure) {
  // OpenSearch is a member before it can check passwords, and says 503 here until then. Elasticsearch says 401.
  if (secure)
    return fmt::format("    option httpchk GET {}\n    http-check expect rstatus ^[1-4]\n", es::kSecurityHealthPath);
  // A proxy that the controller cannot reach keeps its servers, and another cluster may get their ports. A check
  // cannot test a variable, so its pattern is "cluster_name" only if the answer names another cluster.
  return fmt::format(
      "    option httpchk GET /\n"
      "    http-check set-var(check.cluster) str({}),map_str({})\n"
      "    http-check expect ! string-lf "
      "cluster%[res.body,json_query($.cluster_name),strcmp(check.cluster),bool,iif(_,-)]name\n",
      kClusterDoor, kDoorsFile);
}

std::string clients_part(const LaunchInput& input) {
  // Fail closed: a list that nobody filled lets nobody in. Until the proxy has been told, clients are to try again.
  return fmt::format(
      "frontend clients\n"
      "    bind {host}:{port}{tls}\n"
      "    http-request deny deny_status 503 unless {{ str(networks),map_str({doors}) -m found }}\n"
      "    http-request deny deny_status 403 unless {{ str(networks),map_str({doors},listed) -m str all }} || "
      "{{ src -f {networks} }}\n"
      "{passwords}"
      "    use_backend {kibana} if {{ path_beg {path}/ }} || {{ path {path} }}\n"
      "    default_backend {elasticsearch}\n",
      fmt::arg("host", model::bound_address_of(input.place)), fmt::arg("port", input.place.http_port()),
      fmt::arg("doors", kDoorsFile), fmt::arg("networks", kNetworksFile),
      fmt::arg("passwords", std::string(identity_part()) + passwords_part(input)),
      fmt::arg("tls", input.secure ? fmt::format(" ssl crt {}", kCertificateFile) : ""), fmt::arg("kibana", kKibana),
      fmt::arg("path", kKibanaPath), fmt::arg("elasticsearch", kElasticsearch));
}

std::string servers_part(bool secure) {
  // Any answer is a sign of life: while a master is elected Elasticsearch 2.x says 503 and still waits for it on behalf
  // of the requests that it gets. That a node is a member is what the controller sees to. HAProxy tries another
  // server only with a request that it has whole, so a body that comes behind its head is waited for.
  return fmt::format(
      "backend {elasticsearch}\n"
      "    balance leastconn\n"
      "{check}"
      "    retry-on conn-failure empty-response\n"
      "{limits}"
      "    acl only_reads method GET HEAD OPTIONS\n"
      "    acl posts method POST\n"
      "    acl to_search path_end /_search /_msearch /_count /_mget\n"
      "    http-request disable-l7-retry unless only_reads || posts to_search\n"
      "    http-request wait-for-body time 30s if only_reads || posts to_search\n"
      "{recording}"
      "    default-server check inter 1s fastinter 500ms downinter 1s fall 3 rise 1{tls}\n"
      "    server-template es {es_slots} 127.0.0.1:1 disabled\n"
      "backend {kibana}\n"
      "    option httpchk GET /api/status\n"
      "    http-check expect status 200\n"
      "    http-request replace-path ^{path}/?(.*)$ /\\1\n"
      "    default-server check inter 2s fall 3 rise 1{kibana_tls}\n"
      "    server-template kibana {kibana_slots} 127.0.0.1:1 disabled\n",
      fmt::arg("elasticsearch", kElasticsearch), fmt::arg("es_slots", kElasticsearchSlots), fmt::arg("kibana", kKibana),
      fmt::arg("path", kKibanaPath), fmt::arg("kibana_slots", kKibanaSlots), fmt::arg("check", check_part(secure)),
      fmt::arg("kibana_tls",
               secure ? fmt::format(" ssl crt ./unsent.pem verify required ca-file {}", kAuthorityFile) : ""),
      fmt::arg("limits", limits_part()), fmt::arg("recording", recording_part() + sampling_part()),
      fmt::arg("tls", secure ? fmt::format(" ssl ssl-min-ver TLSv1.3 crt ./unsent.pem verify required ca-file {}",
                                           kAuthorityFile)
                             : ""));
}

std::string control_part(const LaunchInput& input) {
  // HAProxy takes `ssl` on a stats socket and speaks plain text all the same: so TLS ends here, before the socket.
  return fmt::format(
      "listen control\n"
      "    mode tcp\n"
      "    timeout client 30s\n"
      "    timeout server 30s\n"
      "    maxconn 20\n"
      "    bind {}:{} ssl crt ./control.pem ca-file ./controller.crt verify required\n"
      "    server socket unix@./control.sock\n",
      model::bound_address_of(input.place), input.place.transport_port());
}

}  // namespace

std::string render_configuration(const LaunchInput& input) {
  return global_part(input) + std::string(defaults_part()) + clients_part(input) + servers_part(input.secure) +
         control_part(input);
}

Result<model::LaunchSpec> render_launch(const LaunchInput& input, const Program& program) {
  if (program.controller_certificate.empty()) {
    return fail(ErrorCode::kUnavailable, "The controller has no certificate, so it cannot control proxies.");
  }
  if (!is_host(model::address_of(input.place))) {
    return fail(ErrorCode::kInvalidArgument,
                "\"" + model::address_of(input.place) + "\" is not a valid host name or address.");
  }
  model::CompanionKind kind{.source = {.image = program.image}, .kill_grace_ms = kKillGraceMs};
  kind.files = {{"haproxy.cfg", render_configuration(input)}, {"controller.crt", program.controller_certificate}};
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
    // Nobody trusts these two: the controller replaces them before it names a server.
    command += fmt::format("cp control.pem {}\ncp control.crt {}\n", kCertificateFile, kAuthorityFile);
    // HAProxy 2.6 gives a new authority only to servers that have a client certificate, and OpenSearch refuses one that
    // it does not know. TLS 1.3 cannot sign with this curve, so this one is never sent.
    command +=
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:secp256k1 -nodes -subj /CN=unsent -keyout unsent.pem "
        "-out unsent.pem\n";
  }
  command += "exec " + es::shell_word(program.program) + " -db -f haproxy.cfg\n";
  return companion::render_launch(kind, {});
}

}  // namespace esaas::haproxy
