// From every state some request that keeps the data leads on: each kind of operation beside each other one, each kind
// under each rule that may hold it, and each kind cancelled at any step.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <set>
#include <string>

#include "core/commands/operation_queue.h"
#include "core/commands/overridable.h"
#include "core/model/request.h"
#include "core/model/rule_names.h"
#include "core/state/launch_inputs.h"
#include "reconcilers/nodes/rules/launch_rules.h"
#include "reconcilers/nodes/rules/node_rules.h"
#include "tests/core/requests.h"
#include "tests/core/story.h"
#include "tests/reconcilers/world.h"
#include "tests/support/source_dir.h"

namespace esaas {
namespace {

using std::chrono::hours;
using test::Story;
using test::submit_json;
using test::World;
using testing::IsEmpty;

struct Kind {
  const char* name;
  const char* request;
  const char* other;  ///< of the same kind, about the same thing; empty: there is none, or the same once more
  const char* about;  ///< what both change; empty: nothing that could be corrected
};

/// Each kind that changes topology. A delete has no way out, and is one.
constexpr Kind kTopology[] = {
    {"scale", R"({"scale":{"group":"data","count":4}})", R"({"scale":{"group":"data","count":3}})", "count"},
    {"resize", R"({"resize":{"group":"data","resources":{"mem_mib":2048}}})",
     R"({"resize":{"group":"data","resources":{"mem_mib":1024}}})", "size"},
    {"configure", R"({"configure":{"group":"data","settings":[{"key":"a.b","value":"x"}]}})",
     R"({"configure":{"group":"data","settings":[{"key":"a.b","unset":true}]}})", "setting"},
    {"upgrade", R"({"upgrade":{"version":"2.4.6"}})", R"({"upgrade":{"version":"2.4.5"}})", "version"},
    {"install_plugin", R"({"install_plugin":{"plugin":{"name":"ik","uri":"http://127.0.0.1/a.zip"}}})",
     R"({"remove_plugin":{"name":"ik"}})", "plugin"},
    {"proxies", R"({"proxies":{"count":2}})", R"({"proxies":{"count":0}})", "proxies"},
    {"install_kibana", R"({"install_kibana":{"version":"4.5.4"}})", R"({"remove_kibana":{}})", "kibana"},
    {"restart", R"({"restart":{}})", "", ""},
    {"full_restart", R"({"restart":{"full":true,"confirm":"search"}})", "", ""},
    {"suspend", R"({"suspend":{}})", R"({"resume":{}})", "suspension"},
};

constexpr Kind kBeside[] = {
    {"settings", R"({"settings":{"transient":[{"key":"a.b","value":"1"}]}})", "", ""},
    {"replicas", R"({"replicas":{"replicas":1}})", "", ""},
    {"open_indices", R"({"open_indices":{"indices":["a"]}})", "", ""},
    {"close_indices", R"({"close_indices":{"indices":["a"]}})", "", ""},
    {"index_settings", R"({"index_settings":{"indices":["a"],"refresh_interval":"30s"}})", "", ""},
    {"register_repository", R"({"register_repository":{"repository":"nas"}})", "", ""},
    {"take_snapshot", R"({"take_snapshot":{"repository":"nas","snapshot":"a"}})", "", ""},
    {"delete_snapshot", R"({"delete_snapshot":{"repository":"nas","snapshot":"a"}})", "", ""},
    {"restore_snapshot", R"({"restore_snapshot":{"repository":"nas","snapshot":"a"}})", "", ""},
    {"policies", R"({"policies":{"policies":{"replicas_min":1}}})", "", ""},
    {"rehearsal", R"({"configure":{"group":"data","settings":[{"key":"q","value":"1"}]},"rehearsal":"only"})", "", ""},
};

std::string active_id(const Story& story) { return story.cluster().active_operation(); }

/// "runs beside", "replaces", or "queues: " and why.
std::string meeting(const Story& story, const command::SubmitOperation& submitted) {
  const auto events = story.when(submitted);
  if (!events) return "refused: " + events.error().detail;
  Story after = story;
  for (const event::Event& event : *events) after.fold(event);
  if (after.cluster().queued_operations_size() > 0) {
    return "queues: " + command::why_waits(story.state, story.cluster(), submitted.request);
  }
  return active_id(after) == active_id(story) ? "runs beside" : "replaces";
}

TEST(Exits, EveryPairOfOperationsRunsBesideOrQueuesForAStatedReasonOrReplaces) {
  int beside = 0;
  int queues = 0;
  int replaces = 0;
  for (const Kind& active : kTopology) {
    Story story;
    story.given_search();
    story.accept(submit_json(active.request));
    ASSERT_FALSE(active_id(story).empty()) << active.name;
    for (const Kind& next : kTopology) {
      const bool same = &active == &next;
      // Where there is no other request of the kind, the same once more is no correction.
      const std::string request = same && !std::string_view(next.other).empty() ? next.other : next.request;
      const std::string met = meeting(story, submit_json(request));
      const bool corrects = same && !std::string_view(next.about).empty();
      if (corrects) {
        EXPECT_EQ(met, "replaces") << active.name << " and " << request;
        ++replaces;
      } else {
        EXPECT_TRUE(met.starts_with("queues: " + active_id(story))) << active.name << " and " << request << ": " << met;
        ++queues;
      }
    }
    for (const Kind& next : kBeside) {
      const std::string met = meeting(story, submit_json(next.request));
      const bool is_suspended = story.cluster().phase() == state::CLUSTER_PHASE_SUSPENDED;
      const bool is_refused = is_suspended && std::string_view(next.name) != "policies";
      EXPECT_TRUE(is_refused ? met.ends_with("resume it first") : met == "runs beside")
          << active.name << " and " << next.name << ": " << met;
      ++beside;
    }
  }
  for (const Kind& running : kBeside) {
    Story story;
    story.given_search();
    story.accept(submit_json(running.request));
    for (const Kind& next : kTopology) {
      Story after = story;
      after.accept(submit_json(next.request));
      EXPECT_FALSE(active_id(after).empty()) << running.name << " and " << next.name;
      EXPECT_EQ(after.cluster().side_operations_size(), 1) << running.name << " and " << next.name;
      ++beside;
    }
  }
  std::cout << beside << " pairs run beside each other, " << queues << " queue, " << replaces << " replace\n";
}

// ---- Under each rule ----

template <typename Rules>
void add_names(const Rules& rules, std::set<std::string>& names) {
  for (const auto& rule : rules) names.emplace(rule.name);
}

std::set<std::string> all_rules() {
  std::set<std::string> names;
  for (const std::string_view name : command::rules_with_an_answer()) names.emplace(name);
  const auto node_rules = reconcile::all_node_rules();
  add_names(reconcile::kLaunchRules, names);
  for (const auto rules : {std::span<const reconcile::NodeRule>(node_rules)}) {
    add_names(rules, names);
  }
  for (const char* name : {rule::kAddressIsReachable,
                           rule::kAnswerIsTooLarge,
                           rule::kCompanionCanBeLaunched,
                           rule::kCompanionDoesNotAnswer,
                           rule::kCompanionWaitsForCluster,
                           rule::kCopyIsStalled,
                           "frozen",
                           rule::kSourceIsDown,
                           rule::kStandbyIsBehind,
                           rule::kWritersAreNotStopped,
                           rule::kWritesAreBlocked,
                           rule::kWritesLackCopies,
                           rule::kCertificatesHaveExpired,
                           rule::kPlanningFailed,
                           rule::kPlanningHung,
                           rule::kGrowingNodeMustHaveJoined,
                           rule::kIndexVersionsAreKnown,
                           rule::kLeavingNodeMustJoinToBeDrained,
                           rule::kLedgerDiffers,
                           rule::kNewestCopyFails,
                           rule::kNewestCopyIsMissing,
                           rule::kRecoveryGuardIsRefused,
                           rule::kRequestsEndFirst,
                           rule::kWaitsForAllNodes,
                           rule::kWaitsForAnotherAgent,
                           rule::kWaitsForFirstCommit,
                           rule::kWaitsForHealth,
                           rule::kWaitsForJoin,
                           rule::kWaitsForMaster,
                           rule::kWaitsForNewestCopy,
                           rule::kWaitsForProxies,
                           rule::kWaitsForRecoveryGuard,
                           rule::kWaitsForRescue,
                           rule::kWaitsForRestartedNode,
                           rule::kWaitsForSnapshot,
                           rule::kWaitsForWindow,
                           rule::kWaitsForWritesToEnd,
                           rule::kWriteStopIsRefused}) {
    names.emplace(name);
  }
  return names;
}

TEST(Manual, ExplainsEachRuleAndWhetherItCanBeOverridden) {
  std::ifstream page(test::source_dir() + "/api/manual/reference/rules.md");
  ASSERT_TRUE(page);
  std::set<std::string> explained;
  for (std::string line; std::getline(page, line);) {
    if (!line.starts_with("- `")) continue;
    const std::string rule = line.substr(3, line.find('`', 3) - 3);
    EXPECT_TRUE(explained.insert(rule).second) << rule << " is there twice";
    EXPECT_EQ(line.find("` (can be overridden): ") != std::string::npos,
              command::why_never_overridden(model::rule_named(rule)).empty())
        << rule;
  }
  std::set<std::string> rules = all_rules();
  // Those of policies hold no operation.
  rules.insert({"policy_content_drift", "policy_drill", "policy_node_files", "policy_lifecycle", "policy_replicas_min",
                "policy_repository_has_one_writer", "policy_shards_per_node_max", "policy_snapshots",
                "policy_zone_awareness"});
  std::set<std::string> names;
  for (const std::string& rule : rules) names.emplace(model::block_name(rule));
  EXPECT_EQ(explained, names);
  for (const auto& [rule, name] : model::renamed_rules()) {
    EXPECT_TRUE(rules.contains(std::string(rule))) << rule;
    EXPECT_EQ(model::rule_named(name), rule);
    EXPECT_EQ(model::rule_named(rule), rule) << "the older name works too";
  }
}

void hold(Story& story, const std::string& rule) {
  event::Event event;
  event.set_cluster("search");
  event.mutable_hold_began()->set_rule(rule);
  event.mutable_hold_began()->set_why("because");
  story.fold_hold(event);
}

/// The node runs the version that the upgrade leads to: there is no way back.
void join_with(Story& story, const std::string& version) {
  event::Event event;
  event.set_cluster("search");
  event.mutable_cluster_version_changed()->set_after(version);
  event.set_operation_id(active_id(story));
  story.fold(event);
  event.mutable_node_added()->set_node("data-0");
  event.mutable_node_added()->set_group("data");
  story.fold(event);
  event.mutable_task_launch_intended()->set_node("data-0");
  event.mutable_task_launch_intended()->set_task_id("t");
  event.mutable_task_launch_intended()->mutable_inputs()->set_version(version);
  story.fold(event);
  event.mutable_node_joined()->set_node("data-0");
  event.mutable_node_joined()->set_task_id("t");
  story.fold(event);
}

/// The operation is over, and what is asked for has its place.
bool takes_its_place(Story story, const char* request) {
  const std::string active = active_id(story);
  const auto events = story.when(submit_json(request));
  if (!events) return false;
  for (const event::Event& event : *events) story.fold(event);
  for (const event::Event& event :
       command::start_next_operation(story.state, story.cluster(), {story.now, {}, story.state.seq() + 1})) {
    story.fold(event);
  }
  return !active_id(story).empty() && active_id(story) != active;
}

TEST(Exits, UnderEachRuleSomeRequestOtherThanADeleteLeadsOn) {
  const std::set<std::string> rules = all_rules();
  EXPECT_GT(rules.size(), 50U);
  std::size_t cases = 0;
  std::vector<Kind> kinds(std::begin(kTopology), std::end(kTopology));
  kinds.push_back({"upgrade_past_return", R"({"upgrade":{"version":"2.4.6"}})", "", ""});
  kinds.push_back({"create", "", "", ""});
  kinds.push_back({"resume", R"({"resume":{}})", R"({"suspend":{}})", "suspension"});
  for (const Kind& kind : kinds) {
    const std::string_view name = kind.name;
    for (const std::string& rule : rules) {
      Story story;
      if (name == "create") {
        story.accept(command::CreateTenant{"shop"});
        story.accept(test::submit(test::create_search()));
      } else {
        story.given_search();
        if (name == "resume") {
          story.accept(test::submit_suspend());
          story.finish_active("search");
        }
        story.accept(submit_json(kind.request));
      }
      if (name == "upgrade_past_return") join_with(story, "2.4.6");
      hold(story, rule);
      // At once.
      const bool is_corrected = !std::string_view(kind.about).empty() && takes_its_place(story, kind.other);
      const bool is_cancelled =
          story.when(command::ControlOperation{active_id(story), command::OperationVerb::kCancel}).has_value();
      // When it was held for longer than an ordinary wait: whatever is asked for. A suspended cluster is resumed first.
      story.now += hours{1};
      const bool is_suspended = story.cluster().phase() == state::CLUSTER_PHASE_SUSPENDED;
      const char* unrelated = is_suspended ? R"({"resume":{}})"
                                           : R"({"configure":{"group":"data","settings":[{"key":"c.d","value":"1"}]}})";
      EXPECT_TRUE(takes_its_place(story, unrelated)) << kind.name << " under " << rule;
      const bool has_no_way_back = name == "create" || name == "upgrade_past_return";
      EXPECT_TRUE(is_corrected || is_cancelled || has_no_way_back) << kind.name << " under " << rule;
      EXPECT_EQ(is_corrected, !std::string_view(kind.about).empty()) << kind.name << " under " << rule;
      ++cases;
    }
  }
  std::cout << cases << " cases: " << kinds.size() << " kinds under " << rules.size() << " rules\n";
}

// ---- Cancelled or corrected at any step ----

struct Change {
  const char* name;
  void (*begin)(World&);
  bool comes_back = true;  ///< what it changed is as before when it was cancelled
};

constexpr Change kChanges[] = {
    {"scale out", [](World& world) { world.scale("data", 4); }},
    {"scale in", [](World& world) { world.scale("data", 2); }},
    {"resize", [](World& world) { world.resize("data", 2048); }},
    {"configure", [](World& world) { world.configure("data", "indices.fielddata.cache.size", "30%"); }},
    {"plugin", [](World& world) { world.install_plugin("ik"); }},
    {"restart", [](World& world) { world.restart(); }},
    {"full restart", [](World& world) { world.restart_all_at_once(); }},
    {"upgrade", [](World& world) { world.upgrade("2.4.6"); }, false},
    {"suspend", [](World& world) { world.suspend(); }},
};

World three_nodes() {
  World world;
  world.create({World::group("data", 3)});
  EXPECT_TRUE(world.settle()) << world.show();
  world.index("logs", 4, 1);
  world.round();
  return world;
}

std::string spec_of(const World& world) { return world.cluster().spec().SerializeAsString(); }

/// Nothing that was borrowed for the operation is in force any more, and every node is what is wanted.
void expect_as_before(const World& world, const std::string& story) {
  EXPECT_THAT(world.violations, IsEmpty()) << story;
  EXPECT_EQ(world.allocation_enable, "") << story;
  EXPECT_EQ(world.cluster().allocation_intended(), "") << story;
  EXPECT_EQ(world.cluster().allocation_applied(), "") << story;
  EXPECT_THAT(world.excluded, IsEmpty()) << story;
  EXPECT_EQ(world.cluster().exclusions_intended_size() + world.cluster().exclusions_applied_size(), 0) << story;
  EXPECT_EQ(world.cluster().voting_exclusions_intended_size(), 0) << story;
  EXPECT_EQ(world.cluster().requests_size(), 0) << story;
  EXPECT_FALSE(world.cluster().has_full_restart()) << story;
  for (const auto& [name, index] : world.indices)
    EXPECT_TRUE(index.initial_shards.empty() || index.initial_shards == "quorum") << story;
  EXPECT_EQ(world.joined().size(), world.cluster().spec().node_groups(0).count()) << story;
  for (const state::Node& node : world.cluster().nodes()) {
    EXPECT_FALSE(node.has_restart() || node.removing() || node.has_growth()) << story << ", " << node.name();
    EXPECT_TRUE(state::runs_as_wanted(world.cluster(), node)) << story << ", " << node.name();
  }
}

TEST(Exits, AnOperationCancelledAtAnyStepLeavesNothingBehind) {
  int cancelled = 0;
  int refused = 0;
  for (const Change& change : kChanges) {
    const int others = cancelled;
    for (int rounds = 0; rounds < 40; rounds += rounds < 12 ? 1 : 4) {
      const std::string story = std::string(change.name) + " cancelled after " + std::to_string(rounds) + " rounds";
      World world = three_nodes();
      const std::string before = spec_of(world);
      change.begin(world);
      for (int i = 0; i < rounds; ++i) world.round();
      if (world.cluster().active_operation().empty()) break;
      const command::ControlOperation cancel{world.cluster().active_operation(), command::OperationVerb::kCancel};
      command::Context context{.now = world.now, .caller = {}, .next_seq = world.state.seq() + 1};
      if (const auto events = command::decide(world.state, cancel, context)) {
        world.control(command::OperationVerb::kCancel);
        ++cancelled;
        if (change.comes_back || rounds == 0) {
          EXPECT_EQ(spec_of(world), before) << story;
        }
      } else {
        ++refused;
        EXPECT_THAT(events.error().rule,
                    testing::AnyOf("no_way_back", "stop_of_all_has_begun", "joining_master_is_waited_for"))
            << story << ": " << events.error().detail;
      }
      ASSERT_TRUE(world.settle(400)) << story << world.show();
      for (int i = 0; i < 5; ++i) world.round();
      expect_as_before(world, story);
    }
    EXPECT_GT(cancelled, others) << change.name << " was never to be cancelled";
  }
  EXPECT_GE(cancelled, 35);
  std::cout << cancelled << " cancelled, " << refused << " could only go on\n";
}

TEST(Exits, AnOperationThatIsReplacedAtAnyStepEndsWell) {
  int pairs = 0;
  for (const Change& first : kChanges) {
    for (const Change& second : kChanges) {
      for (const int rounds : {0, 3, 7, 14, 30}) {
        const std::string story =
            std::string(first.name) + ", after " + std::to_string(rounds) + " rounds " + second.name;
        World world = three_nodes();
        first.begin(world);
        for (int i = 0; i < rounds; ++i) world.round();
        if (world.cluster().phase() != state::CLUSTER_PHASE_RUNNING) {
          world.resume();
          ++pairs;
        } else {
          world.may_be_refused = true;  // the same once more
          // As by a successor, whatever the first one has come to.
          if (!world.cluster().active_operation().empty()) world.give_up_operation();
          second.begin(world);
          ++pairs;
        }
        // What a suspension has come upon in the middle is brought to its end afterwards.
        if (world.cluster().phase() != state::CLUSTER_PHASE_RUNNING) {
          for (int i = 0; i < 60; ++i) world.round();
          world.resume();
        }
        // A drain waits for the allocation that a full restart holds, and that is given back after ten minutes.
        ASSERT_TRUE(world.settle(1500)) << story << world.show();
        for (int i = 0; i < 5; ++i) world.round();
        expect_as_before(world, story);
      }
    }
  }
  std::cout << pairs << " pairs ended well\n";
}

}  // namespace
}  // namespace esaas
