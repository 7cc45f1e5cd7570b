#pragma once
// MonitoredFleet: the real monitor and API beside a controller that only reads, over model clusters c0, c1, ... of
// three nodes. They answer over HTTP what a real Elasticsearch 7.17 did (data/).

#include <atomic>
#include <memory>
#include <string>

#include "api/config/config.h"
#include "core/base/time.h"

namespace esaas::test {

class MonitoredFleet {
 public:
  MonitoredFleet(std::size_t clusters, const monitor::MonitoringConfig& settings);
  ~MonitoredFleet();

  [[nodiscard]] std::uint16_t api_port() const;
  [[nodiscard]] std::uint16_t port_of_c0() const;
  /// An administrator's.
  [[nodiscard]] const std::string& token() const;
  /// CPU time that the model clusters have used.
  [[nodiscard]] Duration model_cpu() const;

  std::atomic<bool> is_down = false;
  std::atomic<std::uint64_t> requests = 0;
  std::atomic<std::uint64_t> answered_bytes = 0;

 private:
  struct Parts;
  std::unique_ptr<Parts> parts_;
};

}  // namespace esaas::test
