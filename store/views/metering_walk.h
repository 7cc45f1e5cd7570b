#pragma once
// MeteringWalk: the events that say what was used, in the order in which it happened. All records are read one after
// the other, and those that are about something else are passed over undecoded: as long as one event in thirty is
// metered, this is sooner than to look each up by the index. The end of a task while no controller ran is in the log
// when Mesos told of it; it is given out when the task ended (and passed over later). One thread at a time; must not
// outlive the log.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/events/event.pb.h"
#include "store/log/event_log.h"
#include "store/log/index_entries.h"
#include "store/views/pace.h"

namespace esaas::store {

class MeteringWalk {
 public:
  /// Of what happened before `to`. With a pace, which must outlive it, `next` may answer with a pause. `payloads`:
  /// others than those that are metered.
  static Result<MeteringWalk> open(const EventLog& log, Time to, const Pace* pace = nullptr,
                                   const PayloadSet& payloads = metering_payloads());

  /// The next event, or null at the end. It lives until the next call.
  Result<const event::Event*> next();

  /// Before the first `next`: the events of other clusters may be left out. They are when the index makes that quicker.
  Result<void> narrow_to(const std::string& cluster);

 private:
  Result<const event::Event*> next_of_cluster();
  MeteringWalk(const EventLog& log, std::uint64_t to_seq, const Pace* pace, const PayloadSet& payloads)
      : log_(&log), to_seq_(to_seq), pace_(pace), payloads_(&payloads) {}
  Result<void> find_late_ends(Time to);
  Result<const event::Event*> next_logged();
  [[nodiscard]] bool shall_pause();

  const EventLog* log_;
  std::uint64_t to_seq_;
  const Pace* pace_;
  const PayloadSet* payloads_;
  std::uint64_t next_seq_ = 1;                              // behind what the cursor reads
  std::uint64_t given_ = 0;                                 // events, since the clock was looked at
  std::unique_ptr<Cursor> cursor_;                          // null between two stretches
  const event::Event* ahead_ = nullptr;                     // read, and not given out yet
  std::vector<event::Event> late_ends_;                     // by when they happened, which is their time
  std::size_t late_end_ = 0;                                // the next of them
  std::optional<std::vector<std::uint64_t>> cluster_seqs_;  // still to be read, newest first
  std::unique_ptr<event::Event> cluster_event_;
};

}  // namespace esaas::store
