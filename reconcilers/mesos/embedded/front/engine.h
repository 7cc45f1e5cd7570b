#pragma once
// Engine: the model with its durable state, its runner and its streams around it. It keeps the order that the model
// asks for: persist, then tell, then act. Not thread-safe; everything happens on the thread that calls it.
//
// On a full disk it waits for room: tasks run on, what they report waits, and callers are refused, because nothing
// could be told of what they ask. A step that was taken and could not be saved is told and acted upon once it is.

#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "reconcilers/mesos/embedded/front/event_stream.h"
#include "reconcilers/mesos/embedded/front/state_file.h"
#include "reconcilers/mesos/embedded/model/mesos_model.h"
#include "reconcilers/mesos/embedded/runner/task_runner.h"

namespace esaas::embedded {

struct Subscription {
  int status = 200;
  std::string text;
  std::shared_ptr<EventStream> stream;  ///< set when status is 200
};

class Engine {
 public:
  struct Hooks {
    std::function<Time()> clock;
    /// After every turn: when tick() is due next.
    std::function<void(std::optional<Time>)> due_changed;
    /// The disk is full, and it begins to wait.
    std::function<void(const Error&)> waits;
    /// The state could not be saved for another reason. Nothing is told or started any more; the process has to end.
    std::function<void(const Error&)> failed;
  };

  /// Restores what `file` holds, or begins anew, and makes sure of `agents`.
  /// Errors: those of StateFile::load, MesosModel::restore and MesosModel::add_agent.
  static Result<std::unique_ptr<Engine>> open(const ModelOptions& options, const std::vector<AgentSpec>& agents,
                                              StateFile file, Hooks hooks);

  /// Before anything else. `runner` outlives the engine. Finds the processes of earlier runs again.
  void start(TaskRunner& runner);

  Subscription subscribe(const wire::scheduler::Call& call, const std::optional<std::string>& principal);
  Answer call(const wire::scheduler::Call& call, const std::optional<StreamId>& stream,
              const std::optional<std::string>& principal);
  Result<wire::master::Response> operate(const wire::master::Call& call,
                                         const std::optional<std::string>& principal = {});
  /// What happens on the agents or to the master's flags, as tests want it: one turn.
  void happen(const std::function<void(MesosModel&, Time)>& what);
  void disconnect(const StreamId& stream);
  void report(const TaskKey& task, const TaskReport& report);
  void tick();
  /// The state could not be saved once, and not for want of room.
  [[nodiscard]] bool failed() const { return failed_; }
  [[nodiscard]] const MesosModel& model() const { return model_; }
  /// The folder of everything that it keeps; that of the tasks too.
  [[nodiscard]] const std::filesystem::path& work_dir() const { return file_.folder(); }

 private:
  Engine(MesosModel model, StateFile file, Hooks hooks)
      : model_(std::move(model)), file_(std::move(file)), hooks_(std::move(hooks)) {}

  [[nodiscard]] bool is_stuck() const { return failed_ || unsaved_; }
  void turn();
  std::optional<Time> step();
  bool persist(const Outputs& outputs);
  void tell(Outputs& outputs);
  void act(const Outputs& outputs);

  MesosModel model_;
  StateFile file_;
  Hooks hooks_;
  TaskRunner* runner_ = nullptr;
  std::map<StreamId, std::weak_ptr<EventStream>> streams_;
  std::vector<std::pair<TaskKey, TaskReport>> reports_;  // that came during a turn
  std::optional<Outputs> unsaved_;                       // of the step that waits for room on the disk
  bool waits_for_room_ = false;                          // which was told
  bool turning_ = false;
  bool failed_ = false;
};

}  // namespace esaas::embedded
