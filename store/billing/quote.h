#pragma once
// Quote: what a cluster costs at its configured size, by the rules of bill.h and without reading the log. Pure.

#include <array>
#include <cstdint>
#include <optional>

#include "core/billing/money.h"
#include "core/billing/price_book.h"
#include "core/state/state.pb.h"

namespace esaas::store {

/// A twelfth of a year.
inline constexpr std::uint64_t kHoursPerMonth = 730;

class Quote {
 public:
  /// `prices` may be null, and must outlive the quote.
  Quote(const state::Cluster& cluster, const model::PriceList* prices);

  /// Milli-CPUs, MiB, or 1 for the cluster itself.
  [[nodiscard]] std::uint64_t amount(billing::BillKind kind) const;
  [[nodiscard]] std::uint32_t availability_permille() const { return availability_permille_; }
  /// In a unit of so many digits, rounded once; of one kind, or of all.
  [[nodiscard]] Result<std::int64_t> cost(std::uint64_t hours, std::uint32_t digits,
                                          std::optional<billing::BillKind> only = {}) const;

 private:
  using Amounts = std::array<std::uint64_t, billing::kBillKinds.size()>;

  const model::PriceList* prices_;
  Amounts own_{};
  Amounts revocable_{};
  std::uint32_t availability_permille_ = 1'000;
};

}  // namespace esaas::store
