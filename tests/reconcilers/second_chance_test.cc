// Whole stories of kept volumes: of a deleted cluster, and of an agent that came back.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "core/commands/decide.h"
#include "core/gate/gate.h"
#include "core/model/ids.h"
#include "core/state/kept.h"
#include "reconcilers/fleet/preview/preview.h"
#include "reconcilers/nodes/volumes/kept.h"
#include "reconcilers/nodes/volumes/orphans.h"
#include "tests/reconcilers/scene.h"
#include "tests/reconcilers/timers.h"
#include "tests/reconcilers/world.h"

namespace esaas::test {
namespace {

using ::testing::IsEmpty;

/// The world, and what the controller's loop does with reservations that are no node's place.
class SecondChanceStory : public testing::Test {
 protected:
  using Volumes = std::map<std::string, std::string>;  // by node

  void TearDown() override {
    EXPECT_THAT(world_.violations, IsEmpty());
    state::FleetState replayed;
    for (const event::Event& event : world_.log) {
      const Result<void> passed = gate::check(replayed, event.cluster(), event);
      EXPECT_TRUE(passed.has_value()) << passed.error().detail << ": " << event.ShortDebugString();
      state::evolve(replayed, event);
    }
  }

  void begin(std::uint32_t nodes = 3) {
    world_.create({World::group("data", nodes)});
    ASSERT_TRUE(world_.settle()) << world_.show();
    if (nodes > 1) world_.index("logs", 4, 1);
  }

  /// `settle` would not end: a cluster that keeps something always has a next check.
  void run(Duration after = {}) {
    world_.now += after;
    for (int i = 0; i < 40; ++i) {
      world_.round();
      for (WorldAgent& agent : world_.agents) sweep(agent);
    }
  }

  void delete_keeping(std::uint32_t keep_s) {
    model::Request request;
    request.mutable_delete_()->set_confirm(World::kName);
    request.mutable_delete_()->set_keep_s(keep_s);
    world_.submit(std::move(request));
  }

  void append(event::Event event) {
    event.set_seq(world_.state.seq() + 1);
    event.set_time_at_us(to_us(world_.now));
    event.set_cluster(World::kName);
    state::evolve(world_.state, event);
    world_.log.push_back(std::move(event));
  }

  void undelete() {
    model::Request request;
    request.mutable_undelete();
    world_.submit(std::move(request));
  }

  void restore(const std::string& volume) {
    model::Request request;
    request.mutable_restore_kept()->set_name(volume);
    world_.submit(std::move(request));
  }

  /// The node starts anew elsewhere, and then its former agent is back. Answers the volume there.
  std::string lose_and_find(const std::string& node) {
    const std::string volume = world_.node(node).place().volume_id();
    world_.declare_gone(node);
    if (world_.cluster().nodes_size() == 1) world_.declare_lost(node);
    run();
    EXPECT_NE(world_.node(node).place().volume_id(), volume) << world_.show();
    world_.see_agents_again();
    run();
    return volume;
  }

  [[nodiscard]] Volumes volumes() const {
    Volumes found;
    for (const state::Node& node : world_.cluster().nodes()) found[node.name()] = node.place().volume_id();
    return found;
  }

  [[nodiscard]] bool is_on_disk(const std::string& volume) const {
    return std::ranges::any_of(world_.agents, [&](const WorldAgent& agent) { return agent.places.contains(volume); });
  }

  [[nodiscard]] bool is_kept(const std::string& volume) const {
    return world_.exists() && state::find_kept(world_.cluster(), volume) != nullptr;
  }

  [[nodiscard]] reconcile::Quantities in_use() const {
    const reconcile::Quantities whole = WorldAgent{}.free;
    reconcile::Quantities sum;
    for (const WorldAgent& agent : world_.agents) {
      reconcile::add(sum, {whole.cpus_milli - agent.free.cpus_milli, whole.mem_mib - agent.free.mem_mib,
                           whole.disk_mib - agent.free.disk_mib});
    }
    return sum;
  }

  World world_;

 private:
  [[nodiscard]] bool is_a_place(const std::string& volume) const {
    return world_.exists() && std::ranges::any_of(world_.cluster().nodes(), [&](const state::Node& node) {
             return node.place().volume_id() == volume;
           });
  }

  void sweep(WorldAgent& agent) {
    if (!agent.is_up) return;
    for (const auto& [volume, entry] : decltype(agent.places)(agent.places)) {
      if (is_a_place(volume)) continue;
      agent.places.at(volume).first.clear();  // or the world would hide it while its former node runs
      meet_fate(agent, entry.second);
    }
  }

  void meet_fate(WorldAgent& agent, const model::Place& place) {
    const std::string& volume = place.volume_id();
    const reconcile::Quantities has = reconcile::to_quantities(place.resources());
    const reconcile::ReservedPart part{.cluster = World::kName,
                                       .node = {},
                                       .place = volume,
                                       .quantities = has,
                                       .ports = {},
                                       .has_volume = true,
                                       .volume_mib = has.disk_mib};
    const Duration keep_for = world_.settings.keep_for;
    const auto fate = reconcile::fate_of(world_.state, part, reconcile::OrphanPolicy::kAdopt, keep_for);
    if (fate.kind == reconcile::OrphanFate::kKeep) {
      append(reconcile::volume_kept(place, world_.now + keep_for, "It has no owner."));
    } else if (fate.kind == reconcile::OrphanFate::kRelease) {
      event::Event intent;
      intent.mutable_orphan_release_intended()->set_volume_id(volume);
      intent.mutable_orphan_release_intended()->set_destroy_operation("destroy");
      *intent.mutable_warrant() = fate.warrant;
      EXPECT_TRUE(gate::check(world_.state, World::kName, intent).has_value()) << volume;
      reconcile::add(agent.free, has);
      agent.places.erase(volume);
      if (is_kept(volume)) append(reconcile::kept_ended(volume, "It is destroyed."));
    }
  }
};

TEST_F(SecondChanceStory, APlainDeleteLeavesNothing) {
  begin();
  world_.remove();
  run();
  EXPECT_FALSE(world_.exists()) << world_.show();
  EXPECT_EQ(in_use().disk_mib, 0);
  EXPECT_THAT(world_.events_of(event::Event::kKeptBegan), IsEmpty());
}

TEST_F(SecondChanceStory, ADeferredDeleteKeepsTheVolumesAndFreesProcessorsAndMemory) {
  begin();
  const Volumes before = volumes();
  delete_keeping(3600);
  run();
  ASSERT_TRUE(world_.exists());
  EXPECT_THAT(world_.outcomes, testing::ElementsAre("succeeded", "succeeded")) << world_.show();
  EXPECT_THAT(world_.joined(), IsEmpty());
  for (const auto& [node, volume] : before) EXPECT_TRUE(is_kept(volume) && is_on_disk(volume)) << node;
  EXPECT_EQ(in_use().cpus_milli, 0);
  EXPECT_EQ(in_use().mem_mib, 0);
  EXPECT_EQ(in_use().disk_mib, 3 * 2048);
}

TEST_F(SecondChanceStory, AnUndeleteBringsEveryNodeBackOnItsVolumeForGood) {
  begin();
  const Volumes before = volumes();
  delete_keeping(3600);
  run();
  undelete();
  run();
  EXPECT_THAT(world_.outcomes, testing::ElementsAre("succeeded", "succeeded", "succeeded")) << world_.show();
  run(std::chrono::hours{2});
  ASSERT_TRUE(world_.exists());
  EXPECT_EQ(volumes(), before);
  EXPECT_EQ(world_.joined().size(), 3U) << world_.show();
  EXPECT_FALSE(world_.cluster().has_kept());
  EXPECT_EQ(in_use().cpus_milli, 3000);
}

TEST_F(SecondChanceStory, AnUndeletedNodeWaitsForItsVolumeAndDoesNotStartEmptyElsewhere) {
  begin();
  const Volumes before = volumes();
  WorldAgent& agent = *std::ranges::find(world_.agents, world_.node("data-1").place().agent_id(), &WorldAgent::id);
  delete_keeping(3600);
  run();
  const std::int64_t free_mib = std::exchange(agent.free.mem_mib, 0);
  undelete();
  run();
  run(std::chrono::hours{2});
  EXPECT_TRUE(world_.has_hold(rule::kWaitsForKeptVolume)) << world_.show();
  EXPECT_FALSE(world_.node("data-1").has_place());
  agent.free.mem_mib = free_mib;
  run();
  EXPECT_EQ(volumes(), before) << world_.show();
  EXPECT_EQ(world_.joined().size(), 3U);
}

TEST_F(SecondChanceStory, AnUndeletedCoordinatingNodeWaitsUntilAMasterHasAnAddress) {
  world_.create({World::group("data", 1), World::group("front", 1, {model::NODE_ROLE_COORDINATING})});
  ASSERT_TRUE(world_.settle()) << world_.show();
  WorldAgent& agent = *std::ranges::find(world_.agents, world_.node("data-0").place().agent_id(), &WorldAgent::id);
  delete_keeping(3600);
  run();
  const std::int64_t free_mib = std::exchange(agent.free.mem_mib, 0);
  undelete();
  run();
  EXPECT_EQ(world_.node("front-0").attempt(), 1U) << world_.show();
  agent.free.mem_mib = free_mib;
  run();
  EXPECT_EQ(world_.joined().size(), 2U) << world_.show();
}

TEST(KeptVolume, OfANodeThatStoresNothingIsWaitedForOnlyAMinute) {
  Scene scene = Scene::at_rest(1);
  *scene.cluster.mutable_spec()->add_node_groups() = World::group("front", 1, {model::NODE_ROLE_COORDINATING});
  state::Node& node = *scene.cluster.add_nodes();
  node.set_name("front-0");
  node.set_group("front");
  node.set_kept_volume(model::volume_id(World::kName, "front-0", 5));
  model::Kept& kept = *scene.cluster.mutable_kept()->add_items();
  kept.set_name(node.kept_volume());
  kept.mutable_volume()->set_agent_id("away");
  test::start_timer(scene.cluster, event::Timer::KEPT_VOLUME, "front-0", scene.now - std::chrono::seconds{59});
  EXPECT_FALSE(scene.plans(action::kLeaveKeptVolume));
  scene.now += std::chrono::seconds{1};
  EXPECT_TRUE(scene.plans(action::kLeaveKeptVolume));
}

TEST_F(SecondChanceStory, ADeletedClusterIsDestroyedWhenItsTimeIsOver) {
  begin();
  delete_keeping(3600);
  run();
  run(std::chrono::minutes{58});
  ASSERT_TRUE(world_.exists());
  EXPECT_EQ(in_use().disk_mib, 3 * 2048);
  run(std::chrono::minutes{2});
  EXPECT_FALSE(world_.exists()) << world_.show();
  EXPECT_EQ(in_use().disk_mib, 0);
}

TEST_F(SecondChanceStory, ARestoredLogKeepsADeletedClusterAnewAndOnlyOnce) {
  begin();
  delete_keeping(3600);
  run();
  world_.now += std::chrono::hours{2};
  event::Event restore;
  restore.set_seq(world_.state.seq());
  restore.set_time_at_us(to_us(world_.now));
  const auto prolonged = [&] {
    return reconcile::prolonged_after(restore, world_.cluster(), world_.now, world_.settings.keep_for);
  };
  for (event::Event& event : prolonged()) append(std::move(event));
  run(std::chrono::hours{71});
  EXPECT_EQ(in_use().disk_mib, 3 * 2048);
  EXPECT_TRUE(prolonged().empty());
  run(std::chrono::hours{1});
  EXPECT_FALSE(world_.exists()) << world_.show();
}

TEST_F(SecondChanceStory, ADeletedClusterCanBeDestroyedEarly) {
  begin();
  delete_keeping(3600);
  run();
  delete_keeping(0);
  run();
  EXPECT_FALSE(world_.exists()) << world_.show();
  EXPECT_EQ(in_use().disk_mib, 0);
}

TEST_F(SecondChanceStory, ALostVolumeThatIsBackHoldsOnlyDiskForThreeDays) {
  begin();
  const std::string volume = lose_and_find("data-1");
  EXPECT_EQ(world_.joined().size(), 3U);
  EXPECT_EQ(in_use().cpus_milli, 3000);
  run(std::chrono::hours{71});
  EXPECT_TRUE(is_kept(volume) && is_on_disk(volume)) << world_.show();
  run(std::chrono::hours{1});
  EXPECT_FALSE(is_kept(volume) || is_on_disk(volume)) << world_.show();
}

TEST_F(SecondChanceStory, AKeptVolumeOutlastsItsTimeWhileTheClusterMayNeedIt) {
  begin();
  const std::string volume = lose_and_find("data-1");
  world_.elasticsearch_is_silent = true;
  run(std::chrono::days{4});
  EXPECT_TRUE(is_on_disk(volume)) << "the cluster is silent";
  world_.elasticsearch_is_silent = false;
  world_.closed_indices = {"old"};
  run();
  EXPECT_TRUE(is_on_disk(volume)) << "a closed index hides its shards";
  world_.closed_indices.clear();
  run();
  EXPECT_FALSE(is_on_disk(volume)) << world_.show();
}

/// data-3 is to start on a kept volume, and was added while its group had a size that fits nowhere.
Scene oversized_restore() {
  Scene scene = Scene::at_rest(3);
  scene.cluster.mutable_spec()->mutable_node_groups(0)->set_count(4);
  state::Node& node = *scene.cluster.add_nodes();
  node.set_name("data-3");
  node.set_group("data");
  *node.mutable_resources() = scene.cluster.nodes(0).resources();
  node.set_kept_volume(model::volume_id(World::kName, "data-9", 5));
  model::Kept& kept = *scene.cluster.mutable_kept()->add_items();
  kept.set_name(node.kept_volume());
  *kept.mutable_volume()->mutable_resources() = node.resources();
  node.mutable_resources()->set_mem_mib(1 << 30);
  return scene;
}

TEST(KeptVolume, ItsNodeTakesTheSmallerSizeOfItsGroup) {
  Scene scene = oversized_restore();
  reconcile::ReservedPart& part = scene.offers.back().reserved.emplace_back();
  part.cluster = World::kName;
  part.place = scene.node("data-3").kept_volume();
  part.has_volume = true;
  part.volume_mib = part.quantities.disk_mib = scene.node("data-3").resources().disk_mib();
  const auto actions = scene.plan().actions;
  const auto resize = std::ranges::find(actions, action::kResizeNode, &reconcile::Action::name);
  ASSERT_NE(resize, actions.end());
  EXPECT_EQ(resize->events.at(0).node_resized().resources().mem_mib(), scene.node("data-0").resources().mem_mib());
}

TEST(KeptVolume, ItsPendingPodIsWithdrawnForASmallerSize) {
  Scene scene = oversized_restore();
  state::Node& node = scene.node("data-3");
  *node.mutable_place() = model::unscheduled_place("kube", node.resources());
  node.mutable_place()->set_volume_id(node.kept_volume());
  node.set_place_status(state::PLACE_STATUS_INTENDED);
  EXPECT_TRUE(scene.plans(action::kWithdrawPlace));
  *node.mutable_resources() = scene.node("data-0").resources();
  EXPECT_FALSE(scene.plans(action::kWithdrawPlace));
}

TEST_F(SecondChanceStory, ARestoredVolumeJoinsAsOneMoreNode) {
  begin();
  const std::string volume = lose_and_find("data-1");
  Volumes expected = volumes();
  expected["data-3"] = volume;
  restore(volume);
  run();
  EXPECT_THAT(world_.outcomes, testing::ElementsAre("succeeded", "succeeded")) << world_.show();
  run(std::chrono::days{4});
  EXPECT_EQ(volumes(), expected);
  EXPECT_EQ(world_.joined().size(), 4U);
  EXPECT_FALSE(is_kept(volume));
}

TEST_F(SecondChanceStory, TheOnlyMasterSwapsItsVolumeForTheRestoredOneAndTheOtherIsKept) {
  begin(1);
  const std::string first = lose_and_find("data-0");
  const std::string second = world_.node("data-0").place().volume_id();
  model::Request request;
  request.mutable_restore_kept()->set_name(first);
  EXPECT_EQ(reconcile::preview(request, {.cluster = &world_.cluster()}).nodes.restarted, 1U);
  restore(first);
  run();
  EXPECT_EQ(volumes(), (Volumes{{"data-0", first}})) << world_.show();
  EXPECT_EQ(world_.joined().size(), 1U);
  EXPECT_FALSE(is_kept(first));
  EXPECT_TRUE(is_kept(second) && is_on_disk(second));
}

TEST_F(SecondChanceStory, TheWayBackFromASwapDoesNotWaitForIt) {
  begin(1);
  const std::string first = lose_and_find("data-0");
  const std::string second = world_.node("data-0").place().volume_id();
  restore(first);
  world_.elasticsearch_is_silent = true;
  run();
  ASSERT_EQ(volumes(), (Volumes{{"data-0", first}})) << world_.show();
  run(world_.settings.unanswered_max);
  restore(second);
  const command::Context context{.now = world_.now, .caller = {}, .next_seq = world_.state.seq() + 1};
  for (event::Event& event : command::start_next_operation(world_.state, world_.cluster(), context))
    append(std::move(event));
  run();
  EXPECT_EQ(volumes(), (Volumes{{"data-0", second}})) << world_.show();
  EXPECT_TRUE(is_kept(first));
}

/// A scale-in has stopped its node, and the only copy of a shard is lost before that node's place is given back.
/// The parameter is the number of masters that stay.
class RedBehindALeaver : public SecondChanceStory, public testing::WithParamInterface<std::uint32_t> {
 protected:
  void SetUp() override {
    begin(GetParam() + 1);
    left_ = world_.node(leaver_).place().volume_id();
    world_.scale("data", GetParam());
    for (int i = 0; i < 40 && !state::is_stopped(world_.node(leaver_)); ++i) world_.round();
    ASSERT_TRUE(state::is_stopped(world_.node(leaver_))) << world_.show();
    world_.indices["orders"] = {.replicas = 0, .shards = {{}}};
  }

  [[nodiscard]] std::ptrdiff_t launches_of_leaver() const {
    return std::ranges::count(world_.log, leaver_, [](const auto& one) { return one.task_launch_intended().node(); });
  }

  const std::string leaver_ = "data-" + std::to_string(GetParam());
  std::string left_;
};

TEST_P(RedBehindALeaver, ItStartsAgainAndLeavesWhenTheClusterHasEveryShard) {
  run();
  run(std::chrono::days{4});
  EXPECT_TRUE(state::is_joined(world_.node(leaver_))) << world_.show();
  EXPECT_EQ(launches_of_leaver(), 2);
  world_.indices.erase("orders");
  run();
  EXPECT_FALSE(world_.has_node(leaver_) || is_on_disk(left_)) << world_.show();
}

TEST_P(RedBehindALeaver, AfterAnOverrideItsVolumeIsKeptWhileTheClusterIsRed) {
  run();
  world_.override_rule(rule::kClusterIsNotRed);
  run();
  run(std::chrono::days{4});
  EXPECT_FALSE(world_.has_node(leaver_)) << world_.show();
  EXPECT_EQ(world_.minimum_master_nodes, 2U);
  EXPECT_TRUE(is_kept(left_) && is_on_disk(left_));
  world_.indices.erase("orders");
  run();
  EXPECT_FALSE(is_kept(left_) || is_on_disk(left_));
}

TEST_P(RedBehindALeaver, ALostVolumeIsRestored) {
  const std::string lost = world_.node("data-0").place().volume_id();
  world_.declare_gone("data-0");
  world_.declare_lost("data-0");
  run();
  world_.see_agents_again();
  run();
  if (!world_.cluster().active_operation().empty()) world_.give_up_operation();  // as the controller does for a restore
  restore(lost);
  run();
  EXPECT_THAT(volumes(), testing::Contains(testing::Pair(testing::_, lost))) << world_.show();
  EXPECT_EQ(world_.joined().size(), GetParam() + 2) << "with the leaver, as the cluster stays red";
}

TEST_P(RedBehindALeaver, AfterAnUndeleteItStartsLast) {
  delete_keeping(3600);
  run();
  run(std::chrono::minutes{10});
  ASSERT_TRUE(world_.has_node(leaver_));
  undelete();
  run();
  EXPECT_EQ(world_.joined().size(), GetParam() + 1) << world_.show();
  for (const event::Event& event : world_.log) {
    if (event.has_node_joined() && event.node_joined().node() != leaver_) {
      EXPECT_LT(event.seq(), world_.node(leaver_).task().launch_seq());
    }
  }
}

TEST_P(RedBehindALeaver, ItDoesNotStartWhileNewerCopiesAreAway) {
  world_.now += std::chrono::seconds{1};
  world_.lose_agent_of("data-0");
  run();
  run(std::chrono::minutes{2});
  EXPECT_TRUE(world_.has_hold(rule::kWaitsForNewestCopy)) << world_.show();
  EXPECT_EQ(launches_of_leaver(), 1);
}

TEST_P(RedBehindALeaver, ItStartsWhenAnElectionLacksItsVote) {
  world_.strangers.insert("data-1");
  world_.end_task("data-1", model::TASK_STATE_FAILED);
  run();
  run(std::chrono::minutes{2});
  EXPECT_EQ(launches_of_leaver(), 2) << world_.show();
}

INSTANTIATE_TEST_SUITE_P(Masters, RedBehindALeaver, testing::Values(2, 3));

TEST_F(SecondChanceStory, WhatAClusterKeepsGoesWithIt) {
  begin();
  ASSERT_TRUE(is_kept(lose_and_find("data-1")));
  world_.remove();
  run();
  EXPECT_FALSE(world_.exists()) << world_.show();
  EXPECT_EQ(in_use().disk_mib, 0);
}

}  // namespace
}  // namespace esaas::test
