#pragma once
// A message of Kafka as the indexer sees it. Pure.

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/time.h"

namespace esaas::kafka {

/// A topic, and the number of one of its partitions.
using PartitionName = std::pair<std::string, std::int32_t>;

/// So much is kept of a value that is too large.
inline constexpr std::size_t kHeadBytes = std::size_t{64} << 10;

struct Record {
  enum class Flaw : std::uint8_t { kNone, kTooLarge, kUnreadable };

  std::string topic = {};
  std::int32_t partition = 0;
  std::int64_t offset = 0;
  Time at = {};  ///< Kafka's timestamp; the epoch if it has none
  std::string value = {};
  bool may_be_repeated = false;  ///< it may have been read before
  std::int64_t account = 0;      ///< the id of the account that counts it
  Flaw flaw = Flaw::kNone;
  std::string digest = {};  ///< of the whole value; empty: not computed yet
};

/// Part of the ids of documents, so it must never change.
std::string digest_of(Time at, std::string_view value);
std::string digest_of(const Record& record);

}  // namespace esaas::kafka
