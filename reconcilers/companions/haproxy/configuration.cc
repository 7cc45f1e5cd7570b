// haproxy.cfg of a proxy.

#include <fmt/format.h>

#include <algorithm>

#include "core/base/network.h"
#include "core/model/address.h"
#include "reconcilers/companions/haproxy/errors.h"
#include "reconcilers/companions/haproxy/launch.h"
#include "reconcilers/companions/haproxy/script.h"
#include "reconcilers/engines/launch/secured.h"

namespace esaas::haproxy {
namespace {

constexpr std::uint32_t kThreadsMax = 8;

/// One thread for each core that the proxy is given: by itself it would take all of the machine's.
std::uint32_t threads_of(const model::Resources& resources) {
  return std::clamp((resources.cpus_milli() + 999) / 1000, 1U, kThreadsMax);
}

std::string own_address(const model::Place& place) {
  return host_and_port(model::address_of(place), place.http_port());
}

/// An HAProxy that was built without Lua still serves.
std::string with_lua(std::string_view lines) { return fmt::format(".if feature(LUA)\n{}.endif\n", lines); }

std::string global_part(const LaunchInput& input) {
  return fmt::format(
      "# The proxy {} of cluster {}. What changes while it runs, it is told over its control port.\n"
      "global\n"
      "    log stdout format raw local0 notice\n"
      "    stats socket unix@./control.sock mode 600 level admin\n"
      "    nbthread {}\n"
      "    fd-hard-limit 20000\n"
      "    ssl-default-bind-options ssl-min-ver TLSv1.2\n"
      "{}{}",
      input.node, input.cluster, threads_of(input.resources), kHeadLimits,
      with_lua(fmt::format("    lua-load {}\n", kScriptFile)));
}

std::string defaults_part() {
  // A node never closes an idle connection while it serves, so reusing one is safe for writes too. A node that vanished
  // with its machine is noticed by TCP (`tcp-ut` of the servers). The time to connect includes the TLS handshake, which
  // a paused node delays; all attempts together outlast a long garbage collection.
  return "defaults\n"
         "    mode http\n"
         "    log global\n"
         "    http-reuse always\n"
         "    option idle-close-on-response\n"
         "    option dontlognull\n"
         "    option redispatch 1\n"
         "    option clitcpka\n"
         "    option srvtcpka\n"
         "    srvtcpka-idle 10s\n"
         "    srvtcpka-intvl 3s\n"
         "    srvtcpka-cnt 3\n"
         "    retries 8\n"
         "    timeout connect 5s\n"
         "    timeout queue 10s\n"
         "    timeout http-request 30s\n"
         "    timeout http-keep-alive 60s\n"
         "    timeout client 10m\n"
         "    timeout server 10m\n" +
         error_pages("proxy", "node");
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
    const std::string reason = fmt::format("This user has exceeded its limit of {}.", what);
    return fmt::format("    http-request return {} hdr retry-after 1 if {}\n",
                       error_reply(429, "esaas_limit_exception", reason), condition);
  };
  return text + "    http-request track-sc0 var(txn.client) unless to_kibana\n" +
         refuse("concurrent requests",
                "!{ var(txn.concurrency) -m str 0 } { sc0_trackers,sub(txn.concurrency) gt 0 }") +
         refuse("requests a second", "!{ var(txn.rate) -m str 0 } { sc0_gpc0_rate,sub(txn.rate) ge 0 }") +
         "    http-request sc-inc-gpc0(0)\n";
}

/// See reconcilers/nodes/proxies/bulks.h.
std::string bulks_part() {
  return fmt::format(
      "    acl is_bulk path_reg /_bulk/?$\n"
      "    http-request return {} hdr retry-after 1 if is_bulk {{ str({}),map_str({}) -m found }}\n"
      "    http-request track-sc2 str({}) table {} if is_bulk\n",
      error_reply(503, "esaas_switch_exception", "The cluster is being switched. Nothing was written; try again."),
      kBulksDoor, kDoorsFile, kBulksCaller, kCallersTable);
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
  if (secure) {
    return fmt::format("    option httpchk GET {}\n    http-check expect rstatus ^[1-4]\n    timeout check 10s\n",
                       es::kSecurityHealthPath);
  }
  // A proxy that the controller cannot reach keeps its servers, and another cluster may get their ports. A check
  // cannot test a variable, so its pattern is "cluster_name" only if the answer names another cluster. A node that is
  // only slow does not fail it.
  return fmt::format(
      "    option httpchk GET /\n"
      "    http-check set-var(check.cluster) str({}),map_str({})\n"
      "    http-check expect ! string-lf "
      "cluster%[res.body,json_query($.cluster_name),strcmp(check.cluster),bool,iif(_,-)]name\n"
      "    timeout check 10m\n",
      kClusterDoor, kDoorsFile);
}

/// A gateway proves itself with the token of an address, and then names its client.
std::string gateways_part() {
  return fmt::format(
      "    http-request set-var-fmt(txn.caller) %[src]\n"
      "    http-request set-var(txn.default_port) ssl_fc,iif(443,80)\n"
      "    http-request set-var(txn.token) req.fhdr({token})\n"
      "    http-request set-var(txn.via_gateway) bool(1) if {{ path_beg {path}/ }}\n"
      "    acl via_gateway var(txn.via_gateway) -m found\n"
      "    http-request deny deny_status 503 if via_gateway !{{ str({door}),concat(,txn.token),map_str({doors}) -m "
      "found }}\n"
      "    http-request replace-path ^{path}(.*)$ \\1 if via_gateway\n"
      "    http-request set-src req.hdr_ip({client}) if via_gateway\n"
      "    http-request set-var(txn.default_port) req.hdr({port}) if via_gateway\n"
      "    http-request track-sc1 str({gateways}) table {callers} if via_gateway\n"
      "    http-request del-header x-esaas- -m beg\n",
      fmt::arg("door", kGatewayDoors), fmt::arg("doors", kDoorsFile), fmt::arg("path", kGatewayPath),
      fmt::arg("token", kTokenHeader), fmt::arg("client", kClientHeader), fmt::arg("port", kPortHeader),
      fmt::arg("gateways", kGatewayCaller), fmt::arg("callers", kCallersTable));
}

/// A stopping proxy has closed the socket of discovery_part.
std::string discovery_rules(const model::Place& place) {
  return with_lua(fmt::format(
      "    acl is_about_nodes path_reg ^/+_nodes(/[^/]+){{0,2}}/?$\n"
      "    acl has_no_addresses path_dir stats usage hot_threads hotthreads shutdown\n"
      "    http-request set-var(txn.publish) str({}) if {{ method GET }} is_about_nodes !has_no_addresses\n"
      "    acl discovers var(txn.publish) -m found\n"
      "    http-request return {} if discovers via_gateway {{ stopping }}\n"
      "    use_backend discovery if discovers\n",
      own_address(place), error_reply(kTryAnotherProxy, "esaas_unavailable_exception", "The proxy is stopping.")));
}

/// In answers about nodes, the script puts the address that the client came by in place of theirs; if that is this
/// proxy's own, those of all proxies. It sends the request again, through the frontend `nodes`.
std::string discovery_part(const model::Place& place) {
  return with_lua(fmt::format(R"(backend discovery
    http-request set-var(txn.publish) req.fhdr(host) if {{ req.fhdr(host) -m reg '^[][:._a-zA-Z0-9-]+$' }}
    http-request set-var(txn.publish) var(txn.publish),concat(:,txn.default_port) unless {{ var(txn.publish) -m reg :[0-9]+$ }}
    http-request set-var(txn.publish) str({peers}),map_str({doors}) if {{ var(txn.publish) -m str {own} }}
    http-request use-service lua.discover
frontend nodes
    bind unix@./nodes.sock mode 600
    default_backend {elasticsearch}
)",
                              fmt::arg("own", own_address(place)), fmt::arg("peers", kPeersDoor),
                              fmt::arg("doors", kDoorsFile), fmt::arg("elasticsearch", kElasticsearch)));
}

std::string clients_part(const LaunchInput& input) {
  // Fail closed: a list that nobody filled lets nobody in. The script closes the port a moment after it was bound.
  // Clients of a Service on Kubernetes are no callers: they do not depend on this proxy's own address.
  return fmt::format(
      "backend {callers}\n"
      "    stick-table type string len 48 size 200 expire {remembered}s store conn_cur\n"
      "frontend clients\n"
      "    bind {host}:{port}{tls}\n"
      "    tcp-request connection reject unless {{ str(networks),map_str({doors}) -m found }}\n"
      "{gateways}"
      "    http-request return status 200 if {{ path {ready} }}\n"
      "    http-request deny deny_status 403 unless {{ str(networks),map_str({doors},listed) -m str all }} || "
      "{{ src -f {networks} }}\n"
      "{passwords}"
      "    http-request track-sc1 var(txn.caller) table {callers} unless {{ req.hdr(host),word(1,:) -m dom svc }}\n"
      "    acl to_kibana path_reg ^{path}(/|$)\n"
      "{limits}"
      "{discovery}"
      "    use_backend {kibana} if to_kibana\n"
      "    default_backend {elasticsearch}\n",
      fmt::arg("limits", limits_part() + bulks_part()), fmt::arg("discovery", discovery_rules(input.place)),
      fmt::arg("callers", kCallersTable), fmt::arg("remembered", kCallersRemembered.count()),
      fmt::arg("host", model::bound_address_of(input.place)), fmt::arg("port", input.place.http_port()),
      fmt::arg("doors", kDoorsFile), fmt::arg("networks", kNetworksFile), fmt::arg("gateways", gateways_part()),
      fmt::arg("ready", kReadyPath), fmt::arg("passwords", std::string(identity_part()) + passwords_part(input)),
      fmt::arg("tls", input.secure ? fmt::format(" ssl crt {}", kCertificateFile) : ""), fmt::arg("kibana", kKibana),
      fmt::arg("path", kKibanaPath), fmt::arg("elasticsearch", kElasticsearch));
}

std::string server_slots(bool secure) {
  const std::string tls =
      fmt::format(" ssl ssl-min-ver TLSv1.3 crt ./unsent.pem verify required ca-file {}", kAuthorityFile);
  std::string text = fmt::format(
      "    default-server tcp-ut 30s{}\n"
      "    server-template es {} 127.0.0.1:1 disabled check inter {} fastinter 500ms downinter 1s fall 3 rise 1\n",
      secure ? tls : "", kElasticsearchSlots, secure ? "2s" : "1s");
  // A check's handshake has only `inter`. So that slowness never takes the last node out, each has a spare slot without
  // checks, which is used while no node passes them. TLS proves whose node it is.
  if (secure) {
    text += fmt::format("    option allbackups\n    server-template {} {} 127.0.0.1:1 disabled backup\n", kSpareSlot,
                        kElasticsearchSlots);
  }
  return text;
}

std::string servers_part(const LaunchInput& input) {
  // Any answer is a sign of life: while a master is elected Elasticsearch 2.x says 503 and still waits for it on behalf
  // of the requests that it gets. That a node is a member is what the controller sees to. HAProxy tries another
  // server only with a request that it has whole, so a body that comes behind its head is waited for.
  return fmt::format(
      "backend {elasticsearch}\n"
      "    balance leastconn\n"
      "{check}"
      "    retry-on conn-failure empty-response\n"
      "    option forwardfor\n"
      "    http-request set-timeout server str({timeout}),map_str({doors},{default_s}),mul(1000)\n"
      "    acl only_reads method GET HEAD OPTIONS\n"
      "    acl posts method POST\n"
      "    acl to_search path_end /_search /_msearch /_count /_mget\n"
      "    http-request disable-l7-retry unless only_reads || posts to_search\n"
      "    http-request wait-for-body time 30s if only_reads || posts to_search\n"
      "{recording}{slots}"
      "backend {kibana}\n"
      "    http-reuse never\n"
      "    option http-server-close\n"
      "    option httpchk GET /api/status\n"
      "    http-check expect status 200\n"
      "    timeout check 5s\n"
      "    http-request replace-path ^{path}/?(.*)$ /\\1\n"
      "    default-server check inter 2s fall 3 rise 1{kibana_tls}\n"
      "    server-template kibana {kibana_slots} 127.0.0.1:1 disabled\n",
      fmt::arg("elasticsearch", kElasticsearch), fmt::arg("kibana", kKibana), fmt::arg("path", kKibanaPath),
      fmt::arg("kibana_slots", kKibanaSlots), fmt::arg("check", check_part(input.secure)),
      fmt::arg("kibana_tls",
               input.secure ? fmt::format(" ssl crt ./unsent.pem verify required ca-file {}", kAuthorityFile) : ""),
      fmt::arg("timeout", kTimeoutDoor), fmt::arg("doors", kDoorsFile), fmt::arg("default_s", kRequestTimeoutS),
      fmt::arg("recording", recording_part() + sampling_part()), fmt::arg("slots", server_slots(input.secure)));
}

std::string control_part(const LaunchInput& input) {
  // HAProxy takes `ssl` on a stats socket and speaks plain text all the same: so TLS ends here, before the socket.
  return fmt::format(
      "listen control\n"
      "    mode tcp\n"
      "    no option idle-close-on-response\n"
      "    timeout client 30s\n"
      "    timeout server 30s\n"
      "    maxconn 20\n"
      "    bind {}:{} ssl crt ./control.pem ca-file ./controller.crt verify required\n"
      "    server socket unix@./control.sock\n",
      model::bound_address_of(input.place), input.place.transport_port());
}

}  // namespace

std::string render_configuration(const LaunchInput& input) {
  return global_part(input) + defaults_part() + clients_part(input) + discovery_part(input.place) +
         servers_part(input) + control_part(input);
}

}  // namespace esaas::haproxy
