#pragma once
// The values of both topics as bytes (format.md). Pure, thread-safe.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "reconcilers/runtime/ha/topic/topic.pb.h"
#include "store/log/event_log.h"

namespace esaas::store::topic {

/// Below the 1 MiB that brokers take by default.
inline constexpr std::size_t kSliceBytes = 900U << 10U;

std::string encode_claim(const std::string& controller, std::uint64_t beginning = 0);
/// The messages of one batch, to be written in this order.
std::vector<std::string> encode_batch(std::uint64_t first_seq, std::span<const std::string> records,
                                      std::span<const IdempotencyEntry> keys, std::size_t slice_bytes = kSliceBytes);
std::string encode_shared(const Shared& shared);
/// The key by which Kafka compacts it.
std::string key_of(const Shared& shared);

/// Nothing when the bytes are not a controller's.
std::optional<LogMessage> decode_log_message(std::string_view bytes);
std::optional<Shared> decode_shared(std::string_view bytes);

}  // namespace esaas::store::topic
