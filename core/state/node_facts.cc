#include "core/state/node_facts.h"

#include "core/model/task_state.h"

namespace esaas::state {
namespace {

/// The latest task belongs to a place that the node has no more.
bool task_is_of_an_old_place(const Node& node) {
  return !has_place(node) || node.place_seq() > node.task().launch_seq();
}

}  // namespace

bool may_run(const Node& node) {
  if (!node.has_task() || !model::may_be_alive(node.task().state()) || node.declared_lost()) return false;
  return node.task().state() != model::TASK_STATE_GONE_BY_OPERATOR;
}

bool is_stopped(const Node& node) { return !may_run(node) && !lost_its_agent(node); }

bool is_out_of_sight(const Node& node) {
  if (!node.has_task()) return false;
  switch (node.task().state()) {
    case model::TASK_STATE_UNREACHABLE:
    case model::TASK_STATE_LOST:
    case model::TASK_STATE_UNKNOWN: return true;
    default: return false;
  }
}

bool lost_its_agent(const Node& node) {
  if (node.declared_lost()) return has_place(node);
  return node.has_task() && node.task().state() == model::TASK_STATE_GONE_BY_OPERATOR &&
         !task_is_of_an_old_place(node) && node.task().agent_id() == node.place().agent_id();
}

bool is_on_a_removed_agent(const Node& node) {
  if (node.task().state() == model::TASK_STATE_UNKNOWN) return true;
  return node.task().state() == model::TASK_STATE_LOST && node.task().reason().ends_with("_REMOVED");
}

bool is_joined(const Node& node) { return node.task().joined() && may_run(node); }

bool has_place(const Node& node) { return node.place_status() != PLACE_STATUS_NONE; }

bool is_reserved(const Node& node) { return node.place_status() == PLACE_STATUS_RESERVED; }

bool is_transient(const Node& node) { return node.place_status() == PLACE_STATUS_TRANSIENT; }

bool is_given_up(const Node& node) { return node.release_seq() != 0; }

bool was_ended_by_drain(const Node& node) {
  return node.task().reason() == "REASON_AGENT_DRAINING" && node.task().agent_id() == node.place().agent_id();
}

}  // namespace esaas::state
