#pragma once
// `esaas log move`: a log with its idempotency keys and secrets from a data directory into Kafka, and back. No server
// may run on the directory, and none may lead the topic. A move that was interrupted goes on when it is run again, and
// until it is verified the topic is closed to controllers.

#include <cstdint>

#include "core/base/hash.h"
#include "core/base/result.h"
#include "reconcilers/runtime/ha/config.h"
#include "reconcilers/runtime/ha/patience.h"

namespace esaas::ha {

struct Moved {
  std::uint64_t events = 0;
  Hash chain_hash{};  ///< of the newest event, the same on both sides
  std::size_t secrets = 0;
};

/// The directory becomes a copy of the topic. Errors: kConflict (a controller leads the
/// topic, or it has other events), kUnavailable (Kafka, or a server holds the directory), kNotFound, kDataLoss.
Result<Moved> move_to_kafka(const HaConfig& config, const std::filesystem::path& data_dir, const Progress& progress);

/// The directory, which may be empty, becomes an embedded log, and the topic is closed. Errors: as above, and kConflict
/// when another controller has taken the log already, unless `again`: it would go on in two places.
Result<Moved> move_from_kafka(const HaConfig& config, const std::filesystem::path& data_dir, bool again,
                              const Progress& progress);

}  // namespace esaas::ha
