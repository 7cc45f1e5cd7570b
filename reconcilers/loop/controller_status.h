#pragma once
// The part of a ControllerStatus that the controller knows without its host.

#include "reconcilers/loop/controller.h"
#include "reconcilers/loop/front.h"

namespace esaas::loop {

inline void note_status(Controller& controller, ControllerStatus& status) {
  status.mesos_connected = controller.mesos_connected();
  status.framework_id = controller.state().head.framework_id();
  status.stopped_reason = controller.stopped_reason();
  status.durable_seq = controller.durable_seq();
  status.sequenced_seq = controller.state().seq();
  status.use_known_until = controller.use_known_until();
  status.leader_term = controller.state().head.leader_term();
  status.ledger_lines = controller.audit().newest().by_status;
  status.stock = controller.audit().newest().stock;
  status.copies_complete_at = controller.copies().complete_times();
}

}  // namespace esaas::loop
