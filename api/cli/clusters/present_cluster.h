#pragma once
// For commands that change part of a value which the API replaces as a whole.

#include "api/cli/change.h"

namespace esaas::api::cli {

/// Reads the cluster, and makes the change conditional on its revision. kConflict: a request of this kind is queued, so
/// a body made from the present values would take it back.
Result<boost::json::object> read_for_change(const Session& session, const std::string& cluster, std::string_view kind,
                                            ChangeOptions& change);

}  // namespace esaas::api::cli
