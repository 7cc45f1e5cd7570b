#include "reconcilers/clusters/policies/policy_zones.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/reconcilers/side_scene.h"

namespace esaas::test {
namespace {

using testing::ElementsAre;
using testing::EndsWith;
using testing::IsEmpty;

constexpr char kAwarenessKey[] = "cluster.routing.allocation.awareness.attributes";

/// The first of three nodes leaves, and has one of the two copies of a shard.
class ZonedScene : public SideScene {
 public:
  explicit ZonedScene(const std::vector<std::string>& zones, const std::string& version = "2.3.3")
      : SideScene(3, version) {
    for (int i = 0; i < 3; ++i) scene.cluster.mutable_nodes(i)->mutable_place()->set_zone(zones[std::size_t(i)]);
    scene.node("data-0").set_removing(true);
    index("logs", 1);
    scene.observation.shards = {{"logs", 0, true, reconcile::ShardState::kStarted, "data-0", ""},
                                {"logs", 0, false, reconcile::ShardState::kStarted, "data-1", ""}};
  }

  /// The bodies of its requests so far, after a look at a cluster with this transient value.
  std::vector<std::string> asked(const char* value = nullptr) {
    scene.observation.transient_settings.emplace();
    if (value != nullptr) {
      model::Setting& setting = scene.observation.transient_settings->emplace_back();
      setting.set_key(kAwarenessKey);
      setting.set_value(value);
    }
    look();
    reconcile();
    std::vector<std::string> bodies = lines();
    std::erase_if(bodies, [](const std::string& line) { return !line.contains(kAwarenessKey); });
    return bodies;
  }

  void finish_drain() {
    scene.observation.shards[0].node = "data-2";
    scene.node("data-0").set_removing(false);
  }
};

TEST(ZoneAwareness, StaysOnWhileTheOtherZonesHaveRoom) {
  EXPECT_THAT(ZonedScene({"a", "b", "c"}).asked(), IsEmpty());
  EXPECT_THAT(ZonedScene({"a", "b", "a"}).asked(), IsEmpty());
  EXPECT_THAT(ZonedScene({"a", "a", "a"}).asked(), IsEmpty());
  EXPECT_THAT(ZonedScene({"", "", ""}).asked(), IsEmpty());
}

TEST(ZoneAwareness, IsOffWhileTheLastNodeOfAZoneIsDrained) {
  for (const auto& [version, back] : {std::pair{"2.3.3", R"("zone"}})"}, std::pair{"7.17.28", "null}}"}}) {
    ZonedScene side({"a", "b", "b"}, version);
    EXPECT_THAT(side.asked(), ElementsAre(EndsWith(R"(attributes":""}})")));
    side.answer(true);
    side.scene.observation.shards[0].node = "data-2";
    EXPECT_EQ(side.asked("").size(), 1U) << "the node is a member still";
    side.finish_drain();
    EXPECT_THAT(side.asked("").back(), EndsWith(back));
    side.answer(true);
    EXPECT_EQ(side.asked("zone").size(), 2U);
    EXPECT_TRUE(side.scene.cluster.policy_runs(0).finished());
  }
}

TEST(ZoneAwareness, StaysOffWhileANodeHasNoZone) {
  ZonedScene side({"a", "b", ""});
  EXPECT_EQ(side.asked().size(), 1U);
  side.answer(true);
  side.finish_drain();
  EXPECT_EQ(side.asked("").size(), 1U);
}

TEST(ZoneAwareness, LeavesTheOwnersValueAlone) {
  for (const char* value : {"rack", ""}) {
    ZonedScene side({"a", "b", "b"});
    EXPECT_THAT(side.asked(value), IsEmpty());
    side.finish_drain();
    EXPECT_THAT(side.asked(value), IsEmpty());
  }
}

}  // namespace
}  // namespace esaas::test
