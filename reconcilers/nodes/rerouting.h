#pragma once
// Elasticsearch gives up on a copy of a shard that could not be made: from 5.0 on after five failures, and before that
// until something else changes the allocation. The cause may be long gone (a disk that was full, a lock that a search
// held), so whatever waits for such a copy would wait for ever. The engine is asked to try again when a wait has lasted
// a minute and no copy is under way, and then at intervals that double, up to an hour. Only the first request of a wait
// is an event; the others repeat it, so that the log does not grow while nothing changes. Pure.

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

void reconcile_rerouting(const View& view, Draft& draft);

}  // namespace esaas::reconcile
