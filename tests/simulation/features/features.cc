#include "tests/simulation/features/features.h"

#include "tests/simulation/copies/copies.h"
#include "tests/simulation/features/campaigns.h"
#include "tests/simulation/features/companions.h"
#include "tests/simulation/features/drains.h"
#include "tests/simulation/features/groups.h"
#include "tests/simulation/features/isolation.h"
#include "tests/simulation/features/lifecycle.h"
#include "tests/simulation/features/second_chance.h"
#include "tests/simulation/features/security.h"
#include "tests/simulation/kubernetes/on_kubernetes.h"

namespace esaas::simulation {

std::vector<std::unique_ptr<Feature>> make_features(const SimulationOptions& options,
                                                    const Installation& installation) {
  const auto prng = [&](std::uint64_t number) { return test::Prng(options.seed ^ (number << 56U)); };
  std::vector<std::unique_ptr<Feature>> features;
  if (options.has_drains) features.push_back(std::make_unique<Drains>(installation, prng(1)));
  if (options.has_copies) features.push_back(std::make_unique<Copies>(installation, prng(2)));
  if (options.has_security) features.push_back(std::make_unique<Security>(installation, prng(3)));
  if (options.has_companions) features.push_back(std::make_unique<Companions>(installation, prng(4)));
  if (options.has_second_chance) features.push_back(std::make_unique<SecondChance>(installation, prng(5)));
  if (options.has_isolation) features.push_back(std::make_unique<Isolation>(installation, prng(6)));
  if (options.has_lifecycle) features.push_back(std::make_unique<Lifecycle>(installation, prng(7)));
  if (options.has_campaigns) features.push_back(std::make_unique<Campaigns>(installation, prng(8)));
  if (options.has_kubernetes) features.push_back(std::make_unique<OnKubernetes>(installation, prng(9)));
  if (options.has_groups) features.push_back(std::make_unique<Groups>(installation, prng(10)));
  return features;
}

std::string feature_flags(const SimulationOptions& options) {
  return std::string(options.has_drains ? " --drains" : "") + (options.has_copies ? " --copies" : "") +
         (options.has_security ? " --security" : "") + (options.has_companions ? " --companions" : "") +
         (options.has_second_chance ? " --second-chance" : "") + (options.has_isolation ? " --isolation" : "") +
         (options.has_lifecycle ? " --lifecycle" : "") + (options.has_campaigns ? " --campaigns" : "") +
         (options.has_kubernetes ? " --kubernetes" : "") + (options.has_groups ? " --groups" : "") +
         (options.is_slow ? " --slow" : "");
}

}  // namespace esaas::simulation
