// A repository has one writing cluster: how the others register it, what is held of their schedules, and how operations
// end that wait for a repository which can not be read any more.

#include "reconcilers/plan/requests/repository_writers.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/state/evolve_cluster.h"
#include "reconcilers/plan/requests/questions.h"
#include "reconcilers/plan/steps/side_operation.h"
#include "tests/reconcilers/scene.h"
#include "tests/reconcilers/timers.h"

namespace esaas {
namespace {

using std::chrono::milliseconds;
using std::chrono::minutes;
using ::testing::ElementsAre;
using ::testing::EndsWith;
using ::testing::HasSubstr;
using ::testing::Pair;
using ::testing::StartsWith;

model::Repository repository(const std::string& name, const std::string& location, bool read_only = false) {
  model::Repository one;
  one.set_name(name);
  one.set_type("fs");
  one.set_location(location);
  one.set_read_only(read_only);
  return one;
}

constexpr const char* kShared = "/mnt/s/shop/shared";

/// Cluster `search` of tenant `shop` with one operation beside the active one. The other cluster is `logs`.
class RepositoryWritersTest : public ::testing::Test {
 protected:
  RepositoryWritersTest() {
    cluster().set_name("search");
    cluster().set_tenant("shop");
    scene_.settings.catalogue.artifacts[cluster().spec().version()].repository_root = "/mnt/s";
    state::Cluster& logs = fleet_.clusters["logs"];
    logs.set_name("logs");
    logs.set_tenant("shop");
    *logs.mutable_spec() = cluster().spec();
    operation_.set_id("op-1");
    operation_.set_requested_seq(500);
    operation_.set_status(model::OPERATION_STATUS_RUNNING);
    operation_.set_started_at_us(to_us(scene_.now));
    scene_.observation.persistent_settings.emplace();
    scene_.observation.transient_settings.emplace();
    look();
  }

  state::Cluster& cluster() { return scene_.cluster; }
  reconcile::Observation& seen() { return scene_.observation; }

  /// Elasticsearch lists it since the event `seq`.
  static void find(state::Cluster& cluster, const model::Repository& one, std::uint64_t seq) {
    event::Event event;
    event.set_seq(seq);
    *event.mutable_repositories_found()->mutable_repositories() = cluster.repositories();
    *event.mutable_repositories_found()->add_repositories() = one;
    state::apply(cluster, event.repositories_found(), event);
  }
  void logs_writes_to_shared() { find(fleet_.clusters["logs"], repository("theirs", std::string(kShared) + "/"), 7); }
  void both_write_to_shared() {
    logs_writes_to_shared();
    find(cluster(), repository("nightly", kShared), 9);
  }

  void registers(const std::string& location, bool read_only = false) {
    model::RegisterRepository& request = *operation_.mutable_request()->mutable_register_repository();
    request.set_repository("nightly");
    request.set_location(location);
    request.set_read_only(read_only);
  }
  void takes() {
    operation_.mutable_request()->mutable_take_snapshot()->set_repository("nightly");
    operation_.mutable_request()->mutable_take_snapshot()->set_snapshot("a");
    seen().repositories = {"nightly"};
  }

  void look() {
    scene_.now += milliseconds{300};
    seen().observed_at = scene_.now;
  }
  /// The operation has asked this, and has the answer.
  void answered(const std::string& purpose, const std::string& subject, bool accepted = true,
                const std::string& why = {}) {
    state::ElasticsearchRequest& request = *cluster().add_requests();
    request.set_operation(operation_.id());
    request.set_purpose(purpose);
    request.set_subject(subject);
    request.set_answered(true);
    request.set_accepted(accepted);
    request.set_why(why);
    request.set_intended_at_us(to_us(scene_.now));
    request.set_answered_at_us(to_us(scene_.now));
  }
  void waits_for_repository(Duration duration) {
    test::start_timer(cluster(), event::Timer::REPOSITORY, operation_.id(), scene_.now);
    scene_.now += duration;
    look();
  }

  reconcile::Plan plan() {
    reconcile::Input input = scene_.input();
    if (operation_.request().kind_case() != model::Request::KIND_NOT_SET) input.side_operations = {&operation_};
    input.fleet = &fleet_;
    return reconcile::reconcile(input);
  }
  /// What Elasticsearch is asked next: "PUT /path body"; empty: nothing.
  std::string asks() {
    const reconcile::Plan next = plan();
    for (const auto& action : next.actions) {
      for (const event::Event& event : action.events) {
        const auto& request = event.elasticsearch_request_intended();
        if (event.has_elasticsearch_request_intended()) {
          return request.method() + " " + request.path() + " " + request.body();
        }
      }
    }
    return {};
  }
  /// How the operation ends now: "succeeded: ..." or "failed: ..."; empty: it goes on.
  std::string outcome() {
    const reconcile::Plan next = plan();
    for (const auto& action : next.actions) {
      for (const event::Event& event : action.events) {
        const auto& finished = event.operation_finished();
        if (!event.has_operation_finished()) continue;
        return (finished.status() == model::OPERATION_STATUS_SUCCEEDED ? "succeeded: " : "failed: ") +
               finished.detail();
      }
    }
    return {};
  }
  std::string why_held(std::string_view rule) {
    const reconcile::Plan next = plan();
    const auto found = std::ranges::find(next.holds, rule, &reconcile::Hold::rule);
    return found == next.holds.end() ? std::string{} : found->why;
  }

  state::FleetState fleet_;
  test::Scene scene_ = test::Scene::at_rest(3);
  state::Operation operation_;
};

TEST_F(RepositoryWritersTest, WithoutALocationARepositoryIsInTheClustersOwnFolder) {
  registers("");
  EXPECT_EQ(asks(),
            "PUT /_snapshot/nightly?master_timeout=60s&timeout=30s "
            R"({"type":"fs","settings":{"location":"/mnt/s/shop/search/nightly"}})");
  answered("register_repository", "nightly");
  EXPECT_EQ(outcome(), "") << "the state does not know yet who writes there";
  look();
  EXPECT_EQ(outcome(), "succeeded: Every node can write to repository nightly.");
}

TEST_F(RepositoryWritersTest, WhereAnotherClusterWritesItIsRegisteredReadOnlyAndSaysSo) {
  logs_writes_to_shared();
  registers(kShared);
  EXPECT_THAT(asks(), EndsWith(R"({"type":"fs","settings":{"location":"/mnt/s/shop/shared","readonly":true}})"));
  answered("register_repository", "nightly");
  seen().repository_infos = {repository("nightly", kShared, true)};
  look();
  EXPECT_EQ(outcome(),
            "succeeded: Repository nightly is registered read-only: cluster logs writes to /mnt/s/shop/shared.");
}

TEST_F(RepositoryWritersTest, ReadOnlyMayBeAskedFor) {
  registers(kShared, true);
  EXPECT_THAT(asks(), HasSubstr(R"("readonly":true)"));
  answered("register_repository", "nightly");
  seen().repository_infos = {repository("nightly", kShared, true)};
  look();
  EXPECT_EQ(outcome(), "succeeded: Repository nightly is registered read-only: as requested.");
}

TEST_F(RepositoryWritersTest, OneThatElasticsearchHasPutOutOfUseIsRenewed) {
  registers(kShared);
  const std::string first = asks();
  answered("register_repository", "nightly", false,
           "repository_exception: [nightly] Could not read repository data because the contents of the repository do "
           "not match its expected state.");
  EXPECT_THAT(asks(), HasSubstr(R"("readonly":true)")) << "other settings make Elasticsearch look again";
  answered("renew_repository", "nightly");
  EXPECT_EQ(asks(), first);
  answered("register_renewed_repository", "nightly");
  look();
  EXPECT_EQ(outcome(), "succeeded: Every node can write to repository nightly.");
}

TEST_F(RepositoryWritersTest, ASnapshotThatWasAcceptedBeforeIsNotTakenBesideTheWriter) {
  both_write_to_shared();
  takes();
  EXPECT_EQ(asks(), "");
  EXPECT_EQ(outcome(),
            "failed: Repository nightly is read-only for this cluster: cluster logs writes to /mnt/s/shop/shared.");
}

TEST_F(RepositoryWritersTest, ScheduledSnapshotsAreHeldWhileAnotherClusterWrites) {
  both_write_to_shared();
  seen().repositories = {"nightly"};
  model::SnapshotSchedule& schedule = *cluster().mutable_spec()->mutable_policies()->mutable_snapshots();
  schedule.set_repository("nightly");
  schedule.set_every_s(3600);
  schedule.set_keep(2);
  EXPECT_EQ(asks(), "");
  EXPECT_EQ(why_held(reconcile::kPolicyRepositoryHasOneWriter),
            "A snapshot is due. Repository nightly is read-only for this cluster: cluster logs writes to "
            "/mnt/s/shop/shared.");
  fleet_.clusters.erase("logs");
  EXPECT_THAT(asks(), StartsWith("PUT /_snapshot/nightly/esaas-search-"));
}

TEST_F(RepositoryWritersTest, WhatIsBeingTakenIsAskedForWhenASnapshotIsLate) {
  takes();
  const std::array operations{static_cast<const state::Operation*>(&operation_)};
  EXPECT_THAT(reconcile::questions_for(cluster(), operations, scene_.now).snapshots, ElementsAre(Pair("nightly", "a")));
  EXPECT_THAT(reconcile::questions_for(cluster(), operations, scene_.now + minutes{2}).snapshots,
              ElementsAre(Pair("nightly", "a"), Pair("nightly", "_current")));
}

/// As Elasticsearch 7 answers when the repository is not as it left it: it takes the request, then tells of nothing.
TEST_F(RepositoryWritersTest, ASnapshotOfWhichNothingIsToldAnyMoreEnds) {
  takes();
  answered("take_snapshot", "nightly/a");
  look();
  EXPECT_NE(why_held(rule::kSideOperationWaitsForSnapshot), "") << "Elasticsearch may be taking it";
  seen().asked.snapshots = {{"nightly", "_current"}};
  EXPECT_EQ(why_held(rule::kSideOperationWaitsForRepository), "") << "the listing may only be slow";
  seen().unreadable_repositories = {"nightly"};
  EXPECT_THAT(why_held(rule::kSideOperationWaitsForRepository), HasSubstr("cannot read repository nightly"));
  waits_for_repository(minutes{2});
  EXPECT_EQ(outcome(),
            "failed: Snapshot nightly/a is no longer in progress. Elasticsearch cannot read repository nightly: "
            "register it again to fix this or see the cause.");
  seen().snapshots = {{"nightly", "a", "IN_PROGRESS", "", 0}};
  EXPECT_EQ(outcome(), "") << "it is being taken";
}

TEST_F(RepositoryWritersTest, ADeletionFromARepositoryThatCanNotBeReadEnds) {
  operation_.mutable_request()->mutable_delete_snapshot()->set_repository("nightly");
  operation_.mutable_request()->mutable_delete_snapshot()->set_snapshot("a");
  seen().repositories = {"nightly"};
  seen().asked.snapshots = {{"nightly", "_current"}};
  seen().unreadable_repositories = {"nightly"};
  EXPECT_EQ(outcome(), "");
  waits_for_repository(minutes{2});
  EXPECT_THAT(outcome(), StartsWith("failed: Elasticsearch cannot read repository nightly"));
}

TEST_F(RepositoryWritersTest, AllThatIsRestoredIsNotWhatElasticsearchKeepsForItself) {
  for (const char* name : {".closed", ".ds-logs-1", ".geoip_databases", ".tasks", "orders"}) {
    seen().indices.emplace_back().name = name;
  }
  seen().indices.front().open = false;
  operation_.mutable_request()->mutable_restore_snapshot()->set_repository("nightly");
  operation_.mutable_request()->mutable_restore_snapshot()->set_snapshot("a");
  EXPECT_EQ(asks(),
            "POST /_snapshot/nightly/a/_restore?wait_for_completion=false "
            R"({"ignore_unavailable":true,"indices":"*,-.opendistro_security*,-.security-6*,-.security-7*,)"
            R"(-.geoip_databases,-.tasks",)"
            R"("include_global_state":false})");
  answered("restore_snapshot", "nightly/a without .geoip_databases, .tasks");
  seen().shards.clear();
  look();
  EXPECT_THAT(outcome(), EndsWith(" Not restored, because they are open here: .geoip_databases, .tasks."));
}

TEST(RepositoriesFound, AreToldWhenTheyAreOthersThanTheStateKnows) {
  state::Cluster cluster;
  reconcile::Observation seen;
  const auto fold = [&](std::uint64_t seq) {
    auto found = reconcile::repositories_found(cluster, seen);
    if (!found) return false;
    found->set_seq(seq);
    state::apply(cluster, found->repositories_found(), *found);
    return true;
  };
  seen.repository_infos = {repository("a", "/a")};
  EXPECT_FALSE(fold(4)) << "nobody answered";
  seen.health.set_status(model::HEALTH_STATUS_GREEN);
  EXPECT_TRUE(fold(5));
  EXPECT_FALSE(fold(6));
  seen.repository_infos.push_back(repository("b", "/b"));
  EXPECT_TRUE(fold(7));
  ASSERT_EQ(cluster.repositories_size(), 2);
  EXPECT_EQ(cluster.repositories(0).since_seq(), 5U) << "it is there since then";
  EXPECT_EQ(cluster.repositories(1).since_seq(), 7U);
  seen.repository_infos.clear();
  EXPECT_TRUE(fold(8));
  EXPECT_EQ(cluster.repositories_size(), 0);
}

}  // namespace
}  // namespace esaas
