#include "core/commands/billing_terms.h"

#include <set>

#include "core/base/time_zone.h"
#include "core/billing/bill_kind.h"
#include "core/billing/currency.h"
#include "core/billing/price_book.h"
#include "core/commands/attribution.h"
#include "core/commands/checks.h"
#include "core/commands/validate.h"
#include "core/events/event.pb.h"

namespace esaas::command {
namespace {

using Events = std::vector<event::Event>;

constexpr std::uint32_t kAllPpm = 1'000'000;
constexpr std::size_t kTextMax = 200;
constexpr int kAddressLinesMax = 10;
constexpr int kTaxesMax = 10;
constexpr std::uint64_t kFreeHoursMax = 1'000'000'000;
constexpr std::int64_t kAmountMinorMax = 1'000'000'000'000'000;

/// What changes a bill has a person and a reason.
Result<void> check_asked(const Context& context, const std::string& reason) {
  if (!context.caller.tenant.empty()) {
    return fail(ErrorCode::kPermissionDenied, "only an administrator of all tenants can change billing");
  }
  if (reason.empty()) return refuse("reason", "is required for the audit log", "required");
  if (reason.size() <= kReasonLengthMax) return {};
  return refuse("reason", "has more than " + std::to_string(kReasonLengthMax) + " characters", "length");
}

Result<void> check_text(const std::string& text, const std::string& field) {
  if (text.size() <= kTextMax) return {};
  return refuse(field, "has more than " + std::to_string(kTextMax) + " characters", "length");
}

Result<void> check_party(const model::Party& party, const std::string& field) {
  ESAAS_CHECK(check_text(party.name(), field + ".name"));
  ESAAS_CHECK(check_text(party.tax_number(), field + ".tax_number"));
  if (party.address_size() > kAddressLinesMax) return refuse(field + ".address", "has more than 10 lines", "length");
  for (const std::string& line : party.address()) ESAAS_CHECK(check_text(line, field + ".address"));
  return {};
}

Result<void> check_free_use(const model::BillingTerms& terms) {
  std::set<std::string> kinds;
  for (const model::FreeUse& free : terms.free_use()) {
    if (!billing::bill_kind(free.kind())) {
      return refuse("free_use.kind", "must be cpu, memory, storage, ssd or cluster", "choice");
    }
    if (!kinds.insert(free.kind()).second) return refuse("free_use", "names " + free.kind() + " twice", "unique");
    ESAAS_CHECK(in_range(free.hours(), 1, kFreeHoursMax, "free_use.hours"));
  }
  return {};
}

Result<void> check_taxes(const model::BillingTerms& terms) {
  if (terms.taxes_size() > kTaxesMax) return refuse("taxes", "must not have more than 10 entries", "length");
  std::set<std::string> names;
  for (const model::Tax& tax : terms.taxes()) {
    if (tax.name().empty()) return refuse("taxes.name", "is missing", "required");
    ESAAS_CHECK(check_text(tax.name(), "taxes.name"));
    if (!names.insert(tax.name()).second) return refuse("taxes", "name " + tax.name() + " twice", "unique");
    ESAAS_CHECK(in_range(tax.rate_ppm(), 0, kAllPpm, "taxes.rate_ppm"));
  }
  return {};
}

Result<void> check_terms(const model::BillingTerms& terms) {
  ESAAS_CHECK(check_party(terms.customer(), "customer"));
  ESAAS_CHECK(in_range(terms.discount_ppm(), 0, kAllPpm, "discount_ppm"));
  if (terms.minimum_minor() < 0 || terms.minimum_minor() > kAmountMinorMax) {
    return refuse("minimum_minor", "is negative or too large to bill", "range");
  }
  if (terms.minimum_minor() > 0 && billing::minor_digits_of(terms.currency()) != terms.minor_digits()) {
    return refuse("currency", "must be the ISO 4217 code of the minimum, such as CNY", "currency");
  }
  if (!terms.time_zone().empty()) ESAAS_CHECK(TimeZone::find(terms.time_zone()));
  ESAAS_CHECK(check_free_use(terms));
  return check_taxes(terms);
}

Result<const state::Tenant*> find_tenant(const state::FleetState& state, const std::string& name) {
  const state::Tenant* tenant = state.find_tenant(name);
  if (tenant != nullptr) return tenant;
  return fail(ErrorCode::kNotFound, "there is no tenant " + name, "tenant");
}

billing::PriceBook prices_in(const state::FleetState& state) {
  return billing::PriceBook({state.head.price_lists().begin(), state.head.price_lists().end()});
}

Result<void> check_minimum_applies(const state::FleetState& state, const SetBillingTerms& command, Time now) {
  if (command.terms.minimum_minor() == 0) return {};
  const std::string other = prices_in(state).currency_other_than(command.terms.currency(), command.tenant, to_us(now));
  if (other.empty()) return {};
  return refuse("currency",
                "the prices of tenant " + command.tenant + " are in " + other + ": the minimum would never be billed",
                "currency_of_the_prices");
}

/// A month has one currency: that of the tenant's prices.
Result<void> check_booking(const state::FleetState& state, const model::Booking& booking, Time now) {
  if (booking.text().empty()) return refuse("text", "is required: it is shown on the invoice", "required");
  ESAAS_CHECK(check_text(booking.text(), "text"));
  const std::int64_t amount = booking.amount_minor();
  if (amount == 0 || amount > kAmountMinorMax || amount < -kAmountMinorMax) {
    return refuse("amount", "is zero or too large to bill", "range");
  }
  const billing::PriceBook book = prices_in(state);
  const model::PriceList* list = book.in_force(booking.tenant(), to_us(now));
  if (list == nullptr) {
    return fail(ErrorCode::kConflict,
                "tenant " + booking.tenant() + " has no prices yet, so there is no invoice to add this to", "tenant",
                "has_prices");
  }
  if (booking.currency() == list->currency() && booking.minor_digits() == list->minor_digits()) return {};
  return refuse("currency", "tenant " + booking.tenant() + " is billed in " + list->currency(),
                "currency_of_the_prices");
}

void attribute_to(const Context& context, const std::string& tenant, event::Event& event) {
  event.set_tenant(tenant);
  attribute(event, context);
}

}  // namespace

Result<Events> decide(const state::FleetState& state, const SetBillingTerms& command, const Context& context) {
  ESAAS_CHECK(check_asked(context, command.reason));
  ESAAS_TRY(const state::Tenant* tenant, find_tenant(state, command.tenant));
  ESAAS_CHECK(check_terms(command.terms));
  ESAAS_CHECK(check_minimum_applies(state, command, context.now));
  event::Event event;
  event::BillingTermsSet& payload = *event.mutable_billing_terms_set();
  payload.set_tenant(command.tenant);
  if (tenant->has_billing_terms()) *payload.mutable_before() = tenant->billing_terms();
  *payload.mutable_after() = command.terms;
  payload.set_method(command.method);
  payload.set_url(command.url);
  payload.set_reason(command.reason);
  attribute_to(context, command.tenant, event);
  return Events{std::move(event)};
}

Result<Events> decide(const state::FleetState& state, const NameSeller& command, const Context& context) {
  ESAAS_CHECK(check_asked(context, command.reason));
  if (command.seller.name().empty()) return refuse("name", "is missing", "required");
  ESAAS_CHECK(check_party(command.seller, "seller"));
  event::Event event;
  event::SellerNamed& payload = *event.mutable_seller_named();
  if (state.head.has_seller()) *payload.mutable_before() = state.head.seller();
  *payload.mutable_after() = command.seller;
  payload.set_method(command.method);
  payload.set_url(command.url);
  payload.set_reason(command.reason);
  attribute_to(context, {}, event);
  return Events{std::move(event)};
}

Result<Events> decide(const state::FleetState& state, const MakeBooking& command, const Context& context) {
  ESAAS_CHECK(check_asked(context, command.reason));
  ESAAS_CHECK(find_tenant(state, command.booking.tenant()));
  ESAAS_CHECK(check_booking(state, command.booking, context.now));
  event::Event event;
  event::BookingMade& payload = *event.mutable_booking_made();
  *payload.mutable_booking() = command.booking;
  payload.mutable_booking()->set_id("bk-" + std::to_string(context.next_seq));
  payload.set_method(command.method);
  payload.set_url(command.url);
  payload.set_reason(command.reason);
  attribute_to(context, command.booking.tenant(), event);
  return Events{std::move(event)};
}

}  // namespace esaas::command
