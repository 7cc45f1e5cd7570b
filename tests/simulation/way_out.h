#pragma once
// WayOut: a person in front of a cluster that stands still when all faults are over. They ask for one thing after the
// other that keeps the data: a correction, a cancel, fewer nodes, fewer replicas, more nodes. They give up only nodes
// whose machines are gone for good. A cluster that none of it brings to rest is at a dead end. One thread.

#include "tests/simulation/journal.h"
#include "tests/simulation/ledger.h"
#include "tests/simulation/model_elasticsearch.h"
#include "tests/simulation/workload.h"

namespace esaas::simulation {

class WayOut {
 public:
  /// Enough for every kind of help, and once more after what the first round has changed.
  static constexpr int kSteps = 10;

  WayOut(Workload& workload, ModelElasticsearch& elasticsearch, Journal& journal)
      : workload_(workload), elasticsearch_(elasticsearch), journal_(journal) {}

  /// Asks for what is next; something else with each step.
  void help(const state::Cluster& cluster, int step);
  /// Takes back what no node starts with. False when there is nothing of it.
  bool correct_settings(const state::Cluster& cluster);

 private:
  void resume(const state::Cluster& cluster);
  void lift_quota(const state::Cluster& cluster);
  void open_indices(const state::Cluster& cluster);
  void accept_fewer_copies(const state::Cluster& cluster);
  void give_up_gone_nodes(const state::Cluster& cluster);
  void cancel(const state::Cluster& cluster);
  void do_without_missing_nodes(const state::Cluster& cluster);
  void keep_leaving_nodes(const state::Cluster& cluster);
  void lower_replicas(const state::Cluster& cluster);

  Workload& workload_;
  ModelElasticsearch& elasticsearch_;
  Journal& journal_;
};

}  // namespace esaas::simulation
