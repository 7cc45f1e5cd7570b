#pragma once
// The table of nodes, of one cluster or of all.

#include <string>
#include <vector>

#include "api/cli/session.h"

namespace esaas::api::cli {

/// On a terminal each node's state, restarts, load and address follow `columns`. The exit code.
int print_nodes(const Session& session, const std::string& target, std::vector<Column> columns);

}  // namespace esaas::api::cli
