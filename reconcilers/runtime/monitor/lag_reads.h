#pragma once
// LagReads: the lag of indexers. librdkafka blocks, so each Kafka has threads, and one that is down delays no other.
// Calls and answers are on the thread of the io_context.

#include <boost/asio/io_context.hpp>

#include <map>
#include <set>

#include "core/signals/meter.h"
#include "reconcilers/runtime/kafka/lag.h"
#include "reconcilers/runtime/monitor/trouble.h"
#include "store/os/worker.h"

namespace esaas::monitor {

class LagReads {
 public:
  LagReads(boost::asio::io_context& io, const std::vector<model::KafkaCluster>& kafkas) : io_(io), kafkas_(kafkas) {}
  /// Stops all threads before it waits for any.
  ~LagReads() {
    for (auto& [key, lane] : lanes_) lane.thread.stop();
  }

  /// The answer is nothing if Kafka failed. There is none while the group's last read is under way.
  using Answer = std::function<void(const std::optional<signals::Stats>&)>;
  void read(const state::Cluster& cluster, const model::NodeGroup& group, Answer answer);

 private:
  struct Lane {
    explicit Lane(const std::vector<model::KafkaCluster>& kafkas) : reader(kafkas) {}
    kafka::LagReader reader;
    store::WorkPool thread{"kafka-lag", 1};
  };

  boost::asio::io_context& io_;
  const std::vector<model::KafkaCluster>& kafkas_;
  std::set<std::string> under_way_;
  std::map<std::string, Trouble> troubles_;
  std::map<std::pair<std::string, std::size_t>, Lane> lanes_;  // made when needed
};

}  // namespace esaas::monitor
