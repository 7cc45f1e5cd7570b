#include "store/export/focus_usage.h"

#include <algorithm>

#include "core/billing/month.h"
#include "store/billing/invoice.h"
#include "store/billing/minor_sums.h"
#include "store/log/index_entries.h"
#include "store/views/index_walk.h"

namespace esaas::store {
namespace {

using billing::Month;
using billing::Quantity;

constexpr std::int64_t kDayUs = 86'400'000'000;
/// What ISO 4217 has for no currency: three X.
std::string no_currency() { return std::string(3, 'X'); }

/// What is metered, and what changes a cluster's labels.
const PayloadSet& payloads() {
  static const PayloadSet all = [] {
    PayloadSet set = metering_payloads();
    set.set(static_cast<std::size_t>(event::Event::kOperationRequested));
    return set;
  }();
  return all;
}

std::int64_t begin_of_day(std::int64_t us) { return us - (us % kDayUs + kDayUs) % kDayUs; }

/// Half up. 3.6e9 us are an hour, and a billion nano-hours: 5 of 18.
Quantity to_nano_hours(Quantity quantity, std::uint64_t units) {
  const Quantity divisor = Quantity{18} * units;
  return (quantity / divisor) * 5 + ((quantity % divisor) * 5 + divisor / 2) / divisor;
}

}  // namespace

FocusUsage::FocusUsage(const EventLog& log, Query query, billing::PriceBook prices, Calendars calendars,
                       MeteringWalk walk)
    : log_(log),
      query_(std::move(query)),
      prices_(std::move(prices)),
      calendars_(std::move(calendars)),
      walk_(std::move(walk)),
      begin_us_(to_us(Month::of(query_.from).begin())) {
  for (const auto& [tenant, calendar] : calendars_.zoned()) {
    begin_us_ = std::min(begin_us_, to_us(calendar.begin_of(calendar.month_of(query_.from))));
  }
}

Result<std::unique_ptr<FocusUsage>> FocusUsage::open(const EventLog& log, Query query) {
  ESAAS_TRY(billing::PriceBook prices, price_book_at(log, log.last_seq()));
  ESAAS_TRY(Calendars calendars, Calendars::read(log, query.to));
  ESAAS_TRY(MeteringWalk walk, MeteringWalk::open(log, query.to, query.pace, payloads()));
  std::unique_ptr<FocusUsage> usage(
      new FocusUsage(log, std::move(query), std::move(prices), std::move(calendars), std::move(walk)));
  ESAAS_CHECK(usage->find_closings());
  return usage;
}

/// The month of an invoice that was closed within the range has to be derived from its beginning.
Result<void> FocusUsage::find_closings() {
  IndexWalk walk(log_, {.kind = IndexKind::kBook, .value = "invoice"});
  for (;;) {
    ESAAS_TRY(const event::Event* event, walk.next());
    if (event == nullptr || event->time_at_us() >= to_us(query_.to)) return {};
    const model::Invoice& invoice = event->invoice_closed().invoice();
    if (event->time_at_us() < to_us(query_.from)) continue;
    if (!query_.tenant.empty() && invoice.tenant() != query_.tenant) continue;
    closings_.push_back({event->time_at_us(), event->seq()});
    ESAAS_TRY(const Month month, Month::parse(invoice.month()));
    if (!invoice.corrects().empty()) continue;
    begin_us_ = std::min(begin_us_, to_us(calendars_.of(invoice.tenant()).begin_of(month)));
  }
}

/// No row is of two months.
std::int64_t FocusUsage::next_bound() const {
  std::int64_t bound = std::min(begin_of_day(begin_us_) + kDayUs, to_us(query_.to));
  for (const auto& [tenant, calendar] : calendars_.zoned()) {
    if (!is_wanted(tenant, query_.cluster)) continue;
    bound = std::min(bound, to_us(calendar.end_of(calendar.month_of(from_us(begin_us_)))));
  }
  if (begin_us_ < to_us(query_.from)) bound = std::min(bound, to_us(query_.from));
  return bound;
}

/// Goes on where a pause has interrupted it.
Result<void> FocusUsage::fold_until(std::int64_t us) {
  for (;;) {
    if (event_ == nullptr && !walk_ended_) {
      ESAAS_TRY(event_, walk_.next());
      walk_ended_ = event_ == nullptr;
    }
    if (walk_ended_ || event_->time_at_us() >= us) return {};
    fold_.apply(*event_, closed_);
    apply_labels(*event_);
    event_ = nullptr;
    if (us <= begin_us_) closed_.clear();
  }
}

void FocusUsage::apply_labels(const event::Event& event) {
  if (event.has_cluster_created()) {
    labels_[event.cluster()] = event.cluster_created().labels();
    deleted_.erase(event.cluster());
  } else if (event.has_cluster_deleted()) {
    deleted_.insert(event.cluster());
  } else if (event.has_operation_requested() && event.operation_requested().has_fulfilment()) {
    const auto& request = event.operation_requested().request();
    const auto cluster = labels_.find(event.cluster());
    if (request.has_label() && cluster != labels_.end()) model::merge(cluster->second, request.label().labels());
  }
}

/// What was used on their last day is told by then.
void FocusUsage::forget_deleted() {
  for (const std::string& cluster : deleted_) labels_.erase(cluster);
  deleted_.clear();
}

Result<std::vector<FocusRow>> FocusUsage::next() {
  std::vector<FocusRow> rows;
  ESAAS_CHECK(fold_until(begin_us_));  // what came before all of it
  while (rows.empty() && begin_us_ < to_us(query_.to)) {
    const std::int64_t end_us = next_bound();
    ESAAS_CHECK(fold_until(end_us));
    ESAAS_CHECK(append_usage(end_us, rows));
    ESAAS_CHECK(append_closings(end_us, rows));
    if (end_us <= to_us(query_.from)) rows.clear();
    closed_.clear();
    for (FocusRow& row : rows) {
      const auto labels = labels_.find(row.cluster);
      if (labels != labels_.end()) row.labels = labels->second;
    }
    forget_deleted();
    begin_us_ = end_us;
  }
  return rows;
}

void FocusUsage::bill_in_month_of(std::int64_t at_us, FocusRow& row) const {
  const billing::Calendar& calendar = calendars_.of(row.tenant);
  const Month month = calendar.month_of(from_us(at_us));
  row.month_from_us = to_us(calendar.begin_of(month));
  row.month_to_us = to_us(calendar.end_of(month));
}

bool FocusUsage::is_wanted(const std::string& tenant, const std::string& cluster) const {
  return (query_.tenant.empty() || query_.tenant == tenant) && (query_.cluster.empty() || query_.cluster == cluster);
}

const model::PriceList* FocusUsage::list_of(const std::string& id) const {
  const auto& lists = prices_.lists();
  const auto found = std::ranges::find(lists, id, [](const model::PriceList& list) { return list.id(); });
  return found == lists.end() ? nullptr : &*found;
}

Result<void> FocusUsage::append_usage(std::int64_t end_us, std::vector<FocusRow>& rows) {
  std::vector<UsageInterval> intervals = std::move(closed_);
  fold_.append_open(end_us, intervals);
  std::map<std::pair<std::string, std::string>, ClusterBill> clusters;
  for (const UsageInterval& interval : intervals) {
    if (!is_wanted(interval.tenant, interval.cluster)) continue;
    const auto found =
        clusters.try_emplace({interval.tenant, interval.cluster}, prices_, interval.tenant, begin_us_, end_us);
    found.first->second.add(interval);
  }
  for (const auto& [key, cluster] : clusters) {
    ESAAS_TRY(const auto lines, cluster.lines());
    for (const model::InvoiceLine& line : lines) {
      ESAAS_TRY(FocusRow row, row_of(key.first, key.second, line, end_us));
      rows.push_back(std::move(row));
    }
  }
  return {};
}

Result<FocusRow> FocusUsage::row_of(const std::string& tenant, const std::string& cluster,
                                    const model::InvoiceLine& line, std::int64_t end_us) {
  FocusRow row{.tenant = tenant,
               .cluster = cluster,
               .kind = bill_kind(line.kind()).value_or(BillKind::kCluster),
               .from_us = begin_us_,
               .to_us = end_us,
               .currency = no_currency(),
               .price_list = line.price_list(),
               .price_nanos = line.price_nanos(),
               .factor_permille = line.factor_permille(),
               .first_seq = line.first_seq(),
               .last_seq = line.last_seq()};
  bill_in_month_of(begin_us_, row);
  ESAAS_TRY(row.quantity, billing::parse_quantity(line.quantity()));
  if (const model::PriceList* list = list_of(row.price_list)) {
    row.currency = list->currency();
    row.minor_digits = list->minor_digits();
  }
  const std::string month = calendars_.of(tenant).month_of(from_us(begin_us_)).text();
  Sum& sum = sums_[{month, tenant, cluster, row.kind, row.price_list, row.factor_permille}];
  const Sum before = sum;
  sum.quantity += row.quantity;
  sum.nano_hours = to_nano_hours(sum.quantity, per_unit(row.kind));
  ESAAS_TRY(sum.amount_minor, billing::amount_minor({.quantity = sum.quantity,
                                                     .per_unit = per_unit(row.kind),
                                                     .price_nanos = row.price_nanos,
                                                     .factor_permille = row.factor_permille,
                                                     .minor_digits = row.minor_digits}));
  row.nano_hours = sum.nano_hours - before.nano_hours;
  row.amount_minor = sum.amount_minor - before.amount_minor;
  return row;
}

Result<void> FocusUsage::append_closings(std::int64_t end_us, std::vector<FocusRow>& rows) {
  for (; closing_ < closings_.size() && closings_[closing_].at_us < end_us; ++closing_) {
    ESAAS_TRY(const event::Event event, log_.read_one(closings_[closing_].seq));
    ESAAS_CHECK(append_settlement(event.invoice_closed().invoice(), event.time_at_us(), rows));
  }
  return {};
}

/// What an invoice says besides what was used day by day: of its whole month.
std::optional<FocusRow> FocusUsage::row_of_month(const model::Invoice& invoice, const model::InvoiceLine& line) const {
  const auto month = Month::parse(invoice.month());
  if (!month) return std::nullopt;
  const billing::Calendar& calendar = calendars_.of(invoice.tenant());
  return FocusRow{.tenant = invoice.tenant(),
                  .from_us = to_us(calendar.begin_of(*month)),
                  .to_us = to_us(calendar.end_of(*month)),
                  .currency = invoice.currency().empty() ? no_currency() : invoice.currency(),
                  .minor_digits = invoice.minor_digits(),
                  .first_seq = line.first_seq(),
                  .last_seq = line.last_seq(),
                  .invoice = invoice.id()};
}

/// Of the month that it is on the invoice of; a correction's is of the month in which it was made, as others are.
void FocusUsage::append_charge(const model::Invoice& invoice, const model::InvoiceLine& line, std::int64_t at_us,
                               std::vector<FocusRow>& rows) const {
  auto row = row_of_month(invoice, line);
  if (!row || line.amount_minor() == 0 || !query_.cluster.empty()) return;
  bill_in_month_of(invoice.corrects().empty() ? row->from_us : at_us, *row);
  row->amount_minor = line.amount_minor();
  row->charge = line.kind();
  row->text = line.text();
  rows.push_back(std::move(*row));
}

/// A correction's lines are what is to be added; a closing settles the difference to what was derived day by day.
Result<void> FocusUsage::append_settlement(const model::Invoice& invoice, std::int64_t at_us,
                                           std::vector<FocusRow>& rows) {
  const bool is_correction = !invoice.corrects().empty();
  std::map<Key, std::pair<std::int64_t, model::InvoiceLine>> owed;
  for (const model::InvoiceLine& line : invoice.lines()) {
    if (!bill_kind(line.kind())) {
      append_charge(invoice, line, at_us, rows);
      continue;
    }
    if (!is_wanted(invoice.tenant(), line.cluster())) continue;
    const BillKind kind = *bill_kind(line.kind());
    auto& [amount, example] =
        owed[{invoice.month(), invoice.tenant(), line.cluster(), kind, line.price_list(), line.factor_permille()}];
    ESAAS_TRY(amount, add_minor(amount, line.amount_minor()));
    example = line;
  }
  if (!is_correction) {
    const Key first{invoice.month(), invoice.tenant(), {}, BillKind::kCpu, {}, 0};
    for (auto sum = sums_.lower_bound(first); sum != sums_.end() && std::get<0>(sum->first) == invoice.month() &&
                                              std::get<1>(sum->first) == invoice.tenant();
         ++sum) {
      std::int64_t& amount = owed[sum->first].first;
      ESAAS_TRY(amount, subtract_minor(amount, sum->second.amount_minor));
    }
  }
  for (const auto& [key, due] : owed) {
    auto row = row_of_month(invoice, due.second);
    if (due.first == 0 || !row) continue;
    bill_in_month_of(at_us, *row);
    row->cluster = std::get<2>(key);
    row->kind = std::get<3>(key);
    row->amount_minor = due.first;
    row->price_list = std::get<4>(key);
    row->price_nanos = due.second.price_nanos();
    row->factor_permille = std::get<5>(key);
    rows.push_back(std::move(*row));
  }
  return {};
}

}  // namespace esaas::store
