// The web console as a browser gets it.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/api/test_api.h"

namespace esaas::api {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

TEST(ConsoleRoutes, AnybodyGetsThePageAndWhatItNames) {
  TestApi api;
  const auto client = api.connect("");
  const TestResponse page = client->request("GET", "/");
  EXPECT_EQ(page.status, 200U);
  EXPECT_EQ(page.headers.at("content-type"), "text/html; charset=utf-8");
  int files = 0;
  for (std::size_t at = 0; (at = page.body.find("/assets/", at + 1)) != std::string::npos; ++files) {
    const std::string path = page.body.substr(at, page.body.find('"', at) - at);
    const TestResponse file = client->request("GET", path, {}, {{"Accept-Encoding", "br, gzip;q=0"}});
    EXPECT_EQ(file.status, 200U) << path;
    EXPECT_THAT(file.headers.at("cache-control"), HasSubstr("immutable"));
    EXPECT_FALSE(file.headers.contains("content-encoding"));
    const TestResponse packed = client->request("GET", path, {}, {{"Accept-Encoding", "br, gzip"}});
    EXPECT_EQ(packed.headers.at("content-encoding"), "gzip");
    EXPECT_TRUE(packed.body.starts_with("\x1f\x8b"));
  }
  EXPECT_GE(files, 2);
  EXPECT_EQ(page.headers.at("cache-control"), "no-cache");
}

/// So that a name that somebody gave a cluster can never run, and no other site can click for its reader.
TEST(ConsoleRoutes, ThePageRunsNothingButItsOwnScript) {
  TestApi api;
  const TestResponse page = api.connect("")->request("GET", "/");
  const std::string& policy = page.headers.at("content-security-policy");
  EXPECT_THAT(policy, HasSubstr("default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'"));
  EXPECT_THAT(policy, HasSubstr("frame-ancestors 'none'"));
  EXPECT_THAT(policy, Not(HasSubstr("unsafe")));
  EXPECT_THAT(page.body, Not(HasSubstr("<script>")));
  EXPECT_THAT(page.body, Not(HasSubstr("http")));
}

}  // namespace
}  // namespace esaas::api
