#pragma once
// LagReads: the lag of indexers. librdkafka blocks, so each Kafka has threads, and one that is down delays no other.
// Calls and answers are on the thread of the io_context.

#include <boost/asio/io_context.hpp>

#include <map>
#include <set>

#include "core/signals/meter.h"
#include "reconcilers/loop/front.h"
#include "reconcilers/runtime/kafka/lag.h"
#include "reconcilers/runtime/kafka/record.h"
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

  /// There is no answer while the group's last read is under way.
  using Answer = std::function<void(const Result<kafka::Lag>&)>;
  void read(const state::Cluster& cluster, const model::NodeGroup& group, Time now, Answer answer);

  /// The last messages of a topic. One topic is read at a time, since a batch may unpack to any size.
  using Messages = Result<std::vector<kafka::Record>>;
  void read_last(const std::string& kafka, std::string topic, std::function<void(Messages)> answer);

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
  store::WorkPool peeking_{"kafka-peek", 1};
};

/// For the meter.
signals::Stats offsets_of(const kafka::Lag& lag);
/// `before` is null at the first read.
signals::IndexerReading indexer_reading(const signals::IndexerReading* before, const Result<kafka::Lag>& lag, Time now);

/// Submits the losses in the indexer's accounts that the event log lacks.
void log_losses(const state::Cluster& cluster, const std::string& group, const kafka::Lag& lag, loop::Front& front);

}  // namespace esaas::monitor
