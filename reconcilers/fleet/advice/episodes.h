#pragma once
// Episodes: from when until when each finding held, and whether it was a false alarm. Pure.

#include <algorithm>
#include <utility>

#include "reconcilers/fleet/advice/examine.h"

namespace esaas::advice {

/// Long enough for the next stored inspection to withdraw a finding.
inline constexpr Duration kFalseAlarmSpan = std::chrono::hours{7};

struct Episode {
  std::string check;
  std::string subject;
  Severity severity = Severity::kInfo;  ///< the worst that it had
  std::string title = {};
  Time from;
  std::optional<Time> until = {};
  bool ended_by_change = false;  ///< an operation began or ended during it, near its end
  bool saw_harm = false;

  /// A warning or worse that ended by itself within kFalseAlarmSpan, without harm.
  [[nodiscard]] bool is_false_alarm() const;
};

/// Calls come in the order of their times.
class Episodes {
 public:
  /// A check that was not judged keeps its episodes open.
  void add(Time at, const Report& report);
  /// An operation began or ended.
  void add_change(Time at) { changed_at_ = at; }
  /// The cluster was red, did not answer, or rejected requests.
  void add_harm(Time at) { harmed_at_ = std::max(harmed_at_, at); }

  /// Oldest first.
  [[nodiscard]] const std::vector<Episode>& items() const { return items_; }

 private:
  struct Open {
    std::size_t position = 0;
    Time seen_at;
  };
  std::vector<Episode> items_;
  std::map<std::pair<std::string, std::string>, Open> open_;
  Time changed_at_ = Time::min();
  Time harmed_at_ = Time::min();
};

/// {check, subject, severity, title, from, until?, ended_by?, false_alarm}
boost::json::object to_json(const Episode& episode);

}  // namespace esaas::advice
