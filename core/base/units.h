#pragma once
// Amounts and moments as people write them, where they have one meaning: "2GiB" of memory, "400m" or "0.4" of a core,
// "7d" of time, "yesterday". Pure; thread-safe.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/base/time.h"

namespace esaas {

enum class Unit : std::uint8_t { kMib, kMilli, kSeconds };

/// Of a field, by the end of its name: mem_mib, cpus_milli, every_s. Nothing for another one.
std::optional<Unit> unit_of(std::string_view field);

/// How many of the unit the text is; digits alone are a number of it. kInvalidArgument, naming what is understood:
/// - kMib: 2048, 2048MiB, 2GiB, 1.5TiB; also Mi, Gi, Ti, and m, g, t as Elasticsearch has them; not MB or GB
/// - kMilli: 400, 400m, 0.4
/// - kSeconds: 90, 90s, 15m, 36h, 7d, 2w
Result<std::uint64_t> parse_in(Unit unit, std::string_view text);

/// RFC 3339, a date, a month (2026-11), now, today, yesterday, or so long ago (7d): days and months begin at midnight
/// in UTC.
Result<Time> parse_moment(std::string_view text, Time now);

/// "0 bytes", "512 bytes", "1.5 GiB": rounded to a tenth.
std::string bytes_text(std::uint64_t bytes);

}  // namespace esaas
