// What accountants' programs rely on: names of tenants, months, terms that apply, and exports that do not change.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/base/hash.h"
#include "tests/api/test_api.h"

namespace esaas::api {
namespace {

using ::testing::HasSubstr;

class BooksRoutes : public ::testing::Test {
 protected:
  BooksRoutes() {
    send("POST", "/v1/price-lists", R"({"currency":"EUR","prices":{"cluster_hour_nanos":1000000000}})");
    api_.create_cluster("search");
    pass(std::chrono::hours{10});
  }

  TestResponse send(std::string_view verb, const std::string& target, std::string_view body = {}) {
    return api_.connect(token_)->request(verb, target, body, {{"X-Reason", "contract"}});
  }
  void pass(Duration time) {
    api_.ahead = api_.ahead.load() + time;
    api_.front.later = api_.ahead.load();
    api_.add_noise(1);
  }

  TestApi api_;
  std::string token_ = api_.make_token(model::TOKEN_ROLE_ADMIN, "", kTestNow + std::chrono::days{100});
};

TEST_F(BooksRoutes, ATenantThatNeverExistedIsNotFoundAndADeletedOneIs) {
  ASSERT_EQ(send("POST", "/v1/tenants", R"({"name":"gone"})").status, 201U);
  ASSERT_LT(send("DELETE", "/v1/tenants/gone").status, 300U);
  const auto of_shop = api_.connect(api_.make_token(model::TOKEN_ROLE_ADMIN, "shop", kTestNow + std::chrono::days{9}));
  for (const std::string path : {"/v1/usage", "/v1/bills", "/v1/invoices", "/v1/rates", "/v1/exports/usage",
                                 "/v1/bookings", "/v1/audit", "/v1/clusters", "/v1/operations"}) {
    EXPECT_EQ(send("GET", path + "?tenant=shpo").problem_rule(), "known_tenant") << path;
    EXPECT_EQ(send("GET", path + "?tenant=gone").status, 200U) << path;
    EXPECT_EQ(of_shop->request("GET", path + "?tenant=gone").status, 404U) << path;
    EXPECT_EQ(of_shop->request("GET", path + "?tenant=shop").status, 200U) << path;
  }
}

TEST_F(BooksRoutes, WhiteSpaceMakesNoOtherRequestOfARepeatedOne) {
  const auto book = [&](const std::string& body) {
    return api_.connect(token_)->request("POST", "/v1/bookings", body,
                                         {{"X-Reason", "test"}, {"Idempotency-Key", "k"}});
  };
  ASSERT_EQ(book(R"({"tenant": "shop", "currency": "EUR", "amount": 1, "text": "a b"})").status, 202U);
  EXPECT_TRUE(
      book(R"({"tenant":"shop","currency":"EUR","amount":1,"text":"a b"})").headers.contains("idempotency-replayed"));
  EXPECT_EQ(book(R"({"tenant":"shop","currency":"EUR","amount":1,"text":"ab"})").status, 422U);
}

// An earlier version that takes over the log hashes the bytes of a retry, and compares only this field.
TEST_F(BooksRoutes, AKeyIsStoredWithTheHashOfTheBodyAsItWasSent) {
  const std::string body = R"({"tenant": "shop", "currency": "EUR", "amount": 1, "text": "a b"})";
  const auto answer =
      api_.connect(token_)->request("POST", "/v1/bookings", body, {{"X-Reason", "test"}, {"Idempotency-Key", "k"}});
  ASSERT_EQ(answer.status, 202U);
  const auto stored = api_.log().find_idempotency("/k").value();
  ASSERT_TRUE(stored);
  EXPECT_EQ(stored->body_hash, to_bytes(blake2b_256("POST\n/v1/bookings\n" + body)));
}

TEST_F(BooksRoutes, AnExportsMonthIsThatOfItsTenantsCalendar) {
  EXPECT_EQ(send("GET", "/v1/exports/usage?month=2016-10").headers.at("esaas-until"),
            to_rfc3339(kTestNow + api_.ahead.load()));
  EXPECT_EQ(send("GET", "/v1/exports/usage?month=2016-11").problem_rule(), "not_in_the_future");
  EXPECT_EQ(send("GET", "/v1/exports/usage?month=2016-10&to=2016-10-11").problem_rule(), "month_or_range");
  ASSERT_EQ(send("PUT", "/v1/tenants/shop/billing-terms", R"({"time_zone":"Asia/Shanghai"})").status, 202U);
  pass(std::chrono::days{40});
  EXPECT_EQ(send("GET", "/v1/exports/usage?month=2016-10").body,
            send("GET", "/v1/exports/usage?from=2016-10-01&to=2016-11-01").body);
  const TestResponse own = send("GET", "/v1/exports/usage?month=2016-10&tenant=shop");
  EXPECT_THAT(own.body, HasSubstr("2016-10-31T16:00:00"));
  EXPECT_EQ(send("GET", "/v1/exports/usage?month=2016-10&tenant=shop&cursor=" + own.headers.at("esaas-cursor")).body,
            own.body);
}

TEST_F(BooksRoutes, AnExportOfThePastKeepsItsBytesWhateverChangesLater) {
  const std::string range = "/v1/exports/usage?from=2016-10-01&to=" + to_rfc3339(kTestNow + std::chrono::hours{9});
  const auto exports = [&] {
    std::vector<std::string> bodies;
    for (const char* format : {"csv", "jsonl", "cloudevents", "focus", "focus-1.1"})
      bodies.push_back(send("GET", range + "&format=" + format).body);
    return bodies;
  };
  const auto first = exports();
  ASSERT_THAT(first, testing::Each(HasSubstr("shop")));
  ASSERT_EQ(
      send("PUT", "/v1/tenants/shop/billing-terms", R"({"time_zone":"Asia/Shanghai","discount_percent":5})").status,
      202U);
  send("POST", "/v1/price-lists", R"({"tenant":"shop","currency":"EUR","prices":{"cluster_hour_nanos":5}})");
  EXPECT_EQ(exports(), first);
  event::Event deleted;
  deleted.set_cluster("search");
  deleted.set_tenant("shop");
  deleted.mutable_cluster_deleted();
  api_.finish("search", api_.front.cluster("search")->active_operation(), model::OPERATION_STATUS_SUCCEEDED);
  api_.front.append(deleted);
  ASSERT_LT(send("DELETE", "/v1/tenants/shop").status, 300U);
  ASSERT_EQ(send("POST", "/v1/tenants", R"({"name":"shop"})").status, 201U);
  EXPECT_EQ(exports(), first) << "its name has passed to a new tenant";
  pass(std::chrono::hours{1});
  EXPECT_THAT(send("GET", "/v1/exports/usage").body, HasSubstr("shop.until-"));
}

TEST_F(BooksRoutes, AMinimumThatCannotApplyIsRefusedAndACreditAboveTheBillIsPointedOut) {
  const std::string terms = "/v1/tenants/shop/billing-terms";
  EXPECT_EQ(send("PUT", terms, R"({"minimum":500,"currency":"USD"})").problem_rule(), "currency_of_the_prices");
  ASSERT_EQ(send("PUT", terms, R"({"minimum":5,"currency":"EUR"})").status, 202U);
  EXPECT_THAT(send("GET", terms).body + send("GET", "/v1/bills").body, testing::Not(HasSubstr("warning")));
  send("POST", "/v1/bookings", R"({"tenant":"shop","currency":"EUR","amount":-30,"text":"outage"})");
  EXPECT_THAT(send("GET", "/v1/bills").body, HasSubstr("The credits exceed the charges"));
  send("POST", "/v1/price-lists",
       R"({"currency":"USD","effective_at":"2016-11-01T00:00:00Z","prices":{"cluster_hour_nanos":1}})");
  pass(std::chrono::days{40});
  EXPECT_THAT(send("GET", terms).body, HasSubstr("The minimum is not billed, because the prices are in USD."));
}

}  // namespace
}  // namespace esaas::api
