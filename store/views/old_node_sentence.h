#pragma once
// What has become of a node that a cluster's owner runs, in words. Pure.

#include <string>

#include "core/events/event.pb.h"

namespace esaas::store {

inline std::string old_node_sentence(const event::OutsideNodeChanged& change) {
  const std::string node = "Old node " + change.node();
  switch (change.status()) {
    case model::OLD_NODE_STATUS_SAFE_TO_STOP: return node + " is safe to stop.";
    case model::OLD_NODE_STATUS_GONE: return node + " is gone: " + change.why();
    case model::OLD_NODE_STATUS_RETURNED: return node + " has returned.";
    default: return node + " is left to its owner.";
  }
}

}  // namespace esaas::store
