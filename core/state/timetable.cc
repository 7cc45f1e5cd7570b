#include "core/state/timetable.h"

#include <algorithm>

namespace esaas::state {
namespace {

const model::ChangeCalendar& calendar_of_tenant(const Fleet& head, const std::string& name) {
  const auto found = std::ranges::lower_bound(head.tenants(), name, {}, &Tenant::name);
  const bool is_there = found != head.tenants().end() && found->name() == name;
  return is_there ? found->calendar() : model::ChangeCalendar::default_instance();
}

std::string to_the_second(Time time) { return to_rfc3339(time).substr(0, 19) + "Z"; }

std::optional<Time> first_open(std::span<const Cluster* const> clusters, Time from, Time horizon, const auto& closure) {
  for (Time at = from; at <= horizon;) {
    const Time tried = at;
    for (const Cluster* cluster : clusters) {
      if (const auto closed = closure(*cluster, at)) at = closed->until;
    }
    if (at == tried) return at;
  }
  return std::nullopt;
}

}  // namespace

std::string Closure::why() const {
  if (freeze == nullptr) return "The next maintenance window opens at " + to_the_second(until) + ".";
  return "Changes are frozen from " + to_the_second(from_us(freeze->begins_at_us())) + " until " +
         to_the_second(until) + ": " + freeze->reason();
}

const model::Windows* windows_of(const Fleet& head, const Cluster& cluster) {
  if (cluster.calendar().has_windows()) return &cluster.calendar().windows();
  const model::ChangeCalendar& tenants = calendar_of_tenant(head, cluster.tenant());
  return tenants.has_windows() ? &tenants.windows() : nullptr;
}

std::vector<const model::Freeze*> freezes_of(const Fleet& head, const Cluster& cluster, Time now) {
  std::vector<const model::Freeze*> freezes;
  for (const auto* calendar : {&head.calendar(), &calendar_of_tenant(head, cluster.tenant()), &cluster.calendar()}) {
    for (const model::Freeze& freeze : calendar->freezes()) {
      if (from_us(freeze.expires_at_us()) > now) freezes.push_back(&freeze);
    }
  }
  return freezes;
}

std::optional<Closure> Timetable::window_closure(const Cluster& cluster, Time at, Duration takes) {
  const model::Windows* windows = emergency_ != nullptr ? nullptr : windows_of(head_, cluster);
  if (windows == nullptr) return std::nullopt;
  const model::WeeklyHours& hours = hours_.try_emplace(windows->SerializeAsString(), *windows).first->second;
  std::optional<Time> change = hours.next_change(at);
  if (!change) return std::nullopt;
  if (hours.contains(at)) {
    if (*change - at >= std::min(takes, hours.longest() / 2)) return std::nullopt;
    change = hours.next_change(*change);
  }
  return Closure{kWaitsForWindow, change.value_or(at)};
}

std::optional<Closure> Timetable::closure(const Cluster& cluster, Time at, Duration takes) {
  for (const model::Freeze* freeze : freezes_of(head_, cluster, at)) {
    if (emergency_ != nullptr && (emergency_->by_platform() || !freeze->by_platform())) continue;
    if (from_us(freeze->begins_at_us()) <= at + takes)
      return Closure{kFrozen, from_us(freeze->expires_at_us()), freeze};
  }
  return window_closure(cluster, at, takes);
}

std::optional<Time> Timetable::opening(std::span<const Cluster* const> clusters, Time from, Duration takes) {
  return first_open(clusters, from, from + std::chrono::days{2 * 366},
                    [&](const Cluster& cluster, Time at) { return closure(cluster, at, takes); });
}

bool Timetable::share_a_window(std::span<const Cluster* const> clusters, Time from, Duration takes) {
  return first_open(clusters, from, from + std::chrono::days{8},
                    [&](const Cluster& cluster, Time at) { return window_closure(cluster, at, takes); })
      .has_value();
}

}  // namespace esaas::state
