#pragma once
// Checks of the keys that say where a program comes from. An empty value passes.

#include "api/config/table_reader.h"

namespace esaas::api::config {

void check_sha256(TableReader& reader, const std::string& sha256, std::string_view key = "sha256");
void check_image(TableReader& reader, const std::string& image);

}  // namespace esaas::api::config
