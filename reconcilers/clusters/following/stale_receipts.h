#pragma once
// The copier's index of digests is deleted after a switch. Elasticsearch 2 imports it again from a node that was away
// then, without its shard, and the cluster stays red. Nobody needs it any more, so it is deleted again. Pure.

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

void reconcile_stale_receipts(const View& view, Draft& draft);

}  // namespace esaas::reconcile
