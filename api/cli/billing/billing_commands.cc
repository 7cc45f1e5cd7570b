// esaas prices|bill ..., and esaas tenant budget ...

#include <fmt/format.h>
#include <boost/json/array.hpp>

#include <algorithm>
#include <array>
#include <charconv>
#include <iostream>
#include <memory>
#include <optional>

#include "api/cli/commands.h"
#include "api/cli/compared_change.h"
#include "core/base/json_reading.h"
#include "core/base/url.h"
#include "core/billing/bill_kind.h"
#include "core/billing/money.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

struct BillingOptions {
  std::string tenant, month, invoice, file, currency, monthly, from;
  std::optional<std::uint32_t> minor_digits;
  std::vector<std::uint32_t> alerts;
  ChangeOptions change;
};
using Options = std::shared_ptr<BillingOptions>;

std::string tenant_budget(const std::string& tenant) { return "/v1/tenants/" + percent_encode(tenant) + "/budget"; }

int print(const Session& session, const Result<json::object>& answer, const std::string& otherwise) {
  if (!answer) return print_error(answer.error());
  session.print_outcome(*answer, otherwise);
  return kSuccess;
}

std::string done_or_not(const ChangeOptions& change, const std::string& what) {
  return change.dry_run ? what + " would be accepted; nothing is changed" : what + " is in the log";
}

int publish(const Session& session, BillingOptions& options) {
  const auto body = read_body(options.file, options.change);
  if (!body) return print_error(body.error());
  return print(session, send_change(session, options.change, "POST", "/v1/price-lists", *body),
               done_or_not(options.change, "the price list"));
}

int end_own_prices(const Session& session, const BillingOptions& options) {
  json::object body{{"tenant", options.tenant}, {"general", true}};
  if (!options.from.empty()) body["effective_at"] = options.from;
  return print(session, send_change(session, options.change, "POST", "/v1/price-lists", body),
               done_or_not(options.change, "the return to general prices for " + options.tenant));
}

/// Of the invoice, or of the one that a dry run shows.
std::string total_of(const json::object& answer) {
  const auto* events = answer.if_contains("events");
  if (events == nullptr || !events->is_array() || events->get_array().empty()) {
    return cell(answer, "total") + " " + cell(answer, "currency");
  }
  const json::object& event = events->get_array().front().as_object();
  const json::object& invoice = event.at("invoice_closed").at("invoice").as_object();
  return billing::to_decimal(invoice.at("total_minor").to_number<std::int64_t>(),
                             invoice.at("minor_digits").to_number<std::uint32_t>()) +
         " " + cell(invoice, "currency");
}

int close(const Session& session, const BillingOptions& options, const json::object& body) {
  const auto answer = send_change(session, options.change, "POST", "/v1/invoices", body);
  return print(session, answer,
               done_or_not(options.change, "an invoice for " + (answer ? total_of(*answer) : std::string())));
}

int set_budget(const Session& session, const BillingOptions& options) {
  ChangeOptions change = options.change;
  const auto now = read_for_change(session, tenant_budget(options.tenant), change);
  if (!now) return print_error(now.error());
  json::array alerts(options.alerts.begin(), options.alerts.end());
  if (alerts.empty()) alerts = array_at(*now, {"budget", "alert_percents"});
  if (alerts.empty()) alerts = json::array{80, 100};  // the route has no default
  json::object body{{"currency", options.currency}, {"alert_percents", std::move(alerts)}};
  if (options.minor_digits) {
    std::uint64_t minor = 0;
    const std::string& text = options.monthly;
    const auto read = std::from_chars(text.data(), text.data() + text.size(), minor);
    if (read.ec != std::errc() || read.ptr != text.data() + text.size()) {
      return print_error({ErrorCode::kInvalidArgument,
                          "monthly: with --minor-digits it must be a whole number of the currency's smallest unit",
                          "monthly", "amount"});
    }
    body["minor_digits"] = *options.minor_digits;
    body["monthly_minor"] = minor;
  } else {
    body["monthly"] = options.monthly;
  }
  const auto answer = send_and_compare(session, change, "PUT", tenant_budget(options.tenant), body);
  const bool is_told = answer && answer->contains("monthly");
  return print(session, answer,
               done_or_not(options.change, "the budget" + (is_told ? " of " + cell(*answer, "monthly") + " " +
                                                                         cell(*answer, "currency") + " a month"
                                                                   : std::string())));
}

const std::vector<Column>& invoice_columns() {
  static const std::vector<Column> columns{{"INVOICE", "id"},          {"TENANT", "tenant"}, {"MONTH", "month"},
                                           {"CURRENCY", "currency"},   {"TOTAL", "total"},   {"CORRECTS", "corrects"},
                                           {"THROUGH SEQ", "last_seq"}};
  return columns;
}

/// "0.05" of 50,000,000 billionths; null of anything else.
json::value price_text(const json::object& object, std::string_view path) {
  std::int64_t nanos = 0;
  const std::string digits = cell(object, path);
  if (std::from_chars(digits.data(), digits.data() + digits.size(), nanos).ec != std::errc()) return nullptr;
  std::string text = billing::to_decimal(nanos, 9);
  text.erase(text.find_last_not_of('0') + 1);
  if (text.ends_with('.')) text.pop_back();
  return json::string(text);
}

/// A line of use gets its core-hours, GiB-hours or cluster-hours, and the price of one.
void add_use(json::object& line) {
  if (const auto* permille = line.if_contains("factor_permille"); permille != nullptr && line.contains("unit"))
    line["factor"] = fmt::format("{}", permille->to_number<double>() / 1000);
  const auto* kind = std::ranges::find(billing::kBillKinds, cell(line, "kind"),
                                       [](billing::BillKind one) { return billing::name_of(one); });
  const auto quantity = billing::parse_quantity(cell(line, "quantity"));
  if (kind == billing::kBillKinds.end() || !quantity) return;
  const auto thousandths =
      billing::sum_of(std::array{billing::Charge{
                          .quantity = *quantity, .per_unit = billing::per_unit(*kind), .price_nanos = 1'000'000'000}},
                      3);
  if (thousandths) line["unit_hours"] = billing::to_decimal(*thousandths, 3);
  line["unit_price"] = price_text(line, "price_nanos");
}

int print_prices(const Session& session) {
  auto items = session.list("/v1/price-lists", 0);
  if (items && !session.json) {
    for (json::value& item : *items) {
      for (const std::string unit : {"cpu", "memory_gib", "storage_gib", "ssd_gib", "cluster"}) {
        json::value price = price_text(item.as_object(), "prices." + unit + "_hour_nanos");
        item.as_object()[unit] = std::move(price);
      }
    }
  }
  return session.print_items(items, {{"PRICE LIST", "id"},
                                     {"TENANT", "tenant"},
                                     {"CURRENCY", "currency"},
                                     {"FROM", "effective_at"},
                                     {"NOTE", "note"},
                                     {"CPU/H", "cpu"},
                                     {"MEMORY GIB/H", "memory_gib"},
                                     {"STORAGE GIB/H", "storage_gib"},
                                     {"SSD GIB/H", "ssd_gib"},
                                     {"CLUSTER/H", "cluster"}});
}

std::vector<Column> line_columns() {
  return {{"CLUSTER", "cluster"},
          {"KIND", "kind"},
          {"PRICE LIST", "price_list", Shown::kInPipe},
          {"FACTOR", "factor"},
          {"TEXT", "text"},
          {"AMOUNT", "amount"},
          {"FROM SEQ", "first_seq", Shown::kInPipe},
          {"TO SEQ", "last_seq", Shown::kInPipe},
          {"UNIT-HOURS", "unit_hours"},
          {"UNIT PRICE", "unit_price"}};
}

json::array lines_of(const json::object& bill) {
  json::array lines = bill.at("lines").as_array();
  for (json::value& line : lines) add_use(line.as_object());
  return lines;
}

/// One table, whose amounts add up to the bills.
std::string bills_as_csv(const json::array& bills) {
  const std::vector<Column> of_bill{{"TENANT", "tenant"}, {"MONTH", "month"}, {"CURRENCY", "currency"}};
  json::array lines;
  for (const json::value& bill : bills) {
    for (json::value& line : lines_of(bill.as_object())) {
      for (const Column& column : of_bill) line.as_object()[column.path] = bill.at(column.path);
      lines.push_back(std::move(line));
    }
  }
  std::vector<Column> columns = line_columns();
  std::ranges::find(columns, "FACTOR", &Column::head)->path = "factor_permille";  // as spreadsheets have always had it
  columns.insert(columns.end(), of_bill.begin(), of_bill.end());
  return csv(lines, columns);
}

/// Each bill with its sum and its lines.
int print_bills(const Session& session, const std::string& target) {
  const auto items = session.list(target, 0);
  if (!items) return print_error(items.error());
  if (session.json) {
    session.print_data(*items);
    return kSuccess;
  }
  for (const json::value& bill : *items) {
    if (!bill.as_object().contains("warning")) continue;
    std::cerr << cell(bill.as_object(), "tenant") << ": " << cell(bill.as_object(), "warning") << "\n";
  }
  if (session.output == "csv") {
    session.use->format = true;
    std::cout << bills_as_csv(*items);
    return kSuccess;
  }
  for (const auto& item : *items) {
    const json::object& bill = item.as_object();
    std::cout << cell(bill, "tenant") << " " << cell(bill, "month") << ": ";
    if (bill.at("currency").as_string().empty()) {
      std::cout << "there were no prices: see esaas bill price set\n";
    } else {
      std::cout << cell(bill, "total") << " " << cell(bill, "currency") << "\n";
    }
    std::cout << session.text_of(lines_of(bill), line_columns());
  }
  if (items->empty()) std::cout << "nothing is owed\n";
  return kSuccess;
}

void add_prices(CLI::App& app, Session& session, Action& action) {
  auto* prices = app.add_subcommand("prices", "Manage price lists");
  prices->require_subcommand(1);
  auto* list = prices->add_subcommand("list", "List all price lists");
  list->callback([&session, &action] { action = [&session] { return print_prices(session); }; });
  auto options = std::make_shared<BillingOptions>();
  auto* command = prices->add_subcommand("publish", "Publish a price list, valid from now or a later time");
  command->add_option("file,--file,-f", options->file, "YAML or JSON in the format of POST /v1/price-lists")
      ->required();
  add_logged_change_options(*command, options->change);
  command->callback(
      [options, &session, &action] { action = [options, &session] { return publish(session, *options); }; });
  auto ended = std::make_shared<BillingOptions>();
  auto* end = prices->add_subcommand("end", "End a tenant's own prices; the general price list applies again");
  end->add_option("tenant", ended->tenant, "The tenant")->required();
  end->add_option("--from", ended->from, "A future RFC 3339 time; default: now");
  add_logged_change_options(*end, ended->change);
  end->callback([ended, &session, &action] { action = [ended, &session] { return end_own_prices(session, *ended); }; });
}

void add_month_filter(CLI::App& command, const Options& options) {
  command.add_option("--tenant", options->tenant, "Only this tenant's");
  command.add_option("--month", options->month, "Month, for example 2026-11");
}

void add_looks(CLI::App& bill, Session& session, Action& action) {
  auto shown = std::make_shared<BillingOptions>();
  auto* show = bill.add_subcommand("show", "Show the charges of a month by line; default: the current month");
  add_month_filter(*show, shown);
  show->callback([shown, &session, &action] {
    action = [shown, &session] {
      return print_bills(session, with_query("/v1/bills", {{"tenant", shown->tenant}, {"month", shown->month}}));
    };
  });
  auto rated = std::make_shared<BillingOptions>();
  auto* rate = bill.add_subcommand("rate", "Show hourly rate, month to date and projected month");
  rate->add_option("--tenant", rated->tenant, "Only this tenant's");
  rate->callback([rated, &session, &action] {
    action = [rated, &session] {
      return session.print_list(with_query("/v1/rates", {{"tenant", rated->tenant}}), 0,
                                {{"TENANT", "tenant"},
                                 {"CURRENCY", "currency"},
                                 {"HOUR", "hour"},
                                 {"MONTH SO FAR", "month_to_date"},
                                 {"MONTH PROJECTED", "month_projected"}});
    };
  });
  auto listed = std::make_shared<BillingOptions>();
  auto* list = bill.add_subcommand("list", "List invoices and corrections of closed months");
  add_month_filter(*list, listed);
  list->callback([listed, &session, &action] {
    action = [listed, &session] {
      return session.print_list(with_query("/v1/invoices", {{"tenant", listed->tenant}, {"month", listed->month}}), 0,
                                invoice_columns());
    };
  });
}

void add_closing(CLI::App& bill, Session& session, Action& action) {
  auto closed = std::make_shared<BillingOptions>();
  auto* command = bill.add_subcommand("close", "Close a tenant's month and create its final invoice");
  command->add_option("tenant", closed->tenant, "The tenant")->required();
  command->add_option("month", closed->month, "Month, for example 2026-11")->required();
  add_logged_change_options(*command, closed->change);
  command->callback([closed, &session, &action] {
    action = [closed, &session] {
      return close(session, *closed, {{"tenant", closed->tenant}, {"month", closed->month}});
    };
  });
  auto corrected = std::make_shared<BillingOptions>();
  auto* correct = bill.add_subcommand("correct", "Correct the invoice of a closed month from the log");
  correct->add_option("invoice", corrected->invoice, "Invoice to correct")->required();
  add_logged_change_options(*correct, corrected->change);
  correct->callback([corrected, &session, &action] {
    action = [corrected, &session] { return close(session, *corrected, {{"corrects", corrected->invoice}}); };
  });
}

}  // namespace

void add_billing_commands(CLI::App& app, Session& session, Action& action) {
  add_prices(app, session, action);
  auto* bill = app.add_subcommand("bill", "Set prices; show, close and verify bills");
  bill->require_subcommand(1);
  add_looks(*bill, session, action);
  add_closing(*bill, session, action);
  add_bill_terms(*bill, session, action);
  add_bill_verify(*bill, session, action);
}

void add_tenant_budget(CLI::App& tenant, Session& session, Action& action) {
  auto* budget = tenant.add_subcommand("budget", "Manage a tenant's monthly budget");
  budget->require_subcommand(1);
  auto shown = std::make_shared<BillingOptions>();
  auto* get = budget->add_subcommand("get", "Show the budget and the last alert");
  get->add_option("tenant", shown->tenant, "The tenant")->required();
  get->callback([shown, &session, &action] {
    action = [shown, &session] {
      return session.print_object(tenant_budget(shown->tenant), {{"tenant", "tenant"},
                                                                 {"currency", "budget.currency"},
                                                                 {"monthly", "budget.monthly"},
                                                                 {"alerted month", "alerted.month"},
                                                                 {"alerted percent", "alerted.percent"}});
    };
  });
  auto options = std::make_shared<BillingOptions>();
  auto* set = budget->add_subcommand("set", "Set the budget; what is not named stays");
  set->add_option("tenant", options->tenant, "The tenant")->required();
  set->add_option("monthly", options->monthly, "Amount, for example 1999 or 19.99")->required();
  set->add_option("--currency", options->currency, "ISO 4217 code")->required();
  set->add_option("--minor-digits", options->minor_digits,
                  "The currency's digits; monthly is then in its smallest unit, like cents");
  set->add_option("--alert", options->alerts,
                  "Send an alert at these percentages of the budget; default: as they are, or 80 100");
  add_logged_change_options(*set, options->change);
  set->callback(
      [options, &session, &action] { action = [options, &session] { return set_budget(session, *options); }; });
  auto removed = std::make_shared<BillingOptions>();
  auto* remove = budget->add_subcommand("remove", "Remove the budget");
  remove->add_option("tenant", removed->tenant, "The tenant")->required();
  add_logged_change_options(*remove, removed->change);
  remove->callback([removed, &session, &action] {
    action = [removed, &session] {
      return print(session, send_change(session, removed->change, "DELETE", tenant_budget(removed->tenant), {}),
                   done_or_not(removed->change, "the removal of the budget"));
    };
  });
}

}  // namespace esaas::api::cli
