#include "reconcilers/runtime/monitor/lag_reads.h"

#include <boost/asio/post.hpp>

namespace esaas::monitor {
namespace {

constexpr std::chrono::seconds kLagTimeout{3};
/// A read opens connections, which can take half a second with TLS and SCRAM.
constexpr std::size_t kLanesPerKafka = 16;

signals::Stats offsets_of(const kafka::Lag& lag) {
  signals::Stats stats;
  stats[signals::kLagMessages] = static_cast<double>(lag.lag);
  stats[signals::kProduced] = static_cast<double>(lag.end_offsets);
  stats[signals::kConsumed] = static_cast<double>(lag.committed_offsets);
  stats[signals::kPartitionCount] = lag.partitions;
  return stats;
}

}  // namespace

void LagReads::read(const state::Cluster& cluster, const model::NodeGroup& group, Answer answer) {
  const std::string key = cluster.name() + "/" + group.name();
  if (!under_way_.insert(key).second) return;
  const auto answered = [this, key, answer = std::move(answer)](Result<kafka::Lag> lag) {
    under_way_.erase(key);
    if (lag) {
      troubles_.erase(key);
      return answer(offsets_of(*lag));
    }
    lag.error().detail.insert(0, key + ": ");
    troubles_.try_emplace(key, "kafka_lag_unknown").first->second.note(lag);
    answer(std::nullopt);
  };
  const model::KafkaInput& input = group.companion().kafka();
  Lane& lane =
      lanes_.try_emplace({input.name(), std::hash<std::string>{}(key) % kLanesPerKafka}, kafkas_).first->second;
  lane.thread.post([this, &lane, input, answered] {
    auto lag =
        lane.reader.read(input.name(), input.group(), {input.topics().begin(), input.topics().end()}, kLagTimeout);
    boost::asio::post(io_, [answered, lag = std::move(lag)] { answered(lag); });
  });
}

}  // namespace esaas::monitor
