#pragma once
// What would make a restore fail, by what a cluster says now of the snapshot and of its own indices.

#include <optional>
#include <string>

#include "api/routes/call.h"

namespace esaas::api {

struct RestoreOutlook {
  std::string lacks = {};  ///< the snapshot or an index that is not there, as a clause; empty: all are
  std::string open = {};   ///< an index that would be restored and is open in this cluster
};

/// Nothing: the cluster does not answer, or cannot read the repository.
boost::asio::awaitable<std::optional<RestoreOutlook>> look_at_restore(const Call& call, std::string cluster,
                                                                      const model::RestoreSnapshot& wanted);

}  // namespace esaas::api
