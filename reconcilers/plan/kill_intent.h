#pragma once
// The intent to kill a task. For nodes, only nodes/stopping makes it; others do for rehearsals and stray tasks. Pure.

#include <string>
#include <utility>

#include "core/events/event.pb.h"
#include "core/state/state.pb.h"

namespace esaas::reconcile {

inline event::Event kill_intent(const state::Node& node, const std::string& task_id, std::string why) {
  event::Event event;
  event::TaskKillIntended& payload = *event.mutable_task_kill_intended();
  payload.set_node(node.name());
  payload.set_task_id(task_id);
  payload.set_why(std::move(why));
  return event;
}

}  // namespace esaas::reconcile
