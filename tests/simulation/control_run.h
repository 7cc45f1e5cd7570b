#pragma once
// Decides whether faults alone have made a stale copy the primary. The run is repeated up to the moment before that
// copy's node went away. From there only the same crashes, pauses, partitions and writes reach the engines, and a
// crashed process starts again as under any supervisor. New nodes join as they did. Nothing is stopped, and no index
// is guarded. A drain by Mesos is repeated too, unless it took that copy away: the controller decides when a drained
// node returns, so it answers for that loss.

#include <functional>

#include "tests/simulation/simulation.h"

namespace esaas::simulation {

/// Calls `run`, and again for a control run if it ends with a stale primary. When the same copy is promoted there too,
/// the report has `is_engines_loss` in place of the violation.
SimulationReport run_with_control(SimulationOptions options,
                                  const std::function<SimulationReport(const SimulationOptions&)>& run);

}  // namespace esaas::simulation
