#pragma once
// A node of 2.x deletes a copy that has moved away only if the cluster state stands still during its check, and tries
// again only when the routing table changes. The settings that end a drain can interrupt that check. In an index
// without replicas, the leftover copy becomes the primary as soon as the current one fails. So an empty reroute, which
// always publishes a new routing table, follows when moves have ended. Pure.

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// Call it after all that may send a request in this plan.
void reconcile_leftover_copies(const View& view, Draft& draft);

}  // namespace esaas::reconcile
