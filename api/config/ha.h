#pragma once
// Reads the table [ha].

#include <filesystem>
#include <optional>
#include <vector>

#include "api/config/table_reader.h"

namespace esaas::api::config {

/// Nothing when `table` is null. Relative paths are taken from `directory`.
std::optional<ha::HaConfig> read_ha(const toml::table* table, const std::filesystem::path& directory,
                                    std::vector<Mistake>& mistakes);

}  // namespace esaas::api::config
