#pragma once
// Connection: the sockets to Mesos for one controller: the subscription, the master's operator API, and the agents'
// sandboxes and flags. It is all that the controller's host knows of Mesos. On the thread of the io_context.

#include <boost/asio/io_context.hpp>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "reconcilers/loop/front.h"
#include "reconcilers/loop/platform.h"
#include "reconcilers/mesos/config.h"

namespace esaas::mesos {

class Connection {
 public:
  /// What the host does for it.
  struct Host {
    std::function<Time()> now;
    std::function<bool()> may_act;    ///< asked before anything is sent
    std::function<void()> turn_soon;  ///< after every input to the scheduler
    loop::Note note;
    std::function<void(std::shared_ptr<const loop::Survey>)> publish_survey;
  };

  /// Without masters in `client` it never subscribes, and says so. Id and roles of `framework` come from the log.
  Connection(boost::asio::io_context& io, ClientConfig client, FrameworkSpec framework, Host host);
  ~Connection();

  /// The scheduler that this connection feeds. Make one, and keep it while the io_context runs.
  loop::MakePlatform platform(SchedulerOptions options);
  /// Leaves without ending the framework: its tasks go on.
  void stop();

  /// The ends of what the task wrote. Errors: those of SandboxReader::read.
  void read_log(const loop::TaskOnAgent& task, std::function<void(Result<loop::TaskLog>)> answer);
  /// As Surveyor::refresh.
  void refresh_survey(std::function<void()> done);
  /// One word for what keeps it from being subscribed; "none" while it is.
  [[nodiscard]] std::string_view problem() const;
  /// The one that holds the subscription.
  [[nodiscard]] std::optional<Endpoint> master() const;

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace esaas::mesos
