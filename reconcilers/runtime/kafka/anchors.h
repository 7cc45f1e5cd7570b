#pragma once
// Whether partitions still belong to the topics that were read. A topic that is deleted and created again may pass a
// reader's offset between two fetches, so the reader itself notices nothing. Blocks; thread-safe.

#include <map>

#include "core/model/kafka_cluster.h"
#include "reconcilers/runtime/kafka/account.h"
#include "reconcilers/runtime/kafka/deadline.h"
#include "reconcilers/runtime/kafka/record.h"

namespace esaas::kafka {

enum class Likeness : std::uint8_t {
  kSame,
  kOther,
  kOutOfRange,  ///< the anchor is before the partition's start, or beyond its end
};

/// A partition that has not answered is missing.
std::map<PartitionName, Likeness> compare_anchors(const model::KafkaCluster& kafka,
                                                  const std::map<PartitionName, Anchor>& anchors, Deadline deadline);

}  // namespace esaas::kafka
