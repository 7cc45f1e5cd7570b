#include "api/ha/peer_service.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "api/ha/forwarding.h"
#include "api/ha/seed.h"
#include "api/http/co_try.h"
#include "api/http/problem.h"
#include "api/http/target.h"
#include "reconcilers/effects/kafka/deadline.h"
#include "reconcilers/loop/owed_answers.h"

namespace esaas::api::ha {
namespace {

namespace asio = boost::asio;

constexpr std::string_view kSeqHeader = "ESaaS-Log-Seq";
constexpr std::chrono::seconds kCatchUpMax{1};
constexpr std::uint64_t kUnacknowledgedMax = 65'536;
constexpr std::chrono::milliseconds kCatchUpLookMax{16};

constexpr auto kAboutItself =
    std::to_array<std::string_view>({"/healthz", "/readyz", "/metrics", "/v1/controllers", "/v1/metrics/targets"});
constexpr auto kOfTheLeader = std::to_array<std::string_view>({"/v1/agents",
                                                               "/v1/backups",
                                                               "/v1/exports/usage",
                                                               "/v1/fleet",
                                                               "/v1/installation/findings",
                                                               "/v1/ledger",
                                                               "/v1/nodes",
                                                               "/v1/clusters/{cluster}/nodes",
                                                               "/v1/oidc/start",
                                                               "/v1/signals",
                                                               "/v1/sinks",
                                                               "/v1/sinks/{sink}",
                                                               "/v1/task-secrets/{ticket}",
                                                               "/v1/clusters/{cluster}/advice",
                                                               "/v1/clusters/{cluster}/advice/history",
                                                               "/v1/clusters/{cluster}/autoscaling",
                                                               "/v1/clusters/{cluster}/metrics",
                                                               "/v1/clusters/{cluster}/nodes/{node}/log",
                                                               "/v1/clusters/{cluster}/repositories",
                                                               "/v1/clusters/{cluster}/settings",
                                                               "/v1/clusters/{cluster}/shards",
                                                               "/v1/clusters/{cluster}/signals",
                                                               "/v1/clusters/{cluster}/snapshots"});

http::Response problem_for(const http::Request& request, const Error& error) {
  return http::problem_response(error, std::string_view(request.target).substr(0, request.target.find('?')));
}

bool is_read(const http::Request& request) {
  return request.verb == http::Verb::kGet || request.verb == http::Verb::kHead;
}

}  // namespace

std::span<const std::string_view> reads_of_the_leader() { return kOfTheLeader; }

PeerService::PeerService(Ground ground) : ground_(std::move(ground)), name_(ground_.peers.self().name) {
  for (const auto path : kAboutItself) ways_.add(http::Verb::kGet, path, std::to_underlying(Way::kHere));
  for (const auto path : kOfTheLeader) ways_.add(http::Verb::kGet, path, std::to_underlying(Way::kLeaderFirst));
}

PeerService::Way PeerService::way_of(const http::Request& request) const {
  if (ground_.leads || request.verb == http::Verb::kOther || !request.repeated_header.empty()) return Way::kHere;
  const auto target = http::parse_target(request.target);
  if (!target) return Way::kHere;
  if (!is_read(request)) return Way::kLeader;
  const auto match = ways_.match(request.verb, target->segments);
  if (match.outcome == http::Router::Outcome::kFound) return static_cast<Way>(match.route);
  return ground_.peers.is_current() ? Way::kHereFirst : Way::kLeaderFirst;
}

asio::awaitable<http::Response> PeerService::handle(std::shared_ptr<http::Exchange> exchange) {
  if (exchange->request.peer.empty()) co_return co_await answer_client(exchange);
  auto answered = co_await answer_peer(exchange);
  co_return answered ? std::move(*answered) : problem_for(exchange->request, answered.error());
}

asio::awaitable<http::Response> PeerService::answer_client(std::shared_ptr<http::Exchange> exchange) {
  const Way way = way_of(exchange->request);
  std::optional<http::Response> own;
  if (way == Way::kHere || way == Way::kHereFirst) {
    own = co_await answer_here(exchange);
    if (way == Way::kHere || own->status < 400) co_return std::move(*own);
  }
  auto forwarded = co_await forward(exchange, ground_.peers, ground_.link);
  if (way == Way::kLeader) {
    if (!forwarded) co_return problem_for(exchange->request, forwarded.error());
    if (forwarded->status < 400) co_await catch_up(*exchange, *forwarded);
    co_return std::move(*forwarded);
  }
  if (forwarded && forwarded->status != 503) co_return std::move(*forwarded);
  if (!own) own = co_await answer_here(exchange);
  // If neither can answer, the leader knows why; a standby would only say that it does not lead.
  co_return forwarded && own->status == 503 ? std::move(*forwarded) : std::move(*own);
}

asio::awaitable<Result<http::Response>> PeerService::answer_peer(std::shared_ptr<http::Exchange> exchange) {
  ESAAS_CO_TRY(std::string address, ground_.link.vouched_address(exchange->request));
  if (address == kOwnRequest) co_return co_await offer_seed(exchange, ground_.log, ground_.data_dir, ground_.reads);
  if (!ground_.leads) co_return std::unexpected(loop::no_leader());  // never a second hop, which could be a circle
  std::string standby = std::exchange(exchange->peer_address, std::move(address));
  auto response = co_await answer_here(exchange);
  exchange->peer_address = std::move(standby);
  co_return response;
}

asio::awaitable<http::Response> PeerService::answer_here(std::shared_ptr<http::Exchange> exchange) {
  // A leader that wakes from a pause may have a successor, and would pass off old answers as the newest.
  if (ground_.leads && !ground_.peers.is_current()) co_return problem_for(exchange->request, loop::no_leader());
  // A standby states what it had before the read, a leader what it has after a change.
  std::optional<ControllerView> standby;
  if (!ground_.leads) standby = ground_.peers.self();
  auto response = co_await ground_.api.handle(exchange);
  if (is_early(exchange->request, response)) {
    response = problem_for(exchange->request, {ErrorCode::kUnavailable, "this controller does not have that event yet",
                                               "", "event_not_here_yet"});
  }
  response.headers.emplace_back("ESaaS-Controller", name_);
  response.headers.emplace_back("ESaaS-Role", standby ? "standby" : "leader");
  response.headers.emplace_back(kSeqHeader, std::to_string(standby ? standby->seq : ground_.log.last_seq()));
  if (standby && standby->lag)
    response.headers.emplace_back("ESaaS-Lag-Ms", std::to_string(standby->lag->count() / 1'000));
  co_return response;
}

/// A stream that resumes beyond this controller's end is early, not wrong. That goes for the leader too: a standby may
/// read a batch before the leader has its acknowledgement.
bool PeerService::is_early(const http::Request& request, const http::Response& response) const {
  if (response.status != 400 || !response.body.contains("\"within_the_log\"")) return false;
  std::uint64_t seen = 0;
  std::from_chars(request.last_event_id.data(), request.last_event_id.data() + request.last_event_id.size(), seen);
  return !ground_.leads || (seen > 0 && seen <= ground_.log.last_seq() + kUnacknowledgedMax);
}

asio::awaitable<void> PeerService::catch_up(http::Exchange& exchange, const http::Response& of_leader) const {
  const auto header = std::ranges::find(of_leader.headers, kSeqHeader, [](const auto& one) { return one.first; });
  if (header == of_leader.headers.end()) co_return;
  std::uint64_t seq = 0;
  std::from_chars(header->second.data(), header->second.data() + header->second.size(), seq);
  const kafka::Deadline deadline = kafka::within(kCatchUpMax);
  std::chrono::microseconds pause{250};
  while (ground_.front.status().durable_seq < seq && !exchange.stopping() && !kafka::is_over(deadline)) {
    exchange.begin_wait();
    co_await exchange.wait(pause, http::Exchange::OnStop::kEnd);
    pause = std::min<std::chrono::microseconds>(2 * pause, kCatchUpLookMax);
  }
}

}  // namespace esaas::api::ha
