#pragma once
// The table [monitoring] of the configuration. A plain value.

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <string>

namespace esaas::monitor {

struct MonitoringConfig {
  std::chrono::seconds interval{30};        ///< between two samples of a cluster
  std::chrono::seconds health_interval{0};  ///< between two polls of a cluster at rest; 0: by the size of the fleet
  std::chrono::seconds inspection_interval{6 * 3600};
  std::chrono::seconds retention{35 * 24 * 3600};
  std::uint64_t clusters_in_metrics_max = 500;  ///< a larger fleet is scraped cluster by cluster
  std::string prometheus_url;                   ///< empty: there is none
  std::string alertmanager_url;
  std::filesystem::path authorization_file;  ///< holds the Authorization header for both
  std::filesystem::path ca_file;
};

}  // namespace esaas::monitor
