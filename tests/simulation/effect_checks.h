#pragma once
// EffectChecks: judges each call to Mesos at the moment that it is sent: the law about intents before effects, about
// acknowledgements after durability, about whose resources are touched, about last copies and votes, and about requests
// that are under way through proxies. One thread.

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "reconcilers/mesos/wire/scheduler.pb.h"
#include "tests/simulation/ledger.h"
#include "tests/simulation/model_elasticsearch.h"
#include "tests/simulation/model_proxies.h"

namespace esaas::simulation {

class EffectChecks {
 public:
  EffectChecks(const test::SimulationClock& clock, const Ledger& ledger, const ModelElasticsearch& elasticsearch,
               const ModelProxies& proxies, Journal& journal)
      : clock_(clock), ledger_(ledger), elasticsearch_(elasticsearch), proxies_(proxies), journal_(journal) {}

  /// An event that the master has sent: what may be acknowledged later.
  void seen(const mesos::wire::scheduler::Event& event);
  void check(const mesos::wire::scheduler::Call& call);
  /// An event that is durable and changes what is done next.
  void check(const event::Event& event);
  /// No controller can know of a death at the moment when it decides. So a stop is judged by what is true and had also
  /// been reported before the decision.
  void told(const std::string& cluster, const reconcile::Observation& seen);
  void check_kill(const std::string& task_id);

 private:
  void check_writer(const event::Event& event);
  void check_upgrade(const event::Event& event);
  void check_accept(const mesos::wire::scheduler::Call::Accept& accept);
  void check_launch(const mesos::wire::TaskInfo& task);
  void check_vote(const ElasticsearchProcess& process, const state::Cluster& cluster, Time decided_at);
  void check_drained(const std::string& task_id, const state::Cluster& cluster);

  enum class Fact : std::uint8_t { kLastCopy, kLastOfSeveralCopies, kVoterIsAbsent, kVotes };
  using Report = std::tuple<Fact, std::string, std::string>;  // with a node, and perhaps a shard
  [[nodiscard]] bool was_told(const std::string& cluster, const Report& report, Time decided_at) const;

  const test::SimulationClock& clock_;
  const Ledger& ledger_;
  const ModelElasticsearch& elasticsearch_;
  const ModelProxies& proxies_;
  Journal& journal_;
  std::map<std::string, std::pair<std::string, mesos::wire::TaskState>> updates_;          // by uuid
  std::map<std::string, std::pair<std::string, mesos::wire::OperationState>> operations_;  // by uuid
  std::map<std::string, std::map<Report, Time>> reports_;  // by cluster: since when every answer has said so
  std::map<std::string, Time> kill_sent_at_;               // by task
};

}  // namespace esaas::simulation
