#include "reconcilers/runtime/host/platform_connections.h"

#include <algorithm>
#include <utility>

#include "reconcilers/loop/platforms.h"

namespace esaas::loop {

PlatformConnections::PlatformConnections(boost::asio::io_context& io, const HostConfig& config,
                                         const mesos::Connection::Host& host)
    : config_(config), mesos_(io, config.mesos, config.framework, host) {
  for (const kubernetes::Config& one : config.kubernetes)
    kubernetes_.emplace_back(io, one, kubernetes::Host{host.now, host.may_act, host.turn_soon});
}

MakePlatform PlatformConnections::platform() {
  PlatformMakers makers;
  if (has_mesos()) makers.emplace(model::kMesos, mesos_.platform(config_.scheduler));
  for (kubernetes::Connection& one : kubernetes_) makers.emplace(one.name(), one.platform());
  return [makers = std::move(makers)](const PlatformContext& context) {
    return std::make_unique<Platforms>(context, makers);
  };
}

void PlatformConnections::read_log(const TaskOnAgent& task, std::function<void(Result<TaskLog>)> answer) {
  if (model::platform_of_agent(task.agent_id) == model::kMesos) return mesos_.read_log(task, std::move(answer));
  const auto connection =
      std::ranges::find(kubernetes_, model::platform_of_agent(task.agent_id), &kubernetes::Connection::name);
  if (connection == kubernetes_.end())
    return answer(fail(ErrorCode::kUnavailable, "the task's platform is not configured"));
  connection->read_log(task, std::move(answer));
}

void PlatformConnections::refresh_survey(std::function<void()> done) {
  const auto last = [awaited = std::make_shared<std::size_t>(kubernetes_.size() + 1), done = std::move(done)] {
    if (--*awaited == 0) done();
  };
  for (kubernetes::Connection& one : kubernetes_) one.refresh_survey(last);
  has_mesos() ? mesos_.refresh_survey(last) : last();
}

/// Standbys try it, to tell whether they would do better than a leader that has lost it.
HostPort PlatformConnections::server() const {
  if (has_mesos()) {
    const mesos::Endpoint master = mesos_.master().value_or(mesos::Endpoint{});
    return {master.host, master.port};
  }
  const auto connected = std::ranges::find_if(kubernetes_, [](const auto& one) { return one.state().connected; });
  return connected == kubernetes_.end() ? HostPort{} : connected->server();
}

void PlatformConnections::describe(ControllerStatus& status) const {
  status.mesos_problem = has_mesos() ? mesos_.problem() : status.mesos_connected ? "none" : "unreachable";
  if (status.mesos_connected == status.mesos_host.empty()) {
    const HostPort address = status.mesos_connected ? server() : HostPort{};
    status.mesos_host = address.host;
    status.mesos_port = address.port;
  }
  status.platforms.clear();
  if (has_mesos()) {
    status.platforms.push_back({.name = std::string(model::kMesos),
                                .connected = status.mesos_connected,
                                .problem = status.mesos_connected ? "" : status.mesos_problem});
  }
  for (const kubernetes::Connection& one : kubernetes_) status.platforms.push_back(one.state());
  const model::Platforms& configured = config_.controller.settings.platforms;
  for (PlatformState& one : status.platforms) {
    one.is_default = one.name == configured.default_name;
    one.has_snapshot_folder = configured.has_snapshot_folder(one.name);
    for (const std::string& other : configured.names()) {
      if (other != one.name && configured.reach_each_other(one.name, other)) one.reaches.push_back(other);
    }
  }
}

}  // namespace esaas::loop
