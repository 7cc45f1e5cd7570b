#include "reconcilers/runtime/kafka/partitions.h"

#include <fmt/format.h>

namespace esaas::kafka {
namespace {

Result<Partitions> without_errors(Partitions list) {
  for (const rd_kafka_topic_partition_t& one : each_of(list)) {
    if (one.err != RD_KAFKA_RESP_ERR_NO_ERROR)
      return unavailable(fmt::format("partition {} of {}", one.partition, one.topic), one.err);
  }
  return list;
}

}  // namespace

Partitions no_partitions() { return Partitions(rd_kafka_topic_partition_list_new(0)); }

std::span<rd_kafka_topic_partition_t> each_of(const Partitions& list) {
  return {list->elems, static_cast<std::size_t>(list->cnt)};
}

rd_kafka_topic_partition_t& add_to(const Partitions& list, const PartitionName& name, std::int64_t offset) {
  rd_kafka_topic_partition_t& added = *rd_kafka_topic_partition_list_add(list.get(), name.first.c_str(), name.second);
  added.offset = offset;
  return added;
}

std::string_view metadata_of(const rd_kafka_topic_partition_t& partition) {
  if (partition.metadata == nullptr) return {};
  return {static_cast<const char*>(partition.metadata), partition.metadata_size};
}

Result<int> partition_count(rd_kafka_t* handle, const std::string& topic, Deadline deadline) {
  const std::string what = "topic " + topic;
  const Owned<rd_kafka_topic_t, rd_kafka_topic_destroy> asked(rd_kafka_topic_new(handle, topic.c_str(), nullptr));
  if (asked == nullptr) return unavailable(what, rd_kafka_last_error());
  const rd_kafka_metadata_t* answer = nullptr;
  if (const auto code = rd_kafka_metadata(handle, 0, asked.get(), &answer, left_ms(deadline)))
    return unavailable(what, code);
  const Owned<const rd_kafka_metadata_t, rd_kafka_metadata_destroy> metadata(answer);
  if (metadata->topic_cnt != 1 || metadata->topics->err == RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART) return 0;
  if (metadata->topics->err != RD_KAFKA_RESP_ERR_NO_ERROR) return unavailable(what, metadata->topics->err);
  return metadata->topics->partition_cnt;
}

/// The protocol takes the two logical offsets as times, so each leader gets one request for all its partitions.
Result<Partitions> offsets_at(rd_kafka_t* handle, const Partitions& asked, std::int64_t when, Deadline deadline) {
  Partitions list(rd_kafka_topic_partition_list_copy(asked.get()));
  for (rd_kafka_topic_partition_t& partition : each_of(list)) partition.offset = when;
  if (const auto code = rd_kafka_offsets_for_times(handle, list.get(), left_ms(deadline)))
    return unavailable("offsets", code);
  return without_errors(std::move(list));
}

Result<Partitions> commits_of(rd_kafka_t* group, const Partitions& asked, Deadline deadline) {
  Partitions list(rd_kafka_topic_partition_list_copy(asked.get()));
  if (const auto code = rd_kafka_committed(group, list.get(), left_ms(deadline)))
    return unavailable("committed offsets", code);
  return without_errors(std::move(list));
}

Record record_of(const rd_kafka_message_t& message, std::size_t value_bytes_max) {
  constexpr std::int64_t kLatestMs = 253'402'300'799'000;
  const std::int64_t ms = rd_kafka_message_timestamp(&message, nullptr);
  std::string_view value = message.payload == nullptr
                               ? std::string_view("")
                               : std::string_view(static_cast<const char*>(message.payload), message.len);
  Record record{.topic = rd_kafka_topic_name(message.rkt),
                .partition = message.partition,
                .offset = message.offset,
                .at = from_us(ms > 0 && ms <= kLatestMs ? ms * 1000 : 0)};
  if (value.size() > value_bytes_max) {
    record.flaw = Record::Flaw::kTooLarge;
    record.digest = digest_of(record.at, value);
    value = value.substr(0, std::min(value_bytes_max, kHeadBytes));
  }
  record.value = value;
  return record;
}

void limit_fetches(Properties& properties) {
  properties["fetch.max.bytes"] = properties["max.partition.fetch.bytes"] = properties["message.max.bytes"] = "65536";
  properties["enable.partition.eof"] = "true";
  properties["auto.offset.reset"] = "error";
}

}  // namespace esaas::kafka
