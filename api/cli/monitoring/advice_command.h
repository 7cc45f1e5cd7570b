#pragma once
// esaas advice show|history|checks|apply|replay

#include "api/cli/commands.h"

namespace esaas::api::cli {

void add_advice_command(CLI::App& app, Session& session, Action& action);

}  // namespace esaas::api::cli
