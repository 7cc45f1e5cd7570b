// esaas bill terms|credit|charge|bookings|seller|print: what is owed besides the prices of use, and the printed invoice

#include <iostream>
#include <memory>
#include <string>

#include "api/cli/commands.h"
#include "api/cli/compared_change.h"
#include "core/base/url.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

struct TermsOptions {
  std::string tenant, file, amount, currency, text, invoice;
  ChangeOptions change;
};
using Options = std::shared_ptr<TermsOptions>;

std::string terms_path(const std::string& tenant) { return "/v1/tenants/" + percent_encode(tenant) + "/billing-terms"; }

int change_terms(const Session& session, const TermsOptions& options, std::string_view method,
                 const std::string& target, const json::object& body, const std::string& what) {
  const auto answer = send_and_compare(session, options.change, method, target, body);
  if (!answer) return print_error(answer.error());
  const std::string outcome = options.change.dry_run ? "nothing is changed; would be accepted: " : "accepted: ";
  session.print_outcome(*answer, outcome + what);
  return kSuccess;
}

int put_file(const Session& session, TermsOptions& options, const std::string& target, const std::string& what) {
  const auto body = read_body(options.file, options.change);
  if (!body) return print_error(body.error());
  return change_terms(session, options, "PUT", target, *body, what);
}

int book(const Session& session, const TermsOptions& options, bool is_credit) {
  // Whoever writes a credit of -5 means a credit of 5.
  const bool is_negative = options.amount.starts_with('-');
  const std::string size = is_negative ? options.amount.substr(1) : options.amount;
  if (is_negative && !is_credit) {
    return print_error({ErrorCode::kInvalidArgument,
                        "amount: a charge must be greater than zero; use bill credit to deduct an amount", "amount",
                        "range"});
  }
  const json::object body{{"tenant", options.tenant},
                          {"currency", options.currency},
                          {"amount", (is_credit ? "-" : "") + size},
                          {"text", options.text}};
  return change_terms(session, options, "POST", "/v1/bookings", body,
                      std::string(is_credit ? "the credit" : "the charge") + " of " + size + " " + options.currency);
}

void add_booking(CLI::App& bill, Session& session, Action& action, bool is_credit) {
  auto options = std::make_shared<TermsOptions>();
  auto* command = bill.add_subcommand(is_credit ? "credit" : "charge",
                                      is_credit ? "Credit an amount to a tenant for the current month"
                                                : "Charge an amount to a tenant for the current month");
  command->add_option("tenant", options->tenant, "The tenant")->required();
  command->add_option("amount", options->amount, "In the currency's own unit, like 12.50")->required();
  command->add_option("--currency", options->currency, "ISO 4217 code; must match the tenant's prices")->required();
  command->add_option("--text", options->text, "Text shown on the invoice")->required();
  add_logged_change_options(*command, options->change)->required();
  command->callback([options, &session, &action, is_credit] {
    action = [options, &session, is_credit] { return book(session, *options, is_credit); };
  });
}

void add_terms(CLI::App& bill, Session& session, Action& action) {
  auto* terms = bill.add_subcommand("terms", "Manage discounts, minimum, taxes and address of a tenant");
  terms->require_subcommand(1);
  auto shown = std::make_shared<TermsOptions>();
  auto* get = terms->add_subcommand("get", "Show the billing terms, as JSON");
  get->add_option("tenant", shown->tenant, "The tenant")->required();
  get->callback([shown, &session, &action] {
    action = [shown, &session] {
      const auto found = session.get(terms_path(shown->tenant));
      if (!found) return print_error(found.error());
      if (found->contains("warning")) std::cerr << cell(*found, "warning") << "\n";
      session.print_data(found->contains("terms") ? found->at("terms") : json::value(json::object()));
      return static_cast<int>(kSuccess);
    };
  });
  auto options = std::make_shared<TermsOptions>();
  auto* set = terms->add_subcommand("set", "Replace the terms, from the current month on");
  set->add_option("tenant", options->tenant, "The tenant")->required();
  set->add_option("file", options->file, "The terms as JSON, as PUT /v1/tenants/TENANT/billing-terms takes them")
      ->required();
  add_logged_change_options(*set, options->change)->required();
  set->callback([options, &session, &action] {
    action = [options, &session] {
      return put_file(session, *options, terms_path(options->tenant), "the terms of tenant " + options->tenant);
    };
  });
}

void add_seller(CLI::App& bill, Session& session, Action& action) {
  auto options = std::make_shared<TermsOptions>();
  auto* command = bill.add_subcommand("seller", "Replace the seller on all invoices");
  command->add_option("file", options->file, R"(JSON: {"name":"...","address":["..."],"tax_number":"..."})")
      ->required();
  add_logged_change_options(*command, options->change)->required();
  command->callback([options, &session, &action] {
    action = [options, &session] { return put_file(session, *options, "/v1/seller", "the seller"); };
  });
}

void add_print(CLI::App& bill, Session& session, Action& action) {
  auto options = std::make_shared<TermsOptions>();
  auto* command = bill.add_subcommand("print", "Write an invoice as a printable HTML page");
  command->add_option("invoice", options->invoice, "Its id")->required();
  command->callback([options, &session, &action] {
    action = [options, &session] {
      return print_stream(session, "/v1/invoices/" + percent_encode(options->invoice) + "?format=html");
    };
  });
}

}  // namespace

void add_bill_terms(CLI::App& bill, Session& session, Action& action) {
  add_terms(bill, session, action);
  add_booking(bill, session, action, true);
  add_booking(bill, session, action, false);
  auto listed = std::make_shared<TermsOptions>();
  auto* bookings = bill.add_subcommand("bookings", "Credits and charges, oldest first");
  bookings->add_option("--tenant", listed->tenant, "Only this tenant's");
  bookings->callback([listed, &session, &action] {
    action = [listed, &session] {
      return session.print_list(with_query("/v1/bookings", {{"tenant", listed->tenant}}), 0,
                                {{"BOOKING", "id"},
                                 {"TIME", "at"},
                                 {"TENANT", "tenant"},
                                 {"AMOUNT", "amount"},
                                 {"CURRENCY", "currency"},
                                 {"TEXT", "text"},
                                 {"BY", "by"},
                                 {"REASON", "reason"}});
    };
  });
  add_seller(bill, session, action);
  add_print(bill, session, action);
}

}  // namespace esaas::api::cli
