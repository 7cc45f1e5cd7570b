#include "reconcilers/runtime/sinks/webhook.h"

#include <sodium.h>

#include <boost/asio/awaitable.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>

#include <array>
#include <chrono>
#include <exception>
#include <optional>
#include <utility>

#include "core/base/assert.h"
#include "core/base/hash.h"
#include "reconcilers/runtime/http/fetch.h"
#include "reconcilers/runtime/sinks/retry_after.h"

namespace esaas::sinks {
namespace {

namespace asio = boost::asio;

/// More of an answer is not read, however long it says that it is: its status says all.
constexpr std::uint64_t kAnswerBytesMax = 64 * 1024;

const char* content_type_of(WebhookFormat format) {
  switch (format) {
    case WebhookFormat::kCloudEvent: return "application/cloudevents+json";
    case WebhookFormat::kCloudEventsBatch: return "application/cloudevents-batch+json";
    case WebhookFormat::kEnvelope: break;
  }
  return "application/json";
}

/// For as long as anybody waits: it is configured anew before.
constexpr Duration kForGood = std::chrono::years{10};
/// Who sends, as the question for permission names it.
constexpr const char* kOrigin = "esaas";

http_client::Request request_of(const model::WebUrl& url, const std::string& secret, SecretUse use,
                                WebhookFormat format, const Delivery& delivery) {
  http_client::Request request{
      .method = "POST", .target = url.target, .headers = {}, .body = webhook_body(delivery, format)};
  request.headers = {{"Content-Type", content_type_of(format)},
                     {"ESaaS-Sink", delivery.sink},
                     {"ESaaS-First-Seq", std::to_string(delivery.events.front().seq)},
                     {"ESaaS-Last-Seq", std::to_string(delivery.events.back().seq)}};
  if (secret.empty()) return request;
  if (use == SecretUse::kBearer) {
    request.headers.emplace_back("Authorization", "Bearer " + secret);
  } else {
    request.headers.emplace_back("ESaaS-Signature", webhook_signature(request.body, secret));
  }
  return request;
}

class Webhook final : public Destination {
 public:
  Webhook(model::WebUrl url, std::string secret, WebhookFormat format, SecretUse use)
      : url_(std::move(url)), secret_(std::move(secret)), format_(format), use_(use) {
    is_allowed_ = format_ == WebhookFormat::kEnvelope;
  }

  Result<void> deliver(const Delivery& delivery, Duration timeout, std::stop_token stop) override {
    asked_to_wait_ = Duration::zero();
    is_too_large_ = false;
    if (url_.tls && tls_ == nullptr) {
      ESAAS_TRY(tls_, http_client::trusting({}));
    }
    if (!connection_) connection_.emplace(io_, tls_.get());
    connection_->set_deadline(std::chrono::steady_clock::now() + timeout);
    const std::stop_callback on_stop(stop, [this] {
      asio::post(io_, [this] {
        if (connection_) connection_->close();
      });
    });
    auto outcome = http_client::wait_for(io_, send(request_of(url_, secret_, use_, format_, delivery)));
    // What was read of a refusal may not be all of it.
    if (!outcome) connection_.reset();
    return outcome;
  }

  [[nodiscard]] Duration asked_to_wait() const override { return asked_to_wait_; }
  [[nodiscard]] bool is_too_large() const override { return is_too_large_; }

 private:
  /// Whether it wants events from us; who does not know the question does not answer no.
  asio::awaitable<Result<void>> ask_for_permission() {
    http_client::Request request{.method = "OPTIONS", .target = url_.target, .headers = {}, .body = {}};
    request.headers = {{"WebHook-Request-Origin", kOrigin}};
    const auto head = co_await connection_->ask(std::move(request), std::nullopt);
    if (!head) co_return fail(head.error().code(), "the webhook does not answer: " + head.error().why);
    const std::string allowed(head->header("WebHook-Allowed-Origin"));
    if (!allowed.empty() && allowed != "*" && allowed != kOrigin) {
      co_return fail(ErrorCode::kPermissionDenied,
                     "the webhook accepts events from " + allowed + " only, but this origin is " + kOrigin);
    }
    is_allowed_ = true;
    co_await drain();
    co_return Result<void>{};
  }

  /// Why the answer does not take them.
  std::string refusal_of(const http_client::Head& head) {
    std::string why = "the webhook answered " + std::to_string(head.status);
    if (head.status == 429 || head.status == 503) {
      asked_to_wait_ = retry_after(head.header("Retry-After"), head.header("Date"));
    }
    if (head.status == 410) {
      asked_to_wait_ = kForGood;
      why += ": it accepts no more events. Reconfigure or remove the sink";
    }
    is_too_large_ = head.status == 413;
    const std::string location(head.header("Location"));
    if (head.status >= 300 && head.status <= 399 && !location.empty()) {
      why += ", a redirect to " + location + ", which is not followed: configure the sink with that URL";
    }
    return why;
  }

  /// Unless it is open still.
  asio::awaitable<Result<void>> open() {
    if (connection_->reusable()) co_return Result<void>{};
    http_client::Peer peer{url_.host, url_.port};
    const auto opened = co_await connection_->open(std::move(peer));
    if (!opened) co_return fail(opened.error().code(), "the webhook cannot be reached: " + opened.error().why);
    co_return Result<void>{};
  }

  /// Reads the rest of an answer, so that the connection can be used again.
  asio::awaitable<void> drain() {
    for (std::uint64_t bytes = 0; bytes <= kAnswerBytesMax;) {
      const auto piece = co_await connection_->next_piece();
      if (!piece) break;
      if (piece->empty()) co_return;
      bytes += piece->size();
    }
    connection_->close();
  }

  asio::awaitable<Result<void>> send(http_client::Request request) {
    if (auto opened = co_await open(); !opened) co_return opened;
    if (!is_allowed_) {
      if (auto allowed = co_await ask_for_permission(); !allowed) co_return allowed;
      if (auto opened = co_await open(); !opened) co_return opened;
    }
    const auto head = co_await connection_->ask(std::move(request), std::nullopt);
    if (!head) co_return fail(head.error().code(), "the webhook does not answer: " + head.error().why);
    if (head->status < 200 || head->status > 299) co_return fail(ErrorCode::kUnavailable, refusal_of(*head));
    co_await drain();  // the events are taken however this goes
    co_return Result<void>{};
  }

  const model::WebUrl url_;
  const std::string secret_;
  const WebhookFormat format_;
  const SecretUse use_;
  bool is_allowed_ = false;  // it was asked, or need not be
  bool is_too_large_ = false;
  Duration asked_to_wait_ = Duration::zero();
  asio::io_context io_{1};
  http_client::Tls tls_;
  std::optional<http_client::Connection> connection_;
};

}  // namespace

Result<WebhookFormat> webhook_format(std::string_view name) {
  if (name.empty()) return WebhookFormat::kEnvelope;
  if (name == "cloudevents") return WebhookFormat::kCloudEvent;
  if (name == "cloudevents-batch") return WebhookFormat::kCloudEventsBatch;
  return fail(ErrorCode::kInvalidArgument, "unsupported format " + std::string(name));
}

std::string webhook_body(const Delivery& delivery, WebhookFormat format) {
  std::string events;
  for (const OutEvent& event : delivery.events) {
    if (!events.empty()) events += ',';
    events += event.json;
  }
  if (format == WebhookFormat::kCloudEvent) {
    ESAAS_ASSERT(delivery.events.size() == 1, "it takes events one by one");
    return events;
  }
  if (format == WebhookFormat::kCloudEventsBatch) return "[" + events + "]";
  // A sink's name is a DNS label and the events are JSON: nothing has to be escaped.
  return R"({"sink":")" + delivery.sink + R"(","first_seq":)" + std::to_string(delivery.events.front().seq) +
         R"(,"last_seq":)" + std::to_string(delivery.events.back().seq) + R"(,"events":[)" + events + "]}";
}

std::string webhook_signature(std::string_view body, std::string_view secret) {
  std::array<unsigned char, crypto_auth_hmacsha256_BYTES> code{};
  crypto_auth_hmacsha256_state state;
  crypto_auth_hmacsha256_init(&state, reinterpret_cast<const unsigned char*>(secret.data()), secret.size());
  crypto_auth_hmacsha256_update(&state, reinterpret_cast<const unsigned char*>(body.data()), body.size());
  crypto_auth_hmacsha256_final(&state, code.data());
  return "sha256=" + to_hex({reinterpret_cast<const char*>(code.data()), code.size()});
}

std::unique_ptr<Destination> make_webhook(model::WebUrl url, std::string secret, WebhookFormat format, SecretUse use) {
  return std::make_unique<Webhook>(std::move(url), std::move(secret), format, use);
}

}  // namespace esaas::sinks
