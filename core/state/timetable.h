#pragma once
// Timetable: when a cluster may be changed by a campaign or an automatic restart, by its windows and by the freezes of
// the cluster, its tenant and the fleet (decision 0055). Pure. It remembers the windows that it has read, so it is for
// one thread, and must not outlive the head.

#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/time.h"
#include "core/model/rule_ids.h"
#include "core/model/weekly_hours.h"
#include "core/state/state.pb.h"

namespace esaas::state {

/// Rule: A campaign or a renewal waits for the end of a [freeze](calendar.md). `esaas campaign override` passes it in
/// an emergency.
inline constexpr std::string_view kFrozen = "frozen";
inline constexpr std::string_view kWaitsForWindow = rule::kWaitsForWindow;

struct Closure {
  std::string_view rule;
  Time until;                             ///< when this reason ends; another may follow
  const model::Freeze* freeze = nullptr;  ///< with kFrozen

  /// A sentence that stays the same while the reason does.
  [[nodiscard]] std::string why() const;
};

/// Its own, or else its tenant's; null: it is always open.
const model::Windows* windows_of(const Fleet& head, const Cluster& cluster);
/// Of the cluster, its tenant and the fleet, that have not expired at `now`.
std::vector<const model::Freeze*> freezes_of(const Fleet& head, const Cluster& cluster, Time now);

class Timetable {
 public:
  /// With an emergency, windows count for nothing, and freezes only if it has no say over them.
  explicit Timetable(const Fleet& head, const model::Emergency* emergency = nullptr)
      : head_(head), emergency_(emergency) {}
  Timetable(const Fleet& head, const model::Campaign& campaign)
      : Timetable(head, campaign.has_emergency() ? &campaign.emergency() : nullptr) {}

  /// Why work that takes so long must not begin at `at`; nothing: it may. Work that is longer than half of the longest
  /// window needs only that half.
  std::optional<Closure> closure(const Cluster& cluster, Time at, Duration takes = {});
  /// The first moment from `from` on at which it may begin on all of them; nothing: there is none within two years.
  std::optional<Time> opening(std::span<const Cluster* const> clusters, Time from, Duration takes = {});
  /// Their windows are open together for that work within the next week or so, whatever is frozen.
  bool share_a_window(std::span<const Cluster* const> clusters, Time from, Duration takes);

 private:
  std::optional<Closure> window_closure(const Cluster& cluster, Time at, Duration takes);

  const Fleet& head_;
  const model::Emergency* emergency_;
  std::map<std::string, model::WeeklyHours> hours_;  // by the bytes of the windows
};

}  // namespace esaas::state
