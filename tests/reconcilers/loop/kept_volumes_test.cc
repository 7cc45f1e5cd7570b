// What the controller asks of Mesos for volumes that are kept.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/state/kept.h"
#include "tests/reconcilers/loop/controller_fixture.h"

namespace esaas::loop {
namespace {

using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::Not;

class KeptVolumesTest : public ControllerFixture {
 protected:
  using Operation = mesos::wire::Offer::Operation;

  void ask(model::Request request) {
    command::SubmitOperation operation;
    operation.cluster = "search";
    operation.request = std::move(request);
    const auto answer = submit(command::Command{std::move(operation)});
    ASSERT_TRUE(answer.has_value()) << answer.error().detail;
  }

  /// Search's node has another place by now, and an offer shows the former one, which is answered.
  model::Place find_orphan() {
    place_search();
    const model::Place place = search_node().place();
    report(mesos::wire::TASK_GONE_BY_OPERATOR);
    settle();
    offer("o2");
    offer_reserved("o3", "agent-2", place);
    return place;
  }

  /// What agent-1 has free, and of the place only its volume.
  void offer_volume(const std::string& id, const model::Place& place) {
    Event event;
    add_offer(event, id, {});
    *event.mutable_offers()->mutable_offers(0)->add_resources() = reserved_for(place).back();
    give(event);
  }

  void finish_giving_back() {
    const auto releases = logged(event::Event::kOrphanReleaseIntended);
    ASSERT_FALSE(releases.empty());
    Event event;
    event.set_type(Event::UPDATE_OPERATION_STATUS);
    auto& status = *event.mutable_update_operation_status()->mutable_status();
    status.mutable_operation_id()->set_value(releases.back().orphan_release_intended().unreserve_operation());
    status.set_state(mesos::wire::OPERATION_FINISHED);
    give(event);
  }

  [[nodiscard]] std::vector<Operation::Type> last_accepted() const {
    std::vector<Operation::Type> types;
    const auto accepts = ports_.calls_of(Call::ACCEPT);
    if (accepts.empty()) return types;
    for (const Operation& operation : accepts.back().accept().operations()) types.push_back(operation.type());
    return types;
  }

  void expect_all_but_the_volume_given_back() const {
    ASSERT_THAT(last_accepted(), ElementsAre(Operation::UNRESERVE));
    const auto accepts = ports_.calls_of(Call::ACCEPT);
    std::vector<std::string> names;
    for (const auto& one : accepts.back().accept().operations(0).unreserve().resources()) names.push_back(one.name());
    EXPECT_THAT(names, testing::UnorderedElementsAre("cpus", "mem", "ports"));
  }

  [[nodiscard]] const model::Kept* kept(const model::Place& place) const {
    return state::find_kept(*controller_->state().find_cluster("search"), place.volume_id());
  }
};

TEST_F(KeptVolumesTest, AnOrphanIsKeptForThreeDaysAndHoldsOnlyItsDisk) {
  const model::Place place = find_orphan();
  ASSERT_NE(kept(place), nullptr);
  EXPECT_EQ(from_us(kept(place)->until_at_us()) - now_, std::chrono::days{3});
  expect_all_but_the_volume_given_back();
  finish_giving_back();
  restart();
  subscribe();
  offer_volume("o4", place);
  EXPECT_NE(kept(place), nullptr);
  EXPECT_EQ(logged(event::Event::kOrphanReleaseIntended).size(), 1U);
}

TEST_F(KeptVolumesTest, APurgedVolumeIsDestroyedWithItsNextOffer) {
  const model::Place place = find_orphan();
  finish_giving_back();
  model::Request request;
  request.mutable_purge_kept()->set_name(place.volume_id());
  request.mutable_purge_kept()->set_confirm("search");
  ask(request);
  offer_volume("o4", place);
  EXPECT_THAT(last_accepted(), ElementsAre(Operation::DESTROY, Operation::UNRESERVE));
  EXPECT_NE(kept(place), nullptr) << "until Mesos has answered";
  finish_giving_back();
  EXPECT_EQ(kept(place), nullptr);
}

TEST_F(KeptVolumesTest, ByReleaseAnOrphanIsDestroyedAtOnce) {
  options_.orphans = reconcile::OrphanPolicy::kRelease;
  restart();
  EXPECT_EQ(kept(find_orphan()), nullptr);
  EXPECT_THAT(last_accepted(), ElementsAre(Operation::DESTROY, Operation::UNRESERVE));
}

TEST_F(KeptVolumesTest, WithNoTimeToKeepAnOrphanIsDestroyedAtOnce) {
  options_.settings.keep_for = Duration{0};
  restart();
  EXPECT_EQ(kept(find_orphan()), nullptr);
  EXPECT_THAT(last_accepted(), ElementsAre(Operation::DESTROY, Operation::UNRESERVE));
}

TEST_F(KeptVolumesTest, AnUndeleteReservesBesideTheVolumeAndCreatesNoOther) {
  place_search();
  report(mesos::wire::TASK_RUNNING);
  settle();
  const model::Place place = search_node().place();
  model::Request request;
  request.mutable_delete_()->set_confirm("search");
  request.mutable_delete_()->set_keep_s(3600);
  ask(request);
  EXPECT_FALSE(ports_.calls_of(Call::KILL).empty());
  report(mesos::wire::TASK_KILLED);
  settle();
  offer_reserved("o2", "agent-1", place);
  expect_all_but_the_volume_given_back();
  finish_giving_back();

  request.mutable_undelete();
  ask(request);
  offer("o3");
  EXPECT_FALSE(search_node().has_place()) << "an offer without its volume";
  offer_volume("o4", place);
  EXPECT_EQ(search_node().place().volume_id(), place.volume_id());
  EXPECT_THAT(last_accepted(), Contains(Operation::RESERVE));
  EXPECT_THAT(last_accepted(), Not(Contains(Operation::CREATE)));
}

}  // namespace
}  // namespace esaas::loop
