#pragma once
// librdkafka's lists of partitions, and the requests that fill them. Private to this folder.

#include <span>

#include "reconcilers/runtime/kafka/handle.h"
#include "reconcilers/runtime/kafka/record.h"

namespace esaas::kafka {

using Partitions = Owned<rd_kafka_topic_partition_list_t, rd_kafka_topic_partition_list_destroy>;
using Received = Owned<rd_kafka_message_t, rd_kafka_message_destroy>;

Partitions no_partitions();
std::span<rd_kafka_topic_partition_t> each_of(const Partitions& list);
rd_kafka_topic_partition_t& add_to(const Partitions& list, const PartitionName& name, std::int64_t offset);
std::string_view metadata_of(const rd_kafka_topic_partition_t& partition);

/// 0: there is no such topic.
Result<int> partition_count(rd_kafka_t* handle, const std::string& topic, Deadline deadline);

/// Both give a list in the order of `asked`, or fail if Kafka refuses one partition. `when` is a time in milliseconds
/// or a logical offset. An offset is negative without a message since that time, or without a commit.
Result<Partitions> offsets_at(rd_kafka_t* handle, const Partitions& asked, std::int64_t when, Deadline deadline);
Result<Partitions> commits_of(rd_kafka_t* group, const Partitions& asked, Deadline deadline);

Record record_of(const rd_kafka_message_t& message, std::size_t value_bytes_max);

/// librdkafka unpacks the whole answer of a broker at once, and asks all brokers together. Small answers bound that
/// memory; a batch that is larger still comes whole.
void limit_fetches(Properties& properties);

}  // namespace esaas::kafka
