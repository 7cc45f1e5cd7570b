#pragma once
// The bytes of a fleet whose objects are kept one by one. Pure.

#include <memory>
#include <span>
#include <string>

#include "core/state/state.pb.h"

namespace esaas::state {

/// Equal to `encode` of the FleetState that has them. Clusters are in the order of their names, operations of their
/// ids.
std::string encode(const Fleet& head, std::span<const std::shared_ptr<const Cluster>> clusters,
                   std::span<const std::shared_ptr<const Operation>> operations);

}  // namespace esaas::state
