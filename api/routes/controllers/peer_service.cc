#include "api/routes/controllers/peer_service.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "api/auth/token.h"
#include "api/http/problem.h"
#include "api/http/target.h"
#include "api/routes/call.h"
#include "api/routes/controllers/forwarding.h"
#include "api/routes/turn.h"
#include "core/base/backoff.h"
#include "reconcilers/loop/owed_answers.h"
#include "reconcilers/runtime/ha/seed.h"
#include "reconcilers/runtime/kafka/deadline.h"

namespace esaas::api {
namespace {

namespace asio = boost::asio;

constexpr std::string_view kSeqHeader = "ESaaS-Log-Seq";
constexpr std::chrono::seconds kCatchUpMax{1};
constexpr std::uint64_t kUnacknowledgedMax = 65'536;
constexpr std::chrono::milliseconds kCatchUpLookMax{16};

http::Response problem_for(const http::Request& request, const Error& error) {
  return http::problem_response(error, std::string_view(request.target).substr(0, request.target.find('?')));
}

bool is_read(const http::Request& request) {
  return request.verb == http::Verb::kGet || request.verb == http::Verb::kHead;
}

/// The client's address in the header of another controller. kPermissionDenied: no holder of the key has made it.
Result<std::string> vouched_address(const ha::PeerLink& link, const http::Request& request) {
  std::string address = request.peer.substr(0, request.peer.find(' '));
  const std::string expected = link.vouch(address, request.target, request.authorization, request.cookie);
  if (auth::is_same_secret(request.peer, expected)) return address;
  return fail(ErrorCode::kPermissionDenied, "the header ESaaS-Peer is not signed with this log's key", ha::kPeerHeader,
              "peer_key");
}

struct Outgoing {
  Outgoing(Turn its_turn, const std::filesystem::path& data_dir) : turn(std::move(its_turn)), packer(data_dir) {}
  Turn turn;  // ends last
  ha::SeedPacker packer;
};

class SeedStream final : public http::BodyStream {
 public:
  SeedStream(std::shared_ptr<http::Exchange> exchange, std::shared_ptr<Outgoing> outgoing, ReadPool& reads)
      : exchange_(std::move(exchange)), outgoing_(std::move(outgoing)), reads_(reads) {}

  asio::awaitable<Result<bool>> next(std::string& piece) override {
    if (exchange_->stopping()) co_return fail(ErrorCode::kUnavailable, "the server is stopping");
    std::function<Result<std::string>()> read = [outgoing = outgoing_] { return outgoing->packer.next_piece(); };
    ESAAS_CO_TRY(piece, co_await reads_.run<std::string>(exchange_, std::move(read), ReadKind::kScan));
    co_return !piece.empty();
  }

 private:
  std::shared_ptr<http::Exchange> exchange_;
  std::shared_ptr<Outgoing> outgoing_;
  ReadPool& reads_;
};

asio::awaitable<Result<http::Response>> offer_seed(std::shared_ptr<http::Exchange> exchange,
                                                   const store::DurableLog& log, std::filesystem::path data_dir,
                                                   ReadPool& reads) {
  Turn turn = take_turn(log, "seed");
  if (turn == nullptr) co_return fail(ErrorCode::kResourceExhausted, "another standby is being seeded");
  auto outgoing = std::make_shared<Outgoing>(std::move(turn), data_dir);
  std::function<Result<bool>()> link = [outgoing, &log] { return outgoing->packer.link(log); };
  ESAAS_CO_CHECK(co_await reads.run<bool>(exchange, std::move(link), ReadKind::kScan));
  http::Response response;
  response.content_type = "application/octet-stream";
  response.stream = std::make_unique<SeedStream>(exchange, std::move(outgoing), reads);
  co_return response;
}

}  // namespace

PeerService::PeerService(Ground ground) : ground_(std::move(ground)), name_(ground_.peers.self().name) {
  for (const Route& route : all_routes()) {
    if (route.standby == Route::Standby::kCopy) continue;
    const Way way = route.standby == Route::Standby::kOwn ? Way::kHere : Way::kLeaderFirst;
    ways_.add(route.verb, route.path, std::to_underlying(way));
  }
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
  ESAAS_CO_TRY(std::string address, vouched_address(ground_.link, exchange->request));
  if (address == ha::kOwnRequest) co_return co_await offer_seed(exchange, ground_.log, ground_.data_dir, ground_.reads);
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
  std::optional<ha::ControllerView> standby;
  if (!ground_.leads) {
    standby = ground_.peers.self();
    // What it tells the other controllers may be a turn older than what it has published.
    standby->seq = std::max(standby->seq, ground_.front.status().durable_seq);
  }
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
    pause = doubled(pause, 1, kCatchUpLookMax);
  }
}

}  // namespace esaas::api
