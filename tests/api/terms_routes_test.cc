// Terms, bookings and the printed invoice over HTTP.

#include <gtest/gtest.h>
#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>

#include "tests/api/test_api.h"

namespace esaas::api {
namespace {

const TestClient::Headers kReason{{"X-Reason", "contract 7"}};

class TermsRoutes : public ::testing::Test {
 protected:
  TermsRoutes() {
    const auto published = client_->request(
        "POST", "/v1/price-lists", R"({"currency":"EUR","prices":{"cluster_hour_nanos":1000000000}})", kReason);
    EXPECT_EQ(published.status, 202U) << published.body;
  }
  TestResponse put_terms(const std::string& body) {
    return client_->request("PUT", "/v1/tenants/shop/billing-terms", body, kReason);
  }
  TestResponse book(const std::string& body) { return client_->request("POST", "/v1/bookings", body, kReason); }

  TestApi api_;
  std::unique_ptr<TestClient> client_ = api_.connect();
};

TEST_F(TermsRoutes, AreOnTheNextInvoiceAsItIsPrinted) {
  const auto set = put_terms(R"({"customer":{"name":"Müller & <Söhne>","address":["Weg 1","Bern"],"tax_number":"CHE-1"},
      "discount_percent":"10 %","taxes":[{"name":"VAT","percent":7.7}]})");
  ASSERT_EQ(set.status, 202U) << set.body;
  ASSERT_EQ(client_->request("PUT", "/v1/seller", R"({"name":"Platform team"})", kReason).status, 202U);
  const auto booked = book(R"({"tenant":"shop","currency":"eur","amount":-2.5,"text":"October was too dear"})");
  ASSERT_EQ(booked.status, 202U) << booked.body;
  api_.create_cluster("search");
  api_.front.later = std::chrono::hours{10};
  api_.ahead = std::chrono::hours{10};
  // 10 hours are 10.00; 9.00 with the discount; 6.50 with the credit; 0.5005 of tax.
  auto client = api_.connect(api_.make_token(model::TOKEN_ROLE_BILLING, "", kTestNow + std::chrono::days{60}));
  const auto bills = client->request("GET", "/v1/bills?tenant=shop").json();
  ASSERT_EQ(bills.at("items").as_array().size(), 1U);
  EXPECT_EQ(bills.at("items").at(0).at("total").as_string(), "7.00");

  api_.front.later = std::chrono::days{30};
  api_.ahead = std::chrono::days{30};
  api_.add_noise(1);
  const auto closed = client->request("POST", "/v1/invoices", R"({"tenant":"shop","month":"2016-10"})");
  ASSERT_EQ(closed.status, 202U) << closed.body;
  const std::string id(closed.json().at("id").as_string());
  const auto page = client->request("GET", "/v1/invoices/" + id + "?format=html");
  ASSERT_EQ(page.status, 200U) << page.body;
  EXPECT_EQ(page.headers.at("content-type"), "text/html; charset=utf-8");
  for (const char* part : {"Müller &amp; &lt;Söhne&gt;", "Tax number CHE-1", "Platform team", "October was too dear",
                           "-2.50", "Before taxes", "VAT 7.7 %", "Discount of 10 %"}) {
    EXPECT_NE(page.body.find(part), std::string::npos) << part << page.body;
  }
  EXPECT_NE(page.body.find(std::string(closed.json().at("total").as_string())), std::string::npos);
  const auto audit = client->request("GET", "/v1/audit?action=book").json();
  EXPECT_EQ(audit.at("items").at(0).at("reason").as_string(), "contract 7");
}

TEST_F(TermsRoutes, AreReadAsTheyAreWritten) {
  const auto read = [&] { return client_->request("GET", "/v1/tenants/shop/billing-terms").json().at("terms"); };
  ASSERT_EQ(put_terms(R"({"customer":{"name":"Shop"},"currency":"EUR","minimum":5,"discount_percent":12.5,
      "free_use":[{"kind":"cpu","hours":3}],"taxes":[{"name":"VAT","percent":7.7}]})")
                .status,
            202U);
  const auto shown = read();
  EXPECT_EQ(shown.at("minimum").as_string(), "5.00");
  const auto again = put_terms(boost::json::serialize(shown));
  ASSERT_EQ(again.status, 202U) << again.body;
  EXPECT_EQ(read(), shown);
}

TEST_F(TermsRoutes, AreRefusedByName) {
  const std::vector<std::pair<std::string, std::string>> bad_terms{
      {R"({"discount_percent":101})", "discount_percent"},
      {R"({"discount_ppm":1000001})", "discount_ppm"},
      {R"({"minimum":5})", "currency"},
      {R"({"minimum":"-5","currency":"EUR"})", "minimum"},
      {R"({"free_use":[{"kind":"gpu","hours":1}]})", "free_use.kind"},
      {R"({"taxes":[{"name":"VAT","percent":19},{"name":"VAT","percent":7}]})", "taxes"},
      {R"({"taxes":[{"percent":19}]})", "taxes.name"},
      {R"({"discount":10})", "discount"}};
  for (const auto& [body, field] : bad_terms) {
    const auto refused = put_terms(body);
    EXPECT_EQ(refused.status, 400U) << body;
    EXPECT_NE(refused.body.find(field), std::string::npos) << refused.body;
  }
  const std::vector<std::pair<std::string, std::string>> bad_bookings{
      {R"({"tenant":"shop","currency":"USD","amount":1,"text":"x"})", "billed in EUR"},
      {R"({"tenant":"shop","currency":"EUR","amount":0,"text":"x"})", "amount"},
      {R"({"tenant":"shop","currency":"EUR","amount":1.005,"text":"x"})", "amount"},
      {R"({"tenant":"shop","currency":"EUR","amount":1})", "text"}};
  for (const auto& [body, field] : bad_bookings) {
    const auto refused = book(body);
    EXPECT_EQ(refused.status, 400U) << body;
    EXPECT_NE(refused.body.find(field), std::string::npos) << refused.body;
  }
  const auto silent =
      client_->request("POST", "/v1/bookings", R"({"tenant":"shop","currency":"EUR","amount":1,"text":"x"})");
  EXPECT_EQ(silent.problem_field(), "reason");
  EXPECT_EQ(book(R"({"tenant":"nobody","currency":"EUR","amount":1,"text":"x"})").status, 404U);
}

TEST_F(TermsRoutes, BookingsAreListedInPages) {
  for (int i = 1; i <= 3; ++i) {
    ASSERT_EQ(book(R"({"tenant":"shop","currency":"EUR","amount":)" + std::to_string(i) + R"(,"text":"x"})").status,
              202U);
  }
  const auto first = client_->request("GET", "/v1/bookings?limit=2").json();
  ASSERT_EQ(first.at("items").as_array().size(), 2U);
  const std::string cursor(first.at("next_cursor").as_string());
  const auto rest = client_->request("GET", "/v1/bookings?limit=2&cursor=" + cursor).json();
  ASSERT_EQ(rest.at("items").as_array().size(), 1U);
  EXPECT_EQ(rest.at("items").at(0).at("amount").as_string(), "3.00");
  EXPECT_FALSE(rest.contains("next_cursor"));
  auto others = api_.connect(api_.make_token(model::TOKEN_ROLE_VIEWER, "other"));
  EXPECT_TRUE(others->request("GET", "/v1/bookings").json().at("items").as_array().empty());
}

}  // namespace
}  // namespace esaas::api
