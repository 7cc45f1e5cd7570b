#pragma once
// Replays: carries out the orders to rewind and to retry what was rejected, once for each partition and a step in each
// round. Its progress is in the accounts, so it outlasts any instance. One thread.
//
// A replay removes records of rejections, which no commit can cover. So the rejected messages are counted before and
// after it, from their records.

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "reconcilers/runtime/indexer/rejections.h"
#include "reconcilers/runtime/kafka/group_reader.h"

namespace esaas::indexer {

struct ReplayOrder {
  std::string id = {};
  std::optional<Time> since = {};  ///< nothing: it is a retry
};

class Replays {
 public:
  Replays(std::vector<ReplayOrder> orders, const Delivery& delivery)
      : orders_(std::move(orders)), delivery_(delivery) {}

  /// Between the delivery of a round and its commit. After an error the accounts are as they were.
  Result<void> step(kafka::GroupReader& reader);

 private:
  using Names = std::vector<kafka::PartitionName>;

  Result<void> begin(const ReplayOrder& order, kafka::GroupReader& reader, const Names& names);
  /// True: all records were tried.
  Result<bool> retry_some(const Names& names);
  Result<void> finish(kafka::Accounts& accounts, const Names& names) const;
  [[nodiscard]] Result<std::map<kafka::PartitionName, std::int64_t>> count_records(
      const kafka::Accounts& accounts) const;

  const std::vector<ReplayOrder> orders_;
  const Delivery& delivery_;
  std::optional<RejectionScan> scan_;
  Names scanned_for_;
  std::vector<std::string> untried_;  // ids of the scan's last page
  std::size_t read_at_once_ = 1;
};

}  // namespace esaas::indexer
