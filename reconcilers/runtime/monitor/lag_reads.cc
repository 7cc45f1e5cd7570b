#include "reconcilers/runtime/monitor/lag_reads.h"

#include <boost/asio/post.hpp>

#include <algorithm>

#include "core/state/monitoring.h"
#include "reconcilers/runtime/kafka/peek.h"

namespace esaas::monitor {
namespace {

constexpr std::chrono::seconds kLagTimeout{3};
/// A read opens connections, which can take half a second with TLS and SCRAM.
constexpr std::size_t kLanesPerKafka = 16;
constexpr std::size_t kLastMessages = 10;

}  // namespace

signals::Stats offsets_of(const kafka::Lag& lag) {
  signals::Stats stats;
  stats[signals::kLagMessages] = static_cast<double>(lag.lag);
  stats[signals::kProduced] = static_cast<double>(lag.end_offsets);
  stats[signals::kConsumed] = static_cast<double>(lag.committed_offsets);
  for (const signals::PartitionReading& one : lag.partitions)
    stats[signals::kConsumed] -= static_cast<double>(one.counts.lost);
  stats[signals::kPartitionCount] = static_cast<double>(lag.partitions.size());
  return stats;
}

signals::IndexerReading indexer_reading(const signals::IndexerReading* before, const Result<kafka::Lag>& lag,
                                        Time now) {
  if (!lag) {
    signals::IndexerReading former = before == nullptr ? signals::IndexerReading() : *before;
    former.trouble = lag.error().detail;
    return former;
  }
  signals::IndexerReading reading{.read_at = now,
                                  .partitions = lag->partitions,
                                  .unknown_topics = lag->unknown_topics,
                                  .committed = lag->committed_offsets};
  // Retention moves the offset of an indexer that reads nothing.
  reading.committed -= static_cast<std::uint64_t>(reading.total().lost);
  if (lag->lag == 0) return reading;
  const bool stands = before != nullptr && before->still_since && before->committed == reading.committed;
  reading.still_since = stands ? before->still_since : now;
  return reading;
}

void log_losses(const state::Cluster& cluster, const std::string& group, const kafka::Lag& lag, loop::Front& front) {
  std::vector<model::LostRange> ranges;
  for (const signals::PartitionReading& partition : lag.partitions) {
    for (const model::LostRange& range : partition.committed_losses) ranges.emplace_back(range).set_group(group);
  }
  if (ranges.empty() || state::unlogged_losses(cluster, ranges).empty()) return;
  std::vector<loop::Submission> notes(1);
  notes.front().command = command::NoteLosses{cluster.name(), std::move(ranges)};
  // What is refused now is tried again with the next reading.
  front.submit(std::move(notes), [](const auto&) {});
}

void LagReads::read_last(const std::string& kafka, std::string topic, std::function<void(Messages)> answer) {
  const auto found = std::ranges::find(kafkas_, kafka, &model::KafkaCluster::name);
  if (found == kafkas_.end()) return answer(fail(ErrorCode::kNotFound, "the configuration has no Kafka " + kafka));
  peeking_.post([this, found, topic = std::move(topic), answer = std::move(answer)] {
    Messages messages = kafka::last_messages(*found, topic, kLastMessages, kafka::within(2 * kLagTimeout));
    boost::asio::post(io_, [answer, messages = std::move(messages)] { answer(messages); });
  });
}

void LagReads::read(const state::Cluster& cluster, const model::NodeGroup& group, Time now, Answer answer) {
  const std::string key = cluster.name() + "/" + group.name();
  if (!under_way_.insert(key).second) return;
  const auto answered = [this, key, answer = std::move(answer)](Result<kafka::Lag> lag) {
    under_way_.erase(key);
    answer(lag);
    if (lag) {
      troubles_.erase(key);
      return;
    }
    lag.error().detail.insert(0, key + ": ");
    troubles_.try_emplace(key, "kafka_lag_unknown").first->second.note(lag);
  };
  const model::KafkaInput& input = group.companion().kafka();
  Lane& lane =
      lanes_.try_emplace({input.name(), std::hash<std::string>{}(key) % kLanesPerKafka}, kafkas_).first->second;
  lane.thread.post([this, &lane, input, now, answered] {
    auto lag =
        lane.reader.read(input.name(), input.group(), {input.topics().begin(), input.topics().end()}, kLagTimeout, now);
    boost::asio::post(io_, [answered, lag = std::move(lag)] { answered(lag); });
  });
}

}  // namespace esaas::monitor
