#pragma once
// Alerts, silences, lost messages and autoscaling in the state. Pure.

#include <span>
#include <string_view>
#include <vector>

#include "core/base/time.h"
#include "core/state/fleet_state.h"

namespace esaas::event {
class AlertFired;
class AlertResolved;
class AlertSilenced;
class AutoscalingSet;
class MessagesLost;
class SilenceEnded;
}  // namespace esaas::event

namespace esaas::state {

/// Each is null when there is none. An expired silence is none.
const model::Alert* find_alert(const Monitoring& monitoring, std::string_view fingerprint);
const model::Silence* find_silence(const Monitoring& monitoring, std::string_view alert, Time now);
const Scaler* find_scaler(const Cluster& cluster, std::string_view group);

/// What the log lacks of these ranges. Within a partition they are given oldest first.
std::vector<model::LostRange> unlogged_losses(const Cluster& cluster, std::span<const model::LostRange> ranges);

/// Whether the newest decision is advice that still fits the group.
bool has_open_advice(const Cluster& cluster, const Scaler& scaler);

void apply(FleetState& state, const event::AlertFired& payload, const event::Event& event);
void apply(FleetState& state, const event::AlertResolved& payload, const event::Event& event);
void apply(FleetState& state, const event::AlertSilenced& payload, const event::Event& event);
void apply(FleetState& state, const event::SilenceEnded& payload, const event::Event& event);
void apply(Cluster& cluster, const event::MessagesLost& payload, const event::Event& event);
void apply(Cluster& cluster, const event::AutoscalingSet& payload, const event::Event& event);
void apply(Cluster& cluster, const event::ScalingDecided& payload, const event::Event& event);

}  // namespace esaas::state
