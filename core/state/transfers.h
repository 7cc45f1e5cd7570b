#pragma once
// Recoveries, drains, restores and snapshots as they were last measured, and estimates from earlier ones. Pure.

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/time.h"
#include "core/state/state.pb.h"

namespace esaas::event {
class Event;
class TransfersMeasured;
}  // namespace esaas::event

namespace esaas::state {

/// The default limit of the engines for recoveries.
inline constexpr std::uint64_t kDefaultBytesPerSecond = std::uint64_t{40} << 20;

std::string progress_sentence(const model::Transfers& transfers);
/// A line for each transfer, with bytes done, rate and time left; none while the cluster does not answer or run. With
/// `operation`, only of the transfers that it can wait for.
std::vector<std::string> progress_lines(const Cluster& cluster, const Operation* operation = nullptr);
/// To follow a sentence; empty if the engine gave none.
std::string reason_of_stall(const model::Transfer& transfer);
/// Data is on its way, and has advanced within `patience`.
bool is_advancing(const Cluster& cluster, Duration patience, Time now);

/// At the rate of the cluster's last long move, or else at the engine's default limit.
Duration time_to_move(const Cluster& cluster, std::uint64_t bytes);

void apply(Cluster& cluster, const event::TransfersMeasured& payload, const event::Event& event);

}  // namespace esaas::state
