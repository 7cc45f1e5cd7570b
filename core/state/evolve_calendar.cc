#include "core/state/evolve_calendar.h"

#include <algorithm>

#include "core/state/evolve_books.h"

namespace esaas::state {
namespace {

/// Changes the calendar that the event is about. An empty one is taken away, so that equal states have equal bytes.
void change_calendar(FleetState& state, const event::Event& event, const auto& change) {
  const auto change_in = [&](auto& owner) {
    change(*owner.mutable_calendar());
    if (!owner.calendar().has_windows() && owner.calendar().freezes().empty()) owner.clear_calendar();
  };
  if (event.tenant().empty()) return change_in(state.head);
  if (event.cluster().empty()) {
    if (Tenant* tenant = tenant_of(state, event.tenant())) change_in(*tenant);
    return;
  }
  if (const auto found = state.clusters.find(event.cluster()); found != state.clusters.end()) change_in(found->second);
}

void drop_freezes(model::ChangeCalendar& calendar, const auto& is_over) {
  auto& freezes = *calendar.mutable_freezes();
  freezes.erase(std::remove_if(freezes.begin(), freezes.end(), is_over), freezes.end());
}

}  // namespace

void apply(FleetState& state, const event::WindowsSet& payload, const event::Event& event) {
  change_calendar(state, event, [&](model::ChangeCalendar& calendar) {
    calendar.clear_windows();
    if (payload.has_after()) *calendar.mutable_windows() = payload.after();
  });
  const auto cluster = state.clusters.find(event.cluster());
  if (payload.is_revision() && cluster != state.clusters.end()) cluster->second.set_revision(event.seq());
}

void apply(FleetState& state, const event::FreezeDeclared& payload, const event::Event& event) {
  change_calendar(state, event, [&](model::ChangeCalendar& calendar) {
    drop_freezes(calendar, [&](const model::Freeze& one) { return one.expires_at_us() <= event.time_at_us(); });
    *calendar.add_freezes() = payload.freeze();
  });
}

void apply(FleetState& state, const event::FreezeLifted& payload, const event::Event& event) {
  change_calendar(state, event, [&](model::ChangeCalendar& calendar) {
    drop_freezes(calendar, [&](const model::Freeze& one) { return one.id() == payload.freeze(); });
  });
}

}  // namespace esaas::state
