// Prices, bills, invoices and budgets.

#include <boost/json/array.hpp>

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <optional>

#include "api/routes/billing/invoice_page.h"
#include "api/routes/billing/invoice_turn.h"
#include "api/routes/billing/quote_text.h"
#include "api/routes/body.h"
#include "api/routes/handlers.h"
#include "api/routes/page.h"
#include "api/routes/query.h"
#include "api/routes/read_pool.h"
#include "api/routes/submit.h"
#include "api/routes/visible.h"
#include "core/base/proto_json.h"
#include "core/billing/money.h"
#include "core/billing/month.h"
#include "core/billing/written.h"
#include "core/events/event.pb.h"
#include "store/billing/calendars.h"
#include "store/billing/invoice.h"

namespace esaas::api {
namespace {

namespace asio = boost::asio;
namespace json = boost::json;
using billing::Month;
using Invoices = std::vector<model::Invoice>;

template <typename T>
asio::awaitable<Result<T>> read(const Call& call, std::function<Result<T>()> what) {
  co_return co_await call.foundation.reads.run<T>(call.exchange, std::move(what), ReadKind::kScan);
}

/// With the amounts as decimals beside the exact integers.
json::object present(const model::Invoice& invoice) {
  json::object object = esaas::to_json(invoice);
  const auto decimal = [&](std::int64_t minor) { return billing::to_decimal(minor, invoice.minor_digits()); };
  auto& lines = object["lines"].as_array();
  for (int i = 0; i < invoice.lines_size(); ++i) {
    lines[static_cast<std::size_t>(i)].as_object()["amount"] = decimal(invoice.lines(i).amount_minor());
  }
  object["total"] = decimal(invoice.total_minor());
  if (invoice.total_minor() < 0 && invoice.corrects().empty())
    object["warning"] = "The credits exceed the charges, so the total and its taxes are owed to the tenant.";
  return object;
}

/// Of "inv-17" and "pl-17".
std::uint64_t seq_of_id(std::string_view id) {
  std::uint64_t seq = 0;
  const auto digits = id.substr(std::min(id.find('-'), id.size() - 1) + 1);
  std::from_chars(digits.data(), digits.data() + digits.size(), seq);
  return seq;
}

/// As they sort.
std::string key_of_id(std::string_view id) { return padded(seq_of_id(id)); }

/// Those of closed months by their ids, others, of which each tenant has one, by tenant.
http::Response page_of(const Invoices& invoices, Page page) {
  PageBuilder builder(std::move(page));
  for (const model::Invoice& invoice : invoices) {
    std::string key = invoice.id().empty() ? invoice.tenant() : key_of_id(invoice.id());
    if (!builder.is_after_cursor(key)) continue;
    if (!builder.add(std::move(key), present(invoice))) break;
  }
  return http::json_response(builder.finish());
}

struct Rates {
  Invoices hour;       ///< as everything and its price is now
  Invoices month;      ///< since the month began
  Invoices projected;  ///< of the whole month, if everything stays as it is
};

Result<Rates> rates_of(const store::EventLog& log, const std::string& tenant, Time now) {
  ESAAS_TRY(const billing::PriceBook prices, store::price_book_at(log, log.last_seq()));
  ESAAS_TRY(const store::Calendars calendars, store::Calendars::read(log));
  const auto bills = [&](const store::StretchOf& stretch_of) {
    return store::bills_by_calendar(log, prices, calendars, tenant, stretch_of);
  };
  Rates rates;
  ESAAS_TRY(rates.hour, store::hour_rates(log, prices, tenant, now));
  ESAAS_TRY(rates.month,
            bills([now](const auto& calendar) { return store::month_until(calendar, now + Duration{1}); }));
  ESAAS_TRY(rates.projected, bills([now](const auto& calendar) { return store::month_around(calendar, now); }));
  return rates;
}

/// By tenant: what each figure comes to. That of an hour is summed exactly, those of months are what is billed.
Result<json::object> rates_page(const Rates& rates, Page page) {
  std::map<std::string, json::object> tenants;
  const auto put = [&](const Invoices& invoices, const char* name) {
    for (const model::Invoice& invoice : invoices) {
      json::object& object = tenants[invoice.tenant()];
      object["currency"] = invoice.currency();
      object[std::string(name) + "_minor"] = invoice.total_minor();
      object[name] = billing::to_decimal(invoice.total_minor(), invoice.minor_digits());
    }
  };
  put(rates.hour, "hour");
  for (const model::Invoice& invoice : rates.hour) {
    json::object& object = tenants[invoice.tenant()];
    ESAAS_TRY(object["hour_minor"], store::exact_total(invoice, invoice.minor_digits()));
    ESAAS_TRY(const std::int64_t rate, store::exact_total(invoice, invoice.minor_digits() + kRateDigits));
    object["hour"] = rate_text(rate, invoice.minor_digits());
  }
  put(rates.month, "month_to_date");
  put(rates.projected, "month_projected");
  PageBuilder builder(std::move(page));
  for (auto& [tenant, object] : tenants) {
    object["tenant"] = tenant;
    if (builder.is_after_cursor(tenant) && !builder.add(tenant, std::move(object))) break;
  }
  return builder.finish();
}

/// kNotFound when there is none, or it is another tenant's.
Result<model::Invoice> find_invoice(const store::EventLog& log, const std::string& tenant, const std::string& id) {
  ESAAS_TRY(const Invoices all, store::closed_invoices(log, tenant, {}));
  const auto found = std::ranges::find(all, id, [](const model::Invoice& one) { return one.id(); });
  if (found == all.end()) return fail(ErrorCode::kNotFound, "there is no invoice " + id);
  return *found;
}

struct Closing {
  std::string tenant;
  std::string month;
  std::string corrects;
};

/// {"tenant", "month"} closes a month; {"corrects"} corrects one.
Result<Closing> take_closing(json::object& object) {
  Closing closing;
  ESAAS_TRY(closing.tenant, take_text(object, "tenant"));
  ESAAS_TRY(closing.month, take_text(object, "month"));
  ESAAS_TRY(closing.corrects, take_text(object, "corrects"));
  ESAAS_CHECK(refuse_rest(object, "tenant, month, corrects, reason"));
  const bool names_month = !closing.tenant.empty() || !closing.month.empty();
  if (names_month == closing.corrects.empty() && (closing.tenant.empty() == closing.month.empty())) return closing;
  return fail(ErrorCode::kInvalidArgument,
              "month: specify tenant and month to close a month, or corrects to correct an invoice", "month",
              "required");
}

/// The tenant whose month it is.
Result<std::string> tenant_of(const store::EventLog& log, const Closing& closing) {
  if (closing.corrects.empty()) return closing.tenant;
  ESAAS_TRY(const model::Invoice billed, find_invoice(log, {}, closing.corrects));
  return billed.tenant();
}

Result<model::Invoice> invoice_for(const store::EventLog& log, const Closing& closing) {
  if (closing.corrects.empty()) {
    ESAAS_TRY(const Month month, Month::parse(closing.month));
    return store::closing_invoice(log, closing.tenant, month);
  }
  ESAAS_TRY(const model::Invoice billed, find_invoice(log, {}, closing.corrects));
  return store::correction(log, billed);
}

/// Tasks may have ended within the month while no controller ran, and Mesos has not told of all yet.
Result<void> check_use_is_known(const Call& call, const model::Invoice& invoice) {
  const auto known = call.foundation.front.status().use_known_until;
  if (!known) return {};
  ESAAS_TRY(const Month month, Month::parse(invoice.month()));
  const Time end = invoice.ends_at_us() == 0 ? month.end() : from_us(invoice.ends_at_us());
  if (end <= *known) return {};
  return fail(ErrorCode::kUnavailable,
              "still waiting for the platform to report which tasks ended while no controller ran, since " +
                  to_rfc3339(*known) + ": try again when it is connected",
              "month", "use_is_known");
}

/// As it was logged.
Result<model::Invoice> logged_invoice(const store::EventLog& log, std::uint64_t seq) {
  ESAAS_TRY(const event::Event event, log.read_one(seq));
  if (event.has_invoice_closed()) return event.invoice_closed().invoice();
  return fail(ErrorCode::kInternal, "event " + std::to_string(seq) + " does not close a month");
}

std::string monthly_of(const model::Budget& budget) {
  return billing::to_decimal(budget.monthly_minor(), budget.minor_digits());
}

/// Of the tenant in the path; takes the reason out of the body.
Result<command::SetBudget> begin_set(const Call& call, json::object& object) {
  command::SetBudget set;
  set.tenant = call.parameters[0];
  set.method = call.request().method;
  set.url = call.request().target;
  ESAAS_TRY(set.reason, take_reason(call.request(), object));
  return set;
}

}  // namespace

Answer list_price_lists(Call& call) {
  Query query(call.target);
  const Page page = read_page(query);
  ESAAS_CO_CHECK(query.done());
  std::function<Result<std::vector<model::PriceList>>()> what =
      [&log = call.foundation.log]() -> Result<std::vector<model::PriceList>> {
    ESAAS_TRY(const billing::PriceBook book, store::price_book_at(log, log.last_seq()));
    return book.lists();
  };
  ESAAS_CO_TRY(const auto lists, co_await read(call, std::move(what)));
  PageBuilder builder(page);
  for (const model::PriceList& list : lists) {
    const bool is_theirs = call.caller.tenant.empty() || list.tenant().empty() || list.tenant() == call.caller.tenant;
    // In their order: by tenant, then by moment. A space sorts before all that a name may have.
    std::string key =
        list.tenant() + " " + padded(static_cast<std::uint64_t>(list.effective_at_us())) + " " + key_of_id(list.id());
    if (!is_theirs || !builder.is_after_cursor(key)) continue;
    if (!builder.add(std::move(key), esaas::to_json(list))) break;
  }
  co_return http::json_response(builder.finish());
}

Answer publish_price_list(Call& call) {
  ESAAS_CO_TRY(const auto options, read_change_options(call));
  ESAAS_CO_TRY(auto object, read_object(call.request()));
  command::PublishPriceList publish;
  publish.method = call.request().method;
  publish.url = call.request().target;
  ESAAS_CO_TRY(publish.reason, take_reason(call.request(), object));
  if (object.contains("id")) {
    co_return fail(ErrorCode::kInvalidArgument, "id: is assigned by the server", "id", "unknown_field");
  }
  ESAAS_CO_TRY(publish.list, billing::read_price_list(std::move(object)));
  auto answer = co_await answer_change(call, publish, options, json::object());
  const bool may_begin_anew = !answer && answer.error().rule == "one_currency_a_month" &&
                              !publish.list.tenant().empty() && publish.list.effective_at_us() == 0;
  if (!may_begin_anew) co_return answer;
  // Only a tenant that has used something is bound to the currency in which it has a price.
  std::function<Result<bool>()> what = [&log = call.foundation.log, tenant = publish.list.tenant(),
                                        now = call.foundation.now()]() -> Result<bool> {
    ESAAS_TRY(const billing::PriceBook prices, store::price_book_at(log, log.last_seq()));
    ESAAS_TRY(const store::Calendars calendars, store::Calendars::read(log));
    const Month month = calendars.of(tenant).month_of(now);
    ESAAS_TRY(const model::Invoice bill, store::month_bill(log, prices, tenant, month, now));
    return bill.lines().empty();
  };
  ESAAS_CO_TRY(publish.has_used_nothing, co_await read(call, std::move(what)));
  if (!publish.has_used_nothing) co_return answer;
  co_return co_await answer_change(call, std::move(publish), options, json::object());
}

Answer get_rates(Call& call) {
  Query query(call.target);
  std::string tenant = query.text("tenant");
  const Page page = read_page(query);
  ESAAS_CO_CHECK(query.done());
  bind_tenant(call, tenant);
  std::function<Result<Rates>()> what = [&log = call.foundation.log, tenant, now = call.foundation.now()] {
    return rates_of(log, tenant, now);
  };
  ESAAS_CO_TRY(const auto rates, co_await read(call, std::move(what)));
  ESAAS_CO_TRY(const json::object answer, rates_page(rates, page));
  co_return http::json_response(answer);
}

/// The bills of a month as the log has them now; a month that is not over up to now.
Answer list_bills(Call& call) {
  Query query(call.target);
  std::string tenant = query.text("tenant");
  const std::string named = query.text("month");
  const Page page = read_page(query);
  ESAAS_CO_CHECK(query.done());
  const Time now = call.foundation.now();
  std::optional<Month> asked;
  if (!named.empty()) {
    ESAAS_CO_TRY(asked, Month::parse(named));
  }
  bind_tenant(call, tenant);
  std::function<Result<Invoices>()> what = [&log = call.foundation.log, tenant,
                                            tenants = call.foundation.front.tenants(), asked,
                                            now]() -> Result<Invoices> {
    ESAAS_TRY(const store::Calendars calendars, store::Calendars::read(log));
    const billing::Calendar& calendar = calendars.of(tenant);
    const Month month = asked.value_or(calendar.month_of(now));
    ESAAS_TRY(const billing::PriceBook prices, store::price_book_at(log, log.last_seq()));
    if (tenant.empty()) return store::month_bills(log, prices, tenants, month, now + Duration{1});
    if (calendar.begin_of(month) > now) return Invoices();
    ESAAS_TRY(const model::Invoice bill, store::month_bill(log, prices, tenant, month, now + Duration{1}));
    return bill.lines().empty() ? Invoices() : Invoices{bill};
  };
  ESAAS_CO_TRY(const auto found, co_await read(call, std::move(what)));
  co_return page_of(found, page);
}

Answer list_invoices(Call& call) {
  Query query(call.target);
  std::string tenant = query.text("tenant");
  const std::string month = query.text("month");
  const Page page = read_page(query);
  ESAAS_CO_CHECK(query.done());
  if (!month.empty()) ESAAS_CO_CHECK(Month::parse(month));
  bind_tenant(call, tenant);
  std::function<Result<Invoices>()> what = [&log = call.foundation.log, tenant, month] {
    return store::closed_invoices(log, tenant, month);
  };
  ESAAS_CO_TRY(const auto found, co_await read(call, std::move(what)));
  co_return page_of(found, page);
}

Answer close_invoice(Call& call) {
  ESAAS_CO_TRY(const auto options, read_change_options(call));
  ESAAS_CO_TRY(auto object, read_object(call.request()));
  ESAAS_CO_TRY(const std::string reason, take_reason(call.request(), object));
  ESAAS_CO_TRY(const Closing closing, take_closing(object));
  std::function<Result<std::string>()> whose = [&log = call.foundation.log, closing] {
    return tenant_of(log, closing);
  };
  ESAAS_CO_TRY(const std::string tenant, co_await read(call, std::move(whose)));
  ESAAS_CO_TRY(Turn turn, take_invoice_turn(call.foundation.log, tenant));
  // A read that nobody waits for any more has the turn all the same until it ends.
  std::function<Result<model::Invoice>()> what = [&log = call.foundation.log, closing, turn]() mutable {
    auto invoice = invoice_for(log, closing);
    turn.reset();
    return invoice;
  };
  command::CloseInvoice close;
  ESAAS_CO_TRY(close.invoice, co_await read(call, std::move(what)));
  ESAAS_CO_CHECK(check_use_is_known(call, close.invoice));
  close.invoice.set_reason(reason);
  close.method = call.request().method;
  close.url = call.request().target;
  auto submission = make_submission(call, std::move(close), options);
  if (options.dry_run) co_return co_await answer_preview(call, std::move(submission));
  ESAAS_CO_TRY(const auto accepted, co_await submit_in_turn(call, std::move(submission), std::move(turn)));
  std::function<Result<model::Invoice>()> logged = [&log = call.foundation.log, seq = accepted.seq] {
    return logged_invoice(log, seq);
  };
  ESAAS_CO_TRY(const auto invoice, co_await read(call, std::move(logged)));
  co_return answer_accepted(present(invoice), accepted);
}

Answer get_invoice(Call& call) {
  Query query(call.target);
  const bool is_page = query.choice("format", "json|html") == "html";
  ESAAS_CO_CHECK(query.done());
  std::function<Result<model::Invoice>()> what = [&log = call.foundation.log, tenant = call.caller.tenant,
                                                  id = call.parameters[0]] { return find_invoice(log, tenant, id); };
  ESAAS_CO_TRY(const auto invoice, co_await read(call, std::move(what)));
  if (!is_page) co_return http::json_response(present(invoice));
  std::function<Result<std::string>()> print = [&log = call.foundation.log, invoice]() -> Result<std::string> {
    ESAAS_TRY(const event::Event closed, log.read_one(seq_of_id(invoice.id())));
    return invoice_page(invoice, from_us(closed.time_at_us()));
  };
  http::Response response;
  ESAAS_CO_TRY(response.body, co_await read(call, std::move(print)));
  response.content_type = "text/html; charset=utf-8";
  response.headers.emplace_back("Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'");
  co_return response;
}

Result<http::Response> get_budget(Call& call) {
  Query query(call.target);
  ESAAS_CHECK(query.done());
  ESAAS_TRY(const auto tenant, find_visible_tenant(call, call.parameters[0]));
  json::object object{{"tenant", tenant->name()}};
  if (tenant->has_budget()) {
    json::object& budget = object["budget"].emplace_object();
    budget = esaas::to_json(tenant->budget());
    budget["monthly"] = monthly_of(tenant->budget());
  }
  if (!tenant->alerted_month().empty()) {
    object["alerted"] = json::object{{"month", tenant->alerted_month()}, {"percent", tenant->alerted_percent()}};
  }
  return http::json_response(object);
}

Answer set_budget(Call& call) {
  ESAAS_CO_TRY(const auto options, read_change_options(call));
  ESAAS_CO_TRY(auto object, read_object(call.request()));
  ESAAS_CO_TRY(auto set, begin_set(call, object));
  ESAAS_CO_TRY(set.budget, billing::read_budget(std::move(object)));
  json::object answer{
      {"tenant", set.tenant}, {"monthly", monthly_of(*set.budget)}, {"currency", set.budget->currency()}};
  co_return co_await answer_change(call, std::move(set), options, std::move(answer));
}

Answer remove_budget(Call& call) {
  ESAAS_CO_TRY(const auto options, read_change_options(call));
  ESAAS_CO_TRY(auto object, read_object(call.request()));
  ESAAS_CO_TRY(auto set, begin_set(call, object));
  ESAAS_CO_CHECK(refuse_rest(object, "reason"));
  json::object answer{{"tenant", set.tenant}};
  co_return co_await answer_change(call, std::move(set), options, std::move(answer));
}

}  // namespace esaas::api
