#include "reconcilers/runtime/monitor/web_service.h"

#include "core/base/text.h"
#include "reconcilers/runtime/http/fetch.h"
#include "store/os/secret_file.h"

namespace esaas::monitor {
namespace {

constexpr std::chrono::seconds kServiceTimeout{5};
constexpr std::uint64_t kServiceBytesMax = 32U << 20U;

}  // namespace

Result<http_client::Peer> WebService::prepare(http_client::Request& request) {
  ESAAS_TRY(const model::WebUrl url, model::parse_web_url(url_));
  request.target.insert(0, url.target, 0, url.target.find_last_not_of('/') + 1);
  if (url.tls && tls_ == nullptr) {
    auto trust = http_client::trusting(settings_.ca_file);
    if (!trust) return fail(ErrorCode::kUnavailable, "monitoring.ca_file: " + trust.error().detail);
    tls_ = std::move(*trust);
  }
  // Read each time, so that a rotated token needs no restart.
  if (!settings_.authorization_file.empty()) {
    ESAAS_TRY(const std::string value,
              store::read_secret(settings_.authorization_file, "monitoring.authorization_file"));
    request.headers.emplace_back("Authorization", value);
  }
  return http_client::Peer{url.host, url.port};
}

boost::asio::awaitable<Result<std::string>> WebService::ask(http_client::Request request) {
  ESAAS_CO_TRY(http_client::Peer peer, prepare(request));
  auto answer =
      co_await http_client::fetch(io_, tls_, std::move(peer), std::move(request), kServiceTimeout, kServiceBytesMax);
  if (!answer) co_return fail(answer.error().code(), url_ + ": " + answer.error().why);
  if (answer->head.status == 200) co_return std::move(answer->body);
  co_return fail(ErrorCode::kUnavailable, url_ + " answered " + std::to_string(answer->head.status) + ": " +
                                              to_valid_utf8(answer->body.substr(0, 200)));
}

}  // namespace esaas::monitor
