#include "reconcilers/runtime/ha/losses.h"

#include <fmt/format.h>

#include "reconcilers/runtime/ha/rules/loss_judge.h"
#include "reconcilers/runtime/ha/topic_setup.h"
#include "store/secrets/references.h"

namespace esaas::ha {

std::string lost_events(const SharedTopic& shared, std::uint64_t log, std::uint64_t seq) {
  return shared.with_reading([&](const loop::SharedReading& reading) { return loop::lost_events(reading, log, seq); });
}

std::string lost_secrets(const HaConfig& config, SharedTopic& shared, std::uint64_t seq) {
  if (const std::size_t missing = shared.secrets().missing(); missing > 0) {
    return fmt::format("topic {} has lost {} of its secrets, such as {}", shared_topic_of(config), missing,
                       shared.secrets().one_missing());
  }
  // The first leader stores its identity before the first event. Only a log that was moved in may lack it.
  const bool was_moved_in = !shared.gate().controller().empty();
  if (seq == 0 || was_moved_in || shared.secrets().knows(store::kControllerIdentitySecret)) return {};
  return "topic " + shared_topic_of(config) + " has lost its secrets";
}

}  // namespace esaas::ha
