#pragma once
// esaas import marathon: proposes clusters for an export of Marathon's apps, and creates them when asked to.

#include "api/cli/commands.h"

namespace esaas::api::cli {

void add_import_command(CLI::App& app, Session& session, Action& action);

}  // namespace esaas::api::cli
