#pragma once
// The kinds of use that have a price, and in what each is counted. Pure.

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

namespace esaas::billing {

enum class BillKind : std::uint8_t { kCpu, kMemory, kStorage, kSsd, kCluster };
inline constexpr std::array kBillKinds{BillKind::kCpu, BillKind::kMemory, BillKind::kStorage, BillKind::kSsd,
                                       BillKind::kCluster};

/// cpu, memory, storage, ssd, cluster; and what a quantity of it counts: milli_cpu_us, mib_us, cluster_us.
std::string_view name_of(BillKind kind);
std::string_view unit_of(BillKind kind);
/// Nothing for what is none of these names.
std::optional<BillKind> bill_kind(std::string_view name);
/// How many of what a quantity counts make the whole unit that has a price: 1,000 milli-cpus a core, 1,024 MiB a GiB.
std::uint64_t per_unit(BillKind kind);

}  // namespace esaas::billing
