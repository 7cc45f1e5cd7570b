#include "reconcilers/mesos/protocol/role_admission.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

namespace esaas::mesos {
namespace {

using std::chrono::seconds;
using testing::ElementsAre;
using testing::IsEmpty;
using testing::Key;

/// A master that lets the framework have some roles, and says of all others together that they are refused.
class RoleAdmissionTest : public testing::Test {
 protected:
  bool subscribe() {
    for (int attempt = 0; attempt < 100; ++attempt) {
      const auto asked = roles_.to_subscribe_with();
      if (admits(asked)) {
        roles_.taken(asked);
        return true;
      }
      if (!roles_.subscription_refused(asked, "refused", now_)) return false;
    }
    ADD_FAILURE() << "it never ends";
    return false;
  }
  /// All that may be asked for now. Answers how often the master was asked.
  int update() {
    int asked_times = 0;
    while (const auto asked = roles_.next(now_)) {
      ++asked_times;
      if (admits(*asked)) {
        roles_.taken(*asked);
      } else {
        roles_.refused(*asked, "refused", now_);
      }
    }
    return asked_times;
  }
  [[nodiscard]] bool admits(const RoleAdmission::Roles& asked) const {
    return (!asked.empty() || admits_none_) && std::ranges::includes(admitted_, asked);
  }

  RoleAdmission roles_;
  RoleAdmission::Roles admitted_{"a", "b", "c"};
  bool admits_none_ = true;
  Time now_ = from_us(1'000'000'000);
};

TEST_F(RoleAdmissionTest, AllAreHadAtOnceWhereNoneIsRefused) {
  roles_.want({"a", "b"});
  EXPECT_TRUE(subscribe());
  EXPECT_EQ(update(), 0);
  roles_.want({"a", "b", "c"});
  EXPECT_EQ(update(), 1);
  EXPECT_THAT(roles_.in_force(), ElementsAre("a", "b", "c"));
  EXPECT_FALSE(roles_.next_at().has_value());
  EXPECT_THAT(roles_.missing(), IsEmpty());
}

TEST_F(RoleAdmissionTest, OneThatIsRefusedKeepsNoOtherAwayAndIsHadWhenItIsAllowed) {
  roles_.want({"a", "b", "no", "c", "never"});
  EXPECT_TRUE(subscribe());
  update();
  EXPECT_THAT(roles_.in_force(), ElementsAre("a", "b", "c"));
  EXPECT_THAT(roles_.missing(), ElementsAre(Key("never"), Key("no")));
  EXPECT_TRUE(subscribe()) << "anew, and at once with all but those";
  EXPECT_THAT(roles_.in_force(), ElementsAre("a", "b", "c"));
  EXPECT_EQ(update(), 0) << "not before a pause";
  admitted_.insert("no");
  now_ += seconds{5};
  EXPECT_EQ(update(), 2);
  EXPECT_THAT(roles_.in_force(), ElementsAre("a", "b", "c", "no"));
  now_ += seconds{5};
  EXPECT_EQ(update(), 0) << "the pauses grow";
  now_ += seconds{5};
  EXPECT_EQ(update(), 1);
}

TEST_F(RoleAdmissionTest, ANewOneThatIsRefusedLeavesTheOthersInForce) {
  roles_.want({"a"});
  subscribe();
  roles_.want({"a", "no"});
  EXPECT_EQ(update(), 1);
  EXPECT_THAT(roles_.in_force(), ElementsAre("a"));
  roles_.want({"a", "b", "no"});
  EXPECT_EQ(update(), 1) << "and no later one waits for it";
  EXPECT_THAT(roles_.in_force(), ElementsAre("a", "b"));
}

TEST_F(RoleAdmissionTest, AMasterThatWantsARoleToBeginWithGetsOne) {
  admits_none_ = false;
  EXPECT_FALSE(subscribe()) << "there is no tenant yet";
  roles_.want({"b", "no"});
  EXPECT_TRUE(subscribe());
  update();
  EXPECT_THAT(roles_.in_force(), ElementsAre("b"));
}

TEST_F(RoleAdmissionTest, WhatIsNotAllowedAnyMoreIsLeftAtTheNextSubscription) {
  roles_.want({"a", "b"});
  subscribe();
  admitted_ = {"a"};
  EXPECT_TRUE(subscribe());
  update();
  EXPECT_THAT(roles_.in_force(), ElementsAre("a"));
  admitted_ = {};
  admits_none_ = false;
  EXPECT_FALSE(subscribe()) << "nothing is left: it is tried again later";
  admitted_ = {"a", "b"};
  EXPECT_TRUE(subscribe());
  now_ += seconds{400};
  update();
  EXPECT_THAT(roles_.in_force(), ElementsAre("a", "b"));
}

TEST_F(RoleAdmissionTest, WhatIsNotWantedAnyMoreIsGivenBack) {
  roles_.want({"a", "b"});
  subscribe();
  roles_.want({"a"});
  EXPECT_EQ(roles_.next(now_), RoleAdmission::Roles{"a"});
}

TEST_F(RoleAdmissionTest, AMasterThatDoesNotAnswerIsAskedAgainAfterAPause) {
  roles_.want({"a"});
  subscribe();
  roles_.want({"a", "b"});
  ASSERT_TRUE(roles_.next(now_));
  EXPECT_EQ(roles_.told(), (RoleAdmission::Roles{"a", "b"}));
  EXPECT_FALSE(roles_.next(now_)) << "it is being asked";
  roles_.unanswered(now_);
  EXPECT_FALSE(roles_.next(now_));
  EXPECT_TRUE(roles_.next(now_ + seconds{5}));
}

TEST(RoleRefusal, IsKnownByTheMastersWords) {
  EXPECT_TRUE(is_about_roles("Not authorized to register framework  with roles { es-a, es-b }"));
  EXPECT_TRUE(is_about_roles("Roles { es-b } are not present in the master's --roles"));
  EXPECT_FALSE(is_about_roles("Framework has been removed"));
}

}  // namespace
}  // namespace esaas::mesos
