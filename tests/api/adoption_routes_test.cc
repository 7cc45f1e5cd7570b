// The proposal for a cluster outside, and the old nodes of an adopted one.

#include <gmock/gmock.h>

#include "core/base/json_reading.h"
#include "core/events/event.pb.h"
#include "tests/api/test_api.h"

namespace esaas::api {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;

TEST(AdoptionRoutes, AProposalHasTheRealNodesAndWhatStandsInTheirWay) {
  TestApi api;
  api.front.outside = {
      .root = R"({"cluster_name":"Old_Search"})",
      .nodes =
          R"({"cluster_name":"Old_Search","nodes":{"a":{"name":"data-1","version":"7.17.28","roles":["data","master"],
          "attributes":{"rack":"r1","xpack.installed":"true"},"plugins":[{"name":"analysis-ik"}],
          "settings":{"node.name":"data-1","indices.fielddata.cache.size":"20%","gateway.expected_nodes":"1"},
          "transport_address":"10.0.0.5:9300","http":{"publish_address":"es1/10.0.0.5:9200"},
          "os":{"allocated_processors":4},"jvm":{"mem":{"heap_max_in_bytes":2130051072}}}}})",
      .sizes = R"({"nodes":{"a":{"indices":{"store":{"size_in_bytes":10737418240}}}}})",
      .settings = R"({"persistent":{"indices.recovery.max_bytes_per_sec":"10mb"}})",
      .repositories = R"({"nightly":{"type":"fs"}})",
      .indices = R"({"books":{"settings":{"index.analysis.filter.words.synonyms_path":"synonyms.txt"}}})",
      .silent_nodes = {"data-1"}};
  const auto proposal = api.connect()->request("GET", "/v1/adoption?from=http://10.0.0.5:9200&tenant=shop").json();
  const auto& group = array_at(proposal, {"spec", "node_groups"}).at(0);
  EXPECT_EQ(text_at(group, {"name"}), "data2")
      << "the first node of a group data would be called data-0, the next data-1";
  EXPECT_EQ(text_at(group, {"resources"}), R"({"cpus_milli":4000,"mem_mib":4096,"disk_mib":21504})");
  EXPECT_THAT(text_at(group, {"settings"}),
              AllOf(HasSubstr("node.attr.rack"), HasSubstr("20%"), Not(HasSubstr("xpack"))));
  EXPECT_THAT(text_at(proposal, {"obstacles"}), AllOf(HasSubstr("analysis-ik"), HasSubstr("synonyms.txt"),
                                                      HasSubstr("nightly"), HasSubstr("10.0.0.5:9200")));
  EXPECT_THAT(text_at(proposal, {"notes"}), HasSubstr("gateway.expected_nodes"));
  EXPECT_EQ(number_at(proposal, {"seconds"}), 120 + 1024);
}

reconcile::OutsideAnswers one_node(const std::string& version) {
  return {.root = R"({"cluster_name":"old"})",
          .nodes = R"({"cluster_name":"old","nodes":{"a":{"name":"es1","roles":["data","master"],"version":")" +
                   version +
                   R"(","settings":{"node.name":"es1"},"transport_address":"10.0.0.5:9300",
                   "http":{"publish_address":"10.0.0.5:9200"}}}})"};
}

std::vector<std::string> obstacles_of(const reconcile::OutsideAnswers& answers,
                                      const model::ClusterSpec& declared = {}) {
  es::Catalogue catalogue;
  for (const char* version : {"6.8.23", "7.17.28"}) catalogue.artifacts[version];
  return reconcile::propose_adoption(answers, {.url = "http://10.0.0.5:9200"}, catalogue, declared).value().obstacles;
}

TEST(Adoption, FilesOfTemplatesAreObstaclesUntilTheyAreDeclared) {
  auto answers = one_node("7.17.28");
  answers.templates = R"({"old":{"settings":{"index":{"analysis":{"filter":{"f":{"stopwords_path":"stop.txt"}}}}}}})";
  answers.index_templates = R"({"index_templates":[{"name":"daily","index_template":{"template":{"settings":
      {"index":{"analysis":{"filter":{"f":{"synonyms_path":"analysis/words"}}},"routing_path":"host"}}}}}]})";
  answers.indices = R"({"books":{"settings":{"index.analysis.filter.f.rules_path":"/etc/rules.txt"}}})";
  EXPECT_THAT(obstacles_of(answers), ElementsAre(HasSubstr("lack: analysis/words, stop.txt."),
                                                 HasSubstr("cannot have these files: /etc/rules.txt.")));
  model::ClusterSpec declared;
  for (const char* name : {"stop.txt", "words", "rules.txt"}) {
    model::ContentItem& file = *declared.mutable_content()->add_items();
    file.set_kind(model::CONTENT_KIND_FILE);
    file.set_name(name);
  }
  EXPECT_THAT(obstacles_of(answers, declared), ElementsAre(HasSubstr("/etc/rules.txt")));
}

TEST(Adoption, FiltersThatNewNodesCannotMeetAreObstacles) {
  auto answers = one_node("7.17.28");
  answers.indices = R"({"pinned":{"settings":{"index.routing.allocation.require._name":"es1"}},
      "zoned":{"settings":{"index.routing.allocation.require.zone":"z1"}},
      "free":{"settings":{"index.routing.allocation.require._name":"","index.routing.allocation.exclude._ip":"10.0.0.9",
                          "index.routing.allocation.include._tier_preference":"data_content"}}})";
  answers.settings = R"({"transient":{"cluster.routing.allocation.include._ip":"10.0.0.5"}})";
  EXPECT_THAT(obstacles_of(answers),
              ElementsAre(HasSubstr("nodes: _cluster/settings, pinned."), HasSubstr("zone: zoned.")));
}

TEST(Adoption, ClosedIndicesAreObstaclesOnlyWhereTheyDoNotMove) {
  for (const auto& [version, count] : {std::pair{"6.8.23", 1U}, {"7.17.28", 0U}}) {
    auto answers = one_node(version);
    answers.closed_indices = R"({"archive":{}})";
    EXPECT_EQ(obstacles_of(answers).size(), count) << version;
  }
}

TEST(AdoptionRoutes, AnOldNodeIsDisabledOnlyOnceItHasLeft) {
  TestApi api;
  api.create_cluster("search");
  const auto append = [&](event::Event event) {
    event.set_cluster("search");
    api.front.append(event);
  };
  event::Event found;
  found.mutable_outside_node_found()->set_node("es1");
  found.mutable_outside_node_found()->set_group("data");
  found.mutable_outside_node_found()->mutable_place()->set_agent_id("10.0.0.5@outside");
  append(found);
  const auto client = api.connect();
  const auto status = [&] {
    return text_at(client->request("GET", "/v1/clusters/search/old-nodes").json().at("items").at(0), {"status"});
  };
  const auto disable = [&](const std::string& node) {
    return client->request("POST", "/v1/clusters/search/old-nodes/" + node + "/disabled", "{}").status;
  };
  EXPECT_EQ(status(), "in_use");
  EXPECT_EQ(disable("es1"), 409U);
  event::Event left;
  left.mutable_node_left()->set_node("es1");
  append(left);
  EXPECT_EQ(status(), "stopped");
  EXPECT_EQ(disable("data-0"), 404U) << "only an administrator gives up a volume";
  EXPECT_EQ(disable("es1"), 202U);
  EXPECT_EQ(status(), "gone");
}

}  // namespace
}  // namespace esaas::api
