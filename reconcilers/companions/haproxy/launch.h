#pragma once
// What a cluster's proxy is started with: HAProxy, with a configuration that never changes while it runs. Pure text,
// kept in the launch event.
//
// The configuration has empty places for servers and empty lists of who may come in, and lets nobody in until it is
// told otherwise (runtime.h): so it needs no reload when nodes move, and holds no secret. Its control port speaks TLS,
// and answers only to whoever holds the key of the controller's certificate; its own key is made where it runs and
// never leaves it.

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/model/model.pb.h"

namespace esaas::haproxy {

/// How proxies of this installation are started.
struct Program {
  std::string program = "haproxy";     ///< on the agents: a name on the PATH, or a path
  std::string controller_certificate;  ///< PEM; whoever holds its key may tell the proxies. Empty: none can be started
  std::string image = {};              ///< with the program and openssl; empty: both are on the agents
};

struct LaunchInput {
  std::string cluster = {};
  std::string node = {};
  model::Resources resources = {};
  model::Place place = {};  ///< clients come to its HTTP port, the controller to its transport port
  bool secure = false;      ///< TLS on both sides; the nodes check passwords
};

/// Names that the configuration and the commands to it share.
inline constexpr std::string_view kElasticsearch = "elasticsearch";  ///< a backend
inline constexpr std::string_view kKibana = "kibana";                ///< a backend
inline constexpr std::string_view kUsersFile = "./users.map";        ///< digests of who may come in (runtime.h)
inline constexpr std::string_view kNetworksFile = "./networks.acl";  ///< where from
inline constexpr std::string_view kDoorsFile = "./doors.map";        ///< "users" and "networks": "all" or "listed"
inline constexpr std::string_view kClusterDoor = "cluster";          ///< there too: whose nodes the servers are
inline constexpr std::string_view kQueriesFile = "./queries.map";    ///< recent searches, in memory only
inline constexpr std::string_view kRecentFile = "./recent.map";  ///< a sample of all searches, with who and how long
inline constexpr std::string_view kSlowFile = "./slow.map";      ///< the same of those that took kSlowMs or more
inline constexpr std::uint32_t kSlowMs = 1000;
/// How the doors begin that hold a limit. The user's name follows; without one it is that of all others.
inline constexpr std::string_view kLimitDoors = "limit/";
inline constexpr std::string_view kRateDoor = "limit/rate/";
inline constexpr std::string_view kConcurrencyDoor = "limit/concurrency/";
inline constexpr std::string_view kTimeoutDoor = "limit/timeout";  ///< in seconds
inline constexpr std::uint32_t kRequestTimeoutS = 600;             ///< without that door
inline constexpr std::string_view kPeersDoor = "peers";            ///< the cluster's proxies, as HOST:PORT with commas
inline constexpr std::string_view kGatewayDoors = "gateway/";      ///< followed by a token that gateways may show
inline constexpr std::string_view kBulksDoor = "bulks";            ///< while it is there, bulk requests get 503
/// Who sent requests lately: a client's IP address, or kGatewayCaller. kBulksCaller counts open bulk requests.
inline constexpr std::string_view kCallersTable = "callers";
inline constexpr std::string_view kBulksCaller = "bulks";
inline constexpr std::string_view kGatewayCaller = "gateways";
inline constexpr std::chrono::seconds kCallersRemembered{3600};
inline constexpr std::string_view kSpareSlot = "spare";  ///< how the names of a secure proxy's unchecked slots begin
inline constexpr std::string_view kCertificateFile = "./clients.pem";  ///< what a secure proxy shows to clients
inline constexpr std::string_view kAuthorityFile = "./nodes.crt";      ///< by which it knows the nodes
inline constexpr std::uint32_t kElasticsearchSlots = 100;
inline constexpr std::uint32_t kKibanaSlots = 4;
/// Where Kibana is, behind the cluster's own address. No index can have such a name.
inline constexpr std::string_view kKibanaPath = "/_kibana";
/// Answers 200 to anybody, once the proxy is configured.
inline constexpr std::string_view kReadyPath = "/_esaas/ready";
/// Global settings of proxies and gateways. By default HAProxy refuses heads that the engines accept, and answers with
/// many warnings.
inline constexpr std::string_view kHeadLimits = "    tune.bufsize 32768\n    tune.http.maxhdr 512\n";
/// A gateway puts this before each path. Any other program that has taken over a proxy's port then refuses the request.
inline constexpr std::string_view kGatewayPath = "/_esaas/gateway";
inline constexpr int kTryAnotherProxy = 425;  ///< a status for gateways, which no engine sends
inline constexpr std::string_view kTokenHeader = "x-esaas-token";
inline constexpr std::string_view kClientHeader = "x-esaas-client";      ///< its IP address
inline constexpr std::string_view kPortHeader = "x-esaas-default-port";  ///< of the scheme that the client used

/// The text of haproxy.cfg.
std::string render_configuration(const LaunchInput& input);

/// kUnavailable: there is no certificate of the controller; kInvalidArgument: the place's host can not be written down.
Result<model::LaunchSpec> render_launch(const LaunchInput& input, const Program& program);

}  // namespace esaas::haproxy
