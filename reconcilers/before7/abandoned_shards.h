#pragma once
// If the first start of a new shard fails, because its node stops or its disk is full, Elasticsearch 2 waits for ever
// for a copy that never existed, and the cluster stays red. Only a request to start the shard empty ends that. The same
// request would erase a shard that is merely out of reach, or hide that it was lost, so all of this has to hold:
//
//   - every data node has a volume that outlasts it, is a member, and has no files of the shard;
//   - the index was created as the outage began, or since, and at most a day ago. An older one may be on a disk that is
//     not mounted, or be one whose restore was interrupted;
//   - no data node has given up a volume since the index was created;
//   - no restore is under way;
//   - the index has the write block of first_commit.h.
//
// That request is never repeated: each try is decided on a new answer. A forced flush follows it. Pure.

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

void reconcile_abandoned_shards(const View& view, Draft& draft);

}  // namespace esaas::reconcile
