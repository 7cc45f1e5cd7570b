#pragma once
// When a cluster may have more than one master: before engine 7, while it goes between one and two master-eligible
// nodes and the quorum is one. This is row B of api/manual/guarantees.md.

#include <cstddef>

#include "core/state/state.pb.h"
#include "tests/simulation/model_elasticsearch.h"

namespace esaas::simulation {

std::size_t masters_allowed(const state::Cluster& cluster, const ModelElasticsearch& engines);

/// The only kind of split in which both sides have shards and go on running, so that writes can be lost.
bool is_split_by_returned_master(const state::Cluster& cluster, const ModelElasticsearch& engines);

}  // namespace esaas::simulation
