#pragma once
// What holds for the flags of every command: durations take units, an empty selection is refused, a bare number is
// repeated in words, and a common flag that had no effect is reported.

#include <CLI/CLI.hpp>

#include "api/cli/session.h"

namespace esaas::api::cli {

/// Before parsing, for `command` and all below it. `session` outlives the parsing.
void add_flag_rules(CLI::App& command, Session& session);

/// After the command has run: compares the common flags that were typed with what the session was used for.
void report_unused_flags(const CLI::App& app, const Session& session);

}  // namespace esaas::api::cli
