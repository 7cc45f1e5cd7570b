#pragma once
// Which nodes Elasticsearch allocates no shards to: the data nodes that leave and still run, or may be started again,
// and a second master until the quorum is two (before7/minimum_master_nodes.h).
// The setting is transient and always holds the full list, so that putting it twice does no harm. What the cluster's
// owner excludes stays in it and is put back in the end (owners_settings.h). A list that Elasticsearch does not show in
// force (a full restart forgets transient settings) is put again.

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

void reconcile_exclusions(const View& view, Draft& draft);

}  // namespace esaas::reconcile
