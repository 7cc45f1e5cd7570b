#pragma once
// The table [ha] of the configuration. A plain value.

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <string>

#include "core/model/kafka_cluster.h"
#include "store/os/secret_file.h"

namespace esaas::ha {

/// Several controllers on one log in Kafka.
struct HaConfig {
  std::string name;  ///< of this controller
  std::string url;   ///< at which the others reach its API
  store::SecretFile key_file;
  std::filesystem::path ca_file;  ///< for the others' certificates; empty: the system's authorities
  model::KafkaCluster kafka;
  std::string topic = "esaas-log";
  std::uint32_t replication_factor = 3;
  std::chrono::milliseconds lease{4'000};            ///< a leader that Kafka has not confirmed for so long stops
  std::chrono::milliseconds session_timeout{6'000};  ///< of the group that elects
};

}  // namespace esaas::ha
