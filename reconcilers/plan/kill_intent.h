#pragma once
// The intent to stop a node's task. Pure.

#include <string>
#include <utility>

#include "core/events/event.pb.h"
#include "core/state/state.pb.h"

namespace esaas::reconcile {

inline event::Event kill_intent(const state::Node& node, std::string why) {
  event::Event event;
  event::TaskKillIntended& payload = *event.mutable_task_kill_intended();
  payload.set_node(node.name());
  payload.set_task_id(node.task().task_id());
  payload.set_why(std::move(why));
  return event;
}

}  // namespace esaas::reconcile
