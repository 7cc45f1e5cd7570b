#include "store/billing/cost_report.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "store/billing/bill.h"
#include "store/billing/invoice.h"

namespace esaas::store {
namespace {

struct ReportDay {
  std::string date;
  std::int64_t from_us = 0;
  std::int64_t to_us = 0;
};

/// Offsets of time zones are whole quarters of an hour, and a day may have 23 or 25 hours.
std::vector<ReportDay> days_of(Time from, Time to, const TimeZone& zone) {
  using Quarter = std::chrono::duration<std::int64_t, std::ratio<900>>;
  const auto day_at = [&](Time time) { return std::chrono::floor<std::chrono::days>(time + zone.offset_at(time)); };
  std::vector<ReportDay> days;
  for (Time begin = from; begin < to;) {
    const auto day = day_at(begin);
    Time end = std::chrono::floor<Quarter>(begin) + Quarter{1};
    while (end < to && day_at(end) == day) end += Quarter{1};
    days.push_back({to_rfc3339(day).substr(0, 10), to_us(begin), to_us(std::min(end, to))});
    begin = end;
  }
  return days;
}

void add_day(const billing::PriceBook& prices, const ReportDay& day, const std::vector<UsageInterval>& use,
             CostReport& report) {
  const std::string& tenant = use.front().tenant;
  ClusterBill bill(prices, tenant, day.from_us, day.to_us);
  for (const UsageInterval& interval : use) {
    if (interval.from_us < day.to_us && interval.to_us > day.from_us) bill.add(interval);
  }
  bill.for_each_charge([&](BillKind kind, const billing::Charge& charge, const std::string& currency) {
    report.totals[{.currency = currency}].add(kind, charge);
    report.days[{.day = day.date, .currency = currency}].add(kind, charge);
    report.tenants[{.tenant = tenant, .currency = currency}].add(kind, charge);
    report.clusters[{.tenant = tenant, .cluster = use.front().cluster, .currency = currency}].add(kind, charge);
  });
}

}  // namespace

void CostSum::add(BillKind kind, const billing::Charge& charge) {
  quantities_[{kind, charge.price_nanos, charge.factor_permille}] += charge.quantity;
  minor_digits_ = std::max(minor_digits_, charge.minor_digits);
}

Result<std::int64_t> CostSum::amount_minor() const {
  std::vector<billing::Charge> charges;
  for (const auto& [key, quantity] : quantities_) {
    const auto& [kind, price, factor] = key;
    charges.push_back(
        {.quantity = quantity, .per_unit = per_unit(kind), .price_nanos = price, .factor_permille = factor});
  }
  return billing::sum_of(charges, minor_digits_);
}

double CostSum::hours(BillKind kind) const {
  billing::Quantity sum = 0;
  for (const auto& [key, quantity] : quantities_) sum += std::get<BillKind>(key) == kind ? quantity : 0;
  return static_cast<double>(sum) / static_cast<double>(per_unit(kind) * billing::kUsPerHour);
}

Result<CostReport> cost_report(const EventLog& log, const UsageQuery& query, const TimeZone& zone) {
  ESAAS_TRY(const billing::PriceBook prices, price_book_at(log, log.last_seq()));
  ESAAS_TRY(UsageCursor cursor, UsageView(log).intervals(query));
  // The factor for high availability depends on all nodes of a cluster.
  std::map<std::pair<std::string, std::string>, std::vector<UsageInterval>> by_cluster;
  for (;;) {
    ESAAS_TRY(const UsageInterval* interval, cursor.next());
    if (interval == nullptr) break;
    by_cluster[{interval->tenant, interval->cluster}].push_back(*interval);
  }
  const std::vector<ReportDay> days = days_of(query.from, std::min(query.to, query.now), zone);
  CostReport report;
  for (const auto& [name, use] : by_cluster) {
    for (const ReportDay& day : days) add_day(prices, day, use, report);
  }
  return report;
}

}  // namespace esaas::store
