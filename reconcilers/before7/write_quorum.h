#pragma once
// Elasticsearch 2 takes a write to an index with two or more replicas only while a majority of its copies is started.
// With too few data nodes that is never so: the cluster is merely yellow, and every write times out. A hold says it.
// Pure.

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

void reconcile_write_quorum(const View& view, Draft& draft);

}  // namespace esaas::reconcile
