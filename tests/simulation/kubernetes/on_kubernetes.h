#pragma once
// OnKubernetes: a Kubernetes beside the Mesos, people who move clusters between the two, and operators who delete what
// they should not. README.md lists what must hold. One thread.

#include "tests/simulation/features/feature.h"
#include "tests/simulation/kubernetes/model_kubernetes.h"

namespace esaas::simulation {

class OnKubernetes final : public Feature {
 public:
  OnKubernetes(const Installation& installation, test::Prng prng);

  void check(const event::Event& event) override;
  void check_at_rest() override;
  void add_reserved(std::set<std::string>& places) const override;

 private:
  void begin() override;
  void end() override;
  void move();
  void disturb();
  void delete_one(Kind kind);
  void edit_service();
  void lose_api_server();
  void lose_machine(bool its_processes_too);
  void cordon();
  void keep_house();
  void check_kill(const std::string& task_id);
  void check_destruction(const std::string& data);
  void check_words(const event::Event& event);
  void check_budgets();
  void check_objects(const state::Cluster& cluster);
  void check_cluster_services();
  void check_ledger();
  void check_waits(const state::Cluster& cluster);

  ModelKubernetes model_;
  std::uint64_t revision_before_ = 0;  // a minute ago
  std::map<std::string, int> probes_;  // by operation
};

}  // namespace esaas::simulation
