// Which machines a Pod asks for, which volumes can follow their nodes, and what an overlay may add.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include "core/base/json_reading.h"
#include "reconcilers/kubernetes/manifests/affinity.h"
#include "reconcilers/kubernetes/manifests/overlay.h"
#include "reconcilers/kubernetes/manifests/pod.h"
#include "reconcilers/kubernetes/objects/topology.h"

namespace esaas::kubernetes {
namespace {

namespace json = boost::json;
using ::testing::HasSubstr;
using ::testing::Not;

class KubernetesPlacement : public ::testing::Test {
 protected:
  KubernetesPlacement() {
    books_.set_name("books");
    books_.set_tenant("shop");
    model::NodeGroup& group = *books_.mutable_spec()->add_node_groups();
    group.set_name("data");
    group.add_roles(model::NODE_ROLE_DATA);
    for (const char* name : {"n1", "n2"}) put_machine(name);
    place(*books_.add_nodes(), "n1").mutable_task()->set_state(model::TASK_STATE_RUNNING);
    place(*books_.add_nodes(), "").set_place_status(state::PLACE_STATUS_INTENDED);
  }

  state::Node& place(state::Node& node, const std::string& machine) const {
    if (node.name().empty()) node.set_name("data-" + std::to_string(books_.nodes_size()));
    node.set_group("data");
    node.set_place_status(state::PLACE_STATUS_RESERVED);
    node.mutable_place()->set_agent_id(machine + "@kube");
    node.mutable_place()->set_hostname(machine);
    node.mutable_place()->set_address("10.96.0.7");
    node.mutable_place()->set_volume_id("books." + node.name() + ".7");
    return node;
  }

  void put_machine(const std::string& name, json::object labels = {}, const std::string& taint = {}) {
    json::object machine =
        json::parse(R"({"status": {"conditions": [{"type": "Ready", "status": "True"}]}})").as_object();
    machine["metadata"] = json::object{{"name", name}, {"labels", std::move(labels)}};
    if (!taint.empty()) machine["spec"] = json::object{{"taints", json::array{json::object{{"key", taint}}}}};
    cache_.machines.put(machine);
  }

  static Volume volume_at(const std::string& key, const std::string& value) {
    const json::object requirement{{"key", key}, {"operator", "In"}, {"values", json::array{value}}};
    Volume volume;
    volume.terms.push_back(json::object{{"matchExpressions", json::array{requirement}}});
    return volume;
  }

  [[nodiscard]] Owner owner() const { return {options_, cache_.installation, books_}; }
  [[nodiscard]] json::object affinity(int node) const {
    return affinity_of(owner(), books_.nodes(node), {}, cache_.machines).value();
  }
  [[nodiscard]] std::string required(int node) const {
    return serialize(
        json_at(affinity(node), {"affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution"}));
  }

  Options options_{.name = "kube", .image = "base"};
  Cache cache_;
  state::Cluster books_;
};

TEST_F(KubernetesPlacement, APlaceholderLeavesTheMachineOfAKeptLocalVolumeToItsNode) {
  place(*books_.add_nodes(), "").set_place_status(state::PLACE_STATUS_INTENDED);
  model::Kept& kept = *books_.mutable_kept()->add_items();
  kept.set_name(books_.nodes(2).place().volume_id());
  kept.mutable_volume()->set_hostname("n2");
  EXPECT_THAT(required(1), HasSubstr(R"("NotIn","values":["n2"])"));
  EXPECT_THAT(required(2), Not(HasSubstr("n2")));
  kept.mutable_volume()->set_roams(true);
  EXPECT_THAT(required(1), Not(HasSubstr("n2")));
}

TEST_F(KubernetesPlacement, APlaceholderOfAnotherSizeIsOutdated) {
  const auto digest = [&](const char* purpose) { return digest_of(owner(), books_.nodes(1), affinity(1), purpose); };
  model::Resources& size = *books_.mutable_nodes(1)->mutable_place()->mutable_resources();
  size.set_mem_mib(16384);
  const json::object placeholder = placeholder_manifest({owner(), books_.nodes(1), {}, affinity(1)});
  const std::string large = text_at(placeholder, {"metadata", "annotations", kAffinityAnnotation});
  const std::string of_task = digest(kTaskPurpose);
  EXPECT_EQ(digest(kPlaceholderPurpose), large);
  size.set_mem_mib(1024);
  EXPECT_NE(digest(kPlaceholderPurpose), large);
  EXPECT_EQ(digest(kTaskPurpose), of_task) << "a task that an earlier version launched is not dropped";
}

TEST_F(KubernetesPlacement, UnderKarpenterAPlaceholderNamesOnlyTheMachinesOfNodesThatMayHaveNoPod) {
  EXPECT_THAT(required(1), HasSubstr(R"("NotIn","values":["n1"])"));
  put_machine("n3", {{"karpenter.sh/nodepool", "default"}});
  EXPECT_THAT(required(1), Not(HasSubstr("matchFields")));
  books_.mutable_nodes(0)->mutable_restart();
  EXPECT_THAT(required(1), HasSubstr(R"("NotIn","values":["n1"])"));
}

TEST_F(KubernetesPlacement, ANodeThatMovesNeverTakesTheMachineOfALocalVolume) {
  place(*books_.mutable_nodes(1), "n2").mutable_place()->set_roams(true);
  books_.mutable_nodes(1)->mutable_place()->set_zone("z1");
  put_machine("n2", {{kZoneLabel, "z1"}, {"karpenter.sh/nodepool", "default"}});
  EXPECT_THAT(required(1), HasSubstr(R"("NotIn","values":["n1"])"));
  books_.mutable_nodes(0)->mutable_place()->set_roams(true);
  EXPECT_THAT(required(1), Not(HasSubstr("matchFields")));
}

TEST_F(KubernetesPlacement, APoolWithoutMachinesIsAskedFor) {
  model::Constraint& constraint = *books_.mutable_spec()->mutable_node_groups(0)->add_constraints();
  constraint.set_attribute("pool");
  constraint.set_operator_(model::CONSTRAINT_OPERATOR_LIKE);
  constraint.set_value("search|logs");
  EXPECT_THAT(required(1), HasSubstr(R"({"key":"pool","operator":"In","values":["search","logs"]})"));
  constraint.set_value("search.*");
  EXPECT_FALSE(affinity_of(owner(), books_.nodes(1), {}, cache_.machines));
}

TEST_F(KubernetesPlacement, AForbiddenMachineIsNamedAlsoWhileItTakesNoPods) {
  model::Constraint& constraint = *books_.mutable_spec()->mutable_node_groups(0)->add_constraints();
  constraint.set_attribute("rack");
  constraint.set_operator_(model::CONSTRAINT_OPERATOR_UNLIKE);
  constraint.set_value("old-.*");
  put_machine("n2", {{"rack", "new-1"}});
  put_machine("n3", {{"rack", "old-1"}}, "node.kubernetes.io/unreachable");
  EXPECT_THAT(required(1), HasSubstr(R"({"key":"rack","operator":"NotIn","values":["old-1"]})"));
}

TEST_F(KubernetesPlacement, ALocalVolumeIsReachedOnAMachineThatIsBeingRemoved) {
  EXPECT_FALSE(affinity(0).contains("nodeName"));
  put_machine("n1", {}, "karpenter.sh/disrupted");
  EXPECT_EQ(text_at(affinity(0), {"nodeName"}), "n1");
}

TEST_F(KubernetesPlacement, AVolumeFollowsIfAnotherMachineHasItsLabels) {
  const json::object labels{{"csi.hetzner.cloud/location", "fsn1"}, {"topology.topolvm.io/node", "n1"}};
  put_machine("n1", labels);
  const Volume network = volume_at("csi.hetzner.cloud/location", "fsn1");
  EXPECT_FALSE(can_follow(network, "n1", cache_.machines));
  EXPECT_FALSE(is_part_of(network, "n1")) << "so it is not given up with its machine";
  put_machine("n2", labels);
  EXPECT_TRUE(can_follow(network, "n1", cache_.machines));
  EXPECT_TRUE(can_follow(volume_at("topology.ebs.csi.aws.com/zone", "z9"), "n1", cache_.machines));
  for (const Volume& local : {volume_at("topology.topolvm.io/node", "n1"), volume_at(kHostnameLabel, "n1.example")}) {
    EXPECT_TRUE(is_part_of(local, "n1"));
    EXPECT_FALSE(can_follow(local, "n1", cache_.machines));
  }
}

TEST_F(KubernetesPlacement, AnOverlayAddsToListsRemovesByNullAndStaysWithItsTenant) {
  options_.tolerations = {"own"};
  options_.overlay =
      json::parse(R"({"pod": {"spec": {"securityContext": {"runAsUser": null}, "priorityClassName": "low"}},
    "tenants": {"shop": {"pod": {"spec": {"priorityClassName": "high", "tolerations": [{"key": "pool"}]}}}}})")
          .as_object();
  ASSERT_TRUE(check_overlay(options_.overlay));
  const auto spec = [&] { return placeholder_manifest({owner(), books_.nodes(1), {}, {}}).at("spec").as_object(); };
  put_machine("n2", {}, "pool");
  EXPECT_EQ(text_at(spec(), {"priorityClassName"}), "high");
  EXPECT_EQ(array_at(spec().at("tolerations")).size(), 2U);
  EXPECT_THAT(serialize(spec()), ::testing::AllOf(Not(HasSubstr("runAsUser")), HasSubstr("runAsNonRoot")));
  EXPECT_TRUE(is_eligible(options_, "shop", *cache_.machines.find({}, "n2")));
  books_.set_tenant("other");
  EXPECT_EQ(text_at(spec(), {"priorityClassName"}), "low");
  EXPECT_FALSE(is_eligible(options_, "other", *cache_.machines.find({}, "n2")));
}

TEST(KubernetesOverlay, RefusesWhatTheControllerReliesOnAndNamesThePath) {
  for (const auto& [overlay, words] : std::vector<std::pair<const char*, const char*>>{
           {"[]", "it must be a map"},
           {R"({"pods": {}})", "pods is none of"},
           {R"({"pod": {"tolerations": []}})", "pod can have only"},
           {R"({"pod": {"spec": {"restartPolicy": "Always"}}})", "pod.spec.restartPolicy is set by the controller"},
           {R"({"pod": {"spec": {"volumes": null}}})", "pod.spec.volumes must be a list"},
           {R"({"claim": {"metadata": {"name": "x"}}})", "claim.metadata can have only"},
           {R"({"service": {"metadata": {"labels": {"esaas/tenant": "x"}}}})", "esaas/tenant is set by"},
           {R"({"tenants": {"a": {"namespace": {"metadata": {"labels": {"mesh": true}}}}}})",
            "tenants.a.namespace.metadata.labels.mesh must be a string"}}) {
    const auto checked = check_overlay(json::parse(overlay));
    ASSERT_FALSE(checked) << overlay;
    EXPECT_THAT(checked.error().detail, HasSubstr(words));
  }
}

}  // namespace
}  // namespace esaas::kubernetes
