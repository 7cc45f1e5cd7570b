#pragma once
// CostReport: use and cost of a range by day, tenant and cluster, at list prices, from one walk over the log. Each sum
// is exact and rounded once. May block on the disk.

#include <map>
#include <string>
#include <tuple>

#include "core/base/time_zone.h"
#include "core/billing/money.h"
#include "core/billing/price_book.h"
#include "store/views/usage_view.h"

namespace esaas::store {

class CostSum {
 public:
  void add(billing::BillKind kind, const billing::Charge& charge);

  [[nodiscard]] Result<std::int64_t> amount_minor() const;
  [[nodiscard]] std::uint32_t minor_digits() const { return minor_digits_; }
  /// Of a core, a GiB or a cluster.
  [[nodiscard]] double hours(billing::BillKind kind) const;

 private:
  /// By kind, price and factor.
  std::map<std::tuple<billing::BillKind, std::uint64_t, std::uint32_t>, billing::Quantity> quantities_;
  std::uint32_t minor_digits_ = 0;
};

/// What a sum is not divided by is empty. So is the currency of use without a price list.
struct CostKey {
  std::string day = {};
  std::string tenant = {};
  std::string cluster = {};
  std::string currency = {};

  friend auto operator<=>(const CostKey&, const CostKey&) = default;
};
using CostSums = std::map<CostKey, CostSum>;

struct CostReport {
  CostSums totals;
  CostSums days;
  CostSums tenants;
  CostSums clusters;
};

/// Days begin at midnight in `zone`.
Result<CostReport> cost_report(const EventLog& log, const UsageQuery& query, const TimeZone& zone);

}  // namespace esaas::store
