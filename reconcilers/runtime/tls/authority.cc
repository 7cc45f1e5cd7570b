#include "reconcilers/runtime/tls/authority.h"

#include <arpa/inet.h>
#include <openssl/pem.h>
#include <openssl/rand.h>
#include <openssl/x509v3.h>

#include <memory>
#include <utility>

namespace esaas::tls {
namespace {

/// An agent's clock may be behind the controller's.
constexpr long kBackdatedSeconds = 24L * 3600;

template <typename T, auto kFree>
using Owned = std::unique_ptr<T, std::integral_constant<decltype(kFree), kFree>>;
using Key = Owned<EVP_PKEY, EVP_PKEY_free>;
using Certificate = Owned<X509, X509_free>;
using Buffer = Owned<BIO, BIO_free_all>;
using Extensions = std::vector<std::pair<int, std::string>>;

std::unexpected<Error> failed() { return fail(ErrorCode::kInternal, "OpenSSL could not issue a certificate."); }

Buffer buffer_of(const std::string& text) {
  return Buffer(BIO_new_mem_buf(text.data(), static_cast<int>(text.size())));
}

std::string text_of(const Buffer& buffer) {
  char* data = nullptr;
  const long size = BIO_get_mem_data(buffer.get(), &data);
  return {data, static_cast<std::size_t>(size)};
}

std::string alternative_names(const std::vector<std::string>& hosts) {
  std::string names;
  for (const std::string& host : hosts) {
    // An agent chooses its host name, and a comma would begin another entry.
    if (host.empty() || host.contains(',')) continue;
    in6_addr bytes{};
    const bool is_address =
        inet_pton(AF_INET, host.c_str(), &bytes) == 1 || inet_pton(AF_INET6, host.c_str(), &bytes) == 1;
    names.append(names.empty() ? "" : ",").append(is_address ? "IP:" : "DNS:").append(host);
  }
  return names;
}

bool describe(X509* certificate, const std::string& name, Duration lifetime, EVP_PKEY* key) {
  std::uint64_t serial = 0;
  return RAND_bytes(reinterpret_cast<unsigned char*>(&serial), sizeof serial) == 1 &&
         X509_set_version(certificate, X509_VERSION_3) == 1 &&
         ASN1_INTEGER_set_uint64(X509_get_serialNumber(certificate), serial) == 1 &&
         X509_gmtime_adj(X509_getm_notBefore(certificate), -kBackdatedSeconds) != nullptr &&
         X509_gmtime_adj(X509_getm_notAfter(certificate), lifetime / std::chrono::seconds{1}) != nullptr &&
         X509_set_pubkey(certificate, key) == 1 &&
         X509_NAME_add_entry_by_txt(X509_get_subject_name(certificate), "CN", MBSTRING_ASC,
                                    reinterpret_cast<const unsigned char*>(name.c_str()), -1, -1, 0) == 1;
}

/// Without an issuer the certificate signs itself.
Result<KeyPair> make(const std::string& name, Duration lifetime, Extensions extensions, X509* issuer,
                     EVP_PKEY* signer) {
  const Key key(EVP_EC_gen("P-256"));
  const Certificate certificate(X509_new());
  if (!key || !certificate || !describe(certificate.get(), name, lifetime, key.get())) return failed();
  if (issuer == nullptr) {
    issuer = certificate.get();
    signer = key.get();
  }
  X509V3_CTX context{};
  X509V3_set_ctx(&context, issuer, certificate.get(), nullptr, nullptr, 0);
  extensions.emplace_back(NID_subject_key_identifier, "hash");
  for (const auto& [id, value] : extensions) {
    const Owned<X509_EXTENSION, X509_EXTENSION_free> extension(
        X509V3_EXT_conf_nid(nullptr, &context, id, value.c_str()));
    if (!extension || X509_add_ext(certificate.get(), extension.get(), -1) != 1) return failed();
  }
  const Buffer certificate_text(BIO_new(BIO_s_mem()));
  const Buffer key_text(BIO_new(BIO_s_mem()));
  const bool is_done = certificate_text && key_text &&
                       X509_set_issuer_name(certificate.get(), X509_get_subject_name(issuer)) == 1 &&
                       X509_sign(certificate.get(), signer, EVP_sha256()) != 0 &&
                       PEM_write_bio_X509(certificate_text.get(), certificate.get()) == 1 &&
                       PEM_write_bio_PrivateKey(key_text.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr) == 1;
  if (!is_done) return failed();
  return KeyPair{.certificate = text_of(certificate_text), .key = text_of(key_text)};
}

}  // namespace

Result<KeyPair> make_authority(const std::string& name, Duration lifetime) {
  return make(name.substr(0, ub_common_name), lifetime,
              {{NID_basic_constraints, "critical,CA:TRUE,pathlen:0"}, {NID_key_usage, "critical,keyCertSign,cRLSign"}},
              nullptr, nullptr);
}

Result<KeyPair> issue(const KeyPair& authority, const Order& order) {
  const Certificate issuer(PEM_read_bio_X509(buffer_of(authority.certificate).get(), nullptr, nullptr, nullptr));
  const Key signer(PEM_read_bio_PrivateKey(buffer_of(authority.key).get(), nullptr, nullptr, nullptr));
  if (!issuer || !signer) return failed();
  const char* uses = order.use == Use::kBoth     ? "serverAuth,clientAuth"
                     : order.use == Use::kServer ? "serverAuth"
                                                 : "clientAuth";
  Extensions extensions{{NID_basic_constraints, "critical,CA:FALSE"},
                        {NID_key_usage, "critical,digitalSignature"},
                        {NID_ext_key_usage, uses},
                        {NID_authority_key_identifier, "keyid:always"}};
  if (!order.hosts.empty()) extensions.emplace_back(NID_subject_alt_name, alternative_names(order.hosts));
  return make(order.name, order.lifetime, std::move(extensions), issuer.get(), signer.get());
}

}  // namespace esaas::tls
