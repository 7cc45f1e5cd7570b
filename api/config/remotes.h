#pragma once
// Reads the tables [[remote]].

#include "api/config/config.h"
#include "api/config/table_reader.h"

namespace esaas::api::config {

/// From the file's top table. Relative paths are taken from `directory`.
std::vector<model::RemoteCluster> read_remotes(TableReader& top, const std::filesystem::path& directory,
                                               std::vector<Mistake>& mistakes);

}  // namespace esaas::api::config
