#include "tests/simulation/task_runner.h"

#include <fmt/format.h>

#include <algorithm>

#include "reconcilers/engines/launch/probe.h"
#include "tests/simulation/confined_launch.h"

namespace esaas::simulation {
namespace {

namespace wire = mesos::wire;

std::map<std::string, std::string> environment_of(const embedded::LaunchCommand& command) {
  std::map<std::string, std::string> environment;
  for (const auto& variable : command.info.command().environment().variables()) {
    environment[variable.name()] = variable.value();
  }
  return environment;
}

Result<ElasticsearchLaunch> launch_of(const embedded::LaunchCommand& command) {
  return parse_launch(command.info.command().value(), environment_of(command));
}

/// In a Pod it has to bind every address, and is reached at its Service's.
void take_address(const embedded::LaunchCommand& command, std::string& host) {
  if (command.task.framework_id == kPods) host = host == "0.0.0.0" ? command.hostname : "the wrong address " + host;
}

constexpr Duration kSandboxLife = std::chrono::seconds{100};

bool has_port(const wire::TaskInfo& info, std::uint32_t port) {
  return std::ranges::any_of(info.resources(), [&](const wire::Resource& resource) {
    return resource.name() == "ports" && std::ranges::any_of(resource.ranges().range(), [&](const auto& range) {
             return range.begin() <= port && port <= range.end();
           });
  });
}

}  // namespace

TaskRunner::TaskRunner(test::SimulationClock& clock, test::Prng prng, ModelElasticsearch& elasticsearch,
                       ModelProxies& proxies, Journal& journal, Report report)
    : clock_(clock),
      prng_(prng),
      elasticsearch_(elasticsearch),
      proxies_(proxies),
      journal_(journal),
      report_([this, report = std::move(report)](const embedded::TaskKey& key, const embedded::TaskReport& news) {
        (key.framework_id == kPods ? pod_report_ : report)(key, news);
      }) {
  elasticsearch_.on_exit([this](const ProcessExit& exit) { exited(exit); });
  proxies_.on_exit([this](const ProcessExit& exit) { exited(exit); });
}

std::string TaskRunner::volume_of(const embedded::LaunchCommand& command) {
  for (const auto& resource : command.info.resources()) {
    if (resource.disk().has_persistence()) return resource.disk().persistence().id();
  }
  return "sandbox of " + command.task.task_id;
}

bool TaskRunner::has_volume(const embedded::LaunchCommand& command) {
  return std::ranges::any_of(command.info.resources(),
                             [](const wire::Resource& resource) { return resource.disk().has_persistence(); });
}

void TaskRunner::launch(const embedded::LaunchCommand& command) {
  const std::string& id = command.task.task_id;
  Task task{command, false, false};
  if (auto confined = parse_confined_launch(command.info.command().value()))
    task.command.info.mutable_command()->set_value(std::move(confined->command));
  if (!tasks_.emplace(id, std::move(task)).second) {
    journal_.violate("task " + id + " is launched twice");
    return;
  }
  clock_.after(prng_.between(std::chrono::milliseconds{50}, std::chrono::milliseconds{800}), [this, id] { start(id); });
}

/// What of the launch does not fit the task's own resources and agent; empty when all does.
std::string TaskRunner::misfit(const embedded::LaunchCommand& command, const ElasticsearchLaunch& launch) {
  if (launch.host != command.hostname) return "it binds " + launch.host + " on agent " + command.hostname;
  if (!has_port(command.info, launch.http_port) || !has_port(command.info, launch.transport_port)) {
    return "it binds a port that is not reserved for it";
  }
  if (launch.cluster + "." + launch.node != command.info.name()) return "it calls itself another node";
  const bool keeps_nothing = !launch.master_eligible && !launch.holds_data;
  if (has_volume(command) == keeps_nothing) return keeps_nothing ? "it has a volume" : "it has no volume";
  return {};
}

void TaskRunner::start(const std::string& id) {
  const auto found = tasks_.find(id);
  if (found == tasks_.end()) return;  // the agent stopped, or it was killed while it was fetched
  const embedded::LaunchCommand& command = found->second.command;
  if (starts_proxy(command.info.command().value())) return start_proxy(id);
  if (command.info.command().value().ends_with(kCompanionCommand)) return start_companion(id);
  if (command.info.command().value().contains(es::kNoConnection)) return probe(id);
  // The model has no Kibana: its task just runs.
  if (command.info.name().contains(".kibana-")) return report_(command.task, {wire::TASK_RUNNING, {}, {}, 1});
  if (const auto rehearsed = command_of_rehearsal(command.info.command().value())) return rehearse(id, *rehearsed);
  auto launch = launch_of(command);
  const std::string wrong = launch ? misfit(command, *launch) : launch.error().detail;
  if (!wrong.empty()) {
    journal_.violate("task " + id + ": " + wrong);
    return end(id, {wire::TASK_FAILED, wrong, {}, 0});
  }
  const std::string volume = volume_of(command);
  check_alone(id, *launch, volume);
  found->second.started = true;
  elasticsearch_.start(id, std::move(*launch), volume);
  report_(command.task, {wire::TASK_RUNNING, {}, {}, 1});
}

/// It joins nobody and keeps nothing: only whether it starts is of interest.
void TaskRunner::rehearse(const std::string& id, std::string_view rehearsed) {
  const embedded::LaunchCommand& command = tasks_.at(id).command;
  auto launch = parse_launch(rehearsed, environment_of(command));
  if (!launch || (launch->host != command.hostname && command.task.framework_id != kPods) || has_volume(command) ||
      !has_port(command.info, launch->http_port)) {
    journal_.violate("rehearsal " + id + " is not as it should be: " + (launch ? "place" : launch.error().detail));
    return end(id, {wire::TASK_FAILED, "it does not start", {}, 0});
  }
  for (const auto& [other, process] : elasticsearch_.processes()) {
    if (process.launch.cluster == launch->cluster) journal_.violate("rehearsal " + id + " could join " + other);
  }
  report_(command.task, {wire::TASK_RUNNING, {}, {}, 1});
  clock_.after(prng_.between(std::chrono::seconds{2}, std::chrono::seconds{6}), [this, id, why = launch->refusal] {
    if (!tasks_.contains(id)) return;
    if (!why.empty()) return fail_task(id, why);
    end(id, {wire::TASK_FINISHED, {}, {}, 0});
  });
}

/// One listens until it is killed. The other succeeds if one listens where it calls.
void TaskRunner::probe(const std::string& id) {
  const auto listens = [](const Task& task) { return task.command.info.command().value().contains(" -accept "); };
  report_(tasks_.at(id).command.task, {wire::TASK_RUNNING, {}, {}, 1});
  if (listens(tasks_.at(id))) return;
  clock_.after(prng_.between(std::chrono::seconds{1}, std::chrono::seconds{6}), [this, id, listens] {
    if (!tasks_.contains(id)) return;
    const std::string& calls = tasks_.at(id).command.info.command().value();
    const bool is_answered = std::ranges::any_of(tasks_, [&](const auto& other) {
      return listens(other.second) && calls.contains("reach '" + other.second.command.hostname + "' ");
    });
    if (!is_answered) return fail_task(id, "ERROR: " + std::string(es::kNoConnection) + ".");
    end(id, {wire::TASK_FINISHED, {}, {}, 0});
  });
}

void TaskRunner::start_proxy(const std::string& id) {
  Task& task = tasks_.at(id);
  auto launch = parse_proxy_launch(task.command.info.command().value());
  if (launch) take_address(task.command, launch->host);
  std::string wrong = launch ? std::string() : launch.error().detail;
  if (launch && launch->host != task.command.hostname) wrong = "it binds " + launch->host;
  if (launch &&
      (!has_port(task.command.info, launch->client_port) || !has_port(task.command.info, launch->control_port)))
    wrong = "it binds a port that is not its own";
  if (launch && launch->cluster + "." + launch->node != task.command.info.name()) wrong = "it is another one's proxy";
  if (!wrong.empty()) {
    journal_.violate("task " + id + ": " + wrong);
    return end(id, {wire::TASK_FAILED, wrong, {}, 0});
  }
  for (const auto& [other, process] : proxies_.processes()) {
    const bool is_same = process.launch.cluster == launch->cluster && process.launch.node == launch->node;
    if (is_same) journal_.violate(fmt::format("tasks {} and {} run as one proxy", other, id));
  }
  task.started = true;
  proxies_.start(id, std::move(*launch));
  report_(task.command.task, {wire::TASK_RUNNING, {}, {}, 1});
}

void TaskRunner::start_companion(const std::string& id) {
  Task& task = tasks_.at(id);
  auto launch = parse_companion_launch(environment_of(task.command));
  if (launch) take_address(task.command, launch->host);
  if (!launch || launch->host != task.command.hostname || !has_port(task.command.info, launch->port)) {
    journal_.violate("companion " + id + " is not as it should be: " + (launch ? "place" : launch.error().detail));
    return end(id, {wire::TASK_FAILED, "it does not start", {}, 0});
  }
  for (const auto& [other, running] : companions_) {
    if (running.cluster == launch->cluster && running.node == launch->node)
      journal_.violate(fmt::format("tasks {} and {} run as one companion", other, id));
  }
  if (launch->mode == kCompanionCrashes) clock_.after(std::chrono::seconds{1}, [this, id] { kill_process(id); });
  task.started = true;
  companions_.emplace(id, std::move(*launch));
  report_(task.command.task, {wire::TASK_RUNNING, {}, {}, 1});
}

void TaskRunner::kill_process(const std::string& task_id) {
  if (companions_.erase(task_id) != 0)
    clock_.after(Duration{0}, [this, task_id] { exited({task_id, false, "killed"}); });
  elasticsearch_.kill(task_id);
  proxies_.kill(task_id);
}

void TaskRunner::check_alone(const std::string& id, const ElasticsearchLaunch& launch, const std::string& volume) {
  for (const auto& [other, process] : elasticsearch_.processes()) {
    if (process.volume == volume) journal_.violate("tasks " + other + " and " + id + " run on volume " + volume);
    if (process.launch.cluster != launch.cluster) continue;
    if (process.launch.node == launch.node) journal_.violate(fmt::format("tasks {} and {} run as one node", other, id));
    if (!work_together(process.launch.version, launch.version)) {
      journal_.violate(fmt::format("tasks {} and {} run versions that do not work together", other, id));
    }
  }
  const auto directory = elasticsearch_.directories().find(volume);
  if (directory != elasticsearch_.directories().end() && launch.version < directory->second.version) {
    journal_.violate("task " + id + " runs an older version than the one that wrote its data");
  }
}

void TaskRunner::kill(const embedded::KillCommand& command) {
  const std::string id = command.task.task_id;
  const auto found = tasks_.find(id);
  if (found == tasks_.end()) return;
  if (!found->second.started) return end(id, {wire::TASK_KILLED, "killed before it was started", {}, 0});
  if (std::exchange(found->second.kill_asked, true)) return;
  elasticsearch_.stop(id);
  proxies_.stop(id);
  clock_.after(command.grace, [this, id] { kill_process(id); });
}

void TaskRunner::exited(const ProcessExit& exit) {
  const auto found = tasks_.find(exit.process);
  if (found == tasks_.end()) return;
  if (found->second.kill_asked) return end(exit.process, {wire::TASK_KILLED, "ended as asked", {}, 0});
  fail_task(exit.process, exit.failed ? exit.why : "");
}

/// Mesos tells how a task ended; why is in what it wrote.
void TaskRunner::fail_task(const std::string& task_id, const std::string& words) {
  logs_[task_id] = words;
  end(task_id, {wire::TASK_FAILED, "Command exited with status 1", {}, 0});
}

Result<std::string> TaskRunner::log_of(const std::string& task_id) const {
  const auto found = logs_.find(task_id);
  if (found == logs_.end()) return fail(ErrorCode::kNotFound, "there is no log of " + task_id);
  return found->second;
}

void TaskRunner::end(const std::string& task_id, const embedded::TaskReport& report) {
  const embedded::LaunchCommand& command = tasks_.at(task_id).command;
  const embedded::TaskKey key = command.task;
  if (!has_volume(command)) {
    // Once no cluster holds the node for its member any more.
    clock_.after(kSandboxLife, [this, sandbox = volume_of(command)] { elasticsearch_.destroy_volume(sandbox); });
  }
  tasks_.erase(task_id);
  report_(key, report);
}

void TaskRunner::crash_process(const std::string& task_id) { kill_process(task_id); }

void TaskRunner::crash_agent(const std::string& agent_name) {
  std::vector<std::string> lost;
  for (const auto& [id, task] : tasks_) {
    if (task.command.agent_name == agent_name) lost.push_back(id);
  }
  for (const std::string& id : lost) {
    if (tasks_.at(id).started) {
      kill_process(id);
    } else {
      end(id, {wire::TASK_FAILED, "the agent stopped", wire::TaskStatus::REASON_AGENT_RESTARTED, 0});
    }
  }
}

std::vector<std::string> TaskRunner::live_tasks() const {
  std::vector<std::string> ids;
  for (const auto& [id, task] : tasks_) ids.push_back(id);
  return ids;
}

}  // namespace esaas::simulation
