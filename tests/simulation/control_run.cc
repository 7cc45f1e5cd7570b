#include "tests/simulation/control_run.h"

namespace esaas::simulation {

SimulationReport run_with_control(SimulationOptions options,
                                  const std::function<SimulationReport(const SimulationOptions&)>& run) {
  // Starts and elections take other times in a control run, and the loss may depend on their order.
  constexpr std::uint64_t kVariations = 48;
  SimulationReport report = run(options);
  const std::optional<StalePrimary>& stale = report.stale_primary;
  if (!stale || !stale->left_at || !stale->is_first_violation) return report;
  options.verbose = false;
  for (std::uint64_t variation = 0; variation < kVariations && !report.is_engines_loss; ++variation) {
    options.control = {*stale->left_at - Duration{1}, &report.tape, variation};
    const SimulationReport again = run(options);
    report.is_engines_loss =
        again.ties > report.ties || (again.stale_primary && again.stale_primary->node == stale->node);
  }
  if (report.is_engines_loss) report.violations.clear();
  return report;
}

}  // namespace esaas::simulation
