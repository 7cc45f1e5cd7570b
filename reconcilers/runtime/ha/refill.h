#pragma once
// The work of the controller that `esaas log refill` has chosen: it writes what the topics lack from its copy. Nothing
// is deleted in Kafka. A topic that holds the beginning of the log gets the rest; any other gets the whole log again.

#include <optional>
#include <string_view>

#include "reconcilers/runtime/ha/topic_filler.h"

namespace esaas::ha {

/// Precondition: the gate is REFILLING for this controller, and nothing else appends to the log. Opens the gate, and
/// answers where the copy ends in the topic. May be repeated after an error.
/// Errors: kUnavailable (try again), kConflict (it would give up events, which the gate does not accept), the log's.
Result<std::optional<store::topic::Position>> refill_topics(const TopicFiller::Ground& ground);

}  // namespace esaas::ha
