#pragma once
// PlatformConnections: the connections to Mesos and to each Kubernetes, as one. On the host's thread.

#include <list>

#include "reconcilers/kubernetes/client/connection.h"
#include "reconcilers/mesos/client/connection.h"
#include "reconcilers/runtime/host/controller_host.h"

namespace esaas::loop {

class PlatformConnections {
 public:
  /// `config` outlives it.
  PlatformConnections(boost::asio::io_context& io, const HostConfig& config, const mesos::Connection::Host& host);

  /// The platform that they feed. Make one, and keep it while the io_context runs.
  MakePlatform platform();
  void stop() { mesos_.stop(); }

  void read_log(const TaskOnAgent& task, std::function<void(Result<TaskLog>)> answer);
  void refresh_survey(std::function<void()> done);
  /// Fills in `platforms`, and by `mesos_connected` the problem and the master's address.
  void describe(ControllerStatus& status) const;

 private:
  [[nodiscard]] bool has_mesos() const { return config_.controller.settings.platforms.has_mesos; }
  [[nodiscard]] HostPort server() const;

  const HostConfig& config_;
  mesos::Connection mesos_;
  std::list<kubernetes::Connection> kubernetes_;
};

}  // namespace esaas::loop
