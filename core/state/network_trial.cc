#include "core/state/network_trial.h"

namespace esaas::state {

std::string_view platform_wanted_by_probe(const Cluster& cluster) {
  for (const Hold& hold : cluster.holds()) {
    for (const model::Figure& figure : hold.basis()) {
      if (figure.name() == kProbeWaitsOn) return figure.value();
    }
  }
  return {};
}

}  // namespace esaas::state
