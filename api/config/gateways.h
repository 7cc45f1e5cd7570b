#pragma once
// The table [gateway].

#include <filesystem>
#include <vector>

#include "api/config/table_reader.h"
#include "core/model/gateways.h"

namespace esaas::api::config {

model::Gateways read_gateways(const toml::table* table, const std::filesystem::path& directory,
                              std::vector<Mistake>& mistakes);

}  // namespace esaas::api::config
