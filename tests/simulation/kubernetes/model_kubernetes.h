#pragma once
// ModelKubernetes: an API server with what acts behind it: the scheduler, kubelets, the disruption controller, the
// binder and a provisioner, and the deletion of namespaces. The class "network" can grow and serves every machine; any
// other stays on one. One thread.

#include <map>
#include <set>

#include "tests/simulation/kubernetes/model_api_server.h"
#include "tests/simulation/task_runner.h"

namespace esaas::simulation {

class ModelKubernetes {
 public:
  /// The references outlive it.
  ModelKubernetes(test::SimulationClock& clock, test::Prng prng, TaskRunner& runner, ModelElasticsearch& elasticsearch,
                  Journal& journal, std::uint64_t machines);

  ModelApiServer api;
  bool is_api_up = true;
  bool is_rough = false;    ///< requests and answers are late or lost, and the server throttles
  std::uint64_t epoch = 0;  ///< watches of an earlier one are broken
  test::Prng prng;
  std::uint64_t own_evictions = 0;  ///< that the controller has asked for
  /// Before a task's Pod is deleted for the controller.
  std::function<void(const std::string& task_id)> check_kill = [](const std::string&) {};
  std::function<void(const std::string& data)> check_destruction = [](const std::string&) {};

  void add_machines(std::uint64_t count);
  /// Its processes go on while it does not report.
  void set_reporting(const std::string& machine_path, bool reports);
  void kill_processes_on(const std::string& machine_path);
  void cordon(const std::string& machine_path, bool is_so);
  /// As an autoscaler does before it drains the machine.
  void mark_for_removal(const std::string& machine_path, bool is_so);
  /// The Pod of that task, by its path; empty: there is none.
  [[nodiscard]] std::string pod_of(const std::string& task_id) const;
  /// As `kubectl drain` does, again and again.
  void evict_pods_on(const std::string& machine);
  /// One that has not ended.
  [[nodiscard]] bool has_pod_on(const std::string& machine) const;
  /// As the taint node.kubernetes.io/out-of-service does: its Pods are deleted without their kubelet.
  void fence(const std::string& machine);

 private:
  struct Container {
    std::string task_id;
    std::string pod;  ///< path
    bool has_started = false;
    std::optional<int> exit_code = {};
    std::optional<embedded::LaunchCommand> again = {};  ///< after a crash; nothing: its policy is Never
    int restarts = 0;
    bool is_timed = false;  ///< its restart
  };

  void act_soon();
  void schedule(const std::string& path);
  void run_kubelet(const std::string& path);
  void run_container(const std::string& path, const std::string& uid);
  void restart_later(const std::string& path, const std::string& uid);
  void count_disruptions(const std::string& path);
  void tend_claim(const std::string& path);
  void provision(const std::string& claim_path, std::string_view machine);
  void tend_volume(const std::string& path);
  void empty_namespace(const std::string& path);
  void collect_secret(const std::string& path);

  test::SimulationClock& clock_;
  TaskRunner& runner_;
  ModelElasticsearch& elasticsearch_;
  Journal& journal_;
  std::map<std::string, Container> containers_;  // by the uid of their Pod
  bool is_due_ = false;
};

}  // namespace esaas::simulation
