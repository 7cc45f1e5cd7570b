#include "api/http/certificate.h"

#include <openssl/err.h>
#include <openssl/ssl.h>

#include <algorithm>
#include <ctime>
#include <utility>

#include "reconcilers/runtime/logging/log.h"
#include "store/os/durable_file.h"

namespace esaas::api::http {
namespace {

using TlsContext = boost::asio::ssl::context;

auto unusable_chain(const std::string& file, const std::string& why) {
  return fail(ErrorCode::kInvalidArgument, file + " is not a usable certificate: " + why, "http.tls.certificate_file");
}

auto unusable_key(const std::string& file, const std::string& why) {
  return fail(ErrorCode::kInvalidArgument, file + " is not a usable key for the certificate: " + why,
              "http.tls.key_file");
}

std::optional<Time> end_of(TlsContext& context) {
  std::tm end{};
  const X509* certificate = SSL_CTX_get0_certificate(context.native_handle());
  if (ASN1_TIME_to_tm(X509_get0_notAfter(certificate), &end) != 1) return std::nullopt;
  return Time{std::chrono::seconds{::timegm(&end)}};
}

}  // namespace

Result<void> Certificate::take(const std::string& certificate_file, const std::string& key_file) {
  auto chain = store::read_whole(certificate_file);
  if (!chain) return unusable_chain(certificate_file, chain.error().detail);
  auto key = store::read_whole(key_file);
  if (!key) return unusable_key(key_file, key.error().detail);
  if (chain->empty()) return unusable_chain(certificate_file, "it is empty");
  if (key->empty()) return unusable_key(key_file, "it is empty");
  const bool is_renewal = context() != nullptr;
  if (is_renewal && *chain == chain_ && *key == key_) return {};

  auto made = std::make_shared<TlsContext>(TlsContext::tls_server);
  made->set_options(TlsContext::default_workarounds | TlsContext::no_sslv2 | TlsContext::no_sslv3 |
                    TlsContext::no_tlsv1 | TlsContext::no_tlsv1_1);
  // OpenSSL would ask the terminal for the password of an encrypted key, and wait.
  if (is_renewal) SSL_CTX_set_default_passwd_cb(made->native_handle(), [](char*, int, int, void*) { return -1; });
  boost::system::error_code ec;
  made->use_certificate_chain(boost::asio::buffer(*chain), ec);
  if (ec) return unusable_chain(certificate_file, ec.message());
  made->use_private_key(boost::asio::buffer(*key), TlsContext::pem, ec);
  if (ec) return unusable_key(key_file, ec.message());
  // A key of another algorithm is taken without a word, and then every handshake fails.
  if (SSL_CTX_check_private_key(made->native_handle()) != 1) return unusable_key(key_file, "different key types");

  chain_ = std::move(*chain);
  key_ = std::move(*key);
  const std::optional<Time> end = end_of(*made);
  if (is_renewal) log::info("certificate_renewed", {{"valid_until", to_rfc3339(end.value_or(Time{}))}});
  const std::lock_guard lock(mutex_);
  context_ = std::move(made);
  status_.expires_at = end;
  return {};
}

Result<void> Certificate::look_at(const std::string& certificate_file, const std::string& key_file) {
  const std::lock_guard looking(looking_);
  const Result<void> taken = take(certificate_file, key_file);
  ERR_clear_error();
  if (context() == nullptr) return taken;
  failed_looks_ = taken ? 0 : std::min(failed_looks_ + 1, kLooksBeforeReport);
  const std::string problem = failed_looks_ == kLooksBeforeReport ? taken.error().detail : "";
  if (!problem.empty() && problem != status().problem) log::warning("certificate_refused", {{"why", problem}});
  const std::lock_guard lock(mutex_);
  status_.problem = problem;
  return {};
}

std::shared_ptr<TlsContext> Certificate::context() const {
  const std::lock_guard lock(mutex_);
  return context_;
}

Certificate::Status Certificate::status() const {
  const std::lock_guard lock(mutex_);
  return status_;
}

}  // namespace esaas::api::http
