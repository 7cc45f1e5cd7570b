#include "api/monitor/web_service.h"

#include <boost/asio/ssl/context.hpp>

#include "api/config/secret_file.h"
#include "api/http/co_try.h"
#include "core/base/text.h"

namespace esaas::api {
namespace {

constexpr std::chrono::seconds kServiceTimeout{5};
constexpr std::uint64_t kServiceBytesMax = 32U << 20U;

Result<std::shared_ptr<boost::asio::ssl::context>> trusting(const std::filesystem::path& ca_file) {
  namespace ssl = boost::asio::ssl;
  auto tls = std::make_shared<ssl::context>(ssl::context::tls_client);
  tls->set_verify_mode(ssl::verify_peer);
  boost::system::error_code failed;
  if (ca_file.empty()) {
    tls->set_default_verify_paths(failed);
  } else {
    tls->load_verify_file(ca_file, failed);
  }
  if (failed) return fail(ErrorCode::kUnavailable, "monitoring.ca_file: " + failed.message());
  return tls;
}

}  // namespace

Result<http_client::Peer> WebService::prepare(http_client::Request& request) {
  ESAAS_TRY(const model::WebUrl url, model::parse_web_url(url_));
  request.target.insert(0, url.target, 0, url.target.find_last_not_of('/') + 1);
  if (url.tls && tls_ == nullptr) {
    ESAAS_TRY(tls_, trusting(settings_.ca_file));
  }
  // Read each time, so that a rotated token needs no restart.
  if (!settings_.authorization_file.empty()) {
    ESAAS_TRY(const std::string value,
              config::read_secret(settings_.authorization_file, "monitoring.authorization_file"));
    request.headers.emplace_back("Authorization", value);
  }
  return http_client::Peer{url.host, url.port};
}

boost::asio::awaitable<Result<std::string>> WebService::ask(http_client::Request request) {
  ESAAS_CO_TRY(http_client::Peer peer, prepare(request));
  http_client::Connection connection(io_, tls_.get());
  connection.set_deadline(std::chrono::steady_clock::now() + kServiceTimeout);
  const auto opened = co_await connection.open(std::move(peer));
  if (!opened) co_return fail(opened.error().code(), url_ + ": " + opened.error().why);
  auto answer = co_await connection.exchange(std::move(request), kServiceBytesMax);
  if (!answer) co_return fail(answer.error().code(), url_ + ": " + answer.error().why);
  if (answer->head.status == 200) co_return std::move(answer->body);
  co_return fail(ErrorCode::kUnavailable, url_ + " answered " + std::to_string(answer->head.status) + ": " +
                                              to_valid_utf8(answer->body.substr(0, 200)));
}

}  // namespace esaas::api
