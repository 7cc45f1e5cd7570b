#pragma once
// Offsets that were gone from Kafka before an indexer read them. Pure.

#include <cstdint>
#include <string>

#include "core/model/monitoring.pb.h"

namespace esaas::model {

/// Without its group.
LostRange lost_range(const std::string& topic, std::int32_t partition, std::int64_t first, std::int64_t count,
                     std::int64_t found_at_us);

/// A sentence.
std::string loss_in_words(const LostRange& range);

}  // namespace esaas::model
