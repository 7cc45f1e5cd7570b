// Plain words: what a change would come to.
#include <gmock/gmock.h>

#include "core/events/event.pb.h"
#include "reconcilers/fleet/preview/preview.h"

namespace esaas::reconcile {
namespace {

using testing::HasSubstr;
using testing::Not;

state::Cluster cluster_of(std::uint32_t data, std::uint32_t proxies = 0) {
  state::Cluster cluster;
  cluster.set_name("search");
  cluster.set_phase(state::CLUSTER_PHASE_RUNNING);
  cluster.mutable_spec()->set_version("2.4.6");
  model::NodeGroup& group = *cluster.mutable_spec()->add_node_groups();
  group.set_name("data");
  group.add_roles(model::NODE_ROLE_MASTER);
  group.add_roles(model::NODE_ROLE_DATA);
  group.set_count(data);
  if (proxies == 0) return cluster;
  model::NodeGroup& proxy = *cluster.mutable_spec()->add_node_groups();
  proxy.set_name("proxy");
  proxy.add_roles(model::NODE_ROLE_PROXY);
  proxy.set_count(proxies);
  return cluster;
}

std::string told(const state::Cluster& cluster, const model::Request& request) {
  std::string text;
  for (const std::string& sentence : preview(request, {.cluster = &cluster}).sentences) text += sentence + "\n";
  return text;
}

TEST(Consequences, ARestartOfProxiesTellsOfRequestsAndNotOfData) {
  model::Request request;
  request.mutable_restart()->set_group("proxy");
  EXPECT_THAT(told(cluster_of(3, 2), request),
              HasSubstr("2 nodes restart, one at a time; the cluster stays available.\nA proxy finishes its requests"));
  state::Cluster one = cluster_of(3, 1);
  one.mutable_spec()->set_version("2.3.3");
  EXPECT_THAT(told(one, request), testing::Not(testing::ContainsRegex("can lose the writes|own volume")));
  EXPECT_THAT(told(one, request), HasSubstr("while its only proxy restarts.\nRequests under way get 30 s"));
  one.mutable_addresses()->add_items()->set_port(20'000);
  EXPECT_THAT(told(one, request), HasSubstr("The URL at the gateways stays available if an agent has room"));
}

TEST(Consequences, TheFirstOptionOfAnAddressRestartsNoCurrentProxy) {
  model::Request request;
  request.mutable_proxies()->set_count(1);
  request.mutable_proxies()->mutable_access()->mutable_address()->set_request_timeout_s(5);
  state::Cluster cluster = cluster_of(3, 1);
  model::Resources& resources = *cluster.mutable_spec()->mutable_node_groups(1)->mutable_resources();
  resources.set_cpus_milli(200);
  resources.set_mem_mib(256);
  resources.set_disk_mib(256);
  EXPECT_THAT(told(cluster, request), testing::Not(HasSubstr("1 node restarts")));
}

TEST(Consequences, ARestartCountsNodesOfElasticsearchAndSaysWhatEachWaitsFor) {
  model::Request request;
  request.mutable_restart();
  const std::string text = told(cluster_of(3, 2), request);
  EXPECT_THAT(text, HasSubstr("3 nodes restart, one at a time"));
  EXPECT_THAT(text, HasSubstr("as long as it would stop the last copy of a shard"));
  request.mutable_restart()->set_full(true);
  EXPECT_THAT(told(cluster_of(3), request), HasSubstr("3 nodes restart, all at once"));
  EXPECT_THAT(told(cluster_of(1), request), HasSubstr("1 node restarts: the cluster is unavailable until it is back"));
}

TEST(Consequences, TheClusterAnswersMeanwhileOnlyWhereThatIsSo) {
  model::Request request;
  request.mutable_restart();
  EXPECT_THAT(told(cluster_of(3), request), HasSubstr("the cluster stays available, except for indices without"));
  EXPECT_THAT(told(cluster_of(1, 2), request),
              HasSubstr("1 node restarts with its own data; the cluster is unavailable until it is back."));
  state::Cluster one_master = cluster_of(1);
  model::NodeGroup& more = *one_master.mutable_spec()->add_node_groups();
  more.set_name("more");
  more.add_roles(model::NODE_ROLE_DATA);
  more.set_count(2);
  EXPECT_THAT(told(one_master, request), HasSubstr("is unavailable while its only master restarts"));
  request.mutable_restart()->set_group("more");
  EXPECT_THAT(told(one_master, request), HasSubstr("2 nodes restart, one at a time, each with its own data; the "
                                                   "cluster stays available, except for indices without replicas."));
}

TEST(Consequences, AReleaseRemovesTheNodesButNotTheProxiesAndADetachNothing) {
  const state::Cluster cluster = cluster_of(3, 2);
  model::Request request;
  request.mutable_release();
  EXPECT_EQ(preview(request, {.cluster = &cluster}).nodes.removed, 3U);
  request.mutable_release()->set_detach(true);
  EXPECT_EQ(preview(request, {.cluster = &cluster}).nodes.removed, 0U);
}

TEST(Consequences, OneNodeGetsAPlaceAndMoreGetPlaces) {
  model::Request request;
  model::NodeGroup& group = *request.mutable_create()->mutable_spec()->add_node_groups();
  group.set_count(1);
  EXPECT_THAT(preview(request, {}).sentences, testing::ElementsAre("1 node is placed and started."));
  group.set_count(3);
  EXPECT_THAT(preview(request, {}).sentences, testing::ElementsAre("3 nodes are placed and started."));
}

TEST(Consequences, AnUpgradeSaysHowAndThatThereIsNoWayBack) {
  model::Request request;
  request.mutable_upgrade()->set_version("5.6.16");
  const std::string full = told(cluster_of(3), request);
  EXPECT_THAT(full, HasSubstr("Elasticsearch 2.4.6 becomes 5.6.16"));
  EXPECT_THAT(full, HasSubstr("all at once"));
  EXPECT_THAT(full, HasSubstr("This cannot be undone."));
  EXPECT_THAT(full, HasSubstr("No snapshot is taken"));
  request.mutable_upgrade()->set_repository("backup");
  EXPECT_THAT(told(cluster_of(3), request), HasSubstr("a snapshot of all indices is taken to the repository backup"));
  request.mutable_upgrade()->set_version("7.17.28");
  EXPECT_THAT(told(cluster_of(3), request), Not(HasSubstr("becomes"))) << "it is refused anyway";
}

TEST(Consequences, ANodeThatTheQuorumNeedsIsReplacedToGrow) {
  model::Request request;
  request.mutable_resize()->set_group("data");
  request.mutable_resize()->mutable_resources()->set_mem_mib(4096);
  EXPECT_THAT(told(cluster_of(1), request), HasSubstr("each node is replaced by a new one"));
  EXPECT_THAT(told(cluster_of(3), request), HasSubstr("each in place with its own data"));
}

TEST(Consequences, ScaleOutMovesShardsToAndScaleInAway) {
  model::Request request;
  request.mutable_scale()->set_group("data");
  request.mutable_scale()->set_count(5);
  EXPECT_THAT(told(cluster_of(3), request), HasSubstr("2 nodes are added; no other node restarts"));
  request.mutable_scale()->set_count(2);
  EXPECT_THAT(told(cluster_of(3), request), HasSubstr("1 node leaves: shards move to the remaining nodes first"));
  EXPECT_THAT(told(cluster_of(3), request), HasSubstr("the other nodes cannot take the shards"));
}

TEST(Consequences, UpAndOutRestartsWhatWasThere) {
  model::Request request;
  request.mutable_resize()->set_group("data");
  request.mutable_resize()->mutable_resources()->set_mem_mib(4096);
  request.mutable_resize()->set_count(5);
  const std::string text = told(cluster_of(3), request);
  EXPECT_THAT(text, HasSubstr("3 nodes restart, one at a time"));
  EXPECT_THAT(text, HasSubstr("2 nodes are added"));
}

TEST(Consequences, ReplicasBelowOneAndAboveTheNodesAreWarnedOf) {
  model::Request request;
  request.mutable_replicas()->set_replicas(0);
  EXPECT_THAT(told(cluster_of(3), request), HasSubstr("Without replicas each shard is on one node only"));
  request.mutable_replicas()->set_replicas(3);
  EXPECT_THAT(told(cluster_of(3), request), HasSubstr("3 nodes can hold 2 of them only"));
  request.mutable_replicas()->set_replicas(2);
  EXPECT_THAT(told(cluster_of(3), request), Not(HasSubstr("yellow")));
}

TEST(Consequences, ProxiesSayWhoGetsIn) {
  model::Request request;
  request.mutable_proxies()->set_count(1);
  const std::string text = told(cluster_of(3), request);
  EXPECT_THAT(text, HasSubstr("No password is required."));
  EXPECT_THAT(text, HasSubstr("With a single proxy, clients lose access"));
  request.mutable_proxies()->set_count(0);
  EXPECT_THAT(told(cluster_of(3, 2), request), HasSubstr("no stable address any more"));
}

}  // namespace
}  // namespace esaas::reconcile
