#pragma once
// Fetches the answers that advice::read_inspection needs.

#include <functional>
#include <memory>

#include "reconcilers/runtime/monitor/cluster_reads.h"

namespace esaas::monitor {

/// Large mappings are read in parts, between which other clusters get their turn.
void fetch_inspection(ClusterReads& reads, std::shared_ptr<const state::Cluster> cluster,
                      std::function<void(es::Client::Bodies)> answer);

}  // namespace esaas::monitor
