#pragma once
// The time of a document, and the fields in which shippers differ. An object is edited as text: parsing and writing it
// again would round its numbers. Pure.

#include <boost/json/object.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/time.h"

namespace esaas::indexer {

/// As the indexer's parameter `fields`.
enum class Fields : std::uint8_t { kRaw, kTimed, kEcs };

inline constexpr std::string_view kTimestamp = "@timestamp";

/// With milliseconds, which every engine's default date format takes.
std::string timestamp_of(Time moment);
/// Seconds, milliseconds, microseconds or nanoseconds: only one of them gives a year from 2001 to 2286.
std::optional<Time> time_of_epoch(double number);
/// Of text that begins with a time in RFC 3339.
std::optional<Time> leading_time(std::string_view text);

/// `source` is the text of `parsed`. `moment` is for an object without a time.
void complete_fields(std::string& source, const boost::json::object& parsed, Fields fields, Time moment);
/// Precondition: `source` begins with its brace.
void add_member(std::string& source, std::string_view name, std::string_view plain_text);

}  // namespace esaas::indexer
