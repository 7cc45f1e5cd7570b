#include "api/cli/client.h"

#include <sodium/randombytes.h>

#include <boost/asio/awaitable.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <cstdint>
#include <exception>
#include <optional>
#include <thread>

#include "core/base/hash.h"
#include "core/base/json_reading.h"
#include "core/base/proto_json.h"
#include "core/base/text.h"
#include "reconcilers/runtime/http/fetch.h"

namespace esaas::api::cli {

namespace asio = boost::asio;
using Clock = std::chrono::steady_clock;
using Take = std::function<bool(std::string_view piece)>;

namespace {

constexpr std::uint64_t kAnswerBytesMax = std::uint64_t{1} << 30U;
constexpr std::chrono::seconds kFailoverMax{30};
constexpr std::chrono::seconds kProbeWait{2};
constexpr std::chrono::milliseconds kRetryPause{500};

bool has_idempotency_key(const Query& query) {
  return std::ranges::any_of(query.headers, [](const auto& header) { return header.first == "Idempotency-Key"; });
}

/// A token takes no key, since its secret is shown once, and a batch has one for each operation. With a key the server
/// stores a hash of the body, which a password is better kept out of.
Query with_idempotency_key(Query query) {
  const std::string_view path = std::string_view(query.target).substr(0, query.target.find('?'));
  const bool takes_none = path.ends_with("/tokens") || path.ends_with("/batch") || query.body.contains("password\"");
  if (query.method == "GET" || takes_none || has_idempotency_key(query)) return query;
  std::string random(16, '\0');
  randombytes_buf(random.data(), random.size());
  query.headers.emplace_back("Idempotency-Key", to_hex(random));
  return query;
}

/// The server advises to repeat the request with its key, which only a caller who chose one can do.
Reply with_advice_to_check(Reply unknown) {
  auto problem = parse_json(unknown.body);
  if (!problem || !problem->is_object()) return unknown;
  problem->get_object()["detail"] =
      "no leader confirmed the change, which may still be applied: when `esaas installation show --controllers` shows "
      "a leader, look in "
      "`esaas audit` before you repeat it";
  unknown.body = boost::json::serialize(*problem);
  return unknown;
}

std::string_view describe(http_client::Step step) {
  switch (step) {
    case http_client::Step::kResolve: return "cannot find";
    case http_client::Step::kConnect: return "cannot connect to";
    case http_client::Step::kHandshake: return "TLS handshake failed with";
    case http_client::Step::kSend: return "cannot send to";
    case http_client::Step::kHead: return "no answer from";
    case http_client::Step::kBody: break;
  }
  return "incomplete answer from";
}

}  // namespace

Result<ServerAddress> parse_server(std::string_view url) {
  auto address = model::parse_web_url(url);
  if (address && address->target == "/") return address;
  const std::string why = address ? "is not of the form http://HOST:PORT" : address.error().detail;
  return fail(ErrorCode::kInvalidArgument, "\"" + std::string(url) + "\" " + why, "server");
}

Result<std::vector<ServerAddress>> parse_servers(std::string_view urls) {
  std::vector<ServerAddress> addresses;
  for (const std::string_view url : split(urls, ',')) {
    ESAAS_TRY(addresses.emplace_back(), parse_server(trimmed(url)));
  }
  return addresses;
}

class Client::Impl {
 public:
  Impl(ServerAddress address, std::string token, std::string ca_file)
      : uses_tls_(address.tls),
        peer_{std::move(address.host), address.port},
        token_(std::move(token)),
        ca_file_(std::move(ca_file)) {}

  /// `take` null: the whole answer within `wait`. Otherwise its pieces, `wait` for each.
  Result<Reply> perform(const Query& query, const Take* take, std::chrono::seconds wait);

 private:
  [[nodiscard]] http_client::Request to_request(const Query& query) const;
  asio::awaitable<Result<Reply>> converse(const Query& query, const Take* take, std::chrono::seconds wait);
  [[nodiscard]] std::unexpected<Error> failed(const http_client::Failure& failure) const;

  bool uses_tls_;
  http_client::Peer peer_;
  std::string token_;
  std::string ca_file_;
  asio::io_context io_;
  http_client::Tls tls_;
};

std::unexpected<Error> Client::Impl::failed(const http_client::Failure& failure) const {
  return fail(failure.code(), std::string(describe(failure.step)) + " " + peer_.to_string() + ": " + failure.why);
}

http_client::Request Client::Impl::to_request(const Query& query) const {
  http_client::Request request{std::string(query.method), query.target, query.headers, query.body};
  // A reason may have several lines, and a header only one.
  for (auto& [name, value] : request.headers)
    std::ranges::replace_if(value, [](unsigned char c) { return (c < ' ' && c != '\t') || c == 0x7f; }, ' ');
  request.headers.emplace_back("Connection", "close");
  if (!token_.empty()) request.headers.emplace_back("Authorization", "Bearer " + token_);
  if (!query.body.empty()) request.headers.emplace_back("Content-Type", "application/json");
  return request;
}

/// A new connection for each request: a command sends few, and none can meet a connection that has died meanwhile.
asio::awaitable<Result<Reply>> Client::Impl::converse(const Query& query, const Take* take, std::chrono::seconds wait) {
  http_client::Connection connection(io_, tls_.get());
  connection.set_deadline(Clock::now() + wait);
  const auto opened = co_await connection.open(peer_);
  if (!opened) co_return failed(opened.error());
  std::optional<std::uint64_t> bytes_max;
  if (take == nullptr) bytes_max = kAnswerBytesMax;
  const auto head = co_await connection.ask(to_request(query), bytes_max);
  if (!head) co_return failed(head.error());
  Reply reply;
  reply.status = static_cast<unsigned>(head->status);
  reply.content_type = head->header("Content-Type");
  reply.etag = head->header("ETag");
  reply.cursor = head->header("ESaaS-Cursor");
  reply.warning = head->header("ESaaS-Warning");
  if (query.on_head) query.on_head(reply);
  for (;;) {
    if (take != nullptr) connection.set_deadline(Clock::now() + wait);
    const auto piece = co_await connection.next_piece();
    if (!piece) co_return failed(piece.error());
    if (piece->empty()) co_return reply;
    if (take == nullptr || reply.status != 200) {
      reply.body += *piece;
    } else if (!(*take)(*piece)) {
      co_return reply;
    }
  }
}

Result<Reply> Client::Impl::perform(const Query& query, const Take* take, std::chrono::seconds wait) {
  if (uses_tls_ && tls_ == nullptr) {
    ESAAS_TRY(tls_, http_client::trusting(ca_file_));
  }
  return http_client::wait_for(io_, converse(query, take, wait));
}

Client::Client(const std::vector<ServerAddress>& addresses, const std::string& token, const std::string& ca_file) {
  for (const ServerAddress& address : addresses) servers_.push_back(std::make_unique<Impl>(address, token, ca_file));
}
Client::~Client() = default;

/// A paused controller accepts connections and then says nothing, so each is asked a quick question first.
Client::Impl& Client::choose() {
  if (servers_.size() == 1) return *servers_.front();
  Impl* answering = nullptr;
  for (const auto& server : servers_) {
    const auto reply = server->perform({.target = "/readyz"}, nullptr, kProbeWait);
    if (reply && reply->status == 200) return *server;
    if (reply && answering == nullptr) answering = server.get();
  }
  return answering != nullptr ? *answering : *servers_.front();
}

Result<Reply> Client::send(const Query& asked, std::chrono::seconds deadline) {
  Query query = servers_.size() > 1 ? with_idempotency_key(asked) : asked;
  ESAAS_CHECK(prepare(query));
  const bool is_repeatable = query.method == "GET" || has_idempotency_key(query);
  std::optional<Reply> unknown;  // outweighs a later "nothing was changed"
  for (const auto end = Clock::now() + kFailoverMax;; std::this_thread::sleep_for(kRetryPause)) {
    Result<Reply> reply = choose().perform(query, nullptr, deadline);
    const std::string rule = reply && reply->status == 503 ? expect_success(*reply).error().rule : "";
    if (rule == "outcome_unknown") {
      if (!has_idempotency_key(asked)) *reply = with_advice_to_check(*reply);
      unknown = *reply;
    }
    const bool is_lost = !reply && servers_.size() > 1 && reply.error().code != ErrorCode::kInvalidArgument;
    if (rule != "no_leader" && !(is_repeatable && (is_lost || rule == "outcome_unknown"))) return reply;
    if (Clock::now() >= end) return unknown ? *unknown : reply;
  }
}

Result<Reply> Client::stream(Query query, const std::function<bool(std::string_view)>& take,
                             std::chrono::seconds silence) {
  ESAAS_CHECK(prepare(query));
  return choose().perform(query, &take, silence);
}

Result<Reply> expect_success(Reply reply) {
  if (reply.status < 400) return reply;
  Error error{ErrorCode::kInternal, "HTTP status " + std::to_string(reply.status), {}, {}};
  if (reply.status < 500) error.code = reply.status == 404 ? ErrorCode::kNotFound : ErrorCode::kInvalidArgument;
  if (reply.status == 503 || reply.status == 504 || reply.status == 429) error.code = ErrorCode::kUnavailable;
  const auto value = parse_json(reply.body);
  if (!value || !value->is_object()) return std::unexpected(std::move(error));
  if (const auto detail = string_at(*value, {"detail"}); !detail.empty()) error.detail = detail;
  error.field = string_at(*value, {"field"});
  error.rule = string_at(*value, {"rule"});
  if (error.field == "at" && error.rule == "known_parameter")
    error.detail =
        "--at: this command shows only the present; what was declared is in `esaas cluster show -o yaml --at`";
  return std::unexpected(std::move(error));
}

}  // namespace esaas::api::cli
