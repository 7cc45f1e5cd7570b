#pragma once
// Runs one case under continuous writes. It must reach its goal, by itself or through the exits that holds name.

#include "tests/simulation/search/case.h"
#include "tests/simulation/simulation.h"

namespace esaas::simulation::search {

enum class Ending : std::uint8_t {
  kGoal,
  kGoalAfterExit,  ///< a person did what a hold says
  kQuorumLost,     ///< with a machine; the cluster was held, and could be deleted
  kTie,            ///< see ../loss_checks.h
  kEnginesLoss,    ///< see ../control_run.h
  kFailed,
};

struct Outcome {
  Ending ending = Ending::kFailed;
  std::string violation;        ///< the first
  std::vector<Fault> possible;  ///< every fault that could have struck in this run
};

/// With a `log_folder`, the log is saved there as a fixture.
Outcome run_case(const Case& one, bool verbose = false, const std::string& log_folder = {});

}  // namespace esaas::simulation::search
