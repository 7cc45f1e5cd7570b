#pragma once
// Many operations in one request.

#include <boost/json/array.hpp>

#include "api/cli/change.h"

namespace esaas::api::cli {

/// Sends them, in as many requests as it takes, and tells of each what came of it; with `change.wait` also of its end.
/// The worst exit code of them.
int run_batch(const Session& session, const ChangeOptions& change, const boost::json::array& operations);

}  // namespace esaas::api::cli
