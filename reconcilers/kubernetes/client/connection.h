#pragma once
// Connection: one Kubernetes for one controller. It is all that the controller's host knows of Kubernetes. On the
// thread of the io_context.

#include <memory>

#include "reconcilers/kubernetes/client/transport.h"
#include "reconcilers/loop/front.h"
#include "reconcilers/loop/platform.h"

namespace esaas::kubernetes {

class PodPlatform;

class Connection {
 public:
  Connection(boost::asio::io_context& io, Config config, Host host)
      : options_(std::move(config.options)), transport_(io, std::move(config.access), std::move(host)) {}

  /// The platform that this connection feeds. Make one, and keep it while the io_context runs.
  loop::MakePlatform platform();

  /// The end of what the task's container wrote. kNotFound: its Pod is gone.
  void read_log(const loop::TaskOnAgent& task, std::function<void(Result<loop::TaskLog>)> answer);

  void refresh_survey(std::function<void()> done);

  [[nodiscard]] const std::string& name() const { return options_.name; }
  [[nodiscard]] loop::PlatformState state() const;
  [[nodiscard]] HostPort server() const { return transport_.server(); }

 private:
  const Options options_;
  Transport transport_;
  PodPlatform* platform_ = nullptr;  // the controller owns it
};

}  // namespace esaas::kubernetes
