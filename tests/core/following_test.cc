// A follower from stage to stage.

#include "core/state/following.h"
#include "core/gate/gate.h"
#include "core/model/companion_kind.h"
#include "core/model/rule_ids.h"
#include "core/state/evolve_elasticsearch.h"
#include "reconcilers/clusters/following/stale_receipts.h"
#include "reconcilers/engines/copy/index_names.h"
#include "tests/core/following_fixture.h"

namespace esaas::reconcile {
namespace {

TEST_F(FollowingTest, ASwitchReversesTheDirection) {
  until_the_last_pass();
  EXPECT_EQ(answer(CopyResult{.writable = {"created-meanwhile"}}), model::COPY_STAGE_LAST_PASS);
  EXPECT_EQ(answer({}), model::COPY_STAGE_UNSPECIFIED);
  EXPECT_EQ(ended_.status(), model::OPERATION_STATUS_SUCCEEDED);
  EXPECT_EQ(story_.cluster().following().source(), "next");
  EXPECT_EQ(story_.cluster().following().blocked_size(), 2);
  EXPECT_EQ(answer({}, "search"), model::COPY_STAGE_COPYING);
  EXPECT_EQ(answer({}, "search"), model::COPY_STAGE_COPYING) << "no client is seen";
  EXPECT_TRUE(story_.cluster().following().blocked().empty());
  EXPECT_EQ(answer({}, "search"), model::COPY_STAGE_FOLLOWING);
  EXPECT_EQ(story_.refusal(on("next", R"({"delete":{"confirm":"next"}})")).rule, "fits_following");
}

TEST_F(FollowingTest, ASwitchBlocksNoWritesWhileTheSourceWaitsForAFirstCommit) {
  story_.accept(on("next", R"({"copy":{"source":"search"}})"));
  EXPECT_EQ(answer({}), model::COPY_STAGE_COMPARING);
  state::Cluster& source = story_.state.clusters.at("search");
  source.add_holds()->set_rule(std::string(rule::kWaitsForFirstCommit));
  const Plan plan = settle();
  EXPECT_EQ(story_.cluster("next").following().stage(), model::COPY_STAGE_FOLLOWING);
  EXPECT_TRUE(plan.copy) << "the copy goes on";
  ASSERT_EQ(plan.holds.size(), 1U);
  EXPECT_TRUE(plan.holds.front().why.contains(rule::kWaitsForFirstCommit)) << plan.holds.front().why;

  source.clear_holds();
  source.add_requests()->set_purpose(std::string(state::kUnblockCommitted));
  settle();
  EXPECT_EQ(story_.cluster("next").following().stage(), model::COPY_STAGE_FOLLOWING) << "the lift may still arrive";
  source.clear_requests();
  EXPECT_EQ(answer(CopyResult{.writable = {"books"}}), model::COPY_STAGE_LAST_PASS);
}

TEST_F(FollowingTest, AReleaseMovesTheConsumersOfKafkaAsTheyAre) {
  model::CompanionCatalogue catalogue{.kinds = {{.name = "reader", .consumes_kafka = true}, {.name = "exporter"}},
                                      .kafkas = {{.name = "logs", .tenants = {"*"}}}};
  story_.companions = &catalogue;
  const auto set = [&](const std::string& cluster, const std::string& members) {
    story_.accept(on(cluster, R"({"set_companion":{)" + members + "}}"));
    story_.finish_active(cluster);
  };
  const std::string reader = R"("kind":"reader","kafka":{"name":"logs","topics":["a"]})";
  set("next", R"("name":"moves","count":2,)" + reader);
  set("next", R"("name":"stays","kind":"exporter")");
  for (const char* cluster : {"search", "next"}) set(cluster, R"("name":"taken",)" + reader);
  catalogue.kinds[0].parameters.push_back({.name = "mode", .default_value = "new", .former_value = "old"});
  story_.accept(on("next", R"({"copy":{"source":"search","standby":true}})"));
  EXPECT_EQ(answer({}), model::COPY_STAGE_FOLLOWING);

  story_.accept(on("next", R"({"release":{"confirm":"next"}})"));
  const auto count = [&](const char* cluster, const char* name) {
    const model::NodeGroup* group = state::find_group(story_.cluster(cluster).spec(), name);
    return group == nullptr ? 0 : group->count();
  };
  EXPECT_EQ(std::tuple(count("next", "moves"), count("next", "stays"), count("next", "taken")), std::tuple(0, 1, 1));
  ASSERT_EQ(std::tuple(count("search", "moves"), count("search", "stays")), std::tuple(2, 0));
  const model::Companion& moved = state::find_group(story_.cluster().spec(), "moves")->companion();
  EXPECT_EQ(moved.kafka().group(), "esaas.shop.next.moves");
  EXPECT_EQ(moved.parameters(0).value(), "old");
}

TEST_F(FollowingTest, ABlockThatDoesNotHoldEndsTheLastPass) {
  until_the_last_pass();
  for (const auto stage : {model::COPY_STAGE_LAST_PASS, model::COPY_STAGE_LAST_PASS, model::COPY_STAGE_UNBLOCKING})
    EXPECT_EQ(answer(CopyResult{.writable = {"books"}}), stage);
  EXPECT_TRUE(ended_.detail().contains("index books is lifted")) << ended_.detail();
}

TEST_F(FollowingTest, AFailedLastPassLiftsTheBlock) {
  until_the_last_pass();
  answer(fail(ErrorCode::kUnavailable, "no answer"));
  EXPECT_TRUE(ended_.detail().ends_with("no answer"));
  expect_unblocking();
}

TEST_F(FollowingTest, TheLimitOfABlockCountsFromItsFirstIndex) {
  until_the_last_pass(R"({"copy":{"source":"search","max_block_s":100}})");
  story_.now += std::chrono::seconds{60};
  EXPECT_EQ(answer(CopyResult{.writable = {"created-meanwhile"}}), model::COPY_STAGE_LAST_PASS);
  story_.now += std::chrono::seconds{40};
  EXPECT_EQ(answer({}), model::COPY_STAGE_FOLLOWING);
  EXPECT_TRUE(ended_.detail().starts_with("The switch did not commit within 1m40s")) << ended_.detail();
  EXPECT_EQ(story_.refusal(on("next", R"({"switch_over":{"max_block_s":0}})")).field, "max_block_s");
  EXPECT_EQ(story_.refusal(on("next", R"({"switch_over":{"force":true,"max_block_s":5}})")).field, "max_block_s");
}

TEST_F(FollowingTest, TheLastPassWaitsForRunningWritesHoweverLongTheyTake) {
  until_the_last_pass();
  EXPECT_EQ(answer(fail(ErrorCode::kDeadlineExceeded, "", {}, copy::kWritesHaveEnded)), model::COPY_STAGE_LAST_PASS);
  story_.now += std::chrono::hours{1};
  EXPECT_EQ(answer({}), model::COPY_STAGE_UNSPECIFIED);
}

TEST_F(FollowingTest, AFirstCopyShowsBytesRateAndTimeLeft) {
  story_.accept(on("next", R"({"copy":{"source":"search"}})"));
  report_.progress = {10 << 20, 250 << 20, 2 << 20};
  EXPECT_TRUE(settle().holds.at(0).why.ends_with("Copied 10.0 of 250.0 MiB at 2.00 MiB a second; about 2m1s left."));
}

TEST_F(FollowingTest, ADifferenceUnderTheBlockLiftsIt) {
  until_the_last_pass();
  answer(CopyResult{.queries = 2, .differences = {"The hits differ."}});
  EXPECT_TRUE(ended_.detail().starts_with("1 of 2 queries"));
  expect_unblocking();
}

TEST_F(FollowingTest, ACancelLiftsTheBlock) {
  until_the_last_pass();
  const command::ControlOperation cancel{.operation_id = story_.cluster("next").side_operations(0)};
  const std::string told = story_.when(cancel).value().back().operation_finished().detail();
  EXPECT_TRUE(told.ends_with("the address stays with search; its write block is being lifted.")) << told;
  story_.accept(cancel);
  expect_unblocking();
}

TEST_F(FollowingTest, TheFormerSourceServesAgainWhenTheLeaderIsLostAtOnce) {
  until_the_last_pass();
  answer({});
  EXPECT_EQ(answer(fail(ErrorCode::kUnavailable, "no answer"), "search"), model::COPY_STAGE_RESCUING);
  story_.accept(on("search", R"({"release":{"detach":true,"confirm":"search"}})"));
  settle("search");
  ASSERT_EQ(story_.cluster().requests_size(), 1);
  EXPECT_TRUE(story_.cluster().requests(0).path().starts_with("/books/_settings"));
  EXPECT_TRUE(story_.cluster().has_following());
  event::Event unblocked;
  unblocked.set_cluster("search");
  unblocked.mutable_elasticsearch_request_answered()->set_request_seq(story_.cluster().requests(0).seq());
  unblocked.mutable_elasticsearch_request_answered()->set_accepted(true);
  story_.fold(unblocked);
  settle("search");
  EXPECT_FALSE(story_.cluster().has_following());
}

TEST_F(FollowingTest, ASourceThatCannotBeUnblockedCanBeDeleted) {
  until_the_last_pass();
  EXPECT_EQ(answer(fail(ErrorCode::kUnavailable, "no answer")), model::COPY_STAGE_UNBLOCKING);
  story_.accept(test::submit_delete("search"));
  event::Event deleted;
  deleted.set_cluster("search");
  deleted.mutable_cluster_deleted();
  story_.fold(deleted);
  settle();
  EXPECT_FALSE(story_.cluster("next").has_following());
}

TEST_F(FollowingTest, NothingIsCopiedOverExistingData) {
  seen_.indices.emplace_back().name = "orders";
  story_.accept(on("next", R"({"copy":{"source":"search"}})"));
  EXPECT_FALSE(settle().copy);
  EXPECT_EQ(ended_.status(), model::OPERATION_STATUS_FAILED);
}

TEST_F(FollowingTest, AnIncompleteCopyCannotBeForcedToTakeOver) {
  story_.accept(on("next", R"({"copy":{"source":"search","standby":true}})"));
  settle();
  const auto force = on("next", R"({"switch_over":{"force":true,"confirm":"next"}})");
  EXPECT_EQ(story_.refusal(force).rule, "fits_following");
  EXPECT_EQ(answer({}), model::COPY_STAGE_FOLLOWING);
  story_.accept(force);
  settle();
  EXPECT_TRUE(story_.cluster().following().forced());
}

TEST_F(FollowingTest, AForcedSwitchWaitsOnlyAMinuteForARedStandby) {
  story_.accept(on("next", R"({"copy":{"source":"search","standby":true}})"));
  EXPECT_EQ(answer({}), model::COPY_STAGE_FOLLOWING);
  for (const int red_s : {60, 20}) {
    seen_.health.set_status(model::HEALTH_STATUS_RED);
    story_.accept(on("next", R"({"switch_over":{"force":true,"confirm":"next"}})"));
    story_.now += std::chrono::seconds{red_s};
    settle();
    seen_.health.set_status(model::HEALTH_STATUS_GREEN);
    settle();
    EXPECT_EQ(story_.cluster().following().forced(), red_s == 20) << ended_.detail();
  }
}

TEST_F(FollowingTest, AForcedSwitchRemembersWhatBlockedTheLastOne) {
  story_.accept(on("next", R"({"copy":{"source":"search"}})"));
  EXPECT_EQ(answer({}), model::COPY_STAGE_COMPARING);
  EXPECT_EQ(answer(CopyResult{.obstacles = {"Field at differs."}}), model::COPY_STAGE_FOLLOWING);
  EXPECT_TRUE(ended_.detail().ends_with("\nBlocks the switch: Field at differs.")) << ended_.detail();
  report_ = {story_.cluster("next").following().seq(), story_.now, CopyResult{}};
  story_.accept(on("next", R"({"switch_over":{"force":true,"confirm":"next"}})"));
  settle();
  EXPECT_NE(ended_.detail().find("\nFound earlier: Field at differs."), std::string::npos) << ended_.detail();
}

TEST_F(FollowingTest, AFormerSourceThatComesBackEmptyDoesNotClaimThatNothingWasLost) {
  story_.accept(on("next", R"({"copy":{"source":"search","standby":true}})"));
  EXPECT_EQ(answer(CopyResult{.source_uuid = "first"}), model::COPY_STAGE_FOLLOWING);
  story_.accept(on("next", R"({"switch_over":{"force":true,"confirm":"next"}})"));
  settle();
  EXPECT_EQ(answer(CopyResult{.source_uuid = "formed-anew"}, "search"), model::COPY_STAGE_COPYING);
  EXPECT_TRUE(story_.cluster().following().left_behind().items().rbegin()->contains("came back without its data"));
  EXPECT_EQ(story_.cluster().following().source_uuid(), "");
}

TEST_F(FollowingTest, TheRescueWaitsForAProxyThatMayStillLeadToTheFormerSourceAndTheLeaderIsMarkedMeanwhile) {
  story_.accept(on("next", R"({"copy":{"source":"search","standby":true}})"));
  EXPECT_EQ(answer({}), model::COPY_STAGE_FOLLOWING);
  story_.accept(on("next", R"({"switch_over":{"force":true,"confirm":"next"}})"));
  settle();
  state::Cluster& former = story_.state.clusters.at("search");
  model::NodeGroup& proxies = *former.mutable_spec()->add_node_groups();
  proxies.set_name("proxy");
  proxies.add_roles(model::NODE_ROLE_PROXY);
  proxies.set_count(1);
  former.set_servers_seq(story_.state.seq());
  state::Node& proxy = *former.add_nodes();
  proxy.set_group("proxy");
  // It has not joined in either state: the controller does not reach it, but clients may.
  for (const model::TaskState state : {model::TASK_STATE_RUNNING, model::TASK_STATE_UNREACHABLE}) {
    proxy.mutable_task()->set_state(state);
    const Plan plan = settle("search");
    ASSERT_TRUE(plan.copy);
    EXPECT_EQ(plan.copy->task, CopyTask::kMark);
  }
  story_.now += std::chrono::minutes{1};
  const Plan held = settle("search");
  ASSERT_EQ(held.holds.size(), 1U);
  EXPECT_TRUE(held.holds.front().why.contains("esaas cluster node-lost"));
  report_ = {former.following().seq(), story_.now, fail(ErrorCode::kUnavailable, "The disk is full.")};
  EXPECT_TRUE(settle("search").holds.at(0).why.contains("marked as the leader: The disk is full."));
  EXPECT_TRUE(
      settle("search").holds.at(0).why.contains("esaas cluster follower delete search --detach --confirm search"));
  story_.now += std::chrono::minutes{1};
  EXPECT_TRUE(settle("search").copy) << "it is tried again";
  proxy.set_servers_applied_seq(former.servers_seq());
  const Plan rescue = settle("search");
  ASSERT_TRUE(rescue.copy);
  EXPECT_EQ(rescue.copy->task, CopyTask::kStage);
}

TEST_F(FollowingTest, TheRescueWaitsForTheProxiesOfAFollowerThatIsBeingDeleted) {
  for (const char* name : {"third", "fourth"}) create(name, "shop");
  for (const std::string name : {"third", "fourth", "next"}) {
    story_.accept(on(name, R"({"copy":{"source":"search","standby":true}})"));
    EXPECT_EQ(answer({}, name), model::COPY_STAGE_FOLLOWING);
    if (name != "next") story_.state.clusters.at(name).mutable_following()->set_stage(model::COPY_STAGE_RELEASED);
  }
  const auto delete_with_a_proxy = [&](const std::string& name) {
    state::Cluster& cluster = story_.state.clusters.at(name);
    cluster.set_phase(state::CLUSTER_PHASE_DELETING);
    model::NodeGroup& proxies = *cluster.mutable_spec()->add_node_groups();
    proxies.set_name("proxy");
    proxies.add_roles(model::NODE_ROLE_PROXY);
    state::Node& proxy = *cluster.add_nodes();
    proxy.set_group("proxy");
    proxy.mutable_task()->set_state(model::TASK_STATE_RUNNING);
    return proxy.mutable_task();
  };
  state::Task* before_the_switch = delete_with_a_proxy("third");
  story_.accept(on("next", R"({"switch_over":{"force":true,"confirm":"next"}})"));
  settle();
  EXPECT_EQ(settle("search").copy.value().task, CopyTask::kMark);
  before_the_switch->set_state(model::TASK_STATE_KILLED);
  state::Task* after_the_switch = delete_with_a_proxy("fourth");
  EXPECT_EQ(settle("search").copy.value().task, CopyTask::kMark);
  after_the_switch->set_state(model::TASK_STATE_KILLED);
  EXPECT_EQ(settle("search").copy.value().task, CopyTask::kStage);
}

TEST_F(FollowingTest, AFollowerWhoseTimeIsOverStillCountsAsADeletedOne) {
  force_switch();
  delete_and_keep();
  event::Event over;
  over.set_cluster("search");
  over.mutable_cluster_deletion_began();
  story_.fold(over);
  EXPECT_EQ(state::deleted_followers_of(story_.state, story_.cluster("next")).size(), 1U);
}

TEST_F(FollowingTest, ADeleteOfAFormerSourceWaitsForTheRescueAndThenTakesThePlaceOfAll) {
  force_switch();
  story_.accept(test::submit_delete("search"));
  story_.accept(test::submit_scale("data", 4));
  story_.accept(test::submit_scale("data", 5));
  start_queued();
  EXPECT_EQ(story_.cluster().phase(), state::CLUSTER_PHASE_RUNNING);
  EXPECT_EQ(answer(CopyResult{.lost_writes = 31}, "search"), model::COPY_STAGE_COPYING);
  start_queued();
  EXPECT_EQ(story_.cluster().phase(), state::CLUSTER_PHASE_DELETING);
  EXPECT_EQ(story_.state.operations.size(), 1U);
}

TEST_F(FollowingTest, AReleaseOfAFormerSourceWaitsForTheRescue) {
  force_switch();
  story_.accept(on("search", R"({"release":{"confirm":"search"}})"));
  start_queued();
  EXPECT_EQ(answer(CopyResult{.lost_writes = 31}, "search"), model::COPY_STAGE_COPYING);
  start_queued();
  settle("search");
  EXPECT_TRUE(state::is_released(story_.cluster()));
}

TEST_F(FollowingTest, ADeleteDoesNotWaitForAFormerSourceThatFallsSilent) {
  force_switch();
  story_.accept(test::submit_delete("search"));
  set_health(model::HEALTH_STATUS_UNKNOWN);
  start_queued();
  EXPECT_EQ(story_.cluster().phase(), state::CLUSTER_PHASE_DELETING);
}

TEST_F(FollowingTest, ADeleteWaitsForAStalledRescueUntilAPersonDetaches) {
  force_switch();
  story_.accept(test::submit_delete("search"));
  event::Event stalled;
  stalled.set_cluster("search");
  stalled.mutable_hold_began()->set_rule(rule::kCopyIsStalled);
  story_.fold_hold(stalled);
  story_.now += std::chrono::hours{100};
  start_queued();
  EXPECT_EQ(story_.cluster().phase(), state::CLUSTER_PHASE_RUNNING);
  story_.accept(on("search", R"({"release":{"detach":true,"confirm":"search"}})"));
  settle("search");
  start_queued();
  EXPECT_EQ(story_.cluster().phase(), state::CLUSTER_PHASE_DELETING);
}

TEST_F(FollowingTest, AnUndeleteResumesTheRescue) {
  force_switch();
  delete_and_keep();
  EXPECT_EQ(state::deleted_followers_of(story_.state, story_.cluster("next")).size(), 1U);
  story_.accept(on("search", R"({"undelete":{}})"));
  EXPECT_EQ(state::source_of(story_.state, story_.cluster()), &story_.cluster("next"));
  EXPECT_TRUE(story_.cluster().following().forced());
  EXPECT_EQ(answer(CopyResult{.lost_writes = 31}, "search"), model::COPY_STAGE_COPYING);
  EXPECT_EQ(story_.cluster().following().lost_writes(), 31U);
}

TEST_F(FollowingTest, AnUndeleteThatDetachesLiftsTheWriteBlocksOfTheSwitch) {
  until_the_last_pass();
  answer({});
  delete_and_keep();
  story_.accept(on("search", R"({"undelete":{"detach":true}})"));
  EXPECT_FALSE(story_.cluster().has_following());
  EXPECT_EQ(story_.cluster().write_blocks().indices(0), "books");
}

TEST_F(FollowingTest, AFollowerThatCannotFollowAgainIsUndeletedOnlyWithDetach) {
  force_switch();
  delete_and_keep();
  const auto why_not = [&] { return story_.refusal(on("search", R"({"undelete":{}})")).detail; };
  create("third", "shop");
  story_.accept(on("third", R"({"copy":{"source":"next","standby":true}})"));
  EXPECT_EQ(answer({}, "third"), model::COPY_STAGE_FOLLOWING);
  EXPECT_TRUE(why_not().contains("third already follows next"));
  story_.accept(on("third", R"({"switch_over":{"force":true,"confirm":"third"}})"));
  settle("third");
  EXPECT_TRUE(why_not().contains("follows third now"));
  story_.state.clusters.erase("next");
  create("next", "shop");
  EXPECT_TRUE(why_not().contains("that cluster is gone. With `esaas cluster undelete search --detach`"));
  story_.accept(on("search", R"({"undelete":{"detach":true}})"));
  EXPECT_FALSE(story_.cluster().has_following());
}

TEST_F(FollowingTest, AnUndeleteDoesNotResumeAFirstCopy) {
  story_.accept(on("search", R"({"copy":{"source":"next"}})"));
  settle("search");
  delete_and_keep();
  story_.accept(on("search", R"({"undelete":{}})"));
  EXPECT_FALSE(story_.cluster().has_following());
}

TEST_F(FollowingTest, DirectWritesAreToldOnce) {
  story_.accept(on("next", R"({"copy":{"source":"search","standby":true}})"));
  EXPECT_EQ(answer({}), model::COPY_STAGE_FOLLOWING);
  answer(CopyResult{.notes = {copy::kDirectWritesAreKept}});
  EXPECT_EQ(story_.cluster("next").following().findings(0), copy::kDirectWritesAreKept);
  const std::uint64_t seq = story_.state.seq();
  answer(CopyResult{.notes = {copy::kDirectWritesAreKept}});
  EXPECT_EQ(story_.state.seq(), seq);
}

TEST_F(FollowingTest, AFollowersVolumeIsNotRestoredForTheCopyToOverwriteIt) {
  story_.accept(on("next", R"({"copy":{"source":"search","standby":true}})"));
  EXPECT_EQ(answer({}), model::COPY_STAGE_FOLLOWING);
  keep_a_volume_of("next");
  EXPECT_EQ(story_.refusal(on("next", R"({"restore_kept":{"name":"next.data-0.volume-1"}})")).rule, "fits_following");
}

TEST_F(FollowingTest, AFormerSourcesVolumeIsRestoredBeforeItsRescueEnds) {
  force_switch();
  keep_a_volume_of("search");
  story_.accept(on("search", R"({"restore_kept":{"name":"search.data-0.volume-1"}})"));
  EXPECT_FALSE(settle("search").copy);
  story_.finish_active("search");
  EXPECT_EQ(answer({}, "search"), model::COPY_STAGE_COPYING);
}

TEST_F(FollowingTest, ARedTargetBlocksTheSwitchAndItsIndexIsNamed) {
  story_.accept(on("next", R"({"copy":{"source":"search"}})"));
  EXPECT_EQ(answer({}), model::COPY_STAGE_COMPARING);
  seen_.shards.push_back({.index = "notes", .primary = true, .node = {}, .relocating_to = {}});
  EXPECT_EQ(answer({}), model::COPY_STAGE_FOLLOWING);
  EXPECT_TRUE(ended_.detail().ends_with("lack a primary shard: notes.")) << ended_.detail();
}

TEST_F(FollowingTest, ProtectionGoesWithTheAddress) {
  story_.accept(on("search", R"({"protect":{"enabled":true}})"));
  until_the_last_pass();
  EXPECT_FALSE(story_.cluster("next").is_protected());
  EXPECT_EQ(answer({}), model::COPY_STAGE_UNSPECIFIED);
  EXPECT_TRUE(story_.cluster("next").is_protected());
}

TEST_F(FollowingTest, RedDigestsAreDeletedOnlyWhenNoRescueCanNeedThem) {
  const auto deletes = [&](ShardState state) {
    story_.state.clusters.at("next").mutable_health()->set_status(model::HEALTH_STATUS_RED);
    seen_.shards = {{.index = copy::kReceipts, .primary = true, .state = state, .node = {}, .relocating_to = {}}};
    seen_.observed_at = story_.now;
    const OfferSet none{std::vector<Offer>{}};
    const Input input{.cluster = story_.cluster("next"),
                      .fleet = &story_.state,
                      .observation = &seen_,
                      .offers = none,
                      .settings = settings_,
                      .now = story_.now};
    Draft draft(input);
    reconcile_stale_receipts(View(input), draft);
    const Plan plan = draft.take();
    if (plan.actions.empty()) return false;
    const event::Event& intent = plan.actions.front().events.front();
    EXPECT_EQ(intent.elasticsearch_request_intended().path(), "/.esaas-copy");
    return gate::check(story_.state, "next", intent).has_value();
  };
  force_switch();
  EXPECT_FALSE(deletes(ShardState::kUnassigned));

  const state::Cluster former = story_.cluster();
  delete_and_keep();
  EXPECT_FALSE(deletes(ShardState::kUnassigned)) << "an undelete resumes the rescue";

  story_.state.clusters.at("search") = former;
  story_.state.clusters.at("search").mutable_following()->set_stage(model::COPY_STAGE_FOLLOWING);
  EXPECT_FALSE(deletes(ShardState::kInitializing));
  EXPECT_TRUE(deletes(ShardState::kUnassigned));

  story_.state.clusters.at("next").mutable_following()->set_source("search");
  EXPECT_FALSE(deletes(ShardState::kUnassigned)) << "it follows again";
}

TEST_F(FollowingTest, AnotherTenantsClusterIsNoSource) {
  story_.accept(command::CreateTenant{"bank"});
  create("vault", "bank");
  EXPECT_EQ(story_.refusal(on("next", R"({"copy":{"source":"vault"}})")).detail,
            "source: tenant shop has no cluster vault");
}

TEST_F(FollowingTest, OnlyAUrlThatIsAllowedToTheTenantIsASource) {
  story_.remotes = {{.url = "https://old.example/search", .tenants = {"shop"}},
                    {.url = "http://vault:9200", .tenants = {"bank"}}};
  const auto copy = [](const std::string& url, const std::string& more = "") {
    return on("next", R"({"copy":{"source":")" + url + '"' + more + "}}");
  };
  for (const char* url :
       {"http://vault:9200", "http://old.example/search", "https://old.example", "https://old.example.org/search",
        "https://old.example:9200/search", "https://old.example/search/more"}) {
    const Error refusal = story_.refusal(copy(url));
    EXPECT_EQ(refusal.rule, "allowed_remote") << url;
    EXPECT_TRUE(refusal.detail.ends_with("Allowed now: https://old.example/search")) << refusal.detail;
  }
  for (const char* url :
       {"https://me:planted@old.example/search", "https://old.example/search?planted", "ftp://planted",
        "https://old.example/search/../planted", "https://old.example/search#planted"}) {
    EXPECT_EQ(story_.refusal(copy(url)).rule, "url") << url;
    EXPECT_FALSE(story_.refusal(copy(url)).detail.contains("planted"));
  }
  EXPECT_EQ(story_.refusal(copy("https://old.example/search", R"(,"failover":true)")).field, "failover");
  story_.accept(copy("HTTPS://Old.Example:443/search/"));
}

TEST_F(FollowingTest, TheCopyOfAUrlEndsOnlyWhenItsSourceRefusesWrites) {
  story_.remotes = {{.url = "http://old:9200", .tenants = {"*"}}};
  story_.accept(on("next", R"({"copy":{"source":"http://old:9200","accept_differences":true}})"));
  EXPECT_EQ(answer({}), model::COPY_STAGE_COMPARING);
  EXPECT_EQ(answer(CopyResult{.writable = {"books"}}), model::COPY_STAGE_LAST_PASS);
  EXPECT_EQ(answer(CopyResult{.writable = {"books"}}), model::COPY_STAGE_LAST_PASS);
  EXPECT_EQ(answer(fail(ErrorCode::kUnavailable, "It is away.")), model::COPY_STAGE_LAST_PASS);
  EXPECT_TRUE(story_.cluster("next").following().blocked().empty());
  EXPECT_FALSE(state::leads_to_source(story_.cluster("next")));
  EXPECT_EQ(story_.refusal(on("next", R"({"release":{"confirm":"next"}})")).rule, "fits_following");
  story_.now += std::chrono::seconds{10};
  answer({});
  EXPECT_FALSE(story_.cluster("next").has_following());
}

TEST_F(FollowingTest, ALimitChangesDuringTheFirstCopyAndPassesToTheFormerSource) {
  EXPECT_EQ(story_.refusal(on("next", R"({"limit_copy":{"rate_max_mib":5}})")).rule, "fits_following");
  story_.accept(on("next", R"({"copy":{"source":"search","rate_max_mib":1}})"));
  settle();
  EXPECT_EQ(story_.cluster("next").following().rate_max_mib(), 1U);
  story_.accept(on("next", R"({"limit_copy":{"rate_max_mib":5}})"));
  EXPECT_EQ(answer({}), model::COPY_STAGE_COMPARING);
  EXPECT_EQ(answer({}), model::COPY_STAGE_LAST_PASS);
  answer({});
  EXPECT_EQ(story_.cluster().following().rate_max_mib(), 5U);
  EXPECT_EQ(story_.refusal(on("search", R"({"limit_copy":{"rate_max_mib":0}})")).rule, "fits_following")
      << "it would give the rescue another seq";
}

TEST_F(FollowingTest, OnlySearchesAreCompared) {
  for (const std::string path : {"/books/_delete_by_query", "/books/_close?x=/_search", "/a b/_search", "_search"}) {
    EXPECT_EQ(story_.refusal(on("next", R"({"copy":{"source":"search","queries":[{"path":")" + path + R"("}]}})")).rule,
              "search_path");
  }
}

}  // namespace
}  // namespace esaas::reconcile
