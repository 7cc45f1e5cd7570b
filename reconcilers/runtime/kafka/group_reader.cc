#include "reconcilers/runtime/kafka/group_reader.h"

#include <algorithm>
#include <map>
#include <utility>

#include "reconcilers/runtime/kafka/error_text.h"
#include "reconcilers/runtime/kafka/handle.h"

namespace esaas::kafka {
namespace {

constexpr std::size_t kRoundBytesMax = std::size_t{16} << 20;

using Partitions = Owned<rd_kafka_topic_partition_list_t, rd_kafka_topic_partition_list_destroy>;
using PartitionName = std::pair<std::string, std::int32_t>;

/// Since this member was given the partition.
struct Position {
  std::size_t read = 0;           ///< or since the last repeat
  std::int64_t end_at_start = 0;  ///< no earlier owner has read this offset
  std::int64_t uncommitted = -1;  ///< the offset to commit
};

class Member final : public GroupReader {
 public:
  Member() = default;
  Member(const Member&) = delete;
  Member& operator=(const Member&) = delete;
  ~Member() override {
    if (handle_ != nullptr) rd_kafka_consumer_close(handle_.get());
  }

  Result<void> join(const Subscription& subscription) {
    ESAAS_TRY(Properties properties, properties_of(subscription.kafka, subscription.client));
    properties.insert({{"group.id", subscription.group},
                       {"enable.auto.commit", "false"},
                       {"auto.offset.reset", "earliest"},
                       {"session.timeout.ms", "10000"},
                       {"heartbeat.interval.ms", "1000"},
                       {"queued.max.messages.kbytes", "32768"},
                       {"fetch.max.bytes", "16777216"},
                       {"topic.metadata.refresh.interval.ms", "10000"}});
    ESAAS_TRY(handle_,
              open_handle(RD_KAFKA_CONSUMER, properties, round_.trouble, [this](auto* conf) { listen(conf); }));
    rd_kafka_poll_set_consumer(handle_.get());
    const Partitions topics(rd_kafka_topic_partition_list_new(0));
    for (const std::string& topic : subscription.topics)
      rd_kafka_topic_partition_list_add(topics.get(), topic.c_str(), RD_KAFKA_PARTITION_UA);
    const rd_kafka_resp_err_t code = rd_kafka_subscribe(handle_.get(), topics.get());
    if (code != RD_KAFKA_RESP_ERR_NO_ERROR) return unavailable("The topics cannot be subscribed to", code);
    return {};
  }

  Round read(std::size_t records_max, std::chrono::milliseconds wait) override {
    const auto deadline = std::chrono::steady_clock::now() + wait;
    std::size_t bytes = 0;
    for (std::size_t count = 0; count < std::min(records_max, kRoundRecordsMax) && bytes < kRoundBytesMax; ++count) {
      const auto left = std::chrono::ceil<std::chrono::milliseconds>(deadline - std::chrono::steady_clock::now());
      const Owned<rd_kafka_message_t, rd_kafka_message_destroy> message(
          rd_kafka_consumer_poll(handle_.get(), static_cast<int>(std::max<std::int64_t>(left.count(), 0))));
      if (message == nullptr) break;
      bytes += message->len;
      take(*message);
    }
    return std::exchange(round_, {});
  }

  void expect_more_repeats() override {
    for (auto& [name, position] : positions_) position.read = 0;
  }

  Result<void> commit() override {
    const Partitions offsets(rd_kafka_topic_partition_list_new(0));
    for (auto& [name, position] : positions_) {
      if (position.uncommitted < 0) continue;
      rd_kafka_topic_partition_list_add(offsets.get(), name.first.c_str(), name.second)->offset =
          std::exchange(position.uncommitted, -1);
    }
    if (offsets->cnt == 0) return {};
    rd_kafka_resp_err_t code = rd_kafka_commit(handle_.get(), offsets.get(), 0);
    for (int i = 0; i < offsets->cnt && code == RD_KAFKA_RESP_ERR_NO_ERROR; ++i) code = offsets->elems[i].err;
    if (code != RD_KAFKA_RESP_ERR_NO_ERROR) return unavailable("Kafka did not take the offsets", code);
    return {};
  }

 private:
  void listen(rd_kafka_conf_t* conf) {
    rd_kafka_conf_set_opaque(conf, this);
    rd_kafka_conf_set_error_cb(conf, [](rd_kafka_t*, int code, const char* text, void* self) {
      if (code != RD_KAFKA_RESP_ERR__ALL_BROKERS_DOWN)
        static_cast<Member*>(self)->round_.trouble = explain_error(text, rd_kafka_version());
    });
    // Each rebalance takes all partitions away, and gives them out again from their commits.
    rd_kafka_conf_set_rebalance_cb(
        conf, [](rd_kafka_t* handle, rd_kafka_resp_err_t code, rd_kafka_topic_partition_list_t* given, void* self) {
          static_cast<Member*>(self)->round_.records.clear();
          static_cast<Member*>(self)->positions_.clear();
          rd_kafka_assign(handle, code == RD_KAFKA_RESP_ERR__ASSIGN_PARTITIONS ? given : nullptr);
        });
  }

  void take(const rd_kafka_message_t& message) {
    if (message.err != RD_KAFKA_RESP_ERR_NO_ERROR) {
      round_.trouble = rd_kafka_message_errstr(&message);
      return;
    }
    const char* topic = rd_kafka_topic_name(message.rkt);
    const auto [entry, is_first] = positions_.try_emplace({topic, message.partition});
    Position& position = entry->second;
    if (is_first) {
      std::int64_t first = 0;
      rd_kafka_get_watermark_offsets(handle_.get(), topic, message.partition, &first, &position.end_at_start);
      if (position.end_at_start <= message.offset) position.end_at_start = INT64_MAX;
    }
    position.uncommitted = message.offset + 1;
    const bool may_be_repeated = position.read++ < kRoundRecordsMax && message.offset < position.end_at_start;
    if (message.payload == nullptr) return;
    constexpr std::int64_t kLatestMs = 253'402'300'799'000;
    const std::int64_t ms = rd_kafka_message_timestamp(&message, nullptr);
    round_.records.push_back({.topic = topic,
                              .partition = message.partition,
                              .offset = message.offset,
                              .at = from_us(ms > 0 && ms <= kLatestMs ? ms * 1000 : 0),
                              .value = {static_cast<const char*>(message.payload), message.len},
                              .may_be_repeated = may_be_repeated});
  }

  Round round_;
  std::map<PartitionName, Position> positions_;
  Handle handle_;  // the last member: its callbacks use the others
};

}  // namespace

Result<std::unique_ptr<GroupReader>> GroupReader::open(const Subscription& subscription) {
  auto member = std::make_unique<Member>();
  ESAAS_CHECK(member->join(subscription));
  return member;
}

}  // namespace esaas::kafka
