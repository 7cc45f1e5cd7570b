#include "store/billing/invoice.h"

#include <algorithm>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

#include "core/base/assert.h"
#include "store/billing/adjustments.h"
#include "store/billing/bill_walk.h"
#include "store/billing/calendars.h"
#include "store/billing/minor_sums.h"
#include "store/log/check_indexed.h"
#include "store/views/index_walk.h"
#include "store/views/time_search.h"

namespace esaas::store {
namespace {

const model::PriceList* list_of(const billing::PriceBook& prices, const std::string& id) {
  const auto found = std::ranges::find(prices.lists(), id, [](const model::PriceList& list) { return list.id(); });
  return found == prices.lists().end() ? nullptr : &*found;
}

/// That of the price lists by which its lines are billed; without any, of the one in force at the end.
Result<void> set_currency(const billing::PriceBook& prices, Time to, model::Invoice& invoice) {
  const auto take = [&](const model::PriceList& list) {
    invoice.set_currency(list.currency());
    invoice.set_minor_digits(list.minor_digits());
  };
  for (const model::InvoiceLine& line : invoice.lines()) {
    const model::PriceList* list = list_of(prices, line.price_list());
    if (list == nullptr) continue;
    if (!invoice.currency().empty() && list->currency() != invoice.currency()) {
      return fail(ErrorCode::kConflict, "tenant " + invoice.tenant() + " has prices in " + invoice.currency() +
                                            " and, by " + list->id() + ", in " + list->currency() +
                                            " at the same time");
    }
    if (!invoice.currency().empty() && list->minor_digits() != invoice.minor_digits()) {
      return fail(ErrorCode::kConflict, "tenant " + invoice.tenant() + " has prices in " + invoice.currency() +
                                            " with " + std::to_string(invoice.minor_digits()) + " digits and, by " +
                                            list->id() + ", with " + std::to_string(list->minor_digits()) +
                                            " at the same time");
    }
    take(*list);
  }
  const model::PriceList* last = prices.in_force(invoice.tenant(), to_us(to) - 1);
  if (invoice.currency().empty() && last != nullptr) take(*last);
  return {};
}

/// What tells one line from another.
auto key_of(const model::InvoiceLine& line) {
  return std::tuple(line.cluster(), line.kind(), line.price_list(), line.factor_permille(), line.text(),
                    line.booking());
}

/// What an invoice and its corrections come to together.
Result<void> add_lines(const model::Invoice& invoice, model::Invoice& sum) {
  for (const model::InvoiceLine& line : invoice.lines()) {
    auto& lines = *sum.mutable_lines();
    const auto known =
        std::ranges::find_if(lines, [&](const model::InvoiceLine& one) { return key_of(one) == key_of(line); });
    if (known == lines.end()) {
      *lines.Add() = line;
      continue;
    }
    // The newest says how much was used; amounts of corrections are differences.
    ESAAS_TRY(const std::int64_t amount, add_minor(known->amount_minor(), line.amount_minor()));
    *known = line;
    known->set_amount_minor(amount);
  }
  return {};
}

/// Up to now while the month lasts.
Stretch part_of_month(const billing::Calendar& calendar, billing::Month month, Time now) {
  const Time begin = calendar.begin_of(month);
  return {begin, std::min(calendar.end_of(month), std::max(now, begin + Duration{1}))};
}

void set_month(const billing::Calendar& calendar, billing::Month month, model::Invoice& invoice) {
  invoice.set_month(month.text());
  const bool is_utc = calendar.begin_of(month) == month.begin() && calendar.end_of(month) == month.end();
  if (is_utc) return;
  invoice.set_time_zone(calendar.zone_of(month));
  invoice.set_begins_at_us(to_us(calendar.begin_of(month)));
  invoice.set_ends_at_us(to_us(calendar.end_of(month)));
}

Result<bool> has_closed_months(const EventLog& log, const std::string& tenant) {
  IndexWalk walk(log, {.kind = IndexKind::kBook, .value = "invoice", .newest_first = true});
  for (;;) {
    ESAAS_TRY(const event::Event* event, walk.next());
    if (event == nullptr) return false;
    if (event->tenant() == tenant || event->invoice_closed().invoice().tenant() == tenant) return true;
  }
}

/// Months are closed in order, from the first one of the tenant on; what order there is behind that the state knows.
Result<void> check_first(const EventLog& log, const billing::Calendar& calendar, const std::string& tenant,
                         billing::Month month) {
  ESAAS_TRY(const auto seqs, log.read_index({.kind = IndexKind::kTenant, .value = tenant, .limit = 1}));
  if (seqs.empty()) return {};  // there is no such tenant, and nothing that it could owe
  ESAAS_TRY(const event::Event created, log.read_one(seqs.front()));
  const billing::Month first = calendar.month_of(from_us(created.time_at_us()));
  if (month == first) return {};
  ESAAS_TRY(const bool is_later, has_closed_months(log, tenant));
  if (is_later) return {};
  return fail(ErrorCode::kConflict,
              "month: the first month of tenant " + tenant + " is " + first.text() + ", which must be closed first",
              "month", "closed_in_order");
}

/// The newest that there is: the invoice can be held against it wherever it is kept.
Result<void> name_digest(const EventLog& log, model::Invoice& invoice) {
  IndexWalk walk(log, {.kind = IndexKind::kBook, .value = "digest", .newest_first = true});
  ESAAS_TRY(const event::Event* event, walk.next());
  if (event == nullptr) return {};
  invoice.set_digest_seq(event->seq());
  invoice.set_digest_root(event->digest_signed().root());
  return {};
}

}  // namespace

Result<std::vector<model::Invoice>> bills(const EventLog& log, const billing::PriceBook& prices,
                                          const BillQuery& query) {
  ESAAS_TRY(const ClusterBills clusters, cluster_bills(log, prices, query));
  std::vector<model::Invoice> invoices;
  for (const auto& [key, cluster] : clusters) {
    const auto& [tenant, name] = key;
    if (invoices.empty() || invoices.back().tenant() != tenant) {
      invoices.emplace_back().set_tenant(tenant);
    }
    model::Invoice& invoice = invoices.back();
    ESAAS_TRY(std::vector<model::InvoiceLine> lines, cluster.lines());
    for (model::InvoiceLine& line : lines) {
      line.set_cluster(name);
      ESAAS_TRY(const std::int64_t total, add_minor(invoice.total_minor(), line.amount_minor()));
      invoice.set_total_minor(total);
      invoice.set_first_seq(invoice.first_seq() == 0 ? line.first_seq()
                                                     : std::min(invoice.first_seq(), line.first_seq()));
      *invoice.add_lines() = std::move(line);
    }
  }
  for (model::Invoice& invoice : invoices) ESAAS_CHECK(set_currency(prices, query.to, invoice));
  return invoices;
}

Result<std::vector<model::Invoice>> hour_rates(const EventLog& log, const billing::PriceBook& prices,
                                               const std::string& tenant, Time now) {
  std::vector<model::PriceList> lists;
  for (const model::PriceList& list : prices.lists()) {
    if (list.effective_at_us() <= to_us(now)) lists.push_back(list);
  }
  const Time end = now + std::chrono::hours(1);
  return bills(log, billing::PriceBook(std::move(lists)), {.tenant = tenant, .from = now, .to = end, .now = end});
}

Result<std::int64_t> exact_total(const model::Invoice& invoice, std::uint32_t digits) {
  std::vector<billing::Charge> charges;
  for (const model::InvoiceLine& line : invoice.lines()) {
    ESAAS_TRY(const billing::Quantity quantity, billing::parse_quantity(line.quantity()));
    charges.push_back({.quantity = quantity,
                       .per_unit = per_unit(bill_kind(line.kind()).value_or(BillKind::kCluster)),
                       .price_nanos = line.price_nanos(),
                       .factor_permille = line.factor_permille()});
  }
  return billing::sum_of(charges, digits);
}

Result<model::Invoice> month_bill(const EventLog& log, const billing::PriceBook& prices, const std::string& tenant,
                                  billing::Month month, Time now) {
  ESAAS_TRY(const Calendars calendars, Calendars::read(log));
  const billing::Calendar& calendar = calendars.of(tenant);
  const auto [begin, end] = part_of_month(calendar, month, now);
  ESAAS_TRY(std::vector<model::Invoice> all,
            bills(log, prices, {.tenant = tenant, .from = begin, .to = end, .now = end}));
  model::Invoice invoice;
  if (!all.empty()) invoice = std::move(all.front());
  invoice.set_tenant(tenant);
  set_month(calendar, month, invoice);
  if (all.empty()) ESAAS_CHECK(set_currency(prices, end, invoice));
  ESAAS_TRY(const Adjustments adjustments, Adjustments::read(log, tenant, begin, end));
  ESAAS_CHECK(adjustments.apply_to(invoice));
  return invoice;
}

Result<std::vector<model::Invoice>> month_bills(const EventLog& log, const billing::PriceBook& prices,
                                                const std::vector<std::string>& tenants, billing::Month month,
                                                Time now) {
  ESAAS_TRY(const Calendars calendars, Calendars::read(log));
  const auto stretch_of = [&](const billing::Calendar& calendar) { return part_of_month(calendar, month, now); };
  ESAAS_TRY(std::vector<model::Invoice> used, bills_by_calendar(log, prices, calendars, {}, stretch_of));
  std::map<std::string, model::Invoice> all;
  for (const std::string& tenant : tenants) all[tenant].set_tenant(tenant);
  for (model::Invoice& invoice : used) all[invoice.tenant()] = std::move(invoice);
  std::map<Stretch, Adjustments> adjustments;
  std::vector<model::Invoice> found;
  for (auto& [tenant, invoice] : all) {
    const billing::Calendar& calendar = calendars.of(tenant);
    const Stretch stretch = stretch_of(calendar);
    if (stretch.first >= now) continue;  // elsewhere the month has begun already
    if (!adjustments.contains(stretch)) {
      ESAAS_TRY(Adjustments read, Adjustments::read(log, {}, stretch.first, stretch.second));
      adjustments.emplace(stretch, std::move(read));
    }
    set_month(calendar, month, invoice);
    if (invoice.lines().empty()) ESAAS_CHECK(set_currency(prices, stretch.second, invoice));
    ESAAS_CHECK(adjustments.at(stretch).apply_to(invoice));
    if (!invoice.lines().empty()) found.push_back(std::move(invoice));
  }
  return found;
}

Result<billing::PriceBook> price_book_at(const EventLog& log, std::uint64_t seq) {
  ESAAS_CHECK(check_indexed(log, "price lists"));
  std::vector<model::PriceList> lists;
  IndexWalk walk(log, {.kind = IndexKind::kBook, .value = "price_list", .to_seq = seq});
  for (;;) {
    ESAAS_TRY(const event::Event* event, walk.next());
    if (event == nullptr) return billing::PriceBook(std::move(lists));
    lists.push_back(event->price_list_published().price_list());
  }
}

Result<std::vector<model::InvoiceLine>> differences(const model::Invoice& billed, const model::Invoice& derived) {
  using Key = decltype(key_of(model::InvoiceLine()));
  struct Pair {
    const model::InvoiceLine* billed = nullptr;
    const model::InvoiceLine* derived = nullptr;
  };
  std::map<Key, Pair> pairs;
  for (const model::InvoiceLine& line : billed.lines()) pairs[key_of(line)].billed = &line;
  for (const model::InvoiceLine& line : derived.lines()) pairs[key_of(line)].derived = &line;
  std::vector<model::InvoiceLine> lines;
  for (const auto& [key, pair] : pairs) {
    const model::InvoiceLine* known = pair.derived != nullptr ? pair.derived : pair.billed;
    ESAAS_ASSERT(known != nullptr, "a line without a side that it is of");
    const bool is_same = pair.billed != nullptr && pair.derived != nullptr &&
                         pair.billed->quantity() == pair.derived->quantity() &&
                         pair.billed->amount_minor() == pair.derived->amount_minor();
    // What a correction has brought to nothing already.
    const bool is_nothing = pair.derived == nullptr && known->quantity() == "0" && known->amount_minor() == 0;
    if (is_same || is_nothing) continue;
    model::InvoiceLine& line = lines.emplace_back(*known);
    if (pair.derived == nullptr) {
      line.set_quantity("0");
      line.set_amount_minor(0);
    }
    if (pair.billed != nullptr) {
      ESAAS_TRY(const std::int64_t amount, subtract_minor(line.amount_minor(), pair.billed->amount_minor()));
      line.set_amount_minor(amount);
    }
  }
  return lines;
}

Result<std::vector<model::Invoice>> closed_invoices(const EventLog& log, const std::string& tenant,
                                                    const std::string& month) {
  ESAAS_CHECK(check_indexed(log, "invoices"));
  std::vector<model::Invoice> invoices;
  IndexWalk walk(log, {.kind = IndexKind::kBook, .value = "invoice"});
  for (;;) {
    ESAAS_TRY(const event::Event* event, walk.next());
    if (event == nullptr) return invoices;
    const model::Invoice& invoice = event->invoice_closed().invoice();
    const bool is_wanted =
        (tenant.empty() || invoice.tenant() == tenant) && (month.empty() || invoice.month() == month);
    if (is_wanted) invoices.push_back(invoice);
  }
}

Result<model::Invoice> closing_invoice(const EventLog& log, const std::string& tenant, billing::Month month) {
  ESAAS_TRY(const Calendars calendars, Calendars::read(log));
  const billing::Calendar& calendar = calendars.of(tenant);
  ESAAS_TRY(const std::uint64_t end, first_seq_at(log, calendar.end_of(month)));
  if (end > log.last_seq()) {
    return fail(ErrorCode::kConflict,
                "month: " + month.text() + " has not ended in the log: its newest event is from " +
                    to_rfc3339(from_us(log.last_time_at_us())),
                "month", "over");
  }
  ESAAS_TRY(const billing::PriceBook prices, price_book_at(log, end - 1));
  ESAAS_CHECK(check_first(log, calendar, tenant, month));
  ESAAS_TRY(model::Invoice invoice, month_bill(log, prices, tenant, month, calendar.end_of(month)));
  invoice.set_last_seq(end - 1);
  ESAAS_CHECK(name_digest(log, invoice));
  return invoice;
}

Result<model::Invoice> billed_up_to(const EventLog& log, const model::Invoice& invoice) {
  ESAAS_TRY(const auto all, closed_invoices(log, invoice.tenant(), invoice.month()));
  model::Invoice sum;
  for (const model::Invoice& one : all) {
    ESAAS_CHECK(add_lines(one, sum));
    if (one.id() == invoice.id()) break;
  }
  return sum;
}

Result<model::Invoice> correction(const EventLog& log, const model::Invoice& billed) {
  ESAAS_TRY(const billing::Month month, billing::Month::parse(billed.month()));
  ESAAS_TRY(const auto all, closed_invoices(log, billed.tenant(), billed.month()));
  model::Invoice before;
  if (!all.empty()) {
    ESAAS_TRY(before, billed_up_to(log, all.back()));
  }
  ESAAS_TRY(model::Invoice invoice, closing_invoice(log, billed.tenant(), month));
  ESAAS_TRY(const auto lines, differences(before, invoice));
  invoice.clear_lines();
  invoice.clear_total_minor();
  for (const model::InvoiceLine& line : lines) {
    *invoice.add_lines() = line;
    ESAAS_TRY(const std::int64_t total, add_minor(invoice.total_minor(), line.amount_minor()));
    invoice.set_total_minor(total);
  }
  invoice.set_corrects(billed.id());
  return invoice;
}

}  // namespace esaas::store
