#pragma once
// What the fold keeps of the time in which a cluster lacks primary shards or does not answer (state.proto, Outage).
// Pure.

#include <cstdint>

#include "core/state/state.pb.h"

namespace esaas::state {

/// Green or yellow.
bool has_all_primaries(const model::Health& health);

/// The node is about to give up its volume, and with it whatever the cluster misses may go.
void note_volume_left(Cluster& cluster, const Node& node, std::int64_t at_us);
/// The last health has more data nodes than there are volumes now: one was given up before its loss showed.
bool counts_volume_that_left(const Cluster& cluster);

}  // namespace esaas::state
