// The Services of clusters and of places: what is sent for a state and a cache.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/json/parse.hpp>

#include "core/base/json_reading.h"
#include "core/state/service_names.h"
#include "reconcilers/kubernetes/manifests/place.h"
#include "reconcilers/kubernetes/manifests/pod.h"
#include "reconcilers/kubernetes/manifests/tenant.h"
#include "reconcilers/kubernetes/objects/service_route.h"
#include "reconcilers/kubernetes/platform/cluster_services.h"

namespace esaas::kubernetes {
namespace {

namespace json = boost::json;

class KubernetesServices : public ::testing::Test {
 protected:
  using Texts = std::vector<std::string>;

  KubernetesServices() {
    cache_.installation = "ours";
    cache_.platform = "kube";
    cache_.namespaces.put(namespace_manifest(owner_of(books_)));
  }

  state::Cluster& add_cluster(const std::string& name, const std::string& tenant = "shop") {
    state::Cluster& cluster = fleet_.clusters[name];
    cluster.set_name(name);
    cluster.set_tenant(tenant);
    cluster.mutable_spec()->set_platform("kube");
    model::NodeGroup& group = *cluster.mutable_spec()->add_node_groups();
    group.set_name("proxy");
    group.add_roles(model::NODE_ROLE_PROXY);
    group.set_count(2);
    fleet_.cluster_names_by_tenant[tenant].insert(name);
    return cluster;
  }

  void remove_cluster(const std::string& name) {
    fleet_.cluster_names_by_tenant["shop"].erase(name);
    fleet_.clusters.erase(name);
  }

  static state::Node& add_proxy(state::Cluster& cluster) {
    state::Node& node = *cluster.add_nodes();
    node.set_name("proxy-0");
    node.set_group("proxy");
    node.set_place_status(state::PLACE_STATUS_RESERVED);
    node.mutable_place()->set_agent_id("n1@kube");
    node.mutable_place()->set_volume_id(cluster.name() + ".proxy-0.7");
    return node;
  }

  static void inherit(state::Cluster& heir, const std::string& name, std::uint64_t seq = 1) {
    model::Address& address = *heir.mutable_addresses()->add_items();
    address.set_name(name);
    address.set_inherited(true);
    address.set_since_seq(seq);
  }

  static void merge_into(json::value& into, const json::value& patch) {
    if (!patch.is_object()) return static_cast<void>(into = patch);
    json::object& members = into.is_object() ? into.get_object() : into.emplace_object();
    for (const auto& member : patch.get_object()) {
      merge_into(members[member.key()], member.value());
      if (member.value().is_null()) members.erase(member.key());
    }
  }

  void write(const std::string& name, const json::value& patch) {
    merge_into(stored_[name], patch);
    cache_.services.put(stored_[name]);
  }

  /// Does what a round of the cluster asks for, after which the next has nothing to send.
  Texts settle(const std::string& cluster) {
    using Verb = ServiceChange::Verb;
    constexpr std::array kVerbs{"create ", "patch ", "remove ", "taken "};
    Texts done;
    for (const ServiceChange& change : service_changes(options_, cache_, fleet_, cluster)) {
      done.push_back(kVerbs.at(static_cast<std::size_t>(change.verb)) + change.meta.name);
      if (!change.body.empty()) write(change.meta.name, change.body);
      if (change.verb != Verb::kRemove) continue;
      cache_.services.erase(change.meta);
      stored_.erase(change.meta.name);
    }
    for (const ServiceChange& change : service_changes(options_, cache_, fleet_, cluster))
      EXPECT_EQ(change.verb, Verb::kNameIsTaken) << change.body;
    return done;
  }

  const json::value& spec_of(const std::string& name) { return json_at(stored_[name], {"spec"}); }
  std::string target_of(const std::string& name) { return text_at(spec_of(name), {"selector", kClusterLabel}); }
  Owner owner_of(const state::Cluster& cluster) const { return {options_, cache_.installation, cluster}; }

  json::object pod_of(const state::Node& node) {
    model::LaunchSpec launch;
    launch.set_kill_grace_ms(600'000);
    return task_manifest({owner_of(books_), node, Meta{}, json::object()}, launch, "", "");
  }

  Options options_{.name = "kube", .image = "base"};
  Cache cache_;
  state::FleetState fleet_;
  state::Cluster& books_ = add_cluster("books");
  std::map<std::string, json::value> stored_;
};

TEST_F(KubernetesServices, OneOfTheClustersNameSelectsItsProxiesOnlyWhileTheyAreReady) {
  EXPECT_EQ(settle("books"), Texts{"create books"});
  EXPECT_EQ(text_at(stored_["books"], {"metadata", "namespace"}), "esaas-shop");
  EXPECT_EQ(spec_of("books"), json::parse(R"({"type": "ClusterIP", "ipFamilies": ["IPv4"],
    "selector": {"esaas/cluster": "books", "esaas/program": "proxy", "esaas/purpose": "task"},
    "ports": [{"name": "http", "port": 9200, "targetPort": 9200, "protocol": "TCP"}]})"));
  const json::object pod = pod_of(add_proxy(books_));
  for (const auto& label : object_at(spec_of("books"), {"selector"}))
    EXPECT_EQ(json_at(pod, {"metadata", "labels", label.key()}), label.value());
}

TEST_F(KubernetesServices, AProxyIsAskedWhetherItServesAndOutlivesItsRemovalFromTheService) {
  state::Node& node = add_proxy(books_);
  const auto container = [&] { return item_at(json_at(pod_of(node), {"spec", "containers"}), 0); };
  EXPECT_EQ(number_at(container(), {"readinessProbe", "tcpSocket", "port"}), 9200);
  node.mutable_task()->mutable_inputs()->set_serves_gateways(true);
  EXPECT_EQ(json_at(container(), {"readinessProbe", "httpGet"}),
            json::parse(R"({"path": "/_esaas/ready", "port": 9200, "scheme": "HTTP"})"));
  node.mutable_task()->mutable_inputs()->set_secure(true);
  EXPECT_EQ(text_at(container(), {"readinessProbe", "httpGet", "scheme"}), "HTTPS");
  EXPECT_EQ(number_at(container(), {"lifecycle", "preStop", "sleep", "seconds"}), 5);
  EXPECT_EQ(number_at(pod_of(node), {"spec", "terminationGracePeriodSeconds"}), 605);
}

TEST_F(KubernetesServices, TheOnlyProxyStopsQuicklyWhoeverDeletesItsPod) {
  state::Node& node = add_proxy(books_);
  books_.mutable_spec()->mutable_node_groups(0)->set_count(1);
  books_.set_phase(state::CLUSTER_PHASE_RUNNING);
  EXPECT_EQ(number_at(pod_of(node), {"spec", "terminationGracePeriodSeconds"}), 35);
  EXPECT_EQ(grace_for_stop(books_, node), std::chrono::seconds{30});
  node.set_removing(true);
  EXPECT_EQ(grace_for_stop(books_, node), std::chrono::seconds{605}) << "its successor serves";
}

TEST_F(KubernetesServices, ItLastsUntilTheLastProxyOrTheClusterIsGone) {
  settle("books");
  add_proxy(books_);
  books_.mutable_spec()->clear_platform();
  EXPECT_EQ(settle("books"), Texts{}) << "a move has left a proxy behind";
  books_.clear_nodes();
  EXPECT_EQ(settle("books"), Texts{"remove books"});
  books_.mutable_spec()->set_platform("kube");
  EXPECT_EQ(settle("books"), Texts{"create books"});
  books_.set_phase(state::CLUSTER_PHASE_DELETING);
  EXPECT_EQ(settle("books"), Texts{}) << "an heir may still get it";
  remove_cluster("books");
  EXPECT_EQ(settle("books"), Texts{"remove books"});
  add_cluster("plain").mutable_spec()->mutable_node_groups(0)->set_count(0);
  EXPECT_EQ(settle("plain"), Texts{});
}

TEST_F(KubernetesServices, EditsAreUndone) {
  settle("books");
  const json::value right = stored_["books"];
  for (const char* edit :
       {R"({"spec": {"selector": {"app": "x", "esaas/program": null}}})", R"({"spec": {"ports": [{"port": 1}]}})",
        R"({"spec": {"publishNotReadyAddresses": true}})", R"({"spec": {"type": "ExternalName", "externalName": "x"}})",
        R"({"spec": {"type": "LoadBalancer", "loadBalancerSourceRanges": ["0.0.0.0/0"]}})",
        R"({"metadata": {"annotations": null, "labels": {"esaas/cluster": null}}})"}) {
    write("books", json::parse(edit));
    EXPECT_EQ(settle("books"), Texts{"patch books"}) << edit;
    EXPECT_EQ(stored_["books"], right) << edit;
  }
  write("books", json::parse(R"({"metadata": {"annotations": {"dns.example/name": "books.example"}}})"));
  EXPECT_EQ(settle("books"), Texts{});
}

TEST_F(KubernetesServices, NeitherACopyNorTheServiceOfANodeIsChanged) {
  settle("books");
  json::value copy = stored_["books"];
  copy.at("metadata").at("name") = "books-public";
  write("books-public", copy);
  const state::Node& node = add_proxy(books_);
  const std::string name = object_name(node.place().volume_id());
  write(name, service_manifest(owner_of(books_), node, ""));
  add_cluster(name);
  EXPECT_EQ(settle(name), Texts{"taken " + name});
  remove_cluster("books");
  EXPECT_EQ(settle("books"), Texts{"remove books"});
}

TEST_F(KubernetesServices, NoneIsMadeInAnothersNamespaceOrForAClusterThatIsBeingDeleted) {
  const std::string other = "theirs";
  cache_.namespaces.put(namespace_manifest({options_, other, add_cluster("films", "cinema")}));
  EXPECT_EQ(settle("films"), Texts{});
  books_.set_phase(state::CLUSTER_PHASE_DELETING);
  EXPECT_EQ(settle("books"), Texts{});
}

TEST_F(KubernetesServices, AnHeirGetsTheSameObjectWhicheverRoundComesFirst) {
  settle("books");
  state::Cluster& heir = add_cluster("next");
  settle("next");
  inherit(heir, "books");
  books_.mutable_deleted();
  EXPECT_EQ(settle("next"), Texts{"patch books"});
  EXPECT_EQ(target_of("books"), "next");
  remove_cluster("books");
  EXPECT_EQ(settle("books"), Texts{});

  state::Cluster& third = add_cluster("third");
  inherit(third, "books");
  inherit(third, "next");
  remove_cluster("next");
  EXPECT_EQ(settle("next"), (Texts{"patch books", "patch next"}));
  EXPECT_EQ(target_of("books") + " " + target_of("next"), "third third");
  EXPECT_EQ(settle("third"), Texts{"create third"});
  remove_cluster("third");
  EXPECT_EQ(settle("third"), (Texts{"remove books", "remove next", "remove third"}));
}

TEST_F(KubernetesServices, AClusterOfTheNameGoesBeforeHeirsAndTheNewestHeirBeforeOthers) {
  remove_cluster("books");
  inherit(add_cluster("next"), "books", 5);
  settle("next");
  add_cluster("books", "cinema");
  EXPECT_EQ(settle("next"), Texts{}) << "that one has another namespace";
  fleet_.cluster_names_by_tenant.erase("cinema");
  remove_cluster("books");
  add_cluster("books");
  EXPECT_EQ(settle("books"), Texts{"patch books"});
  EXPECT_EQ(settle("next"), Texts{});
  EXPECT_EQ(target_of("books"), "books");
  inherit(add_cluster("later"), "books", 9);
  remove_cluster("books");
  settle("books");
  EXPECT_EQ(target_of("books"), "later");
}

TEST_F(KubernetesServices, AnHeirElsewhereGetsNone) {
  settle("books");
  state::Cluster& heir = add_cluster("next");
  heir.mutable_spec()->clear_platform();
  inherit(heir, "books");
  remove_cluster("books");
  EXPECT_EQ(settle("books"), Texts{"remove books"});
}

TEST_F(KubernetesServices, TheirNamesBeginWithOneThatWorksInEveryNamespace) {
  const model::Platforms platforms{.scheduled = {{.name = "kube"}, {.name = "far", .namespace_prefix = "far"}}};
  EXPECT_EQ(state::service_names(books_, platforms),
            (Texts{"books.esaas-shop.svc", "books", "books.esaas-shop", "books.esaas-shop.svc.cluster.local"}));
  inherit(books_, "former");
  add_proxy(books_);
  books_.mutable_spec()->set_platform("far");
  const Texts names = state::service_names(books_, platforms);
  EXPECT_EQ(names.front(), "books.far-shop.svc");
  EXPECT_THAT(names, ::testing::IsSupersetOf({"former", "former.far-shop.svc", "former.esaas-shop.svc"}));
  books_.clear_nodes();
  books_.mutable_spec()->clear_platform();
  EXPECT_EQ(state::service_names(books_, platforms), Texts{});
}

TEST_F(KubernetesServices, AClustersBalancerAdmitsWhatTheClusterAllows) {
  settle("books");
  options_.has_cluster_load_balancers = true;
  options_.cluster_service_annotations = {{"cloud.example/internal", "true"}};
  EXPECT_EQ(settle("books"), Texts{"patch books"});
  EXPECT_EQ(text_at(stored_["books"], {"metadata", "annotations", "cloud.example/internal"}), "true");
  EXPECT_EQ(text_at(spec_of("books"), {"type"}), "LoadBalancer");
  EXPECT_EQ(text_at(spec_of("books"), {kTrafficPolicy}), "Local");
  const auto ranges_for = [&](const Texts& allowed) {
    books_.mutable_spec()->mutable_access()->mutable_allowed()->Assign(allowed.begin(), allowed.end());
    settle("books");
    return text_at(spec_of("books"), {kSourceRanges});
  };
  EXPECT_EQ(ranges_for({"10.1.0.0/16", "192.0.2.7", "2001:db8::/32"}), R"(["10.1.0.0/16","192.0.2.7/32"])");
  EXPECT_EQ(ranges_for({"2001:db8::/32"}), R"(["255.255.255.255/32"])");
  EXPECT_EQ(ranges_for({}), "");
  EXPECT_FALSE(service_manifest(owner_of(books_), add_proxy(books_), "").at("spec").as_object().contains("type"));
}

TEST_F(KubernetesServices, ThoseOfPlacesAdmitTheAdmittedNetworksAndPods) {
  options_.has_load_balancers = true;
  options_.admitted_networks = {"192.0.2.0/24"};
  options_.pod_networks = {"10.8.0.0/14"};
  const json::value guard =
      json::parse(R"({"externalTrafficPolicy": "Local", "loadBalancerSourceRanges": ["192.0.2.0/24", "10.8.0.0/14"]})");
  json::value service = service_manifest(owner_of(books_), add_proxy(books_), "");
  const auto repair = [&] {
    cache_.services.put(service);
    return repair_of_guard(cache_.services.all().begin()->second.guard, guard_of_places(options_));
  };
  EXPECT_TRUE(repair().empty());
  // As released versions have made them.
  merge_into(service,
             json::parse(R"({"spec": {"externalTrafficPolicy": "Cluster", "loadBalancerSourceRanges": null}})"));
  EXPECT_EQ(repair(), guard.as_object());
  options_.service_annotations = {{"service.beta.kubernetes.io/load-balancer-source-ranges", "192.0.2.0/28"}};
  EXPECT_FALSE(repair().contains(kSourceRanges));
  settle("books");
  EXPECT_EQ(text_at(spec_of("books"), {"type"}), "ClusterIP");
}

TEST_F(KubernetesServices, ABalancersHostNameIsAnAddressThatIsNeverAskedFor) {
  const auto address_in = [](const std::string& ingress) {
    Service service;
    read_object(json::parse(R"({"spec": {"type": "LoadBalancer", "clusterIP": "10.96.0.9"},
                                "status": {"loadBalancer": {"ingress": )" +
                            ingress + "}}}"),
                service);
    return service.address;
  };
  EXPECT_EQ(address_in("[]"), "");
  EXPECT_EQ(address_in(R"([{"hostname": "a.elb.example"}])"), "a.elb.example");
  EXPECT_EQ(address_in(R"([{"hostname": "a.elb.example"}, {"ip": "192.0.2.9"}])"), "192.0.2.9");
  options_.has_load_balancers = true;
  const state::Node& node = add_proxy(books_);
  EXPECT_EQ(text_at(service_manifest(owner_of(books_), node, "192.0.2.9"), {"spec", "loadBalancerIP"}), "192.0.2.9");
  EXPECT_EQ(text_at(service_manifest(owner_of(books_), node, "a.elb.example"), {"spec", "loadBalancerIP"}), "");
}

}  // namespace
}  // namespace esaas::kubernetes
