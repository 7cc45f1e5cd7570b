#include "reconcilers/runtime/clients/elasticsearch.h"

#include <fmt/format.h>

#include <boost/asio/awaitable.hpp>
#include <boost/asio/co_spawn.hpp>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <exception>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/assert.h"
#include "core/base/text.h"
#include "reconcilers/engines/launch/secured.h"
#include "reconcilers/engines/rest/index_uses.h"
#include "reconcilers/engines/rest/observation_parser.h"
#include "reconcilers/engines/rest/questions_parser.h"
#include "reconcilers/runtime/http/connection.h"

namespace esaas::es {
namespace {

namespace asio = boost::asio;
using reconcile::Observation;
using Deadline = std::chrono::steady_clock::time_point;

/// One connection to one node and the requests on it, one after another, all within one deadline. Errors:
/// kUnavailable, kDeadlineExceeded.
class Node {
 public:
  Node(asio::io_context& context, const Target& target, const Endpoint& endpoint, Deadline deadline)
      : peer_{endpoint.host, static_cast<std::uint16_t>(endpoint.port)},
        authorization_(target.authorization),
        prefix_(target.prefix),
        body_bytes_max_(target.body_bytes_max),
        connection_(context, target.tls.get()) {
    connection_.set_deadline(deadline);
  }

  asio::awaitable<Result<void>> connect() {
    const auto opened = co_await connection_.open(peer_);
    if (!opened) co_return failed(opened.error());
    co_return Result<void>{};
  }

  /// Any status is an answer.
  asio::awaitable<Result<http_client::Answer>> request(std::string method, std::string_view target, std::string body) {
    http_client::Request request{std::move(method), prefix_ + std::string(target), {}, std::move(body)};
    if (!request.body.empty()) request.headers.emplace_back("Content-Type", "application/json");
    if (!authorization_.empty()) request.headers.emplace_back("Authorization", authorization_);
    auto answer = co_await connection_.exchange(std::move(request), body_bytes_max_);
    if (!answer) co_return failed(answer.error());
    co_return std::move(*answer);
  }

 private:
  static std::string_view doing(http_client::Step step) {
    switch (step) {
      case http_client::Step::kResolve: return "resolve";
      case http_client::Step::kConnect:
      case http_client::Step::kHandshake: return "connect to";
      case http_client::Step::kSend: return "ask";
      case http_client::Step::kHead:
      case http_client::Step::kBody: break;
    }
    return "read the answer of";
  }

  [[nodiscard]] std::unexpected<Error> failed(const http_client::Failure& failure) const {
    return fail(failure.code(), fmt::format("{} {}: {}", doing(failure.step), peer_.to_string(), failure.why));
  }

  http_client::Peer peer_;
  std::string authorization_;
  std::string prefix_;
  std::uint64_t body_bytes_max_;
  http_client::Connection connection_;
};

/// Each node that is still to be tried gets an equal share of what is left, so that one that
/// swallows packets does not use up the time of the others.
Deadline share_of(Deadline deadline, std::size_t nodes_left) {
  const auto now = std::chrono::steady_clock::now();
  return now + std::max(deadline - now, Deadline::duration::zero()) / static_cast<long>(nodes_left);
}

asio::awaitable<Result<std::string>> get(Node& node, std::string_view target) {
  auto answer = co_await node.request("GET", target, "");
  // From 8.x on the root is a module, which small builds lack.
  if (answer && answer->head.status == 405 && target == kRootPath)
    answer = co_await node.request("GET", kLocalMasterPath, "");
  if (!answer) co_return std::unexpected(std::move(answer).error());
  if (answer->head.status != 200) {
    co_return fail(ErrorCode::kUnavailable,
                   fmt::format("status {}: {}", answer->head.status, reason_of_error(answer->body)));
  }
  co_return std::move(answer->body);
}

/// Everything from one node, or an error.
asio::awaitable<Result<Observation>> observe_node(Node& node, const std::string& cluster, Time asked_at) {
  Observation observation;
  observation.observed_at = asked_at;
  auto connected = co_await node.connect();
  if (!connected) co_return std::unexpected(std::move(connected).error());
  auto body = co_await get(node, kHealthPath);
  if (!body) co_return std::unexpected(std::move(body).error());
  auto health = parse_health(*body, cluster);
  if (!health) co_return std::unexpected(std::move(health).error());
  observation.health = std::move(*health);
  body = co_await get(node, kStatePath);
  if (!body) co_return std::unexpected(std::move(body).error());
  auto parsed = parse_cluster_state(*body, cluster, observation);
  if (!parsed) co_return std::unexpected(std::move(parsed).error());
  body = co_await get(node, kSettingsPath);
  if (!body) co_return std::unexpected(std::move(body).error());
  parsed = parse_settings(*body, observation);
  if (!parsed) co_return std::unexpected(std::move(parsed).error());
  co_return observation;
}

asio::awaitable<void> ask_about_nodes(Node& node, const std::string& cluster, Observation& observation) {
  auto body = co_await get(node, kNodesPath);
  if (!body) co_return;
  auto nodes = parse_node_infos(*body, cluster);
  if (!nodes) co_return;
  body = co_await get(node, kDisksPath);
  if (!body || !parse_disks(*body, cluster, *nodes)) co_return;
  observation.node_infos = std::move(*nodes);
  observation.asked.nodes = true;
}

asio::awaitable<void> ask_about_stores(Node& node, const std::string& cluster, Observation& observation) {
  auto body = co_await get(node, kStoresPath);
  if (!body) co_return;
  auto stores = parse_stores(*body, cluster);
  if (!stores) co_return;
  observation.stores = std::move(*stores);
  observation.asked.stores = true;
}

asio::awaitable<void> ask_about_files(Node& node, const std::string& cluster, Observation& observation) {
  auto body = co_await get(node, kShardStoresPath);
  if (!body) co_return;
  auto shards = parse_shards_without_files(*body);
  if (!shards) co_return;
  // The answer does not name the nodes that looked, and the one with the files may have left just before.
  body = co_await get(node, kStatePath);
  Observation after;
  if (!body || !parse_cluster_state(*body, cluster, after) || after.starts != observation.starts) co_return;
  observation.shards_without_files = std::move(*shards);
  observation.asked.files = true;
}

asio::awaitable<void> ask_about_snapshots(Node& node, std::pair<std::string, std::string> asked,
                                          Observation& observation) {
  const auto& [repository, snapshot] = asked;
  auto answer = co_await node.request("GET", snapshots_path(repository, snapshot), "");
  if (!answer) co_return;
  if (answer->head.status == 404 && says_snapshot_is_missing(answer->body)) {
    observation.snapshots.push_back({repository, snapshot, "MISSING", reason_of_error(answer->body)});
  } else {
    auto snapshots = answer->head.status == 200 ? parse_snapshots(answer->body, repository, !snapshot.empty())
                                                : fail(ErrorCode::kUnavailable, "no answer");
    if (!snapshots) co_return;
    for (reconcile::SnapshotInfo& one : *snapshots) observation.snapshots.push_back(std::move(one));
  }
  observation.asked.snapshots.push_back(std::move(asked));
}

asio::awaitable<Result<void>> ask_about_uses(Node& node, const std::string& version, Observation& observation) {
  const std::string stats_path = index_stats_path(version);
  ESAAS_CO_TRY(const std::string stats, co_await get(node, stats_path));
  ESAAS_CO_TRY(IndexUses uses, parse_index_stats(stats));
  ESAAS_CO_TRY(const std::string aliases, co_await get(node, kWriteAliasesPath));
  ESAAS_CO_CHECK(add_write_aliases(aliases, uses));
  if (std::ranges::count(observation.indices, kStateManagementIndex, &reconcile::IndexInfo::name) != 0) {
    const std::string path = managed_indices_path(version);
    ESAAS_CO_TRY(const auto managed, co_await node.request("GET", path, ""));
    // The index outlives the plugin.
    if (!managed.body.contains("no handler found")) ESAAS_CO_CHECK(add_managed_indices(managed.body, uses));
  }
  ESAAS_CO_TRY(const std::string time, co_await get(node, kEngineTimePath));
  ESAAS_CO_TRY(observation.engine_time, parse_engine_time(time));
  observation.uses = std::move(uses);
  observation.asked.uses_in = version;
  co_return Result<void>{};
}

asio::awaitable<void> ask_about_definition(Node& node, const std::string& path, Observation& observation) {
  constexpr std::size_t kDefinitionBytesMax = std::size_t{1} << 20;
  auto answer = co_await node.request("GET", path, "");
  if (!answer || (answer->head.status != 200 && answer->head.status != 404)) co_return;
  if (answer->body.size() > kDefinitionBytesMax) co_return;
  observation.definitions[path] = answer->head.status == 200 ? std::move(answer->body) : std::string();
  observation.asked.definitions.push_back(path);
}

/// What somebody waits for. That it stays unanswered does not make the rest unknown.
asio::awaitable<void> ask_besides(Node& node, const std::string& cluster, const reconcile::Questions& questions,
                                  Observation& observation) {
  if (questions.nodes) co_await ask_about_nodes(node, cluster, observation);
  if (questions.stores) co_await ask_about_stores(node, cluster, observation);
  if (questions.files) co_await ask_about_files(node, cluster, observation);
  for (const auto& asked : questions.snapshots) co_await ask_about_snapshots(node, asked, observation);
  if (!questions.uses_in.empty()) {
    const auto told = co_await ask_about_uses(node, questions.uses_in, observation);
    if (!told) observation.why_no_uses = abridged(to_valid_utf8(told.error().detail), 300);
  }
  for (const std::string& path : questions.definitions) co_await ask_about_definition(node, path, observation);
  if (!questions.explain) co_return;
  auto answer = co_await node.request("GET", kExplainPath, "");
  if (!answer || answer->head.status != 200) co_return;
  if (auto explanation = parse_explanation(answer->body)) observation.allocation_explanation = std::move(*explanation);
  observation.asked.explain = true;
}

/// Silence is no yes: a node opens its HTTP port after it has joined.
asio::awaitable<bool> takes_logins(Node& node) {
  const auto connected = co_await node.connect();
  if (!connected) co_return false;
  const auto answer = co_await node.request("GET", kSecurityHealthPath, "");
  co_return answer.has_value() && answer->head.status < 500;
}

/// Only each node itself knows.
asio::awaitable<void> ask_about_logins(asio::io_context& context, const Target& target,
                                       const std::vector<reconcile::NodeAddress>& nodes, Deadline deadline,
                                       Observation& observation) {
  constexpr std::chrono::seconds kEach{2};  // the rest of the observation ages meanwhile
  for (const reconcile::NodeAddress& asked : nodes) {
    if (std::ranges::count(observation.nodes, asked.name) == 0) continue;
    const Endpoint endpoint{asked.host, asked.port};
    Node node(context, target, endpoint, std::min(deadline, std::chrono::steady_clock::now() + kEach));
    const bool is_ready = co_await takes_logins(node);
    if (!is_ready) observation.without_logins.push_back(asked.name);
  }
  observation.asked.logins = nodes;
}

/// The first node that answers says it for the cluster.
asio::awaitable<bool> has_no_master(asio::io_context& context, const Target& target, Deadline deadline) {
  std::size_t nodes_left = target.endpoints.size();
  for (const Endpoint& endpoint : target.endpoints) {
    Node node(context, target, endpoint, share_of(deadline, nodes_left--));
    const auto connected = co_await node.connect();
    if (!connected) continue;
    const auto body = co_await get(node, kLocalMasterPath);
    const auto known = body ? parse_has_no_master(*body, target.cluster) : std::unexpected(body.error());
    if (known) co_return *known;
  }
  co_return false;
}

/// Makes the node the one at `next`, unless it has had its turn.
void move_forward(Target& target, const std::string& name, std::size_t next) {
  for (std::size_t i = next + 1; i < target.names.size(); ++i) {
    if (target.names[i] != name) continue;
    std::swap(target.names[i], target.names[next]);
    std::swap(target.endpoints[i], target.endpoints[next]);
  }
}

asio::awaitable<void> observe_target(asio::io_context& context, Client::Clock clock, Target target,
                                     reconcile::Questions questions, Duration timeout,
                                     std::function<void(Observation)> callback) {
  const Deadline end = std::chrono::steady_clock::now() + timeout;
  const Deadline deadline = end - timeout / 10;  // then there is time to ask why
  std::string excess;
  for (std::size_t i = 0; i < target.endpoints.size() && excess.empty(); ++i) {
    Node node(context, target, target.endpoints[i], share_of(deadline, target.endpoints.size() - i));
    auto observation = co_await observe_node(node, target.cluster, clock());
    if (!observation) {
      // The other nodes would send the same.
      if (observation.error().code == ErrorCode::kResourceExhausted) excess = observation.error().detail;
      continue;
    }
    // A lagging node may not know that a shard has moved to the node which is about to be stopped.
    if (!target.names.empty() && target.names[i] != observation->master) {
      move_forward(target, observation->master, i + 1);
      continue;
    }
    co_await ask_besides(node, target.cluster, questions, *observation);
    co_await ask_about_logins(context, target, questions.logins, end, *observation);
    callback(std::move(*observation));
    co_return;
  }
  Observation unknown;
  unknown.observed_at = clock();
  unknown.health.set_status(model::HEALTH_STATUS_UNKNOWN);
  unknown.excess = std::move(excess);
  unknown.has_no_master = co_await has_no_master(context, target, end);
  callback(std::move(unknown));
}

asio::awaitable<Client::Bodies> read_node(Node& node, const std::string& cluster,
                                          const std::vector<std::string>& paths) {
  auto connected = co_await node.connect();
  if (!connected) co_return std::unexpected(std::move(connected).error());
  std::vector<std::string> bodies;
  for (const std::string& path : paths) {
    auto body = co_await get(node, path);
    if (bodies.empty()) {
      auto is_ours = body ? check_cluster_name(*body, cluster) : std::unexpected(body.error());
      if (!is_ours) co_return std::unexpected(std::move(is_ours).error());
    }
    bodies.push_back(std::move(body).value_or(""));
  }
  co_return bodies;
}

asio::awaitable<void> read_target(asio::io_context& context, Target target, std::vector<std::string> paths,
                                  Duration timeout, std::function<void(Client::Bodies)> callback) {
  const Deadline deadline = std::chrono::steady_clock::now() + timeout;
  std::size_t nodes_left = target.endpoints.size();
  Client::Bodies bodies = fail(ErrorCode::kUnavailable, "The cluster has no node to ask.");
  for (const Endpoint& endpoint : target.endpoints) {
    Node node(context, target, endpoint, share_of(deadline, nodes_left--));
    bodies = co_await read_node(node, target.cluster, paths);
    if (bodies) break;
  }
  callback(std::move(bodies));
}

/// The node is there and answers, but has no time, or no master.
bool is_no_answer(unsigned status) { return status == 429 || (status >= 502 && status <= 504); }

asio::awaitable<Result<RequestAnswer>> request_node(Node& node, const std::string& cluster, SettingRequest request) {
  auto connected = co_await node.connect();
  if (!connected) co_return std::unexpected(std::move(connected).error());
  if (!cluster.empty()) {
    auto root = co_await get(node, kRootPath);
    if (!root) co_return std::unexpected(std::move(root).error());
    auto is_ours = check_cluster_name(*root, cluster);
    if (!is_ours) co_return fail(ErrorCode::kUnavailable, is_ours.error().detail);
  }
  auto answer = co_await node.request(std::move(request.method), request.path, std::move(request.body));
  if (!answer) co_return std::unexpected(std::move(answer).error());
  co_return RequestAnswer{.status = static_cast<unsigned>(answer->head.status), .body = std::move(answer->body)};
}

asio::awaitable<void> request_target(asio::io_context& context, Target target, SettingRequest request, Duration timeout,
                                     std::function<void(Result<RequestAnswer>)> callback) {
  const Deadline deadline = std::chrono::steady_clock::now() + timeout;
  std::size_t nodes_left = target.endpoints.size();
  Result<RequestAnswer> outcome = fail(ErrorCode::kUnavailable, "The cluster has no node to ask.");
  for (const Endpoint& endpoint : target.endpoints) {
    Node node(context, target, endpoint, share_of(deadline, nodes_left--));
    auto answer = co_await request_node(node, target.cluster, request);
    // What a node answered says more than that the next one is not there.
    if (answer || !outcome) outcome = std::move(answer);
    if (outcome && !is_no_answer(outcome->status)) break;
  }
  callback(std::move(outcome));
}

void must_not_throw(const std::exception_ptr& failure) {
  ESAAS_ASSERT(failure == nullptr, "a call of the Elasticsearch client threw");
}

}  // namespace

Client::Client(asio::io_context& context, Clock clock) : context_(context), clock_(std::move(clock)) {}

void Client::observe(Target target, reconcile::Questions questions, Duration timeout,
                     std::function<void(Observation)> callback) {
  asio::co_spawn(
      context_, observe_target(context_, clock_, std::move(target), std::move(questions), timeout, std::move(callback)),
      must_not_throw);
}

void Client::read(Target target, std::vector<std::string> paths, Duration timeout,
                  std::function<void(Bodies)> callback) {
  asio::co_spawn(context_, read_target(context_, std::move(target), std::move(paths), timeout, std::move(callback)),
                 must_not_throw);
}

void Client::request(Target target, SettingRequest request, Duration timeout,
                     std::function<void(Result<RequestAnswer>)> callback) {
  asio::co_spawn(context_,
                 request_target(context_, std::move(target), std::move(request), timeout, std::move(callback)),
                 must_not_throw);
}

void Client::put_setting(Target target, SettingRequest request, Duration timeout,
                         std::function<void(Result<void>)> callback) {
  auto tell = [callback = std::move(callback), body = request.body](const Result<RequestAnswer>& answer) {
    callback(answer ? check_put(*answer, body) : std::unexpected(answer.error()));
  };
  this->request(std::move(target), std::move(request), timeout, std::move(tell));
}

}  // namespace esaas::es
