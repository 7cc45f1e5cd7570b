#include "reconcilers/fleet/advice/episodes.h"

#include <algorithm>

namespace esaas::advice {

bool Episode::is_false_alarm() const {
  return severity != Severity::kInfo && until && *until - from <= kFalseAlarmSpan && !ended_by_change && !saw_harm;
}

void Episodes::add(Time at, const Report& report) {
  auto before = std::exchange(open_, {});
  for (const Finding& finding : report.findings) {
    const std::pair key(finding.check, finding.subject);
    const auto known = before.extract(key);
    const std::size_t position = known ? known.mapped().position : items_.size();
    if (!known)
      items_.push_back({.check = finding.check, .subject = finding.subject, .title = finding.title, .from = at});
    items_[position].severity = std::min(items_[position].severity, finding.severity);
    open_[key] = {position, at};
  }
  for (const auto& [key, open] : before) {
    if (std::ranges::contains(report.not_judged, key.first)) {
      open_[key] = open;
      continue;
    }
    Episode& episode = items_[open.position];
    episode.until = at;
    // An inspection shows a change, and reports harm, up to one interval late.
    episode.ended_by_change = changed_at_ > std::max(episode.from, open.seen_at - kFalseAlarmSpan);
    episode.saw_harm = harmed_at_ >= episode.from - kFalseAlarmSpan;
  }
}

boost::json::object to_json(const Episode& episode) {
  boost::json::object object{{"check", episode.check},
                             {"subject", episode.subject},
                             {"severity", to_string(episode.severity)},
                             {"title", episode.title},
                             {"from", to_rfc3339(episode.from)}};
  if (episode.until) {
    object["until"] = to_rfc3339(*episode.until);
    object["ended_by"] = episode.ended_by_change ? "change" : "itself";
  }
  object["false_alarm"] = episode.is_false_alarm();
  return object;
}

}  // namespace esaas::advice
