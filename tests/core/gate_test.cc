// What the gate lets pass of the events that cannot be taken back.
#include "core/gate/gate.h"

#include <gmock/gmock.h>
#include <google/protobuf/text_format.h>

#include "core/model/ids.h"
#include "core/state/contents.h"
#include "tests/core/story.h"

namespace esaas::gate {
namespace {

using ::testing::HasSubstr;

class GateTest : public testing::Test {
 protected:
  static constexpr const char* kPasses = "passes";

  GateTest() {
    story_.given_search();
    volume_ = model::volume_id("search", "data-0", story_.state.seq() + 1);
    fold(R"(node_added { node: "data-0" group: "data" })");
    fold(R"(place_intended { node: "data-0" place { agent_id: "agent-1" volume_id: "VOLUME" } })");
    fold(R"(place_reserved { node: "data-0" volume_id: "VOLUME" })");
  }

  /// From protobuf's text format, with the volume of data-0 for VOLUME.
  [[nodiscard]] event::Event event_of(std::string text) const {
    if (const auto at = text.find("VOLUME"); at != std::string::npos) text.replace(at, 6, volume_);
    event::Event event;
    EXPECT_TRUE(google::protobuf::TextFormat::ParseFromString(text, &event)) << text;
    event.set_cluster("search");
    return event;
  }

  std::uint64_t fold(const std::string& text) { return story_.fold(event_of(text)); }

  void join() {
    fold(R"(task_launch_intended { node: "data-0" task_id: "task" agent_id: "agent-1" })");
    fold(R"(node_joined { node: "data-0" task_id: "task" })");
  }

  /// Opens an operation, and returns the number of its request.
  std::uint64_t ask(const std::string& cluster) {
    const std::string id = model::operation_id(story_.state.seq() + 1);
    event::Event event = event_of("operation_requested { request { restart {} } }");
    event.set_cluster(cluster);
    event.set_operation_id(id);
    event.mutable_operation_requested()->set_id(id);
    return story_.fold(event);
  }

  /// kPasses, or the refusal.
  [[nodiscard]] std::string verdict(const std::string& text, const model::Warrant& warrant = {}) const {
    event::Event event = event_of(text);
    *event.mutable_warrant() = warrant;
    const Result<void> passed = check(story_.state, "search", event);
    return passed ? kPasses : passed.error().detail;
  }

  static constexpr const char* kGiveUp = R"(place_failed { node: "data-0" volume_id: "VOLUME" data_lost: true })";
  static constexpr const char* kRelease =
      R"(place_release_intended { node: "data-0" volume_id: "VOLUME" destroy_operation: "destroy" })";
  static constexpr const char* kReleaseOrphan =
      R"(orphan_release_intended { node: "data-0" volume_id: "VOLUME" destroy_operation: "destroy" })";

  /// Each with the words for its effect.
  static std::vector<std::pair<std::string, std::string>> irreversible() {
    return {
        {kGiveUp, "giving up a volume"},
        {kRelease, "destroying a volume"},
        {kReleaseOrphan, "destroying a volume"},
        {R"(kept_purged { name: "VOLUME" })", "destroying a volume"},
        {"restart_requested { authority: AUTHORITY_STEP_USE }", "replacing a key"},
        {"restart_requested { authority: AUTHORITY_STEP_DROP }", "replacing a key"},
        {"cluster_deletion_began {}", "destroying a volume"},
        {R"(kept_purged { name: "orders" })", "deleting an index"},
        {R"(index_drop_intended { index: "orders" })", "deleting an index"},
        {R"(elasticsearch_request_intended { method: "DELETE" path: "/orders" })", "deleting an index"},
        {R"(elasticsearch_request_intended { method: "DELETE" path: "/_snapshot/backups/one" })",
         "deleting a snapshot"},
        {R"(elasticsearch_request_intended { method: "POST" path: "/_cluster/reroute" body: "{}" })",
         "starting a shard empty"},
        {R"(elasticsearch_request_intended { method: "POST" path: "/_cluster/reroute"
              body: '{"commands": [{"move": {}}, {"allocate": {}}]}' })",
         "starting a shard empty"},
        {"cluster_keys_replaced {}", "replacing a key"},
        {R"(following_changed { after { source: "other" } })", "moving an address"},
    };
  }

  test::Story story_;
  std::string volume_;
};

TEST_F(GateTest, NothingIrreversiblePassesWithoutAWarrant) {
  for (const auto& [text, effect] : irreversible())
    EXPECT_EQ(verdict(text), effect + " is refused: nothing justifies it") << text;
}

TEST_F(GateTest, EvidenceFromBeforeTheEventInQuestionIsRefused) {
  const model::Warrant stale = by_evidence(story_.now, story_.now - Duration{1}, "It was green.");
  for (const auto& [text, effect] : irreversible()) EXPECT_THAT(verdict(text, stale), HasSubstr("is older")) << text;
}

TEST_F(GateTest, AClusterThatNeverAnsweredIsNoEvidence) {
  EXPECT_THAT(verdict(kGiveUp, by_evidence(Time{}, Time{}, "It is silent.")), HasSubstr("there is no evidence"));
}

TEST_F(GateTest, LaterEvidenceAPolicyOrARequestInTheLogPasses) {
  join();
  const std::uint64_t asked = ask("search");
  for (const model::Warrant& warrant : {by_evidence(story_.now, story_.now + Duration{1}, "It is green."),
                                        by_policy("A policy says so."), by_request(asked, "Asked.")}) {
    for (const auto& [text, effect] : irreversible()) EXPECT_EQ(verdict(text, warrant), kPasses) << text;
  }
}

TEST_F(GateTest, TheLifecycleDeletesOnlyOneNamedIndexUnderARuleThatDeletes) {
  const auto deletion = [&](const std::string& path) {
    const std::string request =
        R"(subject: "logs-1" method: "DELETE" purpose: ")" + std::string(state::kLifecycleDelete);
    return verdict("elasticsearch_request_intended { " + request + "\" path: \"" + path + "\" }",
                   by_policy("It is old."));
  };
  EXPECT_THAT(deletion("/logs-1"), HasSubstr("no lifecycle rule deletes it"));
  fold(R"(lifecycle_changed { after { rules { indices: "logs" delete_after_s: 3600 } } })");
  EXPECT_EQ(deletion("/logs-1"), kPasses);
  for (const char* path : {"/logs-*", "/a,b", "/_all"}) EXPECT_NE(deletion(path), kPasses) << path;
}

TEST_F(GateTest, AWarrantHasToTellTheLogWhy) { EXPECT_NE(verdict(kRelease, by_policy("")), kPasses); }

TEST_F(GateTest, WhatLosesNoDataNeedsNoWarrant) {
  join();
  for (const char* text : {
           R"(place_failed { node: "data-0" volume_id: "VOLUME" })",
           R"(place_release_intended { node: "data-0" volume_id: "VOLUME" unreserve_operation: "unreserve" })",
           R"(orphan_release_intended { volume_id: "VOLUME" unreserve_operation: "unreserve" keeps_volume: true })",
           R"(elasticsearch_request_intended { method: "PUT" path: "/orders/_settings" })",
           R"(elasticsearch_request_intended { method: "DELETE" path: "/_security/user/app" })",
           R"(elasticsearch_request_intended { path: "/_cluster/reroute" body: '{"commands": [{"move": {}}]}' })",
           "cluster_deletion_deferred { keep_s: 60 }",
       }) {
    EXPECT_EQ(verdict(text), kPasses) << text;
  }
}

TEST_F(GateTest, ARequestThatTheLogDoesNotShowIsRefused) {
  join();
  EXPECT_THAT(verdict(kRelease, by_request(story_.state.seq() + 1, "Asked.")), HasSubstr("no such request"));
  for (const char* text : {kGiveUp, kRelease, kReleaseOrphan, "cluster_deletion_began {}"})
    EXPECT_THAT(verdict(text, by_request(0, "Asked.")), HasSubstr("no such request")) << text;
}

TEST_F(GateTest, AnEventThatIsNoRequestDoesNotCountAsOne) {
  join();
  for (const auto& [text, effect] : irreversible())
    EXPECT_THAT(verdict(text, by_request(story_.state.seq(), "Asked.")), HasSubstr("no such request")) << text;
}

TEST_F(GateTest, ARequestThatHasEndedJustifiesNothingMore) {
  join();
  const std::uint64_t asked = ask("search");
  ASSERT_EQ(verdict(kRelease, by_request(asked, "Asked.")), kPasses);
  fold("operation_finished { id: '" + model::operation_id(asked) + "' status: OPERATION_STATUS_CANCELLED }");
  EXPECT_THAT(verdict(kRelease, by_request(asked, "Asked.")), HasSubstr("no such request"));
}

TEST_F(GateTest, TheControllerMayBeginADeleteThatWasQueued) {
  const char* began = R"(operation_id: "op-77" cluster_deletion_began {})";
  EXPECT_THAT(verdict(began, by_request(0, "Asked.")), HasSubstr("no such request"));
  fold(R"(operation_id: "op-77" operation_requested { id: "op-77" request { delete { confirm: "search" } } })");
  EXPECT_EQ(verdict(began, by_request(0, "Asked.")), kPasses);
}

TEST_F(GateTest, APersonsDeletePassesAndSoDoesTheEndOfItsVolumes) {
  join();
  const auto events = story_.when(test::submit_delete("search"));
  ASSERT_TRUE(events.has_value());
  for (const event::Event& event : *events) {
    EXPECT_TRUE(check(story_.state, "search", event).has_value()) << event::kind_of(event);
    story_.fold(event);
  }
  for (const char* text : {kRelease, kReleaseOrphan}) EXPECT_EQ(verdict(text, by_request(0, "Deleted.")), kPasses);
}

TEST_F(GateTest, AVolumeThatIsDeclaredLostMayBeGivenUpButNotDestroyed) {
  join();
  fold(R"(node_declared_lost { node: "data-0" agent_id: "agent-1" })");
  EXPECT_EQ(verdict(kGiveUp, by_request(0, "Declared lost.")), kPasses);
  EXPECT_THAT(verdict(kRelease, by_request(0, "Declared lost.")), HasSubstr("no such request"));
}

TEST_F(GateTest, AVolumeCountsAsEmptyOnlyUntilItsNodeIsStarted) {
  const model::Warrant empty = without_data("It is empty.");
  EXPECT_EQ(verdict(kRelease, empty), kPasses);
  fold(R"(task_launch_intended { node: "data-0" task_id: "task" agent_id: "agent-1" })");
  EXPECT_THAT(verdict(kRelease, empty), HasSubstr("may hold data"));
  join();
  for (const char* text : {kGiveUp, kRelease, kReleaseOrphan})
    EXPECT_THAT(verdict(text, empty), HasSubstr("may hold data")) << text;
}

TEST_F(GateTest, AKeptVolumeIsDestroyedOnlyAfterItsPurge) {
  const std::uint64_t kept = fold(R"(kept_began { kept { name: "VOLUME" volume {} } node: "data-0" })");
  EXPECT_THAT(verdict(kReleaseOrphan, as_decided(0)), HasSubstr("names no decision"));
  EXPECT_THAT(verdict(kReleaseOrphan, as_decided(kept)), HasSubstr("no such decision"));
  const std::uint64_t purged = fold(R"(kept_purged { name: "VOLUME" })");
  EXPECT_EQ(verdict(kReleaseOrphan, as_decided(purged)), kPasses);
  EXPECT_THAT(verdict(R"(index_drop_intended { index: "orders" })", as_decided(purged)), HasSubstr("no such decision"));
}

TEST_F(GateTest, AFollowerChangesItsStageFreelyButNeitherLeavesNorIsReleasedWithoutAWarrant) {
  fold(R"(following_changed { after { source: "other" stage: COPY_STAGE_COPYING } })");
  EXPECT_EQ(verdict(R"(following_changed { after { source: "other" stage: COPY_STAGE_FOLLOWING } })"), kPasses);
  EXPECT_THAT(verdict("following_changed {}"), HasSubstr("moving an address"));
  EXPECT_THAT(verdict(R"(following_changed { after { source: "other" stage: COPY_STAGE_RELEASED } })"),
              HasSubstr("destroying a volume"));
}

TEST_F(GateTest, OnlyTheFirstSigningKeyNeedsNoWarrant) {
  EXPECT_EQ(verdict("signing_key_created {}"), kPasses);
  story_.state.head.set_signing_key_id("first");
  EXPECT_THAT(verdict("signing_key_created {}"), HasSubstr("replacing a key"));
}

TEST_F(GateTest, AnEffectWithoutAnEventGetsItsPermitByTheSameRules) {
  EXPECT_FALSE(pass(Act::kDropLogCopy, {}).has_value());
  EXPECT_FALSE(pass(Act::kDropLogCopy, by_evidence(story_.now, story_.now - Duration{1}, "Seen.")).has_value());
  EXPECT_TRUE(pass(Act::kDropLogCopy, by_evidence(story_.now, story_.now + Duration{1}, "Seen.")).has_value());
}

}  // namespace
}  // namespace esaas::gate
