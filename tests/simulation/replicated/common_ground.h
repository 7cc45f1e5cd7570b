#pragma once
// CommonGround: what both controllers of a replicated installation stand on. It outlives their processes. One thread.

#include <chrono>
#include <optional>

#include "tests/simulation/replicated/flaw.h"
#include "tests/simulation/replicated/history.h"
#include "tests/simulation/replicated/model_election.h"
#include "tests/simulation/replicated/model_kafka.h"

namespace esaas::simulation {

/// The default of `ha.lease`.
inline constexpr Duration kLease = std::chrono::seconds{4};

struct CommonGround {
  CommonGround(Surroundings& surroundings, store::MemoryEventLog& log, AppendHooks hooks, test::Prng chance,
               Flaw broken)
      : around(surroundings),
        clock(around.clock),
        appends(std::move(hooks)),
        prng(chance),
        flaw(broken),
        kafka(clock, prng.fork(), counts, flaw != Flaw::kNoFence),
        election(clock, prng.fork()),
        history(around, log, appends, counts) {}

  Surroundings& around;
  test::SimulationClock& clock;
  const AppendHooks appends;
  test::Prng prng;
  const Flaw flaw;
  Counts counts;
  ModelKafka kafka;
  ModelElection election;
  History history;
  Time apart_until;                        ///< the controllers do not reach each other
  std::optional<Fate> fate_of_next_batch;  ///< absent: by chance
};

}  // namespace esaas::simulation
