#pragma once
// Subject: one node in a round, with its objects. Borrowed.

#include "core/events/event.pb.h"
#include "reconcilers/kubernetes/platform/round.h"

namespace esaas::kubernetes {

struct Subject {
  const state::Cluster& cluster;
  const state::Node& node;
  Site site;

  [[nodiscard]] const std::string& place() const { return node.place().volume_id(); }

  /// Names the node and its place in a payload.
  template <typename Payload>
  Payload& name_in(Payload* payload) const {
    payload->set_node(node.name());
    payload->set_volume_id(place());
    return *payload;
  }
};

}  // namespace esaas::kubernetes
