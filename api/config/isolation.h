#pragma once
// Reads the table [isolation].

#include <vector>

#include "api/config/table_reader.h"

namespace esaas::api::config {

/// `table` may be null.
state::Isolation read_isolation(const toml::table* table, std::vector<Mistake>& mistakes);

}  // namespace esaas::api::config
