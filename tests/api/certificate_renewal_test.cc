// The API's certificate is replaced while it serves, as real clients see it.

#include <gtest/gtest.h>
#include <openssl/pem.h>
#include <boost/asio/read_until.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/write.hpp>

#include <chrono>
#include <filesystem>
#include <fstream>
#include <thread>

#include "api/http/certificate.h"
#include "api/http/server.h"
#include "tests/reconcilers/http_client/certificates.h"
#include "tests/store/temp_directory.h"

namespace esaas::api {
namespace {

namespace asio = boost::asio;

class CertificateRenewal : public ::testing::Test, http::Service {
 protected:
  /// It trusts one certificate.
  class Client {
   public:
    Client(const testing::Identity& trusted, std::uint16_t port) : stream_(io_, *testing::client_context(trusted)) {
      stream_.next_layer().connect({asio::ip::address_v4::loopback(), port});
      stream_.handshake(asio::ssl::stream_base::client, failure_);
    }

    bool is_answered() {
      std::string head;
      const std::string request = "GET / HTTP/1.1\r\nHost: x\r\n\r\n";
      if (!failure_) asio::write(stream_, asio::buffer(request), failure_);
      if (!failure_) asio::read_until(stream_, asio::dynamic_buffer(head), "\r\n\r\n", failure_);
      return head.starts_with("HTTP/1.1 200");
    }

   private:
    asio::io_context io_;
    asio::ssl::stream<asio::ip::tcp::socket> stream_;
    boost::system::error_code failure_;
  };

  /// As a kubelet mounts a Secret.
  CertificateRenewal() {
    mount("first", old_);
    for (const std::string name : {"tls.crt", "tls.key"}) std::filesystem::create_symlink("..data/" + name, at(name));
  }

  std::filesystem::path at(const std::string& name) const { return directory_.path() / name; }
  void write(const std::string& name, const std::string& text) const { std::ofstream(at(name)) << text; }

  void mount(const std::string& folder, const testing::Identity& identity) const {
    std::filesystem::create_directory(at(folder));
    write(folder + "/tls.crt", identity.certificate);
    write(folder + "/tls.key", identity.key);
    std::filesystem::create_symlink(folder, at("..next"));
    std::filesystem::rename(at("..next"), at("..data"));
  }

  Result<void> start() {
    http::ServerSettings settings;
    settings.certificate_file = at("tls.crt");
    settings.key_file = at("tls.key");
    settings.certificate = certificate_;
    settings.certificate_period = std::chrono::milliseconds(2);
    return server_.emplace(std::move(settings), static_cast<http::Service&>(*this)).start();
  }

  bool serves(const testing::Identity& identity) { return Client(identity, server_->port()).is_answered(); }
  bool reports(std::string_view words) const { return certificate_->status().problem.contains(words); }

  static bool comes_true(const std::function<bool()>& is_so) {
    const auto until = std::chrono::steady_clock::now() + std::chrono::seconds(60);
    while (!is_so() && std::chrono::steady_clock::now() < until)
      std::this_thread::sleep_for(std::chrono::milliseconds(1));
    return is_so();
  }

  /// Of another algorithm than the certificates' keys.
  static std::string other_key(const EVP_CIPHER* cipher) {
    const std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> key(EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519"),
                                                                  &EVP_PKEY_free);
    const std::unique_ptr<BIO, decltype(&BIO_free)> pem(BIO_new(BIO_s_mem()), &BIO_free);
    std::string password = "a password";
    EXPECT_EQ(PEM_write_bio_PrivateKey(pem.get(), key.get(), cipher, nullptr, 0, nullptr, password.data()), 1);
    char* text = nullptr;
    const auto size = static_cast<std::size_t>(BIO_get_mem_data(pem.get(), &text));
    return {text, size};
  }

  const testing::Identity old_ = testing::make_identity("IP:127.0.0.1");
  const testing::Identity new_ = testing::make_identity("IP:127.0.0.1");
  const store::testing::TempDirectory directory_;
  const std::shared_ptr<http::Certificate> certificate_ = std::make_shared<http::Certificate>();
  std::optional<http::Server> server_;

 private:
  std::uint64_t body_bytes_max(http::Verb, std::string_view) const override { return 0; }
  asio::awaitable<http::Response> handle(std::shared_ptr<http::Exchange>) override { co_return http::Response{}; }
};

TEST_F(CertificateRenewal, FollowsASwappedLinkAndDropsNoConnection) {
  ASSERT_TRUE(start());
  Client kept(old_, server_->port());
  EXPECT_FALSE(serves(new_));
  mount("second", new_);
  EXPECT_TRUE(comes_true([&] { return serves(new_); }));
  EXPECT_FALSE(serves(old_));
  EXPECT_TRUE(kept.is_answered());
  EXPECT_TRUE(kept.is_answered());
}

TEST_F(CertificateRenewal, ServesTheOldPairUntilBothFilesAreNew) {
  ASSERT_TRUE(start());
  write("tls.crt", new_.certificate);
  EXPECT_TRUE(comes_true([&] { return reports("tls.key is not a usable key"); }));
  EXPECT_TRUE(serves(old_));
  write("tls.key", new_.key);
  EXPECT_TRUE(comes_true([&] { return serves(new_) && certificate_->status().problem.empty(); }));
}

TEST_F(CertificateRenewal, KeepsTheOldPairAndReportsBrokenFilesUntilTheyAreRight) {
  ASSERT_TRUE(start());
  const std::vector<std::pair<std::string, std::string>> damages{
      {"tls.crt", ""},
      {"tls.crt", old_.certificate + new_.certificate.substr(0, 200)},
      {"tls.key", ""},
      {"tls.key", other_key(nullptr)},
      {"tls.key", other_key(EVP_aes_128_cbc())}};
  int round = 0;
  for (const auto& damage : damages) {
    write(damage.first, damage.second);
    EXPECT_TRUE(comes_true([&] { return reports(damage.first + " is not a usable"); })) << round;
    EXPECT_TRUE(serves(old_)) << round;
    mount(std::to_string(round++), old_);
    EXPECT_TRUE(comes_true([&] { return certificate_->status().problem.empty(); })) << round;
  }
  std::filesystem::remove(at("tls.key"));
  EXPECT_TRUE(comes_true([&] { return reports("tls.key"); }));
  EXPECT_TRUE(serves(old_));
}

TEST_F(CertificateRenewal, AMomentBetweenTheTwoFilesIsNotReported) {
  ASSERT_TRUE(certificate_->look_at(at("tls.crt"), at("tls.key")));
  write("tls.key", new_.key);
  for (int look = 1; look <= http::Certificate::kLooksBeforeReport; ++look) {
    EXPECT_EQ(certificate_->status().problem, "") << look;
    EXPECT_TRUE(certificate_->look_at(at("tls.crt"), at("tls.key")));
  }
  EXPECT_TRUE(reports("tls.key"));
}

TEST_F(CertificateRenewal, BrokenFilesStopOnlyTheFirstServerFromStarting) {
  write("tls.key", other_key(nullptr));
  EXPECT_EQ(start().error().field, "http.tls.key_file");
  write("tls.key", old_.key);
  ASSERT_TRUE(start());
  write("tls.key", new_.key);
  ASSERT_TRUE(start());
  EXPECT_TRUE(serves(old_));
}

}  // namespace
}  // namespace esaas::api
