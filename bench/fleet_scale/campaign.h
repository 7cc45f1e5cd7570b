#pragma once
// The bench's campaign. The stand-ins restart no node, so it sets a label and watches no wave: clusters pass as quickly
// as the controller lets them, which is far more work a second than any restart gives it.

#include <cstddef>
#include <cstdint>
#include <string>

#include "bench/fleet_scale/readers.h"

namespace esaas::bench {

/// Seconds for the dry run of a restart of all clusters: the median of three.
Result<double> time_preview(const Api& api, std::size_t clusters);

/// Over the clusters of all tenants with an odd number. Returns its id.
Result<std::string> start_campaign(const Api& api, std::size_t clusters);

struct Progress {
  bool is_running = false;
  std::int64_t succeeded = 0;
  std::int64_t total = 0;
};
Result<Progress> progress_of(const Api& api, const std::string& campaign);

}  // namespace esaas::bench
