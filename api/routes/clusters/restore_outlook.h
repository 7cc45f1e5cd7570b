#pragma once
// What would make a restore fail, by what a cluster says now of the snapshot and of its own indices.

#include <optional>
#include <string>

#include "api/routes/call.h"
#include "reconcilers/fleet/preview/outlook.h"

namespace esaas::api {

/// Nothing: the cluster does not answer, or cannot read the repository.
boost::asio::awaitable<std::optional<reconcile::RestoreOutlook>> look_at_restore(const Call& call, std::string cluster,
                                                                                 const model::RestoreSnapshot& wanted);

}  // namespace esaas::api
