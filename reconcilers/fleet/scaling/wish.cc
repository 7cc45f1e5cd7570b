#include "reconcilers/fleet/scaling/wish.h"

#include <cmath>

#include "core/commands/validate.h"

namespace esaas::scaling {

std::vector<Target> targets_of(const model::Autoscaling& policy) {
  using enum signals::Signal;
  std::vector<Target> targets;
  if (policy.has_disk_percent()) targets.push_back({"disk", kDiskRatio, policy.disk_percent() / 100.0});
  if (policy.has_cpu_percent()) targets.push_back({"cpu", kCpuRatio, policy.cpu_percent() / 100.0});
  if (policy.has_rejections_per_minute())
    targets.push_back({"rejections", kRejectionRate, policy.rejections_per_minute() / 60.0});
  if (policy.has_lag()) targets.push_back({"lag", kLag, static_cast<double>(policy.lag())});
  return targets;
}

std::uint32_t whole_nodes(double nodes) {
  constexpr double kRoundingError = 1e-9;
  return static_cast<std::uint32_t>(
      std::clamp<double>(std::ceil(nodes - kRoundingError), 1, command::kNodesPerClusterMax));
}

}  // namespace esaas::scaling
