#pragma once
// Whether the cluster's health is known, and the figures of it on which a decision stands. Pure.

#include <optional>
#include <string_view>
#include <vector>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// The cluster's health must be known: a fresh answer of Elasticsearch.
std::optional<Refusal> refuse_unknown_health(const View& view);

/// The figures of a fresh observation on which a decision stood.
std::vector<model::Figure> health_basis(const View& view);

/// " Indices that lack a primary shard: a, b." Empty when the answer shows none.
std::string indices_without_primary(const Observation& seen);

}  // namespace esaas::reconcile
