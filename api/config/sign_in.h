#pragma once
// Reads the table [sign_in].

#include <filesystem>
#include <vector>

#include "api/config/table_reader.h"

namespace esaas::api::config {

/// `table` may be null. Relative paths are taken from `directory`.
auth::SignInSettings read_sign_in(const toml::table* table, const HttpConfig& http,
                                  const std::filesystem::path& directory, std::vector<Mistake>& mistakes);

}  // namespace esaas::api::config
