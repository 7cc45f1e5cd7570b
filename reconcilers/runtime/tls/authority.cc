#include "reconcilers/runtime/tls/authority.h"

#include <arpa/inet.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/rand.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <array>
#include <ctime>
#include <memory>
#include <utility>

#include "core/base/text.h"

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

std::vector<std::string> names_of(X509* certificate) {
  const Owned<GENERAL_NAMES, GENERAL_NAMES_free> all(
      static_cast<GENERAL_NAMES*>(X509_get_ext_d2i(certificate, NID_subject_alt_name, nullptr, nullptr)));
  std::vector<std::string> names;
  for (int i = 0; i < sk_GENERAL_NAME_num(all.get()); ++i) {
    int type = 0;
    const auto* value = static_cast<ASN1_STRING*>(GENERAL_NAME_get0_value(sk_GENERAL_NAME_value(all.get(), i), &type));
    if (type != GEN_DNS && type != GEN_IPADD) continue;
    const std::string bytes(reinterpret_cast<const char*>(ASN1_STRING_get0_data(value)),
                            static_cast<std::size_t>(ASN1_STRING_length(value)));
    std::array<char, INET6_ADDRSTRLEN> text{};
    if (type == GEN_DNS) {
      names.push_back(lower_case(bytes));
    } else if (bytes.size() == sizeof(in_addr) || bytes.size() == sizeof(in6_addr)) {
      names.emplace_back(
          inet_ntop(bytes.size() == sizeof(in_addr) ? AF_INET : AF_INET6, bytes.data(), text.data(), text.size()));
    }
  }
  return names;
}

Time time_of(const ASN1_TIME* time) {
  std::tm parts{};
  return ASN1_TIME_to_tm(time, &parts) == 1 ? Time(std::chrono::seconds{timegm(&parts)}) : Time();
}

bool has_signed(const Certificate& issuer, const Certificate& subject) {
  return X509_verify(subject.get(), X509_get0_pubkey(issuer.get())) == 1;
}

/// Null: `chain` lacks the issuer of its first certificate.
X509* issuer_in(const std::vector<Certificate>& chain) {
  const auto found = std::ranges::find_if(chain, [&](const Certificate& one) { return has_signed(one, chain[0]); });
  return found == chain.end() ? nullptr : found->get();
}

}  // namespace

Result<Contents> inspect(const std::string& pem) {
  // With a password at hand, OpenSSL does not ask the terminal for one.
  std::array<char, 1> no_password{};
  const Key key(PEM_read_bio_PrivateKey(buffer_of(pem).get(), nullptr, nullptr, no_password.data()));
  const Buffer text = buffer_of(pem);
  Contents contents;
  std::vector<Certificate> chain;
  while (Certificate certificate{PEM_read_bio_X509(text.get(), nullptr, nullptr, no_password.data())}) {
    const Buffer written(BIO_new(BIO_s_mem()));
    if (PEM_write_bio_X509(written.get(), certificate.get()) != 1) return failed();
    contents.last = text_of(written);
    contents.chain += contents.last;
    chain.push_back(std::move(certificate));
  }
  ERR_clear_error();
  if (chain.empty()) return fail(ErrorCode::kInvalidArgument, "it has no certificate in PEM");
  X509* first = chain.front().get();
  X509* issuer = chain.size() == 1 ? first : issuer_in(chain);
  const bool has_key = key && X509_check_private_key(first, key.get()) == 1;
  contents.has_root = has_signed(chain.back(), chain.back());
  ERR_clear_error();
  if (!has_key) return fail(ErrorCode::kInvalidArgument, "it lacks the unencrypted key of its first certificate");
  if (issuer == nullptr)
    return fail(ErrorCode::kInvalidArgument, "its chain lacks the issuer of its first certificate");
  contents.names = names_of(first);
  contents.is_authority = X509_check_ca(first) != 0;
  contents.begins_at = std::max(time_of(X509_get0_notBefore(first)), time_of(X509_get0_notBefore(issuer)));
  contents.expires_at = std::min(time_of(X509_get0_notAfter(first)), time_of(X509_get0_notAfter(issuer)));
  const Buffer written(BIO_new(BIO_s_mem()));
  if (PEM_write_bio_PrivateKey(written.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr) != 1) return failed();
  contents.key = text_of(written);
  return contents;
}

Result<KeyPair> make_authority(const std::string& name, Duration lifetime) {
  return make(name.substr(0, ub_common_name), lifetime,
              {{NID_basic_constraints, "critical,CA:TRUE,pathlen:0"}, {NID_key_usage, "critical,keyCertSign,cRLSign"}},
              nullptr, nullptr);
}

bool has_key(const KeyPair& pair) {
  const auto no_passphrase = [](char*, int, int, void*) { return -1; };
  const Certificate certificate(PEM_read_bio_X509(buffer_of(pair.certificate).get(), nullptr, nullptr, nullptr));
  const Key key(PEM_read_bio_PrivateKey(buffer_of(pair.key).get(), nullptr, no_passphrase, nullptr));
  return certificate && key && X509_check_private_key(certificate.get(), key.get()) == 1;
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
                        {NID_ext_key_usage, uses}};
  // An owner's authority may have none.
  if (X509_get0_subject_key_id(issuer.get()) != nullptr)
    extensions.emplace_back(NID_authority_key_identifier, "keyid:always");
  if (!order.hosts.empty()) extensions.emplace_back(NID_subject_alt_name, alternative_names(order.hosts));
  return make(order.name, order.lifetime, std::move(extensions), issuer.get(), signer.get());
}

}  // namespace esaas::tls
