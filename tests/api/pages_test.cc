// Lists that are longer than a page: no answer is longer than its page, and the pages together are the list.

#include <gtest/gtest.h>
#include <boost/json/array.hpp>

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>
#include <random>
#include <set>
#include <string>
#include <vector>

#include "api/routes/operations/operation_list.h"
#include "core/base/url.h"
#include "tests/api/test_api.h"

namespace esaas::api {
namespace {

namespace json = boost::json;
using Items = std::vector<json::object>;

std::string text(const json::object& object, std::string_view name) { return std::string(object.at(name).as_string()); }

/// Follows the cursors to the end. `between` is called after each page.
std::vector<Items> pages_of(
    TestClient& client, const std::string& target,
    const std::function<void(const Items& page)>& between = [](const Items&) {}) {
  std::vector<Items> pages;
  std::string cursor;
  do {
    const char joint = target.find('?') == std::string::npos ? '?' : '&';
    const auto answer =
        client.request("GET", cursor.empty() ? target : target + joint + "cursor=" + percent_encode(cursor));
    EXPECT_EQ(answer.status, 200U) << answer.body;
    const auto object = answer.json();
    Items& page = pages.emplace_back();
    for (const auto& item : object.at("items").as_array()) page.push_back(item.as_object());
    cursor = object.contains("next_cursor") ? text(object, "next_cursor") : "";
    between(page);
  } while (!cursor.empty() && pages.size() < 10'000);
  return pages;
}

std::vector<std::string> all_of(const std::vector<Items>& pages, std::string_view name) {
  std::vector<std::string> values;
  for (const Items& page : pages) {
    for (const auto& item : page) values.push_back(text(item, name));
  }
  return values;
}

std::size_t longest_of(const std::vector<Items>& pages) { return std::ranges::max(pages, {}, &Items::size).size(); }

bool is_open(const json::object& operation) {
  return text(operation, "status") == "queued" || text(operation, "status") == "running";
}

/// Clusters whose creation waits, or is over.
class OperationPages : public testing::Test {
 protected:
  /// Adds them, and remembers their operations.
  void create(int count) {
    for (int i = 0; i < count; ++i) {
      const std::string name = "c" + std::to_string(clusters_.size());
      const std::string id = api_.create_cluster(name, clusters_.size() % 3 == 0 ? "other" : "shop").operation_id;
      clusters_.emplace(id, name);
      open_.push_back(id);
    }
  }
  void finish(std::size_t count) {
    std::ranges::shuffle(open_, random_);
    for (; count > 0 && !open_.empty(); --count) {
      api_.finish(clusters_.at(open_.back()), open_.back(), model::OPERATION_STATUS_SUCCEEDED);
      open_.pop_back();
    }
  }
  [[nodiscard]] std::set<std::string> all() const {
    std::set<std::string> ids;
    for (const auto& [id, cluster] : clusters_) ids.insert(id);
    return ids;
  }
  /// Each of them once.
  static void expect_each(const std::vector<Items>& pages, const std::set<std::string>& ids) {
    const auto listed = all_of(pages, "id");
    EXPECT_EQ(listed.size(), ids.size());
    EXPECT_EQ(std::set<std::string>(listed.begin(), listed.end()), ids);
  }

  TestApi api_;
  std::unique_ptr<TestClient> client_ = api_.connect();
  std::mt19937 random_{11};
  std::map<std::string, std::string> clusters_;  // by operation
  std::vector<std::string> open_;
};

TEST_F(OperationPages, ALimitIsOfAllThatAPageHolds) {
  create(2'700);
  finish(300);
  for (const std::size_t limit : {60U, 500U}) {
    const auto pages = pages_of(*client_, "/v1/operations?limit=" + std::to_string(limit));
    EXPECT_EQ(longest_of(pages), limit);
    // Behind a last page that is full there may be one with nothing.
    const auto filled = std::ranges::count_if(pages, [](const Items& page) { return !page.empty(); });
    EXPECT_EQ(filled, (2'700 + limit - 1) / limit) << "each but the last one is full";
    expect_each(pages, all());
    Items operations;
    for (const Items& page : pages) std::ranges::copy(page, std::back_inserter(operations));
    EXPECT_TRUE(std::ranges::is_partitioned(operations, is_open)) << "the open ones come first";
    const auto seq_of = [](const json::object& one) { return one.at("requested_seq").to_number<std::uint64_t>(); };
    const auto finished = std::ranges::find_if_not(operations, is_open);
    EXPECT_TRUE(std::ranges::is_sorted(operations.begin(), finished, std::ranges::greater{}, seq_of));
    EXPECT_TRUE(std::ranges::is_sorted(finished, operations.end(), std::ranges::greater{}, seq_of));
  }
}

TEST_F(OperationPages, EachOperationIsThereOnceWhateverEndsBetweenThem) {
  struct Case {
    int more, limit, ending;
  };
  for (const auto& [more, limit, ending] :
       {Case{100, 9, 3}, Case{500, 50, 90}, Case{700, 50, 10}, Case{1'500, 500, 100}}) {
    create(more);
    const auto ids = all();
    const auto pages = pages_of(*client_, "/v1/operations?limit=" + std::to_string(limit), [&](const Items& page) {
      EXPECT_LE(page.size(), static_cast<std::size_t>(limit));
      finish(static_cast<std::size_t>(ending));
      create(2);
    });
    expect_each(pages, ids);
  }
}

TEST_F(OperationPages, WithoutALimitAllOpenOnesComeAtOnceUpToABound) {
  create(1'150);
  finish(150);
  const auto pages = pages_of(*client_, "/v1/operations");
  ASSERT_EQ(pages.size(), 2U);
  EXPECT_EQ(std::ranges::count_if(pages[0], is_open), static_cast<std::ptrdiff_t>(kOpenOperationsMax));
  EXPECT_EQ(pages[0].size(), kOpenOperationsMax + kFinishedOperations);
  expect_each(pages, all());
  create(3'000);
  const auto more = pages_of(*client_, "/v1/operations", [this](const Items&) { finish(100); });
  EXPECT_EQ(longest_of(more), kOpenOperationsMax + kFinishedOperations);
  EXPECT_EQ(more[0].size(), kOpenOperationsMax);
  expect_each(more, all());
}

TEST_F(OperationPages, AreOfWhatIsAskedForAndMayBeSeen) {
  create(600);
  finish(200);
  const auto open = pages_of(*client_, "/v1/operations?status=open&limit=30");
  expect_each(open, {open_.begin(), open_.end()});
  EXPECT_EQ(all_of(pages_of(*client_, "/v1/operations?status=succeeded&limit=30"), "id").size(), 200U);
  const auto theirs = api_.connect(api_.make_token(model::TOKEN_ROLE_VIEWER, "other"));
  const auto pages = pages_of(*theirs, "/v1/operations?limit=30", [this](const Items&) { finish(10); });
  EXPECT_EQ(all_of(pages, "id").size(), 200U);
  EXPECT_EQ(std::ranges::count(all_of(pages, "tenant"), "other"), 200);
  EXPECT_EQ(theirs->request("GET", "/v1/operations?tenant=shop").status, 404U);
}

TEST_F(OperationPages, OfThePastAreAsItWas) {
  create(120);
  finish(40);
  const auto ids = all();
  const std::string at = std::to_string(api_.front.log.last_seq());
  create(20);
  const auto pages = pages_of(*client_, "/v1/operations?limit=11&at=" + at, [this](const Items&) { finish(5); });
  expect_each(pages, ids);
  const auto statuses = all_of(pages, "status");
  EXPECT_EQ(std::ranges::count(statuses, "succeeded"), 40);
}

TEST_F(OperationPages, TakeTheCursorsOfOlderServersAndNoOthers) {
  create(10);
  finish(10);
  const auto all_pages = pages_of(*client_, "/v1/operations?limit=500");
  const auto seq = all_pages[0][3].at("requested_seq").to_number<std::uint64_t>();
  const auto rest = pages_of(*client_, "/v1/operations?cursor=" + std::to_string(seq));
  EXPECT_EQ(rest[0].size(), 6U) << "those that were requested before it";
  for (const std::string bad :
       {"", "0", "x", "1.", "1.0", ".1", "1.2.3.4", "-1", "1.99999999", "1.2.99999999", "99999999999999999999", "1 "}) {
    std::string encoded = bad;
    std::ranges::replace(encoded, ' ', '+');
    const auto answer = client_->request("GET", "/v1/operations?cursor=" + encoded);
    EXPECT_EQ(answer.status, 400U) << bad;
    EXPECT_EQ(answer.problem_field(), "cursor") << bad;
  }
}

TEST(OperationCursorTest, IsReadBackAsItWasWritten) {
  for (const OperationCursor cursor : {OperationCursor{.before = 7}, OperationCursor{.before = 7, .began = 9},
                                       OperationCursor{.before = UINT64_MAX, .began = 9, .seen = 12}}) {
    EXPECT_EQ(OperationCursor::parse(cursor.text()), cursor) << cursor.text();
  }
}

TEST(ClusterPages, ItsNodesAndHoldsComeInPagesToo) {
  TestApi api;
  api.create_cluster("search");
  api.add_nodes("search", 1'100);
  for (int i = 0; i < 1'100; ++i) {
    event::Event event;
    event.mutable_hold_began()->set_rule(i % 2 == 0 ? "waits_for_offer" : "waits");
    event.mutable_hold_began()->set_node("data-" + std::to_string(i));
    event.mutable_hold_began()->set_why("no place");
    event.set_cluster("search");
    event.set_tenant("shop");
    api.front.append(std::move(event));
  }
  const auto client = api.connect();
  for (const std::string list : {"/v1/clusters/search/nodes", "/v1/clusters/search/holds"}) {
    const std::string name = list.ends_with("nodes") ? "name" : "node";
    for (const std::size_t limit : {100U, 1'000U}) {
      const auto pages = pages_of(*client, limit == 1'000 ? list : list + "?limit=" + std::to_string(limit));
      EXPECT_EQ(longest_of(pages), limit) << list;
      const auto names = all_of(pages, name);
      EXPECT_EQ(names.size(), 1'100U) << list;
      EXPECT_EQ(std::set<std::string>(names.begin(), names.end()).size(), 1'100U) << list;
    }
  }
  api.ahead = std::chrono::seconds{5};  // a wait of a moment is not shown
  const auto why = client->request("GET", "/v1/clusters/search/why").json();
  EXPECT_EQ(why.at("held").as_array().size(), 100U);
  EXPECT_EQ(why.at("left_out").at("held").to_number<int>(), 1'000);
  EXPECT_NE(client->request("GET", "/v1/clusters/search/why?format=text").body.find("1000 more of: held"),
            std::string::npos);
}

}  // namespace
}  // namespace esaas::api
