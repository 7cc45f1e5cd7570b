#include "api/routes/billing/invoice_page.h"

#include <fmt/format.h>

#include <string_view>

#include "core/billing/bill_kind.h"
#include "core/billing/money.h"

namespace esaas::api {
namespace {

constexpr std::string_view kStyle = R"(
  body { font: 11pt/1.4 "Liberation Sans", Arial, sans-serif; color: #111; margin: 0 auto; max-width: 46em; padding: 2em }
  h1 { font-size: 1.5em; margin: 1.5em 0 .3em }
  .parties { display: flex; gap: 3em; justify-content: space-between }
  .parties div { white-space: pre-line }
  .label { color: #555; font-size: .85em }
  table { border-collapse: collapse; width: 100%; margin-top: 1.5em }
  th { border-bottom: 2px solid #111; text-align: left }
  td { border-bottom: 1px solid #ccc }
  th, td { padding: .3em .5em .3em 0; vertical-align: top }
  .number { text-align: right; white-space: nowrap; padding-right: 0; padding-left: .8em }
  .sum td { border-bottom: 1px solid #111; font-weight: bold }
  tr { break-inside: avoid }
  @page { margin: 2cm }
  @media print { body { max-width: none; padding: 0 } }
)";

/// Users' text stays text.
std::string escaped(std::string_view text) {
  std::string safe;
  for (const char c : text) {
    switch (c) {
      case '&': safe += "&amp;"; break;
      case '<': safe += "&lt;"; break;
      case '>': safe += "&gt;"; break;
      case '"': safe += "&quot;"; break;
      case '\'': safe += "&#39;"; break;
      default: safe += c;
    }
  }
  return safe;
}

std::string party_of(std::string_view label, const model::Party& party) {
  if (party.name().empty()) return "<div></div>";
  std::string text = fmt::format("<div><span class=\"label\">{}</span>\n<b>{}</b>", label, escaped(party.name()));
  for (const std::string& line : party.address()) text += "\n" + escaped(line);
  if (!party.tax_number().empty()) text += "\nTax number " + escaped(party.tax_number());
  return text + "</div>";
}

std::string without_zeros(std::string text) {
  while (text.ends_with('0')) text.pop_back();
  if (text.ends_with('.')) text.pop_back();
  return text;
}

std::string_view unit_text(billing::BillKind kind) {
  switch (kind) {
    case billing::BillKind::kCpu: return "core hours";
    case billing::BillKind::kCluster: return "hours";
    default: return "GiB hours";
  }
}

/// Hours with three decimals; the invoice as JSON has the exact quantity.
std::string hours_of(const model::InvoiceLine& line, billing::BillKind kind) {
  const auto quantity = billing::parse_quantity(line.quantity());
  if (!quantity) return {};
  const billing::Quantity unit = billing::Quantity{billing::per_unit(kind)} * billing::kUsPerHour;
  const billing::Quantity thousandths = (*quantity / unit) * 1'000 + ((*quantity % unit) * 1'000 + unit / 2) / unit;
  return billing::to_decimal(static_cast<std::int64_t>(thousandths), 3);
}

class Page {
 public:
  explicit Page(const model::Invoice& invoice) : invoice_(invoice) {}

  std::string table() {
    std::string rows;
    std::int64_t sum = 0;
    bool has_charges = false;
    for (const model::InvoiceLine& line : invoice_.lines()) {
      const auto kind = billing::bill_kind(line.kind());
      if (!kind && !has_charges) rows += sum_row("Use", sum);
      if (line.kind() == "tax" && !has_taxes_) rows += sum_row("Before taxes", sum);
      has_charges = has_charges || !kind;
      has_taxes_ = has_taxes_ || line.kind() == "tax";
      rows += kind ? use_row(line, *kind) : charge_row(line);
      sum += line.amount_minor();
    }
    return fmt::format(
        "<table><thead><tr><th>What</th><th class=\"number\">Quantity</th><th class=\"number\">Price of an hour</th>"
        "<th class=\"number\">{}</th></tr></thead><tbody>{}{}</tbody></table>",
        escaped(invoice_.currency()), rows, sum_row("Total", sum));
  }

 private:
  [[nodiscard]] std::string amount(std::int64_t minor) const {
    return billing::to_decimal(minor, invoice_.minor_digits());
  }
  [[nodiscard]] std::string use_row(const model::InvoiceLine& line, billing::BillKind kind) const {
    std::string price = without_zeros(billing::to_decimal(static_cast<std::int64_t>(line.price_nanos()), 9));
    if (line.factor_permille() != 1'000) {
      price += " × " + without_zeros(billing::to_decimal(line.factor_permille(), 3));
    }
    return fmt::format(
        "<tr><td>{}: {}</td><td class=\"number\">{} {}</td><td class=\"number\">{}</td><td "
        "class=\"number\">{}</td></tr>",
        escaped(line.cluster()), escaped(line.kind()), hours_of(line, kind), unit_text(kind), price,
        amount(line.amount_minor()));
  }
  [[nodiscard]] std::string charge_row(const model::InvoiceLine& line) const {
    return fmt::format("<tr><td colspan=\"3\">{}</td><td class=\"number\">{}</td></tr>", escaped(line.text()),
                       amount(line.amount_minor()));
  }
  [[nodiscard]] std::string sum_row(std::string_view what, std::int64_t minor) const {
    return fmt::format("<tr class=\"sum\"><td colspan=\"3\">{}</td><td class=\"number\">{}</td></tr>", what,
                       amount(minor));
  }

  const model::Invoice& invoice_;
  bool has_taxes_ = false;
};

}  // namespace

std::string invoice_page(const model::Invoice& invoice, Time closed_at) {
  const std::string title = "Invoice " + escaped(invoice.id());
  const std::string zone = invoice.time_zone().empty() ? "" : " (" + escaped(invoice.time_zone()) + ")";
  std::string about = fmt::format("For {}{} of tenant {}, dated {}", escaped(invoice.month()), zone,
                                  escaped(invoice.tenant()), to_rfc3339(closed_at).substr(0, 10));
  if (!invoice.corrects().empty()) {
    about += fmt::format("<br>Corrects invoice {}: {}", escaped(invoice.corrects()), escaped(invoice.reason()));
  }
  return fmt::format(
      "<!DOCTYPE html>\n<html lang=\"en\"><head><meta charset=\"utf-8\"><title>{0}</title><style>{1}</style></head>\n"
      "<body><div class=\"parties\">{2}{3}</div>\n<h1>{0}</h1>\n<p>{4}</p>\n{5}\n</body></html>\n",
      title, kStyle, party_of("From", invoice.seller()), party_of("To", invoice.customer()), about,
      Page(invoice).table());
}

}  // namespace esaas::api
