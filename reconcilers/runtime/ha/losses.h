#pragma once
// What the shared topic shows of losses. Each answer is a sentence; empty: nothing is known to be lost.

#include <cstdint>
#include <string>

#include "reconcilers/runtime/ha/shared_topic.h"

namespace esaas::ha {

/// For one who knows that the log's topic ends with event `seq`.
std::string lost_events(const SharedTopic& shared, std::uint64_t log, std::uint64_t seq);

/// For one who has read the shared topic to its end since its log had event `seq`.
std::string lost_secrets(const HaConfig& config, SharedTopic& shared, std::uint64_t seq);

}  // namespace esaas::ha
