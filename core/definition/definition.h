#pragma once
// The definition of a cluster. Pure.

#include <boost/json/object.hpp>

#include <cstdint>
#include <optional>

#include "core/base/result.h"
#include "core/definition/definition.pb.h"
#include "core/state/state.pb.h"

namespace esaas::definition {

model::Definition definition_of(const state::Cluster& cluster);

/// The ETag. Unlike a revision, it stays the same when a queued operation begins, and covers the windows.
std::uint64_t tag_of(const state::Cluster& cluster);
/// kConflict, rule `revision_matches`, unless there is no `wanted` tag or the cluster has it. `cluster` may be null.
Result<void> check_tag(const state::Cluster* cluster, std::optional<std::uint64_t> wanted);

/// In the listed form (forms.h), without references to secrets.
boost::json::object shown(const model::Definition& definition);

}  // namespace esaas::definition
