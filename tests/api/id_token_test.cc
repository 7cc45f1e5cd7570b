// ID tokens that a provider would not issue are refused.

#include <cjose/cjose.h>
#include <gtest/gtest.h>
#include <boost/json.hpp>

#include <memory>

#include "api/auth/id_token.h"

namespace esaas::api::auth {
namespace {

using Key = std::shared_ptr<cjose_jwk_t>;

Key new_key() { return {cjose_jwk_create_EC_random(CJOSE_JWK_EC_P_256, nullptr), &cjose_jwk_release}; }

std::string signed_by(const Key& key, const boost::json::object& claims, const char* algorithm = "ES256") {
  const std::shared_ptr<cjose_header_t> header(cjose_header_new(nullptr), &cjose_header_release);
  cjose_header_set(header.get(), CJOSE_HDR_ALG, algorithm, nullptr);
  const std::string text = boost::json::serialize(claims);
  const std::shared_ptr<cjose_jws_t> jws(
      cjose_jws_sign(key.get(), header.get(), reinterpret_cast<const std::uint8_t*>(text.data()), text.size(), nullptr),
      &cjose_jws_release);
  const char* token = "";
  EXPECT_TRUE(cjose_jws_export(jws.get(), &token, nullptr));
  return token;
}

class IdToken : public ::testing::Test {
 protected:
  [[nodiscard]] std::string verdict(const std::string& token) const {
    OidcSettings settings;
    settings.issuer = "https://id.example";
    settings.client_id = "esaas";
    boost::json::array keys;
    for (const Key& key : {new_key(), key_}) {
      const std::shared_ptr<char> text(cjose_jwk_to_json(key.get(), true, nullptr), cjose_get_dealloc());
      keys.push_back(boost::json::parse(text.get()));
    }
    const auto claims = verify_id_token(token, {{"keys", keys}}, settings, "once", from_us(1'000'000'000));
    return claims ? "good" : claims.error().detail;
  }
  [[nodiscard]] std::string verdict_with(const char* name, const boost::json::value& value) const {
    boost::json::object claims = claims_;
    claims[name] = value;
    return verdict(signed_by(key_, claims));
  }

  Key key_ = new_key();
  boost::json::object claims_{
      {"iss", "https://id.example"}, {"aud", "esaas"}, {"sub", "17"}, {"exp", 1100}, {"nonce", "once"}};
};

TEST_F(IdToken, EachClaimIsChecked) {
  EXPECT_EQ(verdict(signed_by(key_, claims_)), "good");
  EXPECT_EQ(verdict_with("aud", boost::json::array{"api", "esaas"}), "good");
  EXPECT_EQ(verdict_with("iss", "https://other.example"), "the ID token is from another issuer");
  EXPECT_EQ(verdict_with("aud", "other"), "the ID token is for another client");
  EXPECT_EQ(verdict_with("azp", "other"), "the ID token is for another client");
  EXPECT_EQ(verdict_with("exp", 900), "the ID token has expired");
  EXPECT_EQ(verdict_with("exp", nullptr), "the ID token has expired");
  EXPECT_EQ(verdict_with("nbf", 1090), "the ID token is not valid yet");
  EXPECT_EQ(verdict_with("nonce", "other"), "the ID token is for another sign-in");
  EXPECT_EQ(verdict_with("sub", 17), "the ID token has no subject");
}

TEST(OidcScopes, LeaveOutGroupsWhereTheProviderWouldRejectThem) {
  OidcSettings settings;
  EXPECT_EQ(scopes_for(settings, {}), "openid profile groups");
  EXPECT_EQ(scopes_for(settings, {{"msgraph_host", "graph.microsoft.com"}}), "openid profile");
  settings.issuer = "https://accounts.google.com";
  settings.name_claim = "email";
  EXPECT_EQ(scopes_for(settings, {}), "openid profile email");
  settings.scopes = "openid";
  EXPECT_EQ(scopes_for(settings, {}), "openid");
}

TEST(OidcAccount, IsRefusedWhenTheTokenOnlyPointsToItsGroups) {
  const boost::json::object claims{
      {"sub", "17"}, {"preferred_username", "a"}, {"_claim_names", boost::json::object{{"groups", "src1"}}}};
  const auto account = account_of(claims, OidcSettings());
  ASSERT_FALSE(account);
  EXPECT_TRUE(account.error().detail.contains("there are too many")) << account.error().detail;
}

TEST_F(IdToken, OnlyThePublicKeySignatureOfTheProviderCounts) {
  EXPECT_EQ(verdict(signed_by(new_key(), claims_)), "the ID token is not signed by a key of the provider");
  const std::string good = signed_by(key_, claims_);
  const std::string unsigned_token =
      "eyJhbGciOiJub25lIn0" + good.substr(good.find('.'), good.rfind('.') - good.find('.') + 1);  // {"alg":"none"}
  for (const std::string& token : {unsigned_token, std::string(), std::string("a.b.c")})
    EXPECT_NE(verdict(token), "good");
  key_ = {cjose_jwk_create_oct_random(256, nullptr), &cjose_jwk_release};
  EXPECT_EQ(verdict(signed_by(key_, claims_, "HS256")), "the ID token must be signed with RSA or ECDSA");
}

}  // namespace
}  // namespace esaas::api::auth
