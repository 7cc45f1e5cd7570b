#pragma once
// Which cluster a companion with a kind is pointed at: the data nodes to which its cluster's address leads. Their
// places are reserved, so a restart of theirs changes nothing for it. Pure.

#include <string>

#include "reconcilers/plan/view.h"

namespace esaas::reconcile {

/// For a task that starts now. kUnavailable, with a sentence: no node serves, or its user is not created yet.
Result<model::Upstream> wanted_upstream(const View& view, const state::Node& node);

/// Why the node's task has to be pointed elsewhere; empty when it need not, or when there is nothing better yet.
std::string why_upstream_is_stale(const View& view, const state::Node& node);

/// Consumers of Kafka stop before a switch blocks writes, and start again after it: their messages wait in Kafka.
/// The Kibana of a former source stops while that looks for direct clients, since it would pass for one.
bool pauses_for_switch(const View& view, const state::Node& node);
/// Of a follower: a consumer that writes to its source has not stopped yet.
bool source_has_consumers(const View& view);

}  // namespace esaas::reconcile
