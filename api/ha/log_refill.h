#pragma once
// `esaas log refill`: mends the topics, hears from the running controllers what their copies hold, and has the one with
// the best copy write what Kafka has lost (refill.h). It talks to them only through the shared topic, and never opens a
// log. A refill goes on when the command is interrupted.

#include <cstdint>
#include <string>

#include "api/config/config.h"
#include "api/ha/patience.h"
#include "reconcilers/loop/standby/refill_rules.h"

namespace esaas::api::ha {

struct Refilled {
  std::string from = {};  ///< the controller; empty: nothing was lost
  std::uint64_t events = 0;
  std::uint32_t secrets = 0;
};

/// Precondition: config.ha is set. Errors: those of choose_copy and mend_topic, kConflict, kUnavailable.
Result<Refilled> refill_kafka(const config::Config& config, const loop::RefillWish& wish, const Progress& progress);

}  // namespace esaas::api::ha
