// A new tenant with a deleted one's name inherits nothing, and the deleted one can still be billed.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/state/isolation.h"
#include "store/billing/bill_check.h"
#include "tests/api/test_api.h"

namespace esaas::api {
namespace {

using testing::HasSubstr;

/// All that the first owner of the name `shop` leaves behind has the word "former" in it.
class Predecessor : public testing::Test {
 protected:
  Predecessor() {
    send("POST", "/v1/price-lists", R"({"currency":"EUR","prices":{"cluster_hour_nanos":1000000000}})");
    send("POST", "/v1/price-lists",
         R"({"tenant":"shop","currency":"EUR","note":"former","prices":{"cluster_hour_nanos":2000000000}})");
    send("PUT", "/v1/tenants/shop/billing-terms",
         R"({"customer":{"name":"former"},"taxes":[{"name":"former","percent":10}]})");
    send("POST", "/v1/bookings", R"({"tenant":"shop","currency":"EUR","amount":30,"text":"former"})");
    send("PUT", "/v1/sinks/former",
         R"({"tenant":"shop","webhook":{"url":"http://127.0.0.1:9/","secret":"0123456789abcdef"}})");
    operation_ = api_.create_cluster("former").operation_id;
    api_.finish("former", operation_, model::OPERATION_STATUS_SUCCEEDED);
    pass(std::chrono::hours{10});
    event::Event deleted;
    deleted.set_cluster("former");
    deleted.set_tenant("shop");
    deleted.mutable_cluster_deleted();
    api_.front.append(deleted);
    seen_seq_ = api_.front.log.last_seq();
    renew_name();
  }

  TestResponse send(std::string_view verb, const std::string& path, std::string_view body = {}) {
    auto answer = connect("")->request(verb, path, body, {{"X-Reason", "contract"}});
    EXPECT_LT(answer.status, 300U) << path << ": " << answer.body;
    return answer;
  }
  std::unique_ptr<TestClient> connect(const std::string& tenant) {
    return api_.connect(api_.make_token(model::TOKEN_ROLE_ADMIN, tenant, kTestNow + std::chrono::days{100}));
  }
  void pass(Duration time) {
    api_.ahead = api_.ahead.load() + time;
    api_.front.later = api_.ahead.load();
  }
  void renew_name() {
    send("DELETE", "/v1/tenants/shop");
    send("POST", "/v1/tenants", R"({"name":"shop"})");
  }
  std::string predecessor() { return api_.front.tenant("shop")->predecessor(); }

  TestApi api_;
  std::string operation_;
  std::uint64_t seen_seq_ = 0;
};

TEST_F(Predecessor, IsSeenInNoAnswerToTheNewTenant) {
  const auto own = connect("shop");
  const std::string now = std::to_string(api_.front.log.last_seq());
  for (const std::string& path :
       std::vector<std::string>{"/v1/audit", "/v1/audit?text=former", "/v1/audit?cluster=former", "/v1/operations",
                                "/v1/bookings", "/v1/price-lists", "/v1/bills", "/v1/usage?from=2016-10-01",
                                "/v1/exports/usage?from=2016-10-01", "/v1/events?from=1&at=" + now}) {
    const auto answer = connect("shop")->request("GET", path);
    EXPECT_EQ(answer.status, 200U) << path << ": " << answer.body;
    EXPECT_THAT(answer.body, testing::Not(HasSubstr("former"))) << path;
    EXPECT_THAT(connect("")->request("GET", path).body, HasSubstr("former")) << path;
  }
  EXPECT_EQ(api_.front.head()->sinks_size(), 0);
  const std::string then = std::to_string(seen_seq_);
  for (const std::string& path : {"/v1/operations/" + operation_, "/v1/operations/" + operation_ + "/trace",
                                  "/v1/events/" + then + "/trace", "/v1/events/" + then + "/proof"})
    EXPECT_EQ(own->request("GET", path).status, 404U) << path;
  for (const std::string& path : {"/v1/clusters?at=" + std::to_string(seen_seq_ - 1), "/v1/diff?from=" + then})
    EXPECT_THAT(own->request("GET", path).body, HasSubstr("since_creation")) << path;
}

TEST_F(Predecessor, IsBilledUnderItsNewNameAndTheNewTenantOnlyForItsOwnUse) {
  api_.create_cluster("search");
  pass(std::chrono::days{30});
  api_.add_noise(1);
  const auto close = [&](const std::string& tenant) {
    const auto invoice = send("POST", "/v1/invoices", R"({"tenant":")" + tenant + R"(","month":"2016-10"})");
    const auto check = store::check_bill(api_.front.log, {.id = std::string(invoice.json().at("id").as_string())});
    EXPECT_TRUE(check && check->is_right()) << tenant;
    return invoice;
  };
  // 10 hours at 2.00, the charge of 30.00, and 10 % of tax.
  EXPECT_EQ(close(predecessor()).json().at("total_minor").to_number<int>(), 5500);
  const auto own = close("shop");
  EXPECT_THAT(own.body, testing::Not(HasSubstr("former")));
  EXPECT_EQ(own.json().at("lines").as_array().size(), 1U) << own.body;
  EXPECT_THAT(own.body, HasSubstr("1000000000")) << "the general price";
  EXPECT_EQ(connect("shop")->request("GET", "/v1/invoices").json().at("items").as_array().size(), 1U);
}

TEST_F(Predecessor, KeepsItsSnapshotsAndIsToldFromTheNextOne) {
  const std::string first = predecessor();
  send("POST", "/v1/bookings", R"({"tenant":"shop","currency":"EUR","amount":1,"text":"second"})");
  renew_name();
  const auto bookings = [&](const std::string& tenant) {
    return send("GET", "/v1/audit?action=book&tenant=" + tenant).json().at("items").as_array().size();
  };
  EXPECT_EQ(bookings(first), 1U);
  EXPECT_EQ(bookings(predecessor()), 1U);
  EXPECT_EQ(bookings("shop"), 0U);
  api_.create_cluster("search");
  EXPECT_THAT(state::unshared_tenant_name(*api_.front.cluster("search")), testing::StartsWith("shop.from-"));
}

TEST_F(Predecessor, HasItsEventsExportedAsTheyWereLogged) {
  const auto events = send("GET", "/v1/events?from=1&at=" + std::to_string(api_.front.log.last_seq()));
  EXPECT_THAT(events.body, HasSubstr(R"("cluster":"former")"));
  EXPECT_THAT(events.body, testing::Not(HasSubstr(R"("tenant":")" + predecessor())));
}

}  // namespace
}  // namespace esaas::api
