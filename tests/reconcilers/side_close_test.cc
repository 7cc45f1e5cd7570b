// A close on engines that do not wait for writes in flight.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/state/evolve_elasticsearch.h"
#include "reconcilers/engines/rest/request_answer.h"
#include "reconcilers/plan/steps/side_operation.h"
#include "tests/reconcilers/side_scene.h"

namespace esaas::test {
namespace {

using std::chrono::seconds;
using testing::ElementsAre;
using testing::EndsWith;
using testing::HasSubstr;
using testing::SizeIs;
using testing::StartsWith;

constexpr char kBusy[] = R"({"logs":{"failures":[{"reason":"[2] ongoing operations on primary"}]}})";

auto is_block_of(const std::string& indices, const std::string& value) {
  return testing::AllOf(StartsWith("PUT /" + indices + "/_settings?"), EndsWith("write\":" + value + "}"));
}

class CloseScene : public SideScene {
 public:
  explicit CloseScene(const std::string& version = "2.3.3") : SideScene(3, version) { index("logs", 1); }

  state::Operation& close(const std::string& pattern = "logs") {
    model::Request request;
    request.mutable_close_indices()->add_indices(pattern);
    state::Operation& operation = start(request);
    pass();
    return operation;
  }
  void pass(Duration after = {}) {
    wait(after);
    look();
    reconcile();
  }
  void go_on(bool accepted = true, const std::string& why = {}) {
    answer(accepted, why);
    pass(seconds{2});
  }
  void refuse_flushes(const std::string& why) {
    for (int tries = 0; tries < 20 && lines().back().contains("_flush"); ++tries) go_on(false, why);
  }
};

TEST(CloseOnOldEngines, BlocksWritesFlushesClosesAndLiftsTheBlock) {
  CloseScene side;
  side.close();
  side.answer(true);
  side.pass();
  EXPECT_THAT(side.lines(), SizeIs(1)) << "a write may have passed the block just before";
  side.pass(seconds{1});
  side.go_on();
  side.go_on();
  EXPECT_EQ(side.outcome(), "");
  side.go_on();
  EXPECT_THAT(side.lines(), ElementsAre(is_block_of("logs", "true"), StartsWith("POST /logs/_flush/synced"),
                                        StartsWith("POST /logs/_close"), is_block_of("logs", "false")));
  EXPECT_THAT(side.outcome(), StartsWith("succeeded: The indices are closed"));
  int changes = 0;
  for (const event::Event& event : side.intended()) changes += event.elasticsearch_request_intended().changes().size();
  EXPECT_EQ(changes, 1) << "an undo only opens the index";
}

TEST(CloseOnOldEngines, BlocksNoOtherIndexWhenItsOwnWasDeleted) {
  CloseScene side;
  side.close();
  state::ElasticsearchRequest block;
  block.set_path(side.intended().back().elasticsearch_request_intended().path());
  EXPECT_THAT(block.path(), HasSubstr("allow_no_indices=false")) << "2.x would block all indices";
  EXPECT_TRUE(es::judge({404, "{}"}, block).value().accepted);
}

TEST(CloseOnOldEngines, LeavesTheOwnersBlockAndClosedIndicesAlone) {
  CloseScene side;
  side.index("logs-blocked", 1).blocks_writes = true;
  side.index("logs-closed", 1).open = false;
  side.close("logs*");
  for (int answers = 0; answers < 4; ++answers) side.go_on();
  EXPECT_THAT(side.lines(),
              ElementsAre(is_block_of("logs", "true"), StartsWith("POST /logs,logs-blocked/_flush/synced"),
                          StartsWith("POST /logs,logs-blocked,logs-closed/_close"), is_block_of("logs", "false")));
}

TEST(CloseOnOldEngines, LiftsItsBlockThoughItThenLooksLikeTheOwners) {
  CloseScene side;
  side.close();
  side.scene.observation.indices.front().blocks_writes = true;
  for (int answers = 0; answers < 4; ++answers) side.go_on();
  EXPECT_THAT(side.lines().back(), is_block_of("logs", "false"));
}

TEST(CloseOnOldEngines, WaitsForWritesThatAreUnderWay) {
  CloseScene side;
  side.close();
  side.go_on();
  side.go_on(false, kBusy);
  EXPECT_THAT(side.lines(), ElementsAre(testing::_, HasSubstr("_flush"), HasSubstr("_flush")));
  side.go_on();
  EXPECT_THAT(side.lines().back(), HasSubstr("_close"));
}

TEST(CloseOnOldEngines, FailsWithTheIndexOpenAndWritableWhenWritesDoNotEnd) {
  CloseScene side;
  side.close();
  side.go_on();
  side.refuse_flushes(kBusy);
  EXPECT_THAT(side.lines().back(), is_block_of("logs", "false"));
  side.go_on();
  EXPECT_THAT(side.outcome(), StartsWith("failed: Writes are still under way"));
  EXPECT_THAT(side.lines(), testing::Each(testing::Not(HasSubstr("_close"))));
}

TEST(CloseOnOldEngines, ClosesAnIndexThatCannotBeFlushed) {
  CloseScene side;
  side.close();
  side.go_on();
  side.refuse_flushes(R"({"logs":{"failures":[{"reason":"no active primary"}]}})");
  EXPECT_THAT(side.lines().back(), HasSubstr("_close"));
}

TEST(CloseOnOldEngines, LiftsTheBlockAfterARefusalAndInAPause) {
  CloseScene side;
  side.close().set_paused(true);
  side.go_on();
  side.go_on();
  side.go_on(false, "a snapshot is running");
  EXPECT_THAT(side.lines().back(), is_block_of("logs", "false"));
  side.go_on();
  side.pass();
  EXPECT_EQ(side.outcome(), "failed: a snapshot is running");
}

TEST(CloseOnOldEngines, NamesABlockThatStays) {
  CloseScene side;
  side.close();
  for (int answers = 0; answers < 3; ++answers) side.go_on();
  side.go_on(false, "cluster_block_exception");
  EXPECT_THAT(side.outcome(), testing::AllOf(StartsWith("failed"), HasSubstr("Writes to logs are still blocked")));
}

TEST(CloseOnOldEngines, DoesNotRelyOnABlockThatIsAboutToBeLifted) {
  CloseScene side;
  side.index("left", 1).blocks_writes = true;
  side.scene.cluster.mutable_write_blocks()->add_indices("left");
  side.close("left");
  side.pass(seconds{2});
  EXPECT_THAT(side.lines(), ElementsAre(is_block_of("left", "false")));
}

TEST(CloseOnOldEngines, ReliesOnTheBlockUntilACommitOnlyIfItIsNotBeingLifted) {
  for (const bool is_lifted : {true, false}) {
    CloseScene side;
    reconcile::IndexInfo& index = side.index("new", 1);
    index.blocks_writes = index.awaits_commit = true;
    if (is_lifted) {
      state::ElasticsearchRequest& lift = *side.scene.cluster.add_requests();
      lift.set_seq(1);
      lift.set_purpose(std::string(state::kUnblockCommitted));
      lift.set_subject("new");
    }
    side.close("new");
    side.pass(seconds{2});
    const auto has_flush = testing::Contains(StartsWith("POST /new/_flush/synced"));
    EXPECT_EQ(testing::Value(side.lines(), has_flush), !is_lifted);
  }
}

TEST(CloseOnNewEngines, OpensWhatAnUnfinishedAttemptMayHaveBlockedWhenTheNextIsRefused) {
  CloseScene side("7.17.28");
  side.index("logs-old", 1).open = false;
  side.close("logs*");
  side.wait(seconds{6});
  side.go_on(false, "a snapshot is running");
  EXPECT_THAT(side.lines(), ElementsAre(StartsWith("POST /logs,logs-old/_close"), StartsWith("POST /logs/_open")));
  side.go_on();
  EXPECT_EQ(side.outcome(), "failed: a snapshot is running");
}

TEST(CloseOnNewEngines, IsOneRequest) {
  CloseScene side("6.8.23");
  side.close();
  side.go_on();
  EXPECT_THAT(side.lines(), ElementsAre(StartsWith("POST /logs/_close")));
  EXPECT_THAT(side.outcome(), StartsWith("succeeded"));
}

}  // namespace
}  // namespace esaas::test
