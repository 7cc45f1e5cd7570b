#pragma once
// Restores a snapshot into a new cluster like the one that took it: three operations, of which the last waits for the
// others (reconcilers/operations/side_snapshots.cc).

#include "api/routes/call.h"

namespace esaas::api {

/// Answers with the restore. A dry run is that of the creation.
boost::asio::awaitable<Result<http::Response>> restore_into(Call& call);

}  // namespace esaas::api
