#include "api/routes/controllers/forwarding.h"

#include <boost/asio/steady_timer.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/beast/core/string.hpp>
#include <mutex>
#include <set>
#include <utility>

#include "api/routes/shares.h"
#include "reconcilers/loop/owed_answers.h"
#include "reconcilers/runtime/kafka/deadline.h"

namespace esaas::api {
namespace {

namespace asio = boost::asio;

constexpr std::chrono::seconds kConnectTimeout{1};
constexpr std::chrono::milliseconds kWatchEvery{100};
/// Beyond the leader's longest timeout, so that its word comes first.
constexpr std::chrono::seconds kAnswerMargin{5};

struct Upstream {
  std::string url;
  std::shared_ptr<http_client::Connection> connection;
};

/// While it lives, it closes the connection as soon as waiting has no point: a paused leader would never close it.
class Watch {
 public:
  Watch(const asio::any_io_executor& executor, std::shared_ptr<http_client::Connection> connection,
        std::function<bool()> is_pointless)
      : state_(std::make_shared<State>(asio::steady_timer(executor), std::move(connection), std::move(is_pointless))) {
    look_later(state_);
  }

 private:
  struct State {
    State(asio::steady_timer its_timer, std::shared_ptr<http_client::Connection> watched, std::function<bool()> check)
        : timer(std::move(its_timer)), connection(std::move(watched)), is_pointless(std::move(check)) {}
    asio::steady_timer timer;
    std::shared_ptr<http_client::Connection> connection;
    std::function<bool()> is_pointless;
  };

  static void look_later(const std::shared_ptr<State>& state) {
    state->timer.expires_after(kWatchEvery);
    state->timer.async_wait([weak = std::weak_ptr(state)](const boost::system::error_code& /*cancelled*/) {
      const auto alive = weak.lock();
      if (alive == nullptr) return;
      alive->is_pointless() ? alive->connection->close() : look_later(alive);
    });
  }

  std::shared_ptr<State> state_;
};

bool has_lost(const ha::Peers& peers, const std::string& url) {
  const auto leader = peers.leader();
  return !leader || leader->url != url;
}

class ForwardedBody final : public http::BodyStream {
 public:
  ForwardedBody(std::shared_ptr<http_client::Connection> connection, std::shared_ptr<http::Exchange> exchange,
                Watch watch)
      : connection_(std::move(connection)), exchange_(std::move(exchange)), watch_(std::move(watch)) {}
  ~ForwardedBody() override { connection_->close(); }

  asio::awaitable<Result<bool>> next(std::string& piece) override {
    connection_->set_deadline(kafka::within(exchange_->limits.answer_timeout + exchange_->limits.heartbeat_interval));
    auto read = co_await connection_->next_piece();
    if (!read) co_return fail(ErrorCode::kUnavailable, read.error().why);
    piece = std::move(*read);
    co_return !piece.empty();
  }

 private:
  std::shared_ptr<http_client::Connection> connection_;
  std::shared_ptr<http::Exchange> exchange_;
  Watch watch_;
};

/// A Response's names are of static storage. Those of a leader are few, and a newer one may have others.
std::string_view kept_for_ever(const std::string& text) {
  static std::mutex mutex;
  static std::set<std::string> texts;
  const std::lock_guard lock(mutex);
  return *texts.insert(text).first;
}

http_client::Request request_for(const http::Exchange& exchange, const ha::PeerLink& link) {
  const http::Request& from = exchange.request;
  http_client::Request to{from.verb == http::Verb::kHead ? "GET" : from.method, from.target, {}, from.body};
  for (const auto& [name, value] :
       std::initializer_list<std::pair<const char*, const std::string*>>{{"Authorization", &from.authorization},
                                                                         {"Content-Type", &from.content_type},
                                                                         {"If-Match", &from.if_match},
                                                                         {"If-None-Match", &from.if_none_match},
                                                                         {"Last-Event-ID", &from.last_event_id},
                                                                         {"X-Reason", &from.reason},
                                                                         {"X-Emergency", &from.emergency},
                                                                         {"ESaaS-Messages", &from.messages},
                                                                         {"Accept-Encoding", &from.accept_encoding},
                                                                         {"Cookie", &from.cookie},
                                                                         {"X-CSRF-Token", &from.csrf_token},
                                                                         {"Sec-Fetch-Site", &from.fetch_site}}) {
    if (!value->empty()) to.headers.emplace_back(name, *value);
  }
  if (from.has_idempotency_key) to.headers.emplace_back("Idempotency-Key", from.idempotency_key);
  to.headers.emplace_back(ha::kPeerHeader,
                          link.vouch(exchange.peer_address, from.target, from.authorization, from.cookie));
  return to;
}

http::Response response_of(const http_client::Head& head) {
  http::Response response;
  response.status = static_cast<unsigned>(head.status);
  response.content_type = {};
  for (const auto& [name, value] : head.headers) {
    const auto is = [&header = name](const char* wanted) { return boost::beast::iequals(header, wanted); };
    if (is("Content-Type")) {
      response.content_type = kept_for_ever(value);
    } else if (is("Cache-Control")) {
      response.cache_control = kept_for_ever(value);
    } else if (!is("Content-Length") && !is("Transfer-Encoding") && !is("Connection") &&
               !is("X-Content-Type-Options")) {
      response.headers.emplace_back(kept_for_ever(name), value);
    }
  }
  return response;
}

}  // namespace

asio::awaitable<Result<http::Response>> forward(std::shared_ptr<http::Exchange> exchange, const ha::Peers& peers,
                                                ha::PeerLink& link) {
  const auto leader = peers.leader();
  if (!leader) {
    Error refusal = loop::no_leader();
    // Not the cause, which names secrets and topics: the caller is not known yet.
    if (peers.self().is_halted)
      refusal.detail =
          "nothing was changed: the controllers have stopped writing to protect the log. `esaas installation show "
          "--controllers` says why";
    co_return std::unexpected(std::move(refusal));
  }
  auto upstream = std::static_pointer_cast<Upstream>(std::exchange(exchange->upstream, nullptr));
  if (upstream == nullptr || upstream->url != leader->url || !upstream->connection->reusable()) {
    auto opened = co_await link.connect(leader->url, kafka::within(kConnectTimeout));
    if (!opened) {
      co_return fail(
          ErrorCode::kUnavailable,
          "the leader " + leader->name + " cannot be reached, and nothing was changed: " + opened.error().why, "",
          loop::no_leader().rule);
    }
    upstream = std::make_shared<Upstream>(Upstream{leader->url, std::move(*opened)});
  }
  const auto executor = co_await asio::this_coro::executor;
  const auto connection = upstream->connection;
  const Watch watch(executor, connection, [&peers, url = leader->url] { return has_lost(peers, url); });
  connection->set_deadline(kafka::within(engine_timeout(exchange->limits) + kAnswerMargin));
  const auto head = co_await connection->ask(request_for(*exchange, link), std::nullopt);
  if (!head) co_return std::unexpected(loop::outcome_unknown());
  http::Response response = response_of(*head);
  if (!head->header("Transfer-Encoding").empty()) {
    Watch until_end(executor, connection, [&peers, url = leader->url, exchange] {
      return exchange->stopping() || exchange->client_gone() || has_lost(peers, url);
    });
    response.stream = std::make_unique<ForwardedBody>(connection, exchange, std::move(until_end));
    co_return response;
  }
  for (;;) {
    const auto piece = co_await connection->next_piece();
    if (!piece) co_return std::unexpected(loop::outcome_unknown());
    if (piece->empty()) break;
    response.body += *piece;
  }
  connection->set_deadline(kafka::within(exchange->limits.idle_timeout / 2));  // before the leader closes it
  exchange->upstream = std::move(upstream);
  co_return response;
}

}  // namespace esaas::api
