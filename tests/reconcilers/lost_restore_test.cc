// A restore whose answer does not come.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reconcilers/plan/requests/requests.h"
#include "tests/reconcilers/side_scene.h"

namespace esaas::test {
namespace {

class LostRestore : public testing::Test {
 protected:
  LostRestore() {
    model::Request request;
    request.mutable_restore_snapshot()->set_repository("r");
    request.mutable_restore_snapshot()->set_snapshot("s");
    side.start(request);
    look_after({});
    sent_at = side.scene.now;
    side.scene.observation.asked.restores = true;
  }
  void look_after(Duration time) {
    side.wait(time);
    for (int i = 0; i < 2; ++i) {
      side.look();
      side.reconcile();
    }
  }
  void show_restore(Time began) {
    side.index("books", 0);
    side.scene.observation.restores = {{"books", "r/s", to_us(began)}};
  }

  SideScene side;
  Time sent_at;
};

TEST_F(LostRestore, IsSentAgainOnlyWhenTheMasterHasDroppedIt) {
  look_after(std::chrono::seconds{30});
  EXPECT_THAT(side.plan.repeats, testing::IsEmpty());
  EXPECT_TRUE(side.holds(rule::kElasticsearchDoesNotAnswer));
  side.scene.observation.asked.restores = false;
  look_after(reconcile::kRequestLasts);
  EXPECT_THAT(side.plan.repeats, testing::IsEmpty()) << "nobody has looked";
  side.scene.observation.asked.restores = true;
  look_after({});
  EXPECT_THAT(side.plan.repeats, testing::SizeIs(1));
}

TEST_F(LostRestore, SucceedsWhenTheClusterShowsIt) {
  show_restore(sent_at);
  look_after(std::chrono::minutes{5});
  EXPECT_THAT(side.outcome(), testing::StartsWith("succeeded"));
}

TEST_F(LostRestore, SucceedsWhenOnlyItsRepetitionIsRefused) {
  look_after(std::chrono::minutes{5});
  side.answer(false, "cannot restore index [books] because it's open");
  show_restore(sent_at);
  look_after({});
  EXPECT_THAT(side.outcome(), testing::StartsWith("succeeded"));
}

TEST_F(LostRestore, IsNotMistakenForAnEarlierOne) {
  show_restore(sent_at - std::chrono::minutes{1});
  look_after(std::chrono::minutes{5});
  side.answer(false, "cannot restore index [books] because it's open");
  look_after({});
  EXPECT_THAT(side.outcome(), testing::StartsWith("failed: cannot restore index [books] because it's open"));
}

}  // namespace
}  // namespace esaas::test
