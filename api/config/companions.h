#pragma once
// Reads the tables [[kafka]] and [[companion]].

#include <filesystem>
#include <vector>

#include "api/config/table_reader.h"

namespace esaas::api::config {

/// Sets `kafkas` and `companions` from the file's top table. Relative paths are taken from `directory`.
void read_companions(TableReader& top, const std::filesystem::path& directory, Config& config,
                     std::vector<Mistake>& mistakes);

/// The keys that say how a Kafka cluster is reached.
void read_kafka_access(TableReader& reader, const std::filesystem::path& directory, model::KafkaCluster& kafka);

}  // namespace esaas::api::config
