// Names of engines, paths between them, and what a request may ask of one.

#include "core/model/capabilities.h"
#include "core/model/upgrade_path.h"
#include "tests/core/requests.h"
#include "tests/core/story.h"

namespace esaas::model {
namespace {

TEST(Engines, HaveOneNameHoweverTheyAreWritten) {
  for (const char* text : {"opensearch 2.19.4", "OpenSearch-2.19.4", "OPENSEARCH:2.19.4"})
    EXPECT_EQ(engine_name(text), "opensearch 2.19.4");
  EXPECT_EQ(engine_name("Elasticsearch 8.19.0"), "8.19.0");
  EXPECT_EQ(engine_title("2.19.4"), "Elasticsearch 2.19.4");
  for (const char* text : {"", "opensearch", "opensearch ", "opensearch2.1.0", "solr 9.0.0", "opensearch 2.19"})
    EXPECT_FALSE(parse_engine(text)) << text;
}

TEST(Engines, OpenSearch2IsNotElasticsearch2) {
  EXPECT_TRUE(can::kKeepVotes.contains("opensearch 2.3.3"));
  EXPECT_FALSE(can::kKeepVotes.contains("2.3.3"));
  EXPECT_TRUE(can::kKeepVotes.contains("7.17.28-patched"));
  EXPECT_TRUE(is_older("7.10.2", "opensearch 1.0.0"));
}

TEST(Engines, FollowEachOtherAsTheirMakersAllow) {
  for (const auto& [from, to] : {std::pair("7.17.28", "8.19.0"),
                                 {"8.19.0", "9.2.0"},
                                 {"6.8.23", "opensearch 1.3.20"},
                                 {"7.10.2", "opensearch 2.19.4"},
                                 {"opensearch 2.19.4", "opensearch 3.3.2"}}) {
    EXPECT_EQ(upgrade_path(from, to).kind, UpgradeKind::kRolling) << from << " to " << to;
  }
  for (const auto& [from, to] : {std::pair("7.10.2", "8.19.0"),
                                 {"7.17.28", "9.2.0"},
                                 {"7.17.28", "opensearch 2.19.4"},
                                 {"opensearch 2.11.0", "opensearch 3.3.2"},
                                 {"opensearch 2.19.4", "8.19.0"},
                                 {"2.4.6", "opensearch 2.19.4"}}) {
    const UpgradePath path = upgrade_path(from, to);
    EXPECT_EQ(path.rule, "supported_upgrade");
    EXPECT_TRUE(path.why.contains(to) && path.why.contains("esaas cluster follower create")) << path.why;
  }
}

TEST(Engines, ReadTheCreatorOfAnIndex) {
  constexpr std::uint32_t kOpenSearch13 = 0x0800'0000 | 1'032'099;
  EXPECT_EQ(creator_of(kOpenSearch13), "OpenSearch 1.3.20");
  EXPECT_EQ(creator_of(8'536'000), "Elasticsearch 8.x");
  EXPECT_TRUE(can_open("opensearch 2.19.4", kOpenSearch13));
  EXPECT_FALSE(can_open("opensearch 3.3.2", kOpenSearch13));
  EXPECT_TRUE(can_open("9.2.0", 8'536'000));
  EXPECT_FALSE(can_open("9.2.0", 7'172'899));
}

TEST(Engines, AreSecuredByDefaultAndOnlyIfTheyCanBe) {
  test::Story story;
  story.given_search();
  EXPECT_FALSE(story.cluster().spec().has_security());
  EXPECT_EQ(story.refusal(test::submit_json(R"({"security":{"enabled":true,"confirm":"search"}})")).rule,
            "engine_has_security");
  CreateCluster request = test::create_search();
  request.set_name("new");
  *request.mutable_spec()->add_node_groups() = test::group("warm", {NODE_ROLE_WARM}, 1);
  EXPECT_TRUE(story.when(test::submit(request))) << "every engine has tiers";
  request.mutable_spec()->set_version("OpenSearch-2.19.4");
  story.accept(test::submit(request));
  EXPECT_EQ(story.cluster("new").spec().version(), "opensearch 2.19.4");
  EXPECT_TRUE(story.cluster("new").spec().security());
}

}  // namespace
}  // namespace esaas::model
