#include "reconcilers/runtime/kafka/peek.h"

#include <algorithm>

#include "reconcilers/runtime/kafka/partitions.h"

namespace esaas::kafka {
namespace {

using Peeked = std::map<PartitionName, std::vector<Record>>;

class Peeker {
 public:
  Peeker() = default;
  Peeker(const Peeker&) = delete;
  Peeker& operator=(const Peeker&) = delete;
  ~Peeker() {
    while (!open_.empty()) close(open_.begin());
  }

  Result<void> connect(const model::KafkaCluster& kafka) {
    ESAAS_TRY(Properties properties, properties_of(kafka, "esaas-peek"));
    limit_fetches(properties);
    properties["auto.commit.enable"] = "false";
    properties["queued.max.messages.kbytes"] = "1024";
    properties["fetch.wait.max.ms"] = "10";
    ESAAS_TRY(handle_, open_handle(RD_KAFKA_CONSUMER, properties, last_error_));
    queue_.reset(rd_kafka_queue_new(handle_.get()));
    return {};
  }

  Peeked read(const Peek& wanted, Deadline deadline) {
    Peeked found;
    for (auto next = wanted.offsets.begin(); !is_over(deadline);) {
      // Each open partition may hold an unpacked batch.
      constexpr std::size_t kOpenMax = 16;
      for (; next != wanted.offsets.end() && open_.size() < kOpenMax; ++next) open(next->first, next->second);
      if (open_.empty()) break;
      const Received message(rd_kafka_consume_queue(queue_.get(), left_ms(deadline)));
      if (message == nullptr || message->rkt == nullptr) continue;
      const auto partition = open_.find({rd_kafka_topic_name(message->rkt), message->partition});
      if (partition == open_.end()) continue;
      const bool is_message = message->err == RD_KAFKA_RESP_ERR_NO_ERROR;
      if (is_message) found[partition->first].push_back(record_of(*message, wanted.value_bytes_max));
      if (message->err == RD_KAFKA_RESP_ERR__PARTITION_EOF || message->err == RD_KAFKA_RESP_ERR__AUTO_OFFSET_RESET)
        found.try_emplace(partition->first);
      if (!is_message || found[partition->first].size() == wanted.count) close(partition);
    }
    return found;
  }

  Result<Peek> ends_of(const std::string& topic, std::size_t count, Deadline deadline) {
    ESAAS_TRY(const int partitions, partition_count(handle_.get(), topic, deadline));
    if (partitions == 0) return fail(ErrorCode::kNotFound, "there is no topic " + topic);
    const Partitions all = no_partitions();
    rd_kafka_topic_partition_list_add_range(all.get(), topic.c_str(), 0, partitions - 1);
    ESAAS_TRY(const Partitions starts, offsets_at(handle_.get(), all, RD_KAFKA_OFFSET_BEGINNING, deadline));
    ESAAS_TRY(const Partitions ends, offsets_at(handle_.get(), all, RD_KAFKA_OFFSET_END, deadline));
    constexpr std::size_t kPartitionsMax = 16;
    Peek wanted{.offsets = {}, .count = count, .value_bytes_max = kHeadBytes};
    for (int i = 0; i < partitions && wanted.offsets.size() < kPartitionsMax; ++i) {
      const std::int64_t start = starts->elems[i].offset;
      const std::int64_t end = ends->elems[i].offset;
      if (start < end) wanted.offsets[{topic, i}] = std::max(start, end - static_cast<std::int64_t>(count));
    }
    return wanted;
  }

 private:
  using Open = std::map<PartitionName, Owned<rd_kafka_topic_t, rd_kafka_topic_destroy>>;

  void open(const PartitionName& name, std::int64_t offset) {
    Open::mapped_type topic(rd_kafka_topic_new(handle_.get(), name.first.c_str(), nullptr));
    if (topic != nullptr && rd_kafka_consume_start_queue(topic.get(), name.second, offset, queue_.get()) == 0)
      open_.emplace(name, std::move(topic));
  }

  void close(Open::iterator partition) {
    rd_kafka_consume_stop(partition->second.get(), partition->first.second);
    open_.erase(partition);
  }

  std::string last_error_;
  Handle handle_;
  Owned<rd_kafka_queue_t, rd_kafka_queue_destroy> queue_;
  Open open_;
};

}  // namespace

Result<Peeked> peek(const model::KafkaCluster& kafka, const Peek& wanted, Deadline deadline) {
  Peeker peeker;
  ESAAS_CHECK(peeker.connect(kafka));
  return peeker.read(wanted, deadline);
}

Result<std::vector<Record>> last_messages(const model::KafkaCluster& kafka, const std::string& topic, std::size_t count,
                                          Deadline deadline) {
  Peeker peeker;
  ESAAS_CHECK(peeker.connect(kafka));
  ESAAS_TRY(const Peek wanted, peeker.ends_of(topic, count, deadline));
  std::vector<Record> all;
  for (auto& [name, records] : peeker.read(wanted, deadline)) std::ranges::move(records, std::back_inserter(all));
  if (all.empty() && is_over(deadline)) return fail(ErrorCode::kUnavailable, "Kafka has not sent the messages in time");
  std::ranges::stable_sort(all, {}, &Record::at);
  all.erase(all.begin(), all.end() - static_cast<std::ptrdiff_t>(std::min(all.size(), count)));
  return all;
}

}  // namespace esaas::kafka
