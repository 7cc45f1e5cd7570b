#include "reconcilers/runtime/kafka/lag.h"

#include <fmt/format.h>
#include <librdkafka/rdkafka.h>

#include <algorithm>
#include <chrono>
#include <mutex>
#include <set>
#include <span>

#include "reconcilers/runtime/kafka/handle.h"

namespace esaas::kafka {
namespace {

using Partitions = Owned<rd_kafka_topic_partition_list_t, rd_kafka_topic_partition_list_destroy>;

std::span<rd_kafka_topic_partition_t> each_of(const Partitions& list) {
  return {list->elems, static_cast<std::size_t>(list->cnt)};
}

Result<std::int64_t> offset_in(const Partitions& list, const rd_kafka_topic_partition_t& partition) {
  const auto* found = rd_kafka_topic_partition_list_find(list.get(), partition.topic, partition.partition);
  const rd_kafka_resp_err_t code = found == nullptr ? RD_KAFKA_RESP_ERR__UNKNOWN_PARTITION : found->err;
  if (code == RD_KAFKA_RESP_ERR_NO_ERROR) return found->offset;
  return unavailable(fmt::format("partition {} of {}", partition.partition, partition.topic), code);
}

/// The requests of one read.
class Reading {
 public:
  Reading(rd_kafka_t* handle, Deadline deadline) : handle_(handle), deadline_(deadline) {}

  Result<Lag> lag_of(rd_kafka_t* group, const std::set<std::string>& topics) {
    Lag lag;
    for (const std::string& topic : topics) {
      ESAAS_TRY(const int count, partition_count(topic));
      if (count == 0) lag.unknown_topics.push_back(topic);
      rd_kafka_topic_partition_list_add_range(partitions_.get(), topic.c_str(), 0, count - 1);
    }
    if (partitions_->cnt == 0)
      return fail(ErrorCode::kNotFound, fmt::format("there is no topic {}", fmt::join(topics, ", ")));
    // The ends come last, so that nothing overtakes them.
    ESAAS_TRY(const Partitions starts, offsets_at(RD_KAFKA_OFFSET_BEGINNING));
    ESAAS_TRY(const Partitions commits, commits_of(group));
    ESAAS_TRY(const Partitions ends, offsets_at(RD_KAFKA_OFFSET_END));
    for (const rd_kafka_topic_partition_t& partition : each_of(partitions_)) {
      ESAAS_TRY(const std::int64_t start, offset_in(starts, partition));
      ESAAS_TRY(const std::int64_t commit, offset_in(commits, partition));
      ESAAS_TRY(const std::int64_t end, offset_in(ends, partition));
      if (start < 0 || end < 0) return unavailable(partition.topic, RD_KAFKA_RESP_ERR_LEADER_NOT_AVAILABLE);
      lag.end_offsets += static_cast<std::uint64_t>(end);
      lag.committed_offsets += static_cast<std::uint64_t>(std::min(std::max(commit, start), end));
      ++lag.partitions;
    }
    lag.lag = lag.end_offsets - lag.committed_offsets;
    return lag;
  }

 private:
  /// 0: there is no such topic.
  Result<int> partition_count(const std::string& name) {
    const std::string what = "topic " + name;
    const Owned<rd_kafka_topic_t, rd_kafka_topic_destroy> topic(rd_kafka_topic_new(handle_, name.c_str(), nullptr));
    if (topic == nullptr) return unavailable(what, rd_kafka_last_error());
    const rd_kafka_metadata_t* answer = nullptr;
    if (const auto code = rd_kafka_metadata(handle_, 0, topic.get(), &answer, left_ms(deadline_)))
      return unavailable(what, code);
    const Owned<const rd_kafka_metadata_t, rd_kafka_metadata_destroy> metadata(answer);
    if (metadata->topic_cnt != 1 || metadata->topics->err == RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART) return 0;
    if (metadata->topics->err != RD_KAFKA_RESP_ERR_NO_ERROR) return unavailable(what, metadata->topics->err);
    return metadata->topics->partition_cnt;
  }

  /// The protocol takes the two logical offsets as times, so each leader gets one request for all its partitions.
  Result<Partitions> offsets_at(std::int64_t logical_offset) {
    Partitions list(rd_kafka_topic_partition_list_copy(partitions_.get()));
    for (rd_kafka_topic_partition_t& partition : each_of(list)) partition.offset = logical_offset;
    if (const auto code = rd_kafka_offsets_for_times(handle_, list.get(), left_ms(deadline_)))
      return unavailable("offsets", code);
    return list;
  }

  Result<Partitions> commits_of(rd_kafka_t* group) {
    Partitions list(rd_kafka_topic_partition_list_copy(partitions_.get()));
    if (const auto code = rd_kafka_committed(group, list.get(), left_ms(deadline_)))
      return unavailable("committed offsets", code);
    return list;
  }

  rd_kafka_t* handle_;
  Deadline deadline_;
  Partitions partitions_{rd_kafka_topic_partition_list_new(0)};
};

}  // namespace

class LagReader::Connection {
 public:
  explicit Connection(model::KafkaCluster kafka) : kafka_(std::move(kafka)) {}

  Result<Lag> read(const std::string& group, const std::vector<std::string>& topics, Deadline deadline) {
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
    auto lag = Reading(handle_.get(), deadline).lag_of(of_group.get(), {topics.begin(), topics.end()});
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
                            Duration timeout) {
  const auto found = connections_.find(kafka);
  if (found == connections_.end())
    return fail(ErrorCode::kNotFound, fmt::format("the configuration has no Kafka {}", kafka));
  auto lag = found->second->read(group, topics, std::chrono::steady_clock::now() + timeout);
  if (!lag) lag.error().detail = fmt::format("Kafka {}: {}", kafka, lag.error().detail);
  return lag;
}

}  // namespace esaas::kafka
