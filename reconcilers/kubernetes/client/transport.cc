#include "reconcilers/kubernetes/client/transport.h"

#include <algorithm>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <charconv>
#include <utility>

#include "reconcilers/kubernetes/client/call_queue.h"
#include "reconcilers/kubernetes/client/kubeconfig.h"
#include "reconcilers/runtime/http/fetch.h"
#include "store/os/worker.h"

namespace esaas::kubernetes {
namespace {

namespace asio = boost::asio;
using Clock = std::chrono::steady_clock;

constexpr std::size_t kConnectionsMax = 8;
constexpr std::size_t kQueuedMax = 8'192;
constexpr std::uint64_t kBodyBytesMax = std::uint64_t{256} << 20U;
constexpr std::chrono::seconds kCallTimeout{30};
/// Longer than any watch lasts (watch/reflector.cc).
constexpr std::chrono::seconds kWatchSilenceMax{150};
constexpr std::chrono::seconds kAccessLasts{60};
/// However often the server refuses them, credentials are not read more often.
constexpr std::chrono::seconds kAccessRests{1};
constexpr int kUnauthorized = 401;
constexpr int kTooManyRequests = 429;

/// Access, ready for use.
struct Way {
  Access access;
  http_client::Tls tls;
};

Result<http_client::Tls> tls_for(const Access& access) {
  if (!access.is_tls) return http_client::Tls();
  auto tls = std::make_shared<asio::ssl::context>(asio::ssl::context::tls_client);
  boost::system::error_code failed;
  if (access.authorities.empty()) {
    ESAAS_TRY(tls, http_client::trusting({}));
  } else {
    tls->add_certificate_authority(asio::buffer(access.authorities), failed);
  }
  if (failed) return fail(ErrorCode::kInvalidArgument, "the certificate authority is not valid PEM");
  tls->set_verify_mode(access.verifies ? asio::ssl::verify_peer : asio::ssl::verify_none);
  if (access.certificate.empty()) return tls;
  tls->use_certificate_chain(asio::buffer(access.certificate), failed);
  if (!failed) tls->use_private_key(asio::buffer(access.key), asio::ssl::context::pem, failed);
  if (failed) return fail(ErrorCode::kInvalidArgument, "the client certificate cannot be used: " + failed.message());
  return tls;
}

/// Open connections stay in use for as long as the TLS context is the same.
Result<Way> read_way(const AccessSource& source, const Result<Way>& before) {
  ESAAS_TRY(Access access, read_access(source));
  const auto of_tls = [](const Access& one) {
    return std::tie(one.server, one.verifies, one.authorities, one.certificate, one.key);
  };
  if (before && before->tls && of_tls(before->access) == of_tls(access)) return Way{std::move(access), before->tls};
  ESAAS_TRY(http_client::Tls tls, tls_for(access));
  return Way{std::move(access), std::move(tls)};
}

http_client::Request request_of(const Access& access, Call call) {
  http_client::Request request{std::move(call.method), access.path_prefix + call.target, {}, std::move(call.body)};
  request.headers.emplace_back("Accept", "application/json, */*");
  if (!request.body.empty())
    request.headers.emplace_back("Content-Type",
                                 request.method == "PATCH" ? "application/merge-patch+json" : "application/json");
  if (!access.token.empty()) request.headers.emplace_back("Authorization", "Bearer " + access.token);
  return request;
}

Reply reply_of(const http_client::Head& head, std::string body) {
  const std::string_view text = head.header("Retry-After");
  int seconds = head.status == kTooManyRequests ? 1 : 0;
  std::from_chars(text.data(), text.data() + text.size(), seconds);
  return {head.status, std::move(body), std::chrono::seconds{std::clamp(seconds, 0, 60)}};
}

Reply unanswered(const Access& access, const http_client::Failure& failure) {
  return {.body = access.server.to_string() + ": " + failure.why};
}

void rethrow(const std::exception_ptr& thrown) {
  if (thrown) std::rethrow_exception(thrown);
}

}  // namespace

class Transport::Impl {
 public:
  Impl(asio::io_context& io, AccessSource source, Host host)
      : io_(io), source_(std::move(source)), host_(std::move(host)) {}

  void send(Call call, Answer answer) {
    if (!queued_.push(std::move(call), answer)) {
      return asio::post(
          io_, [this, answer = std::move(answer)] { tell(answer, {.body = "too many requests are waiting"}); });
    }
    if (workers_ == kConnectionsMax) return;
    ++workers_;
    asio::post(io_, [this] { asio::co_spawn(io_, work(), rethrow); });
  }

  void watch(std::string target, Reader reader, Answer ended) {
    asio::post(io_, [this, target = std::move(target), reader = std::move(reader), ended = std::move(ended)] {
      asio::co_spawn(io_, stream(target, reader), [this, ended](const std::exception_ptr& thrown, const Reply& reply) {
        rethrow(thrown);
        tell(ended, reply);
      });
    });
  }

  [[nodiscard]] HostPort server() const { return way_ ? way_->access.server : HostPort{}; }

 private:
  struct Line {
    http_client::Tls tls;
    std::unique_ptr<http_client::Connection> connection;
  };

  void tell(const Answer& answer, const Reply& reply) {
    if (reply.status == kUnauthorized) way_until_ = std::min(way_until_, way_read_at_ + kAccessRests);
    // A budget refuses an eviction with the same status, which is no sign of overload.
    if (reply.status == kTooManyRequests && !reply.body.contains("disruption budget"))
      paused_until_ = Clock::now() + reply.retry_after;
    if (!host_.may_act()) return;
    answer(reply, host_.now());
    host_.turn_soon();
  }

  void take_way(Result<Way> way) {
    way_ = std::move(way);
    way_read_at_ = Clock::now();
    Clock::duration lasts = way_ ? kAccessLasts : 5 * kAccessRests;
    if (way_ && way_->access.is_from_plugin) {
      const std::optional<Time>& expiry = way_->access.expires_at;
      lasts =
          expiry ? std::max<Clock::duration>((*expiry - host_.now()) * 9 / 10, kAccessRests) : std::chrono::hours{1};
    }
    way_until_ = way_read_at_ + lasts;
    is_reading_way_ = false;
    way_is_read_.cancel();
  }

  asio::awaitable<Result<Way>> current_way() {
    if (Clock::now() >= way_until_ && !std::exchange(is_reading_way_, true)) {
      way_is_read_.expires_at(Clock::time_point::max());
      reader_.post(
          [this, before = way_] { asio::post(io_, [this, way = read_way(source_, before)] { take_way(way); }); });
    }
    boost::system::error_code cancelled;
    while (is_reading_way_) co_await way_is_read_.async_wait(asio::redirect_error(asio::use_awaitable, cancelled));
    co_return way_;
  }

  Line take_line(const Way& way) {
    while (!idle_.empty()) {
      Line line = std::move(idle_.back());
      idle_.pop_back();
      if (line.tls == way.tls && line.connection->reusable()) return line;
    }
    return {way.tls, std::make_unique<http_client::Connection>(io_, way.tls.get())};
  }

  asio::awaitable<Reply> perform(Call call) {
    const Result<Way> way = co_await current_way();
    if (!way) co_return Reply{.body = way.error().detail};
    Line line = take_line(*way);
    line.connection->set_deadline(Clock::now() + kCallTimeout);
    if (!line.connection->reusable()) {
      const auto opened = co_await line.connection->open(way->access.server);
      if (!opened) co_return unanswered(way->access, opened.error());
    }
    if (!host_.may_act()) co_return Reply{.body = "the term is over"};
    http_client::Request request = request_of(way->access, std::move(call));
    auto answer = co_await line.connection->exchange(std::move(request), kBodyBytesMax);
    if (!answer) co_return unanswered(way->access, answer.error());
    idle_.push_back(std::move(line));
    co_return reply_of(answer->head, std::move(answer->body));
  }

  asio::awaitable<void> work() {
    asio::steady_timer pause(io_);
    while (!queued_.empty()) {
      if (Clock::now() < paused_until_) {
        pause.expires_at(paused_until_);
        co_await pause.async_wait(asio::use_awaitable);
        continue;
      }
      CallQueue::Queued next = queued_.pop();
      const Reply reply = co_await perform(std::move(next.call));
      tell(next.answer, reply);
    }
    --workers_;
  }

  asio::awaitable<Reply> stream(std::string target, Reader reader) {
    const Result<Way> way = co_await current_way();
    if (!way) co_return Reply{.body = way.error().detail};
    http_client::Connection connection(io_, way->tls.get());
    connection.set_deadline(Clock::now() + kCallTimeout);
    const auto opened = co_await connection.open(way->access.server);
    if (!opened) co_return unanswered(way->access, opened.error());
    http_client::Request request = request_of(way->access, {.target = std::move(target)});
    const auto head = co_await connection.ask(std::move(request), std::nullopt);
    if (!head) co_return unanswered(way->access, head.error());
    http_client::Outcome<std::string> piece = std::string();
    if (head->status != 200) {
      piece = co_await connection.next_piece();
      co_return reply_of(*head, piece.value_or(""));
    }
    do {
      if (!host_.may_act() || !reader(*piece, host_.now())) break;
      host_.turn_soon();
      connection.set_deadline(Clock::now() + kWatchSilenceMax);
      piece = co_await connection.next_piece();
    } while (piece && !piece->empty());
    co_return piece ? Reply{.status = 200} : unanswered(way->access, piece.error());
  }

  asio::io_context& io_;
  const AccessSource source_;
  const Host host_;
  Result<Way> way_ = fail(ErrorCode::kUnavailable, "");
  Clock::time_point way_read_at_;
  Clock::time_point way_until_;
  bool is_reading_way_ = false;
  asio::steady_timer way_is_read_{io_};
  CallQueue queued_{kQueuedMax};
  std::vector<Line> idle_;
  std::size_t workers_ = 0;
  Clock::time_point paused_until_;
  store::WorkPool reader_{"kubeconfig", 1};  // the last member: it uses the others
};

Transport::Transport(asio::io_context& io, AccessSource source, Host host)
    : impl_(std::make_unique<Impl>(io, std::move(source), std::move(host))) {}
Transport::~Transport() = default;

void Transport::send(Call call, Answer answer) { impl_->send(std::move(call), std::move(answer)); }
void Transport::watch(std::string target, Reader reader, Answer ended) {
  impl_->watch(std::move(target), std::move(reader), std::move(ended));
}
HostPort Transport::server() const { return impl_->server(); }

}  // namespace esaas::kubernetes
