// What is kept of rehearsals, and for how long.

#include "core/state/evolve_rehearsal.h"

#include <gtest/gtest.h>

#include "core/events/event.pb.h"
#include "core/state/fleet_state.h"

namespace esaas::state {
namespace {

event::RehearsalIntended intended() {
  event::RehearsalIntended payload;
  payload.set_node("rehearsal-7");
  payload.set_group("data");
  payload.mutable_place()->set_transient(true);
  payload.mutable_launch()->set_node("rehearsal-7");
  payload.mutable_launch()->set_task_id("search.rehearsal-7.task-7");
  payload.mutable_launch()->mutable_inputs()->set_version("7.17.28");
  return payload;
}

event::RehearsalEnded ended() {
  event::RehearsalEnded payload;
  payload.set_node("rehearsal-7");
  payload.set_group("data");
  payload.set_outcome(event::REHEARSAL_OUTCOME_PASSED);
  payload.mutable_inputs()->set_version("7.17.28");
  return payload;
}

class EvolveRehearsal : public ::testing::Test {
 protected:
  EvolveRehearsal() {
    event_.set_operation_id("op-1");
    event_.set_seq(7);
    cluster_.set_active_operation("op-1");
    apply(cluster_, intended(), event_);
  }

  Cluster cluster_;
  event::Event event_;
};

TEST_F(EvolveRehearsal, ItsNodeIsFoundByNameAndInNoList) {
  ASSERT_EQ(cluster_.rehearsals_size(), 1);
  EXPECT_TRUE(cluster_.nodes().empty());
  const Node* node = find_node(cluster_, "rehearsal-7");
  ASSERT_NE(node, nullptr);
  EXPECT_EQ(node->task().task_id(), "search.rehearsal-7.task-7");
  EXPECT_EQ(node->place_status(), PLACE_STATUS_TRANSIENT);
}

TEST_F(EvolveRehearsal, WhatCameOfItStaysAsLongAsItsOperation) {
  apply(cluster_, ended(), event_);
  ASSERT_EQ(cluster_.rehearsals_size(), 1);
  EXPECT_EQ(cluster_.rehearsals(0).outcome(), event::REHEARSAL_OUTCOME_PASSED);
  forget_rehearsals(cluster_, "op-1");
  EXPECT_TRUE(cluster_.rehearsals().empty());
}

TEST_F(EvolveRehearsal, OneThatOutlivesItsOperationIsKeptUntilItHasEnded) {
  forget_rehearsals(cluster_, "op-1");
  cluster_.clear_active_operation();
  ASSERT_EQ(cluster_.rehearsals_size(), 1) << "its task may run";
  apply(cluster_, ended(), event_);
  EXPECT_TRUE(cluster_.rehearsals().empty());
}

}  // namespace
}  // namespace esaas::state
