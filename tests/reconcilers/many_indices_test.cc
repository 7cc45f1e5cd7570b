// Operations on very many indices: how many requests are under way, how large each is in the log, and what patterns may
// cost.

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reconcilers/plan/requests/index_patterns.h"
#include "tests/reconcilers/side_scene.h"

namespace esaas::test {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;
using testing::StartsWith;

class ManyIndices : public testing::Test {
 protected:
  /// Without replicas. Seven names of 250 bytes fit into one request.
  void given(int count, std::size_t name_bytes, char first = 'i') {
    for (int i = 0; i < count; ++i) {
      reconcile::IndexInfo& index = indices.emplace_back();
      index.name = fmt::format("{}{:0{}}", first, i, name_bytes - 1);
      index.aliases = {"all"};
    }
  }

  void start(const model::Request& request) {
    side.start(request);
    side.look();
    side.reconcile();
  }

  [[nodiscard]] std::size_t open() const {
    return static_cast<std::size_t>(
        std::ranges::count(side.scene.cluster.requests(), false, &state::ElasticsearchRequest::answered));
  }

  /// Elasticsearch answers all that is asked until nothing more is. The most that were open at once.
  std::size_t answer_all(bool accepted) {
    std::size_t most = 0;
    for (std::size_t answered = 0; open() > 0; side.reconcile()) {
      most = std::max(most, open());
      for (; answered < side.intended().size(); ++answered) {
        side.answer(accepted, accepted ? "" : "blocked");
        for (const auto& change : side.intended()[answered].elasticsearch_request_intended().changes()) {
          ++changes;
          if (accepted && change.key() == "index.number_of_replicas")
            std::ranges::lower_bound(indices, change.scope(), {}, &reconcile::IndexInfo::name)->replicas = 1;
        }
      }
      side.look();
    }
    return most;
  }

  SideScene side;
  std::vector<reconcile::IndexInfo>& indices = side.scene.observation.indices;
  std::size_t changes = 0;
};

model::Request one_replica() {
  model::Request request;
  request.mutable_replicas()->set_replicas(1);
  return request;
}

model::Request index_settings_of(const std::vector<std::string>& names, int filters = 0) {
  model::Request request;
  auto& wanted = *request.mutable_index_settings();
  wanted.mutable_indices()->Assign(names.begin(), names.end());
  wanted.set_refresh_interval("30s");
  for (int i = 0; i < filters; ++i) {
    model::Setting& filter = *wanted.add_routing();
    filter.set_key(fmt::format("require.{:0240}", i));
    filter.set_value(std::string(255, 'v'));
  }
  return request;
}

model::Request restore_by_patterns(int count) {
  model::Request request;
  request.mutable_restore_snapshot()->set_repository("backup");
  request.mutable_restore_snapshot()->set_snapshot("s1");
  for (int i = 0; i < count; ++i) request.mutable_restore_snapshot()->add_indices(fmt::format("*z{}*", i));
  return request;
}

TEST_F(ManyIndices, ReplicasAreSetByTwentyRequestsAtATime) {
  given(350, 250);
  start(one_replica());
  EXPECT_EQ(answer_all(true), 20U);
  EXPECT_THAT(side.intended(), SizeIs(50));
  EXPECT_EQ(side.outcome(), "succeeded: 350 indices have 1 replica.");
}

TEST_F(ManyIndices, AnOperationThatWouldFillTheStateFailsBeforeItAsks) {
  given(14'001, 250);
  start(one_replica());
  start(index_settings_of({"*"}));
  EXPECT_THAT(side.lines(), IsEmpty());
  for (const char* id : {"op-1", "op-2"})
    EXPECT_THAT(side.outcome(id), AllOf(StartsWith("failed"), HasSubstr("2001 requests"), HasSubstr("at most 2000")));
}

TEST_F(ManyIndices, APolicyAsksTwentyAtATimeAndTellsAFewRefusals) {
  given(350, 250);
  side.scene.cluster.mutable_spec()->mutable_policies()->set_replicas_min(1);
  side.scene.cluster.mutable_spec()->mutable_policies()->set_correct(true);
  side.reconcile();
  EXPECT_EQ(answer_all(false), 20U);
  EXPECT_THAT(side.intended(), SizeIs(50));
  EXPECT_THAT(side.why("policy_replicas_min"),
              testing::ContainsRegex("more\\.( Elasticsearch refused to change it: blocked){3}$"));
  side.wait(std::chrono::minutes{10});
  side.look();
  side.reconcile();
  EXPECT_EQ(open(), 20U) << "so are the next tries";
}

TEST_F(ManyIndices, RefusalsOfAPolicyDoNotPileUp) {
  given(1, 10);
  side.scene.cluster.mutable_spec()->mutable_policies()->set_replicas_min(1);
  side.scene.cluster.mutable_spec()->mutable_policies()->set_correct(true);
  for (int i = 0; i < 1'000; ++i) {
    state::ElasticsearchRequest& refused = *side.scene.cluster.add_requests();
    refused.set_purpose("policy_set_replicas");
    refused.set_subject("gone-" + std::to_string(i));
    refused.set_answered(true);
    refused.set_answered_at_us(to_us(side.scene.now));
  }
  side.reconcile();
  EXPECT_THAT(side.lines(), IsEmpty());
  side.wait(std::chrono::hours{1});
  side.look();
  side.reconcile();
  EXPECT_THAT(side.scene.cluster.requests(), SizeIs(1));
  EXPECT_EQ(open(), 1U);
}

TEST_F(ManyIndices, RequestsThatNobodyWantsAnyMoreGiveUpTheirTurns) {
  given(140, 250);
  side.scene.cluster.mutable_spec()->mutable_policies()->set_replicas_min(1);
  side.scene.cluster.mutable_spec()->mutable_policies()->set_correct(true);
  side.reconcile();
  indices.clear();
  side.index("new", 0);
  side.reconcile();
  EXPECT_THAT(side.lines(), SizeIs(20));
  side.wait(std::chrono::minutes{1});
  side.look();
  side.reconcile();
  EXPECT_THAT(side.lines().back(), StartsWith("PUT /new/_settings"));
}

TEST_F(ManyIndices, EachIsChangedOnceHoweverOftenItIsNamed) {
  given(2'000, 10);
  std::vector<std::string> names(250, "*");
  names.insert(names.end(), {"i*", "all", "_all", indices.front().name});
  start(index_settings_of(names));
  EXPECT_EQ(answer_all(true), 1U);
  EXPECT_EQ(changes, 2'000U);
  EXPECT_THAT(side.outcome(), StartsWith("succeeded"));
}

TEST_F(ManyIndices, AnAliasOfAFewIsLeftToElasticsearch) {
  given(3, 10);
  start(index_settings_of({"all"}));
  answer_all(true);
  EXPECT_THAT(side.lines(), ElementsAre(StartsWith("PUT /all/_settings")));
  EXPECT_EQ(changes, 3U);
}

class ManyIndicesByName : public ManyIndices, public testing::WithParamInterface<const char*> {};

TEST_P(ManyIndicesByName, NoRequestIsTooLargeForTheLog) {
  given(300, 4);
  start(index_settings_of({GetParam()}, 32));
  answer_all(true);
  EXPECT_EQ(changes, 300U * 33);
  for (const event::Event& intent : side.intended()) EXPECT_LT(intent.ByteSizeLong(), 1U << 20U);
  EXPECT_THAT(side.outcome(), StartsWith("succeeded"));
}

INSTANTIATE_TEST_SUITE_P(All, ManyIndicesByName, testing::Values("*", "_all", "all"));

TEST_F(ManyIndices, AValueThatCannotBeRecordedFailsTheOperationAndNotThePlan) {
  side.index("logs", 0).refresh_interval = std::string(5'000'000, '1');
  start(index_settings_of({"logs"}));
  EXPECT_EQ(side.outcome(), "failed: The present settings of logs are too long to be recorded for an undo.");
}

TEST_F(ManyIndices, ARestoreWithCostlyPatternsIsNotSent) {
  given(5'000, 245);
  start(restore_by_patterns(256));
  EXPECT_THAT(side.lines(), IsEmpty());
  EXPECT_THAT(side.outcome(), HasSubstr("at most 40 in one request."));
}

TEST_F(ManyIndices, ARestoreOfEverythingCannotLeaveOutThousandsOfSystemIndices) {
  given(2'000, 250, '.');
  start(restore_by_patterns(0));
  EXPECT_THAT(side.lines(), IsEmpty());
  EXPECT_THAT(side.outcome(), HasSubstr("name the indices to restore"));
}

TEST_F(ManyIndices, OperationsOfOneTenantShareTheLimitOfPatterns) {
  given(5'000, 245);
  state::FleetState fleet;
  const auto run = [&](const std::string& tenant, int patterns) {
    state::Operation& operation = fleet.operations[std::to_string(fleet.operations.size())];
    operation.set_tenant(tenant);
    operation.set_status(model::OPERATION_STATUS_RUNNING);
    operation.set_started_seq(fleet.operations.size());
    *operation.mutable_request() = restore_by_patterns(patterns);
    return &operation;
  };
  reconcile::Input input = side.input();
  input.fleet = &fleet;
  const auto refusal = [&](const state::Operation* operation) {
    const auto& patterns = operation->request().restore_snapshot().indices();
    return reconcile::refuse_costly_patterns(patterns, reconcile::View(input), *operation).value_or("");
  };
  const state::Operation* first = run("shop", 40);
  EXPECT_THAT(refusal(run("shop", 40)), HasSubstr("at most 20 in one request, or wait for"));
  EXPECT_EQ(refusal(first), "");
  EXPECT_EQ(refusal(run("other", 40)), "");
  for (int i = 0; i < 100; ++i) run("shop", 40);
  EXPECT_EQ(refusal(run("shop", 8)), "");
}

TEST(IndexPatterns, ARunOfStarsIsOneStar) {
  const reconcile::IndexPatterns patterns("a" + std::string(1'000'000, '*') + "b*c");
  int matching = 0;
  for (int i = 0; i < 10'000; ++i) matching += patterns.match(i % 2 == 0 ? "axbc" : "axc") ? 1 : 0;
  EXPECT_EQ(matching, 5'000);
}

}  // namespace
}  // namespace esaas::test
