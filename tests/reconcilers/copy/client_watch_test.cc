// Which connections and requests count as direct clients.

#include <gtest/gtest.h>

#include "reconcilers/engines/copy/json.h"
#include "reconcilers/engines/rest/http_clients.h"
#include "reconcilers/fleet/preview/write_block.h"
#include "reconcilers/runtime/copy/guard.h"

namespace esaas::copy {
namespace {

/// One node, to which the controller keeps one connection and opens one for each look.
class ClientWatchTest : public testing::Test {
 protected:
  /// How many looks, a second apart, it takes to see no client; 0: more than 100.
  int looks_until_alone(const std::function<void(int)>& before_look = [](int) {}) {
    for (int look = 1; look <= 100; ++look) {
      before_look(look);
      ++opened_;
      const OwnSockets own = [this] { return std::set<std::uint64_t>{0, job_}; };
      ++job_;
      if (watch_.look(side_, own, order_, now_ += std::chrono::seconds{1}).value()) return look;
    }
    return 0;
  }

  [[nodiscard]] Json answer(const std::string& path) const {
    if (path == es::kUsagePath && actions_.empty()) return Object{{"nodes", Object()}};
    const Object http{{"current_open", 2 + kept_}, {"total_opened", opened_}};
    return Object{{"_nodes", Object{{"failed", failed_}}},
                  {"nodes", Object{{"id", Object{{"rest_actions", actions_}, {"http", http}}}}}};
  }

  int kept_ = 0;
  int opened_ = 50;
  int failed_ = 0;
  Object actions_;
  std::uint64_t job_ = 0;
  Time now_;
  reconcile::GuardOrder order_;
  ClientWatch watch_;
  Side side_{"", [this](const std::string&, const std::string& path, const std::string&) -> Result<es::RequestAnswer> {
               return es::RequestAnswer{200, serialize(answer(path))};
             }};
};

TEST_F(ClientWatchTest, TheControllerAndTheNodesOwnRoutinesAreNoClients) {
  order_.routines = 1;
  EXPECT_EQ(looks_until_alone([&](int look) { opened_ += look % 3 == 0 ? 1 : 0; }), 4);
  EXPECT_FALSE(watch_.clients().are_seen);
}

TEST_F(ClientWatchTest, AnIdleConnectionCountsUntilItCloses) {
  EXPECT_EQ(looks_until_alone([&](int look) { kept_ = look < 70 ? 1 : 0; }), 70);
  EXPECT_EQ(watch_.clients().connections, 1);
}

TEST_F(ClientWatchTest, WithoutCountsOfRequestsANewConnectionMayHaveWritten) {
  EXPECT_EQ(looks_until_alone([&](int look) { opened_ += look == 2 || look == 25 ? 1 : 0; }), 55);
}

TEST_F(ClientWatchTest, WithCountsOfRequestsOnlyWritesCount) {
  const auto requests_of = [&](const char* action) {
    watch_ = {};
    return looks_until_alone([&](int look) { actions_[action] = opened_ += look; });
  };
  for (const char* read : {"search_action", "document_get_action", "document_mget_action"})
    EXPECT_EQ(requests_of(read), 4) << read;
  for (const char* write : {"bulk_action", "document_index_action", "document_create_action_auto_id",
                            "document_update_action", "document_delete_action", "delete_by_query_action"})
    EXPECT_EQ(requests_of(write), 0) << write;
}

TEST_F(ClientWatchTest, WritesThatAPassFoundCountAsSeen) {
  order_.was_written_to = true;
  EXPECT_EQ(looks_until_alone(), 31);
}

TEST_F(ClientWatchTest, ASilentNodeMayHaveClients) {
  failed_ = 1;
  EXPECT_FALSE(watch_.look(side_, [] { return std::set<std::uint64_t>(); }, order_, now_));
}

TEST(DirectClientsOutlook, NamesThoseThatAreNotOurs) {
  state::Cluster source;
  source.set_name("a");
  reconcile::Observation seen;
  const auto outlook = [&](const std::string& more) {
    seen.definitions[es::kHttpClientsPath] =
        R"({"nodes":{"id":{"timestamp":100000,"http":{"current_open":7)" + more + "}}}}";
    return reconcile::direct_clients_outlook({}, source, &seen);
  };
  EXPECT_TRUE(outlook("").starts_with("Open connections to the nodes of a: 7."));
  const std::string ours = R"(,"clients":[{},{"remote_address":"10.0.0.1:1","agent":"esaas","last_uri":"/_nodes"},
      {"remote_address":"10.0.0.2:1","last_uri":"/"},
      {"remote_address":"10.0.0.2:2","agent":"curl","x_forwarded_for":"10.9.9.9"},
      {"remote_address":"10.0.0.3:1","agent":"curl","last_uri":"/_template/esaas-files-3-parcel"},
      {"remote_address":"10.0.0.4:1","agent":"long gone","closed_time_millis":39000})";
  EXPECT_TRUE(outlook(ours + "]").starts_with("No client has used"));
  EXPECT_TRUE(outlook(ours + R"(,{"remote_address":"[::1]:5","agent":"py\u001b"},
      {"remote_address":"10.0.0.5:1","last_uri":"/a/_bulk","closed_time_millis":41000}])")
                  .ends_with("would not be moved: 10.0.0.5, ::1 (py?)."));
  EXPECT_TRUE(reconcile::direct_clients_outlook({}, source, nullptr).starts_with("It is not known"));
}

}  // namespace
}  // namespace esaas::copy
