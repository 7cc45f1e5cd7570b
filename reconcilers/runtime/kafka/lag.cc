#include "reconcilers/runtime/kafka/lag.h"

#include <fmt/format.h>
#include <librdkafka/rdkafka.h>

#include <algorithm>
#include <chrono>
#include <mutex>
#include <set>

#include "reconcilers/runtime/kafka/account.h"
#include "reconcilers/runtime/kafka/partitions.h"

namespace esaas::kafka {
namespace {

std::vector<model::LostRange> losses_of(const Account& account, const rd_kafka_topic_partition_t& commit) {
  std::vector<model::LostRange> losses;
  for (const Loss& loss : account.losses())
    losses.push_back(model::lost_range(commit.topic, commit.partition, loss.first(), loss.count(), loss.found_at_us()));
  return losses;
}

/// Also says what an indexer will find, if it is not running.
signals::PartitionReading reading_of(const rd_kafka_topic_partition_t& commit, std::int64_t start, std::int64_t end,
                                     Time now) {
  Account account = account_in(metadata_of(commit), commit.offset)
                        .value_or(account_from(commit.offset < 0 ? start : commit.offset, now));
  auto committed_losses = losses_of(account, commit);
  if (account.position() > end) account = account_after(account, start, now);
  lose_until(account, start, now);
  return {.topic = commit.topic,
          .partition = commit.partition,
          .end = std::max(end, account.next()),
          .counts = {.earlier = account.first(),
                     .indexed = account.taken() - account.rejected(),
                     .rejected = account.rejected(),
                     .skipped = account.skipped(),
                     .lost = account.lost(),
                     .waiting = std::max<std::int64_t>(end - account.next(), 0)},
          .rewound = account.next() - account.position(),
          .is_replaying = account.has_replay(),
          .losses = losses_of(account, commit),
          .committed_losses = std::move(committed_losses),
          .rejected_at = from_us(account.rejected_at_us()),
          .rejected_as = account.rejected_as(),
          .stall = account.stall()};
}

Result<Lag> lag_of(rd_kafka_t* handle, rd_kafka_t* group, const std::set<std::string>& topics, Deadline deadline,
                   Time now) {
  Lag lag;
  const Partitions all = no_partitions();
  for (const std::string& topic : topics) {
    ESAAS_TRY(const int count, partition_count(handle, topic, deadline));
    if (count == 0) lag.unknown_topics.push_back(topic);
    rd_kafka_topic_partition_list_add_range(all.get(), topic.c_str(), 0, count - 1);
  }
  if (all->cnt == 0) return fail(ErrorCode::kNotFound, fmt::format("there is no topic {}", fmt::join(topics, ", ")));
  // In this order, so that neither a start nor a commit seems to have overtaken what is behind it.
  ESAAS_TRY(const Partitions starts, offsets_at(handle, all, RD_KAFKA_OFFSET_BEGINNING, deadline));
  ESAAS_TRY(const Partitions commits, commits_of(group, all, deadline));
  ESAAS_TRY(const Partitions ends, offsets_at(handle, all, RD_KAFKA_OFFSET_END, deadline));
  for (const rd_kafka_topic_partition_t& commit : each_of(commits)) {
    const auto offset_in = [&](const Partitions& list) -> std::int64_t {
      const auto* found = rd_kafka_topic_partition_list_find(list.get(), commit.topic, commit.partition);
      return found == nullptr ? -1 : found->offset;
    };
    const std::int64_t start = offset_in(starts);
    const std::int64_t end = offset_in(ends);
    if (start < 0 || end < 0) return unavailable(commit.topic, RD_KAFKA_RESP_ERR_LEADER_NOT_AVAILABLE);
    lag.end_offsets += static_cast<std::uint64_t>(end);
    lag.committed_offsets += static_cast<std::uint64_t>(commit.offset > end ? start : std::max(commit.offset, start));
    lag.partitions.push_back(reading_of(commit, start, end, now));
  }
  lag.lag = lag.end_offsets - std::min(lag.committed_offsets, lag.end_offsets);
  return lag;
}

}  // namespace

class LagReader::Connection {
 public:
  explicit Connection(model::KafkaCluster kafka) : kafka_(std::move(kafka)) {}

  Result<Lag> read(const std::string& group, const std::vector<std::string>& topics, Deadline deadline, Time now) {
    const std::lock_guard lock(mutex_);
    ESAAS_TRY(Properties properties, properties_of(kafka_, "esaas-lag"));
    if (properties != properties_) {
      ESAAS_TRY(handle_, open_handle(RD_KAFKA_CONSUMER, properties, last_error_));
      properties_ = properties;
    }
    // rd_kafka_ListConsumerGroupOffsets needs no second handle, but in 2.0.2 it crashes the process when the group's
    // coordinator goes down or refuses (lag_faults_test.cc).
    properties["group.id"] = group;
    properties["enable.auto.commit"] = "false";
    ESAAS_TRY(const Handle of_group, open_handle(RD_KAFKA_CONSUMER, properties, last_error_));
    auto lag = lag_of(handle_.get(), of_group.get(), {topics.begin(), topics.end()}, deadline, now);
    rd_kafka_poll(handle_.get(), 0);
    if (lag || lag.error().code == ErrorCode::kNotFound) last_error_.clear();
    if (!last_error_.empty()) lag.error().detail += " (" + last_error_ + ")";
    return lag;
  }

 private:
  const model::KafkaCluster kafka_;
  std::mutex mutex_;
  std::string last_error_;
  std::map<std::string, std::string> properties_;  ///< of the handle
  std::shared_ptr<rd_kafka_t> handle_;
};

LagReader::LagReader(const std::vector<model::KafkaCluster>& kafkas) {
  for (const model::KafkaCluster& kafka : kafkas) connections_[kafka.name] = std::make_unique<Connection>(kafka);
}

LagReader::~LagReader() = default;

Result<Lag> LagReader::read(std::string_view kafka, const std::string& group, const std::vector<std::string>& topics,
                            Duration timeout, Time now) {
  const auto found = connections_.find(kafka);
  if (found == connections_.end())
    return fail(ErrorCode::kNotFound, fmt::format("the configuration has no Kafka {}", kafka));
  auto lag = found->second->read(group, topics, within(timeout), now);
  if (!lag) lag.error().detail = fmt::format("Kafka {}: {}", kafka, lag.error().detail);
  return lag;
}

}  // namespace esaas::kafka
