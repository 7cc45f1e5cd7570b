#pragma once
// What happened to a cluster, newest first, and which tasks its nodes had. Thread-safe; may block on the disk.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/time.h"
#include "core/state/state.pb.h"
#include "store/log/event_log.h"
#include "store/views/timeline_entry.h"

namespace esaas::store {

/// Empty fields do not filter.
struct TimelineQuery {
  std::string kind = {};
  std::string node = {};
  std::optional<Time> from = {};  ///< inclusive
  std::optional<Time> to = {};    ///< exclusive
  std::uint64_t cursor = 0;       ///< only events before it
  std::size_t limit = 100;
};

struct TimelinePage {
  std::vector<TimelineEntry> entries;
  std::uint64_t next_cursor = 0;  ///< 0: no more. A page may be short, even empty, and go on.
};

/// Of this cluster alone, not of earlier ones with its name.
Result<TimelinePage> timeline(const EventLog& log, const state::Cluster& cluster, const TimelineQuery& query);

struct LaunchedTask {
  std::string task_id;
  std::string agent_id;
};

/// The launch of a task that the node had, by its id; with an empty id, of the task before its latest. kNotFound: there
/// is none.
Result<LaunchedTask> earlier_launch(const EventLog& log, const state::Cluster& cluster, const std::string& node,
                                    const std::string& task_id);

}  // namespace esaas::store
