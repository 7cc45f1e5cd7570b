#pragma once
// How long shards catch up in a rolling restart, estimated from the cluster's last one, or else from its size. Pure.

#include <cstdint>

#include "core/base/time.h"
#include "core/state/state.pb.h"

namespace esaas::reconcile {

inline constexpr Duration kNodeStarts = std::chrono::minutes{2};
inline constexpr Duration kRequestIsAnswered = std::chrono::seconds{5};

/// Of the shards of one node of the group.
Duration recovery_of_one(const state::Cluster& cluster, const model::NodeGroup& group);

/// By the request alone: a campaign asks for every waiting cluster in every plan, so it cannot work out a Course.
struct Restarts {
  std::uint32_t count = 0;  ///< of nodes, one after another
  Duration recovery{};      ///< of all of them
};
Restarts restarts_of(const state::Cluster& cluster, const model::Request& request);

/// The log does not know how full a volume is, so half of it counts.
inline std::uint64_t assumed_bytes_on(const model::Resources& resources) {
  return std::uint64_t{resources.disk_mib()} << 19;
}

}  // namespace esaas::reconcile
