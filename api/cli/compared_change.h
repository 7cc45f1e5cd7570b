#pragma once
// A change of a resource that only the server knows the final form of.

#include "api/cli/change.h"

namespace esaas::api::cli {

/// Like `send_change`. Reads `target` before and after, and prints what differs.
Result<boost::json::object> send_and_compare(const Session& session, ChangeOptions options, std::string_view method,
                                             const std::string& target, const boost::json::object& body);

}  // namespace esaas::api::cli
