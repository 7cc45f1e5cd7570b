#pragma once
// --dry-run --rehearse: a preview, and then what only a temporary task can show.

#include "api/cli/change.h"

namespace esaas::api::cli {

/// As run_change. With `rehearses` it has to be a dry run, and waits for the rehearsal after the preview.
int run_rehearsed_change(const Session& session, const ChangeOptions& options, bool rehearses, std::string_view method,
                         const std::string& target, const boost::json::object& body);

}  // namespace esaas::api::cli
