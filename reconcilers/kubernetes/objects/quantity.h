#pragma once
// Amounts as Kubernetes writes them: "500m", "1.5", "2Gi", "1e3". Pure.

#include <cstdint>
#include <optional>
#include <string_view>

namespace esaas::kubernetes {

std::optional<double> parse_quantity(std::string_view text);

/// 0 for what is no quantity. MiB are rounded down, so that a volume is never taken for larger than it is.
std::int64_t milli_of(std::string_view text);
std::int64_t mib_of(std::string_view text);

}  // namespace esaas::kubernetes
