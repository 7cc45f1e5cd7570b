#pragma once
// `esaas log refill`: mends the topics, hears from the running controllers what their copies hold, and has the one with
// the best copy write what Kafka has lost (refill.h). It talks to them only through the shared topic, and never opens a
// log. A refill goes on when the command is interrupted.

#include <cstdint>
#include <string>

#include "reconcilers/runtime/ha/config.h"
#include "reconcilers/runtime/ha/patience.h"
#include "reconcilers/runtime/ha/rules/refill_rules.h"

namespace esaas::ha {

struct Refilled {
  std::string from = {};  ///< the controller; empty: nothing was lost
  std::uint64_t events = 0;
  std::uint32_t secrets = 0;
};

/// Errors: those of choose_copy and mend_topic, kConflict, kUnavailable.
Result<Refilled> refill_kafka(const HaConfig& config, const std::filesystem::path& data_dir,
                              const loop::RefillWish& wish, const Progress& progress);

}  // namespace esaas::ha
