// What the cluster's owner set of allocation stays in force beside ours, and is there again afterwards.

#include "reconcilers/plan/requests/owners_settings.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/json/parse.hpp>

#include "core/state/evolve_elasticsearch.h"
#include "reconcilers/engines/rest/requests.h"
#include "reconcilers/plan/requests/requests.h"
#include "tests/reconcilers/scene.h"

namespace esaas::test {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using testing::Pair;

constexpr const char* kNames = "cluster.routing.allocation.exclude._name";
constexpr const char* kAddresses = "cluster.routing.allocation.exclude._ip";
constexpr const char* kOutside = "cluster.routing.allocation.exclude.name";
constexpr const char* kEnable = "cluster.routing.allocation.enable";

/// A cluster whose Elasticsearch keeps the settings that it is given, as each version does.
class Owner {
 public:
  using Values = std::map<std::string, std::string>;

  explicit Owner(const std::string& version = "7.17.28") : scene(Scene::at_rest(4)) {
    scene.cluster.mutable_spec()->set_version(version);
    look();
  }

  void look() {
    scene.now += std::chrono::seconds{1};
    scene.observation.observed_at = scene.now;
    scene.observation.transient_settings = listed(transient);
    scene.observation.persistent_settings = listed(persistent);
    scene.observation.allocation_enable = transient.contains(kEnable) ? transient[kEnable] : "";
    const Values& rules = transient.contains(kNames) ? transient : persistent;
    std::set<std::string> names;
    if (const auto found = rules.find(kNames); found != rules.end()) {
      std::istringstream text(found->second);
      for (std::string name; std::getline(text, name, ',');) {
        if (!name.empty()) names.insert(name);
      }
    }
    scene.observation.excluded_nodes.emplace(names.begin(), names.end());
  }

  /// Looks and plans until nothing is asked for. Answers are lost while `is_deaf`.
  void settle() {
    for (int round = 0; round < 10; ++round) {
      look();
      const auto plan = scene.plan();
      bool asked = false;
      for (const auto& action : plan.actions) {
        for (const event::Event& event : action.events) asked = put(event, true) || asked;
      }
      for (const event::Event& event : plan.repeats) asked = put(event, false) || asked;
      if (!asked) return;
    }
    ADD_FAILURE() << "it asks without an end";
  }

  void leave(const char* node, bool leaves = true) { scene.node(node).set_removing(leaves); }

  Scene scene;
  Values transient;
  Values persistent;
  bool is_deaf = false;
  int intents = 0;
  std::vector<std::string> bodies;

 private:
  static std::vector<model::Setting> listed(const Values& values) {
    std::vector<model::Setting> settings;
    for (const auto& [key, value] : values) {
      settings.emplace_back().set_key(key);
      settings.back().set_value(value);
    }
    return settings;
  }

  bool put(const event::Event& intent, bool is_new) {
    if (!intent.has_exclusions_intended() && !intent.has_allocation_intended()) return false;
    if (is_new) {
      ++intents;
      if (intent.has_exclusions_intended()) state::apply(scene.cluster, intent.exclusions_intended(), intent);
      if (intent.has_allocation_intended()) state::apply(scene.cluster, intent.allocation_intended(), intent);
    }
    bodies.push_back(es::setting_request(intent, scene.cluster.spec().version()).body);
    const auto body = boost::json::parse(bodies.back());
    for (const auto& [scope, changes] : body.as_object()) {
      Values& values = scope == "transient" ? transient : persistent;
      for (const auto& [key, value] : changes.as_object()) {
        if (value.is_null()) {
          EXPECT_FALSE(scene.cluster.spec().version().starts_with("2.")) << "2.x takes no null";
          values.erase(key);
        } else {
          values[key] = value.as_string().c_str();
        }
      }
    }
    if (is_deaf) return false;
    event::Event applied;
    if (intent.has_exclusions_intended()) {
      *applied.mutable_exclusions_applied()->mutable_nodes() = intent.exclusions_intended().nodes();
      state::apply(scene.cluster, applied.exclusions_applied(), applied);
    } else {
      applied.mutable_allocation_applied()->set_enable(intent.allocation_intended().enable());
      state::apply(scene.cluster, applied.allocation_applied(), applied);
    }
    return true;
  }
};

TEST(OwnersSettings, OursAloneIsTakenAwayAndLeavesNothing) {
  Owner owner;
  owner.leave("data-3");
  owner.settle();
  EXPECT_THAT(owner.transient, ElementsAre(Pair(kNames, "data-3,,")));
  owner.leave("data-3", false);
  owner.settle();
  EXPECT_THAT(owner.transient, IsEmpty());
  EXPECT_FALSE(owner.scene.cluster.has_owners_exclusions());
}

TEST(OwnersSettings, ATransientExclusionStaysBesideOursAndIsPutBack) {
  for (const char* version : {"2.3.3", "5.6.16", "7.17.28"}) {
    Owner owner(version);
    owner.transient[kNames] = "data-0";
    owner.settle();
    EXPECT_EQ(owner.intents, 0) << "it is all the owner's";
    owner.leave("data-3");
    owner.settle();
    EXPECT_THAT(*owner.scene.observation.excluded_nodes, ElementsAre("data-0", "data-3"));
    owner.leave("data-3", false);
    owner.settle();
    EXPECT_THAT(owner.transient, ElementsAre(Pair(kNames, "data-0"))) << version;
    EXPECT_EQ(owner.intents, 2);
  }
}

TEST(OwnersSettings, APersistentExclusionCountsMeanwhileAndIsNotHiddenAfterwards) {
  Owner owner;
  owner.persistent[kNames] = "data-0";
  owner.leave("data-3");
  owner.settle();
  EXPECT_THAT(*owner.scene.observation.excluded_nodes, ElementsAre("data-0", "data-3"));
  owner.persistent[kNames] = "data-1";
  owner.settle();
  EXPECT_THAT(*owner.scene.observation.excluded_nodes, ElementsAre("data-1", "data-3"));
  owner.leave("data-3", false);
  owner.settle();
  EXPECT_THAT(owner.transient, IsEmpty());
  Owner old("2.3.3");
  old.persistent[kNames] = "data-0";
  old.leave("data-3");
  old.settle();
  old.leave("data-3", false);
  old.settle();
  EXPECT_THAT(old.transient, ElementsAre(Pair(kNames, "data-0"))) << "2.x cannot take it away";
}

TEST(OwnersSettings, WhatStaysInPlaceOfOursFollowsThePersistentSettings) {
  Owner owner("2.3.3");
  owner.leave("data-3");
  owner.scene.node("data-1").mutable_restart()->set_since_at_us(to_us(owner.scene.now));
  owner.settle();
  owner.leave("data-3", false);
  owner.scene.node("data-1").clear_restart();
  owner.settle();
  EXPECT_THAT(owner.transient, ElementsAre(Pair(kEnable, "all"), Pair(kNames, "")));
  owner.persistent = {{kNames, "data-0"}, {kEnable, "none"}};
  owner.settle();
  EXPECT_THAT(owner.transient, ElementsAre(Pair(kEnable, "none"), Pair(kNames, "data-0")));
  owner.persistent = {{kNames, ""}, {kEnable, "all"}};
  owner.settle();
  EXPECT_THAT(owner.transient, ElementsAre(Pair(kEnable, "all"), Pair(kNames, "")));
  // A wish of the owner in that place stays.
  owner.transient = {{kNames, "data-2"}, {kEnable, "new_primaries"}};
  owner.persistent = {{kNames, "data-1"}, {kEnable, "none"}};
  owner.settle();
  EXPECT_THAT(owner.transient, ElementsAre(Pair(kEnable, "new_primaries"), Pair(kNames, "data-2")));
}

TEST(OwnersSettings, TheNewestWishWins) {
  Owner owner;
  owner.transient[kNames] = "data-0";
  owner.leave("data-3");
  owner.settle();
  owner.transient[kNames] = "data-1,data-3";  // as somebody would who read ours there
  owner.settle();
  EXPECT_THAT(*owner.scene.observation.excluded_nodes, ElementsAre("data-1", "data-3"));
  owner.transient.erase(kNames);
  owner.settle();
  EXPECT_THAT(*owner.scene.observation.excluded_nodes, ElementsAre("data-3"));
  owner.transient[kNames] = "data-2";
  owner.settle();
  owner.leave("data-3", false);
  owner.settle();
  EXPECT_THAT(owner.transient, ElementsAre(Pair(kNames, "data-2")));
}

/// An answer from before it was gone would not show what the owner has set since then.
TEST(OwnersSettings, IsGivenBackAsTheClusterShowsItWithoutTheNodeThatLeft) {
  Owner owner;
  owner.leave("data-3");
  owner.settle();
  owner.scene.node("data-3").mutable_task()->set_state(model::TASK_STATE_KILLED);
  EXPECT_FALSE(owner.scene.plans(action::kSetExclusions));
  owner.transient[kNames] = "data-0";
  std::erase(owner.scene.observation.nodes, "data-3");
  owner.settle();
  EXPECT_THAT(owner.transient, ElementsAre(Pair(kNames, "data-0")));
}

TEST(OwnersSettings, ANodeThatTheOwnerExcludedToo) {
  Owner owner;
  owner.transient[kNames] = "data-3";
  owner.leave("data-3");
  owner.settle();
  owner.leave("data-3", false);
  owner.settle();
  EXPECT_THAT(owner.transient, ElementsAre(Pair(kNames, "data-3")));
}

TEST(OwnersSettings, AfterAFullRestartOnlyThePersistentOnesAreThere) {
  Owner owner;
  owner.transient[kNames] = "data-0";
  owner.leave("data-3");
  owner.settle();
  owner.transient.clear();
  owner.settle();
  EXPECT_THAT(*owner.scene.observation.excluded_nodes, ElementsAre("data-3"));
  owner.leave("data-3", false);
  owner.settle();
  EXPECT_THAT(owner.transient, IsEmpty());
}

TEST(OwnersSettings, OtherFiltersOfTheKindAreWrittenAnewWithEachChange) {
  Owner owner;
  owner.transient[kAddresses] = "127.0.0.1";
  owner.persistent["cluster.routing.allocation.exclude.rack"] = "a";
  owner.persistent["cluster.routing.allocation.include.rack"] = "b";
  owner.leave("data-3");
  owner.settle();
  owner.leave("data-2");
  owner.settle();
  ASSERT_EQ(owner.bodies.size(), 2U);
  std::map<std::string, std::set<std::string>> values;
  for (const std::string& body : owner.bodies) {
    const auto parsed = boost::json::parse(body);
    for (const auto& [key, value] : parsed.at("transient").as_object()) {
      values[key].insert(value.as_string().c_str());
    }
  }
  EXPECT_EQ(values.size(), 3U) << "of the same kind alone";
  for (const auto& [key, written] : values) {
    EXPECT_EQ(written.size(), 2U) << key << " is written the same way twice, and Elasticsearch would forget it";
    EXPECT_FALSE(written.contains("127.0.0.1"));
  }
  owner.leave("data-3", false);
  owner.leave("data-2", false);
  owner.settle();
  EXPECT_THAT(owner.transient, ElementsAre(Pair(kAddresses, "127.0.0.1")));
}

TEST(OwnersSettings, AFilterThatTheOwnerChangesMeanwhileTakesNothingFromOurs) {
  Owner owner;
  owner.leave("data-3");
  owner.settle();
  // Each time Elasticsearch heeds what the owner has changed alone, until ours is written differently.
  for (int change = 2; change < 6; ++change) {
    const std::string names = owner.transient[kNames];
    if (change < 5) {
      owner.transient[kAddresses] = "127.0.0.1";
    } else {
      owner.transient.erase(kAddresses);
    }
    owner.settle();
    EXPECT_EQ(owner.intents, change);
    EXPECT_NE(owner.transient[kNames], names);
    EXPECT_THAT(*owner.scene.observation.excluded_nodes, ElementsAre("data-3"));
  }
  owner.leave("data-3", false);
  owner.settle();
  EXPECT_THAT(owner.transient, IsEmpty());
}

TEST(OwnersSettings, ARequestOfOursThatComesLateIsTakenBack) {
  Owner owner;
  owner.is_deaf = true;
  owner.leave("data-3");
  owner.settle();
  const std::string ours = owner.transient[kNames];
  owner.leave("data-3", false);
  owner.settle();
  owner.transient[kNames] = ours;  // the first request came last
  owner.is_deaf = false;
  owner.settle();
  EXPECT_THAT(owner.transient, IsEmpty());
  owner.transient[kNames] = ours;  // and once more, when all is over
  owner.settle();
  EXPECT_THAT(owner.transient, IsEmpty());
  owner.transient[kNames] = "data-3,";
  owner.settle();
  EXPECT_THAT(owner.transient, ElementsAre(Pair(kNames, "data-3,"))) << "that is somebody else's";
}

TEST(OwnersSettings, AnOldAnswerThatComesLastIsFollowedByANewIntent) {
  Owner owner;
  owner.leave("data-3");
  owner.settle();
  owner.leave("data-3", false);
  owner.settle();
  owner.scene.cluster.add_exclusions_applied("data-3");
  owner.look();
  EXPECT_TRUE(owner.scene.plans(action::kSetExclusions)) << "what is repeated has to be in the log";
  owner.settle();
  EXPECT_THAT(owner.scene.cluster.exclusions_applied(), IsEmpty());
}

TEST(OwnersSettings, AnOwnersChoiceOfWhatIsAllocatedOutlivesARestart) {
  Owner owner;
  owner.scene.node("data-1").mutable_restart()->set_since_at_us(to_us(owner.scene.now));
  owner.settle();
  EXPECT_EQ(owner.transient[kEnable], "primaries");
  owner.transient[kEnable] = "none";
  owner.settle();
  EXPECT_EQ(owner.transient[kEnable], "none") << "the newest wish wins";
  owner.scene.node("data-1").clear_restart();
  owner.settle();
  EXPECT_EQ(owner.transient[kEnable], "none");
  EXPECT_EQ(owner.scene.cluster.allocation_intended(), "");
}

TEST(OwnersSettings, WhatIsAllocatedIsGivenBackOnlyWhenItIsKnownWhatTheOwnerHasThere) {
  Owner owner;
  owner.scene.node("data-1").mutable_restart()->set_since_at_us(to_us(owner.scene.now));
  owner.settle();
  owner.scene.node("data-1").clear_restart();
  owner.look();
  owner.scene.observation.allocation_enable.reset();  // an answer has come since then
  EXPECT_FALSE(owner.scene.plans(action::kHoldAllocation));
  EXPECT_TRUE(owner.scene.plan().repeats.empty());
  owner.settle();
  EXPECT_THAT(owner.transient, IsEmpty());
}

/// 2.x, where our copy of the persistent value stays in the place of ours.
TEST(OwnersSettings, WhatWasLeftThereIsNobodysWishUntilOursIsThere) {
  Owner owner("2.3.3");
  owner.persistent[kEnable] = "new_primaries";
  owner.transient[kEnable] = "new_primaries";
  owner.scene.cluster.set_allocation_left("new_primaries");
  event::Event hold;
  hold.mutable_allocation_intended()->set_enable("primaries");
  state::apply(owner.scene.cluster, hold.allocation_intended(), hold);  // its request is on its way
  owner.settle();
  owner.persistent.clear();
  owner.settle();
  EXPECT_THAT(owner.transient, ElementsAre(Pair(kEnable, "all")));
}

TEST(OwnersSettings, APersistentChoiceOfWhatIsAllocatedIsNotHidden) {
  Owner owner("2.3.3");
  owner.persistent[kEnable] = "none";
  owner.scene.node("data-1").mutable_restart()->set_since_at_us(to_us(owner.scene.now));
  owner.settle();
  owner.scene.node("data-1").clear_restart();
  owner.settle();
  EXPECT_THAT(owner.transient, IsEmpty());
}

TEST(OwnersSettings, WhatIsPutBackOnceMoreIsWhatTheOwnerWantsByThen) {
  Owner owner("2.3.3");
  owner.scene.node("data-1").mutable_restart()->set_since_at_us(to_us(owner.scene.now));
  owner.settle();
  owner.scene.node("data-1").clear_restart();
  owner.persistent[kEnable] = "none";
  owner.is_deaf = true;
  owner.settle();
  const int intents = owner.intents;
  owner.transient.clear();  // lost with the last master
  owner.persistent.clear();
  owner.is_deaf = false;
  owner.settle();
  EXPECT_EQ(owner.intents, intents + 1) << "another value has to be in the log before it is put";
  EXPECT_EQ(owner.transient[kEnable], "all");
}

TEST(OwnersSettings, AllInThePlaceOfOursIsNotLoggedAgainAndAgainWhileNoAnswerComes) {
  for (const char* version : {"2.3.3", "7.17.28"}) {
    Owner owner(version);
    owner.scene.node("data-1").mutable_restart()->set_since_at_us(to_us(owner.scene.now));
    owner.settle();
    owner.scene.node("data-1").clear_restart();
    owner.persistent[kEnable] = "none";
    owner.transient[kEnable] = "all";
    owner.is_deaf = true;
    const int intents = owner.intents;
    for (int i = 0; i < 5; ++i) owner.settle();
    EXPECT_EQ(owner.intents, intents + 1) << version;
    EXPECT_EQ(owner.transient[kEnable], "all") << version;
  }
}

TEST(OwnersSettings, ANewControllerLetsACopyOfTheOwnersValueArriveFirst) {
  Owner owner("2.3.3");
  owner.scene.node("data-1").mutable_restart()->set_since_at_us(to_us(owner.scene.now));
  owner.settle();
  owner.scene.node("data-1").clear_restart();
  owner.persistent[kEnable] = "none";
  owner.is_deaf = true;
  owner.settle();
  owner.transient[kEnable] = "primaries";  // it has not arrived
  owner.scene.started_at = owner.scene.now;
  owner.persistent.clear();
  owner.is_deaf = false;
  owner.settle();
  owner.transient[kEnable] = "none";  // the request of the controller before
  owner.scene.now += reconcile::kRequestLasts;
  owner.settle();
  EXPECT_EQ(owner.transient[kEnable], "all");
}

TEST(OwnersSettings, OldNodesStayExcludedOverARestartOfAllMasters) {
  for (const char* version : {"2.3.3", "5.6.16", "7.17.28"}) {
    Owner owner(version);
    owner.persistent[kNames] = "data-0";
    owner.scene.cluster.mutable_outside()->add_former_nodes()->set_name("old");
    owner.leave("data-3");
    owner.settle();
    EXPECT_THAT(owner.persistent, ElementsAre(Pair(kNames, "data-0"), Pair(kOutside, "old,,")));
    EXPECT_THAT(owner.transient, ElementsAre(Pair(kNames, "data-3,old,data-0,,")));
    EXPECT_EQ(owner.intents, 1);

    owner.persistent.erase(kOutside);
    owner.settle();
    EXPECT_EQ(owner.persistent[kOutside], "old,,,") << "it is written again";

    owner.leave("data-3", false);
    owner.scene.cluster.mutable_outside()->clear_former_nodes();
    owner.settle();
    EXPECT_EQ(owner.persistent.contains(kOutside), version[0] == '2') << "2.x cannot remove it";
    EXPECT_EQ(owner.persistent[kOutside], "");
    EXPECT_EQ(owner.persistent[kNames], "data-0");
  }
}

TEST(OwnersSettings, TheOwnersFilterByNameIsNotOverwrittenForOldNodes) {
  Owner owner;
  owner.persistent[kOutside] = "data-0";
  owner.scene.cluster.mutable_outside()->add_former_nodes()->set_name("old");
  owner.settle();
  EXPECT_THAT(owner.transient, ElementsAre(Pair(kNames, "old,,"), Pair(kOutside, "data-0,,")));
  owner.scene.cluster.mutable_outside()->clear_former_nodes();
  owner.settle();
  EXPECT_THAT(owner.transient, IsEmpty());
  EXPECT_THAT(owner.persistent, ElementsAre(Pair(kOutside, "data-0")));
}

TEST(OwnersSettings, ABorrowedSettingIsShownAsTheOwnerHasMadeIt) {
  Owner owner;
  owner.transient[kNames] = "data-0";
  owner.transient[kAddresses] = "127.0.0.1";
  owner.persistent["cluster.routing.allocation.exclude.rack"] = "a";
  owner.leave("data-3");
  owner.settle();
  const reconcile::Input input = owner.scene.input();
  std::map<std::string, std::string> shown;
  for (const auto& one : reconcile::owners_transient_settings(reconcile::View(input))) shown[one.key()] = one.value();
  EXPECT_THAT(shown, ElementsAre(Pair(kAddresses, "127.0.0.1"), Pair(kNames, "data-0")));
}

}  // namespace
}  // namespace esaas::test
