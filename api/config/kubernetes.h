#pragma once
// Reads the tables [[kubernetes]] and default_platform.

#include "api/config/config.h"
#include "api/config/table_reader.h"

namespace esaas::api::config {

/// From the file's top table, before [mesos] is read. Relative paths are taken from `directory`.
void read_platforms(TableReader& top, const std::filesystem::path& directory, const Environment& environment,
                    Config& config, std::vector<Mistake>& mistakes);

}  // namespace esaas::api::config
