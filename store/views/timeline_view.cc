#include "store/views/timeline_view.h"

#include <algorithm>
#include <map>

#include "core/events/event.pb.h"
#include "core/model/ids.h"
#include "core/state/fleet_state.h"
#include "store/views/index_walk.h"
#include "store/views/operation_view.h"
#include "store/views/time_search.h"

namespace esaas::store {
namespace {

/// A task ends within this time after its kill, unless its agent is away for longer.
constexpr Duration kKillTakes = std::chrono::hours{24};

/// The task whose end this event has asked for, or that ends by itself.
const std::string* task_meant_to_end(const event::Event& event) {
  if (event.has_task_kill_intended()) return &event.task_kill_intended().task_id();
  return event.has_rehearsal_intended() ? &event.rehearsal_intended().launch().task_id() : nullptr;
}

/// The entries so far. Walking back in time, the end of a task is met before the kill that explains it.
class Entries {
 public:
  void add(TimelineEntry entry) {
    if (!entry.task_id.empty()) open_ends_[entry.task_id] = entry.at_us;
    entries_.push_back(std::move(entry));
  }

  void look_at(const event::Event& event) {
    if (const std::string* task = task_meant_to_end(event); task != nullptr && open_ends_.erase(*task) > 0)
      std::erase_if(entries_, [&](const TimelineEntry& entry) { return entry.task_id == *task; });
    if (event.has_task_launch_intended()) open_ends_.erase(event.task_launch_intended().task_id());
    std::erase_if(open_ends_, [&](const auto& end) { return Duration{end.second - event.time_at_us()} > kKillTakes; });
  }

  [[nodiscard]] std::size_t size() const { return entries_.size(); }
  [[nodiscard]] bool are_settled() const { return open_ends_.empty(); }
  std::vector<TimelineEntry> take() { return std::move(entries_); }

 private:
  std::vector<TimelineEntry> entries_;
  std::map<std::string, std::int64_t> open_ends_;  // by task: when it ended
};

IndexQuery events_before(const state::Cluster& cluster, std::uint64_t seq) {
  // The request that made it comes first.
  const std::uint64_t requested = std::max<std::uint64_t>(cluster.created_seq(), 3) - 2;
  return {.kind = IndexKind::kCluster,
          .value = cluster.name(),
          .from_seq = requested,
          .to_seq = seq - 1,
          .newest_first = true};
}

LaunchedTask task_of(const event::Event& launch) {
  return {launch.task_launch_intended().task_id(), launch.task_launch_intended().agent_id()};
}

bool matches(const TimelineEntry& entry, const TimelineQuery& query) {
  return (query.kind.empty() || entry.kind == query.kind) && (query.node.empty() || entry.node == query.node);
}

bool is_of(const event::Event& event, const state::Cluster& cluster) {
  return event.cluster() == cluster.name() && event.tenant() == cluster.tenant() &&
         (event.seq() >= cluster.created_seq() || event.operation_requested().request().has_create());
}

}  // namespace

Result<TimelinePage> timeline(const EventLog& log, const state::Cluster& cluster, const TimelineQuery& query) {
  std::uint64_t end = query.cursor == 0 ? log.last_seq() + 1 : query.cursor;
  if (query.to) {
    ESAAS_TRY(const std::uint64_t later, first_seq_at(log, *query.to));
    end = std::min(end, later);
  }
  IndexWalk walk(log, events_before(cluster, end));
  Entries entries;
  TimelinePage page;
  bool collects = true;
  // Behind the page's last event the walk goes on only to learn whether the ends of tasks in it were asked for.
  for (std::size_t scanned = 1; collects || (!entries.are_settled() && scanned <= 2 * kViewScanMax); ++scanned) {
    ESAAS_TRY(const event::Event* event, walk.next());
    if (event == nullptr) break;
    if (!is_of(*event, cluster)) continue;
    entries.look_at(*event);
    if (query.from && from_us(event->time_at_us()) < *query.from) collects = false;
    if (!collects) continue;
    auto entry = timeline_entry(*event);
    if (entry && !matches(*entry, query)) entry.reset();
    // An end that may still drop out must not cost the page its last place.
    const bool is_full =
        entry && entries.size() >= query.limit && (entries.are_settled() || entries.size() >= kViewPageMax);
    if (is_full || scanned > kViewScanMax) {
      collects = false;
      page.next_cursor = event->seq() + 1;
    } else if (entry) {
      entries.add(std::move(*entry));
    }
  }
  page.entries = entries.take();
  if (page.entries.size() > query.limit) {
    page.entries.resize(query.limit);
    page.next_cursor = page.entries.back().seq;
  }
  return page;
}

Result<LaunchedTask> earlier_launch(const EventLog& log, const state::Cluster& cluster, const std::string& node,
                                    const std::string& task_id) {
  const auto is_launch = [&](const event::Event& event) {
    return is_of(event, cluster) && event.has_task_launch_intended() && event.task_launch_intended().node() == node;
  };
  if (!task_id.empty()) {
    if (const auto id = model::parse_id(task_id); id && id->seq >= 1 && id->seq <= log.last_seq()) {
      ESAAS_TRY(const event::Event event, log.read_one(id->seq));
      if (is_launch(event) && event.task_launch_intended().task_id() == task_id) return task_of(event);
    }
    return fail(ErrorCode::kNotFound, "node " + node + " never had that task", "task");
  }
  const state::Node* present = state::find_node(cluster, node);
  if (present != nullptr && present->attempt() > 1) {
    // The end of the earlier task is near the latest launch, while its own launch may be far back.
    IndexWalk walk(log, events_before(cluster, present->task().launch_seq()));
    for (std::size_t scanned = 0; scanned < kViewScanMax; ++scanned) {
      ESAAS_TRY(const event::Event* event, walk.next());
      if (event == nullptr) break;
      if (is_launch(*event)) return task_of(*event);
      if (event->task_status_changed().node() == node)
        return earlier_launch(log, cluster, node, event->task_status_changed().task_id());
    }
  }
  return fail(ErrorCode::kNotFound, "node " + node + " had no earlier process", "previous");
}

}  // namespace esaas::store
