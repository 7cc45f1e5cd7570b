#pragma once
// The clusters `search` and `next`, with commands and the reconciler of followers; the test answers for the copier.

#include "core/commands/operation_queue.h"
#include "core/gate/gate.h"
#include "reconcilers/clusters/following/following.h"
#include "tests/core/requests.h"
#include "tests/core/story.h"

namespace esaas::reconcile {

class FollowingTest : public testing::Test {
 protected:
  FollowingTest() {
    story_.given_search();
    create("next", "shop");
    seen_.health.set_status(model::HEALTH_STATUS_GREEN);
    seen_.persistent_settings.emplace();
  }

  void create(const std::string& name, const std::string& tenant) {
    model::CreateCluster request = test::create_search();
    request.set_name(name);
    request.set_tenant(tenant);
    story_.accept(test::submit(request));
    story_.finish_active(name);
  }

  static command::SubmitOperation on(const std::string& cluster, const std::string& request) {
    command::SubmitOperation operation = test::submit_json(request);
    operation.cluster = cluster;
    return operation;
  }

  /// Reconciles until nothing more is appended.
  Plan settle(const std::string& name = "next") {
    for (int turn = 0; turn < 50; ++turn) {
      seen_.observed_at = story_.now += turn_takes_;
      const OfferSet none{std::vector<Offer>{}};
      const state::Cluster& cluster = story_.cluster(name);
      Input input{.cluster = cluster,
                  .operation = story_.state.find_operation(cluster.active_operation()),
                  .side_operations = state::side_operations_of(story_.state, cluster),
                  .fleet = &story_.state,
                  .observation = &seen_,
                  .offers = none,
                  .settings = settings_,
                  .now = story_.now,
                  .copy = &report_};
      input.fleet_proxies = &proxies_;
      Draft draft(input);
      reconcile_following(View(input), draft);
      Plan plan = draft.take();
      if (plan.actions.empty()) return plan;
      for (Action& action : plan.actions) {
        for (event::Event& event : action.events) {
          if (event.cluster().empty()) event.set_cluster(name);
          if (event.has_operation_finished()) ended_ = event.operation_finished();
          if (asks_gate_) {
            EXPECT_TRUE(gate::check(story_.state, event.cluster(), event).has_value()) << event.ShortDebugString();
          }
          story_.fold(event);
        }
      }
    }
    ADD_FAILURE() << name << " does not come to rest";
    return {};
  }

  /// The stage after the copier's answer.
  model::CopyStage answer(Result<CopyResult> result, const std::string& name = "next") {
    EXPECT_TRUE(settle(name).copy);
    report_ = {story_.cluster(name).following().seq(), story_.now, std::move(result)};
    settle(name);
    return story_.cluster(name).following().stage();
  }

  void until_the_last_pass(const std::string& request = R"({"copy":{"source":"search"}})") {
    story_.accept(on("next", request));
    EXPECT_EQ(answer({}), model::COPY_STAGE_COMPARING);
    EXPECT_EQ(answer(CopyResult{.writable = {"books"}}), model::COPY_STAGE_LAST_PASS);
  }

  void expect_unblocking() {
    settle();
    EXPECT_EQ(story_.cluster("next").following().stage(), model::COPY_STAGE_UNBLOCKING);
    EXPECT_EQ(story_.cluster("next").following().blocked_size(), 1);
    EXPECT_EQ(story_.refusal(on("next", R"({"delete":{"confirm":"next"}})")).rule, "fits_following");
    EXPECT_EQ(answer({}), model::COPY_STAGE_FOLLOWING);
    EXPECT_FALSE(story_.cluster().has_following());
  }

  /// Leaves `search` green and in stage rescuing.
  void force_switch() {
    story_.accept(on("next", R"({"copy":{"source":"search","standby":true}})"));
    EXPECT_EQ(answer({}), model::COPY_STAGE_FOLLOWING);
    story_.accept(on("next", R"({"switch_over":{"force":true,"confirm":"next"}})"));
    settle();
    set_health(model::HEALTH_STATUS_GREEN);
  }

  void set_health(model::HealthStatus status) {
    story_.state.clusters.at("search").mutable_health()->set_status(status);
  }

  void keep_a_volume_of(const std::string& cluster) {
    event::Event event;
    event.set_cluster(cluster);
    model::Kept& kept = *event.mutable_kept_began()->mutable_kept();
    kept.set_name(cluster + ".data-0.volume-1");
    kept.mutable_volume()->set_agent_id("agent-1");
    story_.fold(event);
  }

  void start_queued() {
    const command::Context context{story_.now, {}, story_.state.seq() + 1, nullptr};
    for (const event::Event& event : command::start_next_operation(story_.state, story_.cluster(), context))
      story_.fold(event);
  }

  void delete_and_keep() {
    set_health(model::HEALTH_STATUS_UNKNOWN);
    story_.accept(on("search", R"({"delete":{"confirm":"search","keep_s":60}})"));
    EXPECT_FALSE(story_.cluster().has_following());
  }

  test::Story story_;
  Settings settings_;
  Observation seen_;
  CopyReport report_;
  FleetProxies proxies_;
  Duration turn_takes_ = std::chrono::seconds{1};
  bool asks_gate_ = false;
  event::OperationFinished ended_;
};

}  // namespace esaas::reconcile
