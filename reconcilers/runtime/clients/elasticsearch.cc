#include "reconcilers/runtime/clients/elasticsearch.h"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/use_awaitable.hpp>

#include <algorithm>
#include <utility>

#include "reconcilers/engines/rest/observation_parser.h"
#include "reconcilers/runtime/clients/cluster_poll.h"

namespace esaas::es {
namespace {

namespace asio = boost::asio;

constexpr std::chrono::minutes kRememberedFor{10};
/// The first path of a read waits up to 4 s for the other nodes.
constexpr Duration kReadHedge = std::chrono::seconds{6};

NodeCalls::Check is_of(std::string cluster) {
  return [cluster = std::move(cluster)](const Endpoint&, std::string_view body) {
    return check_cluster_name(body, cluster);
  };
}

asio::awaitable<Client::Bodies> read_paths(NodeCalls calls, std::vector<std::string> paths) {
  const NodeCalls::Check check = is_of(calls.target().cluster);
  const Race race = co_await calls.race(calls.target().endpoints, paths.front(), kReadHedge, check);
  if (!race.winner) co_return std::unexpected(race.error);
  std::vector<CallPtr> reads(1, race.winner);
  for (std::size_t i = 1; i < paths.size(); ++i) reads.push_back(calls.get(race.winner->node, paths[i]));
  std::vector<std::string> bodies;
  for (const CallPtr& read : reads) {
    co_await calls.wait(read);
    bodies.emplace_back(body_of(*read->result).value_or(""));
  }
  co_return bodies;
}

/// It was not sent, or the node is overloaded or has no master. A GET may also be repeated after a broken connection.
bool may_go_elsewhere(const SettingRequest& request, const Result<RequestAnswer>& answer) {
  if (answer) return answer->status == 429 || answer->status == 503;
  return answer.error().rule == kNotSent || (request.method == "GET" && answer.error().code == ErrorCode::kUnavailable);
}

/// A series of requests needs only one check of the node.
bool has_just_answered(const IdentifiedNode& known, const std::vector<Endpoint>& nodes) {
  constexpr std::chrono::seconds kJustNow{2};
  const auto connection = known.connection.lock();
  return connection && SteadyClock::now() < known.answered_at + kJustNow &&
         std::ranges::count(nodes, known.node) != 0 && connection->reusable();
}

asio::awaitable<Result<RequestAnswer>> send_once(NodeCalls calls, std::shared_ptr<ClusterMemory> memory,
                                                 SettingRequest request) {
  const NodeCalls::Check check = is_of(calls.target().cluster);
  std::vector<Endpoint> nodes = memory->order_of(calls.target());
  const std::string not_sent(kNotSent);
  Result<RequestAnswer> outcome = fail(ErrorCode::kUnavailable, "The cluster has no node to ask.", "", not_sent);
  for (const auto end = SteadyClock::now() + kMasterTimeout; !nodes.empty() && SteadyClock::now() < end;) {
    IdentifiedNode known = std::exchange(memory->identified, IdentifiedNode());
    if (calls.target().cluster.empty()) {
      known.node = nodes.front();
    } else if (!has_just_answered(known, nodes)) {
      // This also keeps the request from a node that hangs, where its outcome would stay unknown.
      const Race race = co_await calls.race(nodes, kRootPath, memory->hedge(), check);
      if (!race.winner && outcome) break;
      const bool is_late = race.error.code == ErrorCode::kDeadlineExceeded;
      const ErrorCode code = is_late ? ErrorCode::kDeadlineExceeded : ErrorCode::kUnavailable;
      if (!race.winner) co_return fail(code, race.error.detail, "", not_sent);
      known.node = race.winner->node;
      known.connection = race.winner->answered_on;
    }
    const CallPtr call = calls.start(known.node, request);
    co_await calls.wait(call);
    known.answered_at = SteadyClock::now();
    if (call->answered_on.lock() == known.connection.lock()) memory->identified = known;
    if (!may_go_elsewhere(request, *call->result)) co_return std::move(*call->result);
    if (call->result->has_value() || !outcome) outcome = std::move(*call->result);
    std::erase(nodes, known.node);
  }
  co_return outcome;
}

template <typename T>
asio::awaitable<void> hand_over(asio::awaitable<T> work, std::function<void(T)> callback) {
  const auto executor = co_await asio::this_coro::executor;
  co_await asio::post(executor, asio::use_awaitable);  // never call back from within the call
  T result = co_await std::move(work);
  callback(std::move(result));
}

}  // namespace

Client::Client(asio::io_context& context, Clock clock)
    : context_(context), clock_(std::move(clock)), pool_(std::make_shared<http_client::ConnectionPool>()) {}

std::shared_ptr<ClusterMemory> Client::memory_of(const std::string& cluster) {
  const auto now = SteadyClock::now();
  if (now >= swept_at_ + kRememberedFor) {
    std::erase_if(memories_, [&](const auto& entry) { return entry.second->used_at < swept_at_; });
    swept_at_ = now;
  }
  auto& memory = memories_[cluster];
  if (!memory) memory = std::make_shared<ClusterMemory>();
  memory->used_at = now;
  return memory;
}

void Client::observe(Target target, reconcile::Questions questions, Duration timeout,
                     std::function<void(reconcile::Observation)> callback, SlowQuestions slow) {
  auto memory = memory_of(target.id.empty() ? target.cluster : target.id);
  auto work = poll_cluster({context_, pool_, std::move(target), timeout}, std::move(memory), std::move(questions), slow,
                           clock_);
  asio::co_spawn(context_, hand_over(std::move(work), std::move(callback)), must_not_throw);
}

void Client::read(Target target, std::vector<std::string> paths, Duration timeout,
                  std::function<void(Bodies)> callback) {
  auto work = read_paths({context_, pool_, std::move(target), timeout}, std::move(paths));
  asio::co_spawn(context_, hand_over(std::move(work), std::move(callback)), must_not_throw);
}

void Client::request(Target target, SettingRequest request, Duration timeout,
                     std::function<void(Result<RequestAnswer>)> callback) {
  auto memory = memory_of(target.id.empty() ? target.cluster : target.id);
  auto work = send_once({context_, pool_, std::move(target), timeout}, std::move(memory), std::move(request));
  asio::co_spawn(context_, hand_over(std::move(work), std::move(callback)), must_not_throw);
}

void Client::put_setting(Target target, SettingRequest request, Duration timeout,
                         std::function<void(Result<void>)> callback) {
  auto tell = [callback = std::move(callback), body = request.body](const Result<RequestAnswer>& answer) {
    callback(answer ? check_put(*answer, body) : std::unexpected(answer.error()));
  };
  this->request(std::move(target), std::move(request), timeout, std::move(tell));
}

}  // namespace esaas::es
