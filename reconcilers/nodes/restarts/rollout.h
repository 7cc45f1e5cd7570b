#pragma once
// The one rollout: nodes that run otherwise than they are wanted (state::runs_as_wanted: another version, other
// settings or plugins, a restart that was asked for) are taken through a restart, one after the other, on their own
// data. ../README.md has the steps.
//
// The rules keep the next one waiting until copies of shards are assigned again. Order: data nodes, coordinating
// nodes, masters that hold data, dedicated masters, and the elected master last of all: each election costs a moment.
//
// A pause holds the next beginning; what has begun is brought to its end. What is no longer wanted before its kill, or
// can not be done for too long, ends without a kill: nothing is left behind, and it begins anew when it may. A node
// that crashed needs no restart: it comes back with what is wanted. A node that runs and is no member is started anew
// at once, for nothing is lost with it. Proxies and Kibana are restarted one at a time, without the steps of
// Elasticsearch.

#include "reconcilers/nodes/restarts/allocation.h"
#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// Begins the node's restart if the rules allow it, and holds otherwise. The rollout takes the further steps.
void begin_restart(const View& view, Draft& draft, const state::Node& node, std::string why);

/// Before the launches. The stop of a node that a drain has evicted becomes a restart, so that its shards wait for it.
void adopt_evictions(const View& view, Draft& draft);

void reconcile_rollout(const View& view, Draft& draft);

}  // namespace esaas::reconcile
