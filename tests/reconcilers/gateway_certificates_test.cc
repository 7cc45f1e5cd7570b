// Which certificate the gateways serve for a name, and when it is renewed.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reconcilers/runtime/gateway/certificates.h"
#include "store/os/durable_file.h"
#include "tests/store/temp_directory.h"

namespace esaas::gateway {
namespace {

using std::chrono::days;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

class GatewayCertificatesTest : public ::testing::Test {
 protected:
  std::string supply(const std::string& name, const std::string& host, Duration lifetime = days{90}) {
    const auto pair = *tls::issue(company_, {"supplied", tls::Use::kServer, {host}, lifetime});
    EXPECT_TRUE(store::write_privately(folder_.path() / name, pair.key + pair.certificate));
    return pair.certificate;
  }
  std::vector<Served> serving(const std::set<std::string>& names) {
    certificates_.refresh(own_, now_);
    return certificates_.serving(names, now_);
  }

  store::testing::TempDirectory folder_;
  tls::KeyPair own_ = *tls::make_authority("own", days{1000});
  tls::KeyPair company_ = *tls::make_authority("company", days{1000});
  model::Gateways gateways_{.domain = "example.test"};
  Certificates certificates_{gateways_, days{30}};
  Time now_ = std::chrono::time_point_cast<Duration>(std::chrono::system_clock::now());
};

TEST_F(GatewayCertificatesTest, OneWildcardServesAllAddressesUntilItIsDue) {
  const auto first = serving({"a.example.test", "b.example.test", "www.shop.test", "10.0.0.1"});
  ASSERT_EQ(first.size(), 2U);
  EXPECT_THAT(tls::inspect(first[0].pem)->names, ElementsAre("*.example.test"));
  EXPECT_THAT(tls::inspect(first[1].pem)->names, ElementsAre("www.shop.test"));
  EXPECT_EQ(certificates_.authority_for("a.example.test"), own_.certificate);
  now_ += days{19};
  EXPECT_EQ(serving({})[0].pem, first[0].pem);
  now_ += days{1};
  EXPECT_NE(serving({})[0].pem, first[0].pem);
}

TEST_F(GatewayCertificatesTest, AnAddedNameDoesNotDisplaceASuppliedCertificate) {
  gateways_.certificate_files = {folder_.path() / "all.pem"};
  const std::string supplied = supply("all.pem", "*.EXAMPLE.test");
  const auto served = serving({"a.example.test"});
  ASSERT_EQ(served.size(), 1U);
  EXPECT_TRUE(served[0].pem.starts_with(supplied));
  EXPECT_EQ(certificates_.authority_for("a.example.test"), "");
}

TEST_F(GatewayCertificatesTest, ASuppliedOneGoesBeforeTheIssuedWildcard) {
  gateways_.certificate_files = {folder_.path() / "a.pem"};
  const std::string supplied = supply("a.pem", "a.example.test");
  const auto served = serving({"a.example.test"});
  EXPECT_THAT(served.at(0).names, ElementsAre("*.example.test", "!a.example.test"));
  EXPECT_TRUE(served.at(1).pem.starts_with(supplied));
}

TEST_F(GatewayCertificatesTest, AFileThatCannotBeUsedChangesNothingAndIsReported) {
  const auto file = folder_.path() / "all.pem";
  gateways_.certificate_files = {file};
  const std::string supplied = supply("all.pem", "*.example.test", days{10});
  serving({});
  EXPECT_THAT(certificates_.problems(), ElementsAre(HasSubstr("is valid only until")));
  for (const std::string& text : {std::string(), supplied, supplied + own_.key, own_.certificate + own_.key}) {
    ASSERT_TRUE(store::write_privately(file, text));
    EXPECT_TRUE(serving({}).at(0).pem.starts_with(supplied));
    EXPECT_THAT(certificates_.problems(), ElementsAre(HasSubstr("cannot use")));
  }
}

TEST_F(GatewayCertificatesTest, ARenewalThatClientsWouldRefuseIsNotServed) {
  const auto file = folder_.path() / "all.pem";
  gateways_.certificate_files = {file};
  EXPECT_TRUE(serving({}).empty()) << "an issued one does not take its place";
  const std::string supplied = supply("all.pem", "*.example.test");
  serving({});
  const auto brief = *tls::make_authority("brief", days{1});
  const auto renewed = *tls::issue(brief, {"renewed", tls::Use::kServer, {"*.example.test"}, days{90}});
  const Time today = now_;
  const auto renew_with = [&](const tls::KeyPair& issuer, Duration later) {
    EXPECT_TRUE(store::write_privately(file, renewed.certificate + issuer.certificate + renewed.key));
    now_ = today + later;
    return serving({}).at(0).pem;
  };
  EXPECT_TRUE(renew_with(company_, days{0}).starts_with(supplied));
  EXPECT_THAT(certificates_.problems(), ElementsAre(HasSubstr("lacks the issuer")));
  for (const days later : {days{-2}, days{2}}) {
    EXPECT_TRUE(renew_with(brief, later).starts_with(supplied));
    EXPECT_THAT(certificates_.problems(), ElementsAre(HasSubstr("valid only from")));
  }
  EXPECT_TRUE(renew_with(brief, std::chrono::hours{1}).starts_with(renewed.certificate));
  EXPECT_THAT(certificates_.problems(), ElementsAre(HasSubstr("valid only until")));
  EXPECT_EQ(certificates_.authority_for("a.example.test"), brief.certificate);
}

TEST_F(GatewayCertificatesTest, TheCompanysAuthoritySignsOnlyItsDomains) {
  gateways_.authority_file = folder_.path() / "ca.pem";
  gateways_.authority_domains = {"shop.test"};
  EXPECT_TRUE(serving({}).empty()) << "no placeholder";
  ASSERT_TRUE(store::write_privately(gateways_.authority_file, company_.certificate + company_.key));
  const auto served = serving({"www.shop.test", "www.bank.test"});
  ASSERT_EQ(served.size(), 2U);
  EXPECT_THAT(served[1].names, ElementsAre("www.shop.test"));
  EXPECT_EQ(tls::inspect(served[1].pem)->last, company_.certificate);
}

}  // namespace
}  // namespace esaas::gateway
