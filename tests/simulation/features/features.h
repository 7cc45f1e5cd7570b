#pragma once
// The features that a simulation's options ask for.

#include <memory>
#include <string>
#include <vector>

#include "tests/simulation/features/feature.h"
#include "tests/simulation/simulation.h"

namespace esaas::simulation {

std::vector<std::unique_ptr<Feature>> make_features(const SimulationOptions& options, const Installation& installation);
/// Their flags of esaas_simulation, each after a blank.
std::string feature_flags(const SimulationOptions& options);

}  // namespace esaas::simulation
