#include "reconcilers/runtime/monitor/inspection_reads.h"

#include <gtest/gtest.h>
#include <boost/json.hpp>

#include <optional>

#include "bench/converged_cluster.h"
#include "reconcilers/fleet/advice/inspection.h"
#include "tests/reconcilers/elasticsearch/fake_node.h"

namespace esaas::monitor {
namespace {

constexpr std::size_t kWideIndices = 250;

/// Indices of two fields each. An answer with the mappings of more than 30 fails.
std::string answer_of_wide_cluster(const std::string& request, const std::string&) {
  const std::string named =
      "," + request.substr(request.rfind('/') + 1, request.find('?') - request.rfind('/') - 1) + ",";
  const bool has_mappings = request.ends_with(".mappings");
  boost::json::object indices;
  for (std::size_t i = 0; i < kWideIndices; ++i) {
    const std::string name = "i" + std::to_string(i);
    if (named == ",metadata," || named.contains("," + name + ","))
      indices[name] = boost::json::parse(has_mappings ? R"({"mappings":{"t":{"properties":{"a":{},"b":{}}}}})" : "{}");
  }
  return test::FakeNode::http(has_mappings && indices.size() > 30 ? 500 : 200,
                              R"({"cluster_name":"c","metadata":{"indices":)" + serialize(indices) + "}}");
}

class InspectionReads : public testing::Test {
 protected:
  static std::shared_ptr<state::Cluster> cluster_at(const test::FakeNode& node, const std::string& tenant) {
    auto cluster = std::make_shared<state::Cluster>(bench::converged_cluster("c", 1));
    cluster->set_tenant(tenant);
    cluster->mutable_nodes(0)->mutable_place()->set_hostname(node.endpoint().host);
    cluster->mutable_nodes(0)->mutable_place()->set_http_port(node.endpoint().port);
    return cluster;
  }

  advice::Inspection inspect(const std::shared_ptr<state::Cluster>& cluster) {
    std::optional<es::Client::Bodies> bodies;
    fetch_inspection(reads_, cluster, [&](es::Client::Bodies&& answer) { bodies = std::move(answer); });
    while (!bodies) io_.run_one();
    return advice::read_inspection({}, bodies->value()).value();
  }

  boost::asio::io_context io_;
  test::FakeNode node_{io_, answer_of_wide_cluster};
  loop::ClusterKeys keys_{nullptr, {}};
  ClusterReads reads_{io_, keys_, 4};
};

TEST_F(InspectionReads, SplitMappingsUntilTheyFit) {
  const auto cluster = cluster_at(node_, "shop");
  for (const std::uint32_t shards : {500U, 0U}) {
    cluster->mutable_health()->set_active_shards(shards);
    const advice::Inspection seen = inspect(cluster);
    EXPECT_NE(seen.parts & advice::kMappings, 0U);
    EXPECT_EQ(std::ranges::count(seen.indices, 2.0, &advice::IndexFacts::fields), 250);
    EXPECT_EQ(std::ranges::count(node_.requests(), "GET " + advice::mappings_path("")), shards == 0 ? 1 : 0);
  }
}

TEST_F(InspectionReads, DoNotWaitForAnotherTenantsHungClusters) {
  test::FakeNode hung(io_, answer_of_wide_cluster);
  hung.hold("GET");
  int ended = 0;
  for (int i = 0; i < 8; ++i) fetch_inspection(reads_, cluster_at(hung, "bank"), [&](const auto&) { ++ended; });
  EXPECT_EQ(inspect(cluster_at(node_, "shop")).indices.size(), kWideIndices);
  EXPECT_EQ(ended, 0);
}

}  // namespace
}  // namespace esaas::monitor
