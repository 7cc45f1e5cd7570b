#pragma once
// ElasticsearchLink: stands where the Elasticsearch client stands in the program: asks the nodes in turn, and answers
// always, if need be that nobody did. Answers take time, sometimes long; a request or its answer may be lost. Every few
// questions the way goes over the bodies that a real node gives and the parser that the program uses, and both ways
// must agree. One thread.

#include <functional>
#include <map>
#include <optional>
#include <string>

#include "core/events/event.pb.h"
#include "reconcilers/engines/rest/request_answer.h"
#include "reconcilers/engines/rest/requests.h"
#include "tests/reconcilers/loop/on_mesos.h"
#include "tests/simulation/journal.h"
#include "tests/simulation/model_elasticsearch.h"

namespace esaas::simulation {

class ElasticsearchLink {
 public:
  using Input = std::function<void(loop::ControllerOnMesos&)>;

  ElasticsearchLink(test::SimulationClock& clock, test::Prng prng, ModelElasticsearch& elasticsearch, Journal& journal,
                    std::function<void(Input)> to_controller);

  void observe(loop::ClusterAddress address, reconcile::Questions questions);
  void put(const loop::ClusterAddress& address, const event::Event& intent);
  void request(const loop::ClusterAddress& address, const event::Event& intent);

  /// Answers that are under way are nobody's any more.
  void process_ended() { ++process_; }
  using Listener = std::function<void(const std::string& cluster, const reconcile::Observation&)>;
  /// Hears each observation as it reaches the controller.
  void on_answer(Listener listener) { listener_ = std::move(listener); }
  void set_rough(bool rough) { rough_ = rough; }
  /// Many answers are late, and some are torn: the client asks for the health first, and for the rest a moment later.
  void set_slow(bool slow) { slow_ = slow; }
  void set_answer_delay(Duration delay) { answer_delay_ = delay; }
  /// For so long the node answers with the state that it has now, as one does whose master was deposed unnoticed.
  void freeze(const ElasticsearchProcess& process, Duration duration);

 private:
  void ask(const loop::ClusterAddress& address, const reconcile::Questions& questions, Time asked_at,
           const std::optional<model::Health>& earlier_health);
  void send(loop::ClusterAddress address, es::SettingRequest request,
            std::function<void(loop::ControllerOnMesos&, const Result<es::RequestAnswer>&)> tell);
  reconcile::Observation ask_nodes(const loop::ClusterAddress& address);
  std::optional<reconcile::Observation> ask_by_json(const std::string& host, std::uint32_t port,
                                                    const std::string& cluster);
  void check_agreement(const std::optional<reconcile::Observation>& direct,
                       const std::optional<reconcile::Observation>& parsed, const std::string& cluster);
  Result<es::RequestAnswer> send_to_nodes(const loop::ClusterAddress& address, const es::SettingRequest& request);
  void answer(Input input, Duration delay);
  Duration latency();

  test::SimulationClock& clock_;
  test::Prng prng_;
  ModelElasticsearch& elasticsearch_;
  Journal& journal_;
  std::function<void(Input)> to_controller_;
  Listener listener_ = [](const auto&, const auto&) {};
  std::uint64_t process_ = 0;
  bool rough_ = false;
  bool slow_ = false;
  Duration answer_delay_{};
  struct Frozen {
    reconcile::Observation observation;
    Time until;
  };
  std::map<std::pair<std::string, std::uint32_t>, Frozen> frozen_;  // by host and port
};

}  // namespace esaas::simulation
