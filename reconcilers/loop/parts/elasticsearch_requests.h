#pragma once
// ElasticsearchRequests: what intents ask of Elasticsearch, one after the other for each setting, and what its answers
// become. One thread.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/base/time.h"
#include "reconcilers/engines/rest/request_answer.h"
#include "reconcilers/loop/cluster_schedule.h"
#include "reconcilers/loop/parts/cluster_polls.h"
#include "reconcilers/loop/parts/journal.h"
#include "reconcilers/loop/ports.h"
#include "reconcilers/loop/repeats.h"
#include "reconcilers/plan/setting_answer.h"

namespace esaas::loop {

class ElasticsearchRequests {
 public:
  ElasticsearchRequests(Journal& journal, ClusterSchedule& schedule, ClusterPolls& polls, Repeats& repeats,
                        Ports& ports)
      : journal_(journal), schedule_(schedule), polls_(polls), repeats_(repeats), ports_(ports) {}

  /// Puts in force a setting that follows from the nodes.
  void put(const state::Cluster& cluster, const event::Event& intent);
  /// A plan still waits for this intent. Ignores those that are not settings.
  void note_unconfirmed(const std::string& cluster_name, const event::Event& intent, Time now);
  /// Sends an ElasticsearchRequestIntended.
  void send(const state::Cluster& cluster, const event::Event& intent);

  /// What came of Ports::elasticsearch_put.
  void setting_answered(const std::string& cluster_name, const event::Event& intent, const Result<void>& outcome,
                        Time now);
  /// What came of Ports::elasticsearch_request for the intent with this seq.
  void answered(const std::string& cluster_name, std::uint64_t seq, const Result<es::RequestAnswer>& answer, Time now);

  /// What Elasticsearch said last to each setting.
  [[nodiscard]] std::span<const reconcile::SettingAnswer> answers_of(const std::string& cluster) const;
  void forget(const std::string& cluster);

 private:
  void put_next(const std::string& cluster_name, const event::Event& answered, bool is_in_force);
  reconcile::SettingAnswer& answer_to(const std::string& cluster_name, const event::Event& intent);
  void note(const std::string& cluster_name, const event::Event& intent, std::string refusal);

  Journal& journal_;
  ClusterSchedule& schedule_;
  ClusterPolls& polls_;
  Repeats& repeats_;
  Ports& ports_;
  /// By cluster and effect: what is to be put once the one on its way is answered.
  std::map<std::string, std::shared_ptr<const event::Event>, std::less<>> settings_under_way_;
  std::set<std::string, std::less<>>
      of_deleted_clusters_;                     // of those: their answers say nothing of a new one of that name
  std::set<std::uint64_t> requests_under_way_;  // by their intents
  std::map<std::string, std::vector<reconcile::SettingAnswer>, std::less<>> answers_;  // by cluster
};

}  // namespace esaas::loop
