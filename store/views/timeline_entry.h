#pragma once
// What an event is in the timeline of its cluster: its kind, how bad it is, and its plain words. Pure.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/events/fwd.h"
#include "core/model/model.pb.h"

namespace esaas::store {

inline constexpr std::string_view kTimelineKinds = "crash|health|restart|move|alert|change";

struct TimelineEntry {
  std::string_view kind;      ///< one of kTimelineKinds
  std::string_view severity;  ///< info, warning or critical
  std::string text;
  std::string node = {};
  std::string task_id = {};             ///< of a crash
  std::vector<std::string> lines = {};  ///< the last errors of that task
  std::optional<model::Request> request = {};
  std::string reason = {};  ///< in the user's words
  std::uint64_t seq = 0;
  std::int64_t at_us = 0;
  std::string user = {};
  std::string operation_id = {};
};

/// Nothing for bookkeeping. Every end of a task is a crash here: only earlier events tell that it was asked for.
std::optional<TimelineEntry> timeline_entry(const event::Event& event);

/// "scale group data to 5 nodes".
std::string request_in_words(const model::Request& request);

}  // namespace esaas::store
