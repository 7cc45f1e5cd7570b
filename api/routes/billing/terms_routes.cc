// /v1/seller, /v1/tenants/{tenant}/billing-terms, /v1/bookings: what is owed besides the prices of use, and who is
// named.

#include <charconv>

#include "api/routes/body.h"
#include "api/routes/handlers.h"
#include "api/routes/page.h"
#include "api/routes/query.h"
#include "api/routes/read_pool.h"
#include "api/routes/submit.h"
#include "api/routes/visible.h"
#include "core/base/proto_json.h"
#include "core/billing/money.h"
#include "core/billing/price_book.h"
#include "core/billing/written.h"
#include "store/log/check_indexed.h"
#include "store/views/index_walk.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

/// What every change says: how it was asked for, and why.
template <typename Command>
Result<Command> begin_change(const Call& call, json::object& object) {
  Command command;
  command.method = call.request().method;
  command.url = call.request().target;
  ESAAS_TRY(command.reason, take_reason(call.request(), object));
  return command;
}

json::object present(const event::Event& event) {
  const model::Booking& booking = event.booking_made().booking();
  json::object object = esaas::to_json(booking);
  object["amount"] = billing::to_decimal(booking.amount_minor(), booking.minor_digits());
  object["at"] = to_rfc3339(from_us(event.time_at_us()));
  object["by"] = event.actor().name();
  object["reason"] = event.booking_made().reason();
  return object;
}

/// Oldest first.
Result<json::object> read_bookings(const store::EventLog& log, const std::string& tenant, Page page) {
  ESAAS_CHECK(store::check_indexed(log, "bookings"));
  std::uint64_t after = 0;
  std::from_chars(page.cursor.data(), page.cursor.data() + page.cursor.size(), after);
  PageBuilder builder(std::move(page));
  store::IndexWalk walk(log, {.kind = store::IndexKind::kBook, .value = "booking", .from_seq = after + 1});
  for (;;) {
    ESAAS_TRY(const event::Event* event, walk.next());
    if (event == nullptr) return builder.finish();
    if (!tenant.empty() && event->tenant() != tenant) continue;
    if (!builder.add(padded(event->seq()), present(*event))) return builder.finish();
  }
}

}  // namespace

Result<http::Response> get_seller(Call& call) {
  Query query(call.target);
  ESAAS_CHECK(query.done());
  return http::json_response(esaas::to_json(call.foundation.front.head()->seller()));
}

Answer name_seller(Call& call) {
  ESAAS_CO_TRY(const auto options, read_change_options(call));
  ESAAS_CO_TRY(auto object, read_object(call.request()));
  ESAAS_CO_TRY(auto name, begin_change<command::NameSeller>(call, object));
  ESAAS_CO_CHECK(from_json(object, name.seller));
  json::object answer{{"name", name.seller.name()}};
  co_return co_await answer_change(call, std::move(name), options, std::move(answer));
}

Result<http::Response> get_billing_terms(Call& call) {
  Query query(call.target);
  ESAAS_CHECK(query.done());
  ESAAS_TRY(const auto tenant, find_visible_tenant(call, call.parameters[0]));
  json::object object{{"tenant", tenant->name()}};
  if (!tenant->has_billing_terms()) return http::json_response(object);
  object["terms"] = billing::write_billing_terms(tenant->billing_terms());
  // The prices may have changed their currency since the terms were set.
  const auto head = call.foundation.front.head();
  const std::string other =
      billing::PriceBook({head->price_lists().begin(), head->price_lists().end()})
          .currency_other_than(tenant->billing_terms().currency(), tenant->name(), to_us(call.foundation.now()));
  if (tenant->billing_terms().minimum_minor() > 0 && !other.empty())
    object["warning"] = "The minimum is not billed, because the prices are in " + other + ".";
  return http::json_response(object);
}

Answer set_billing_terms(Call& call) {
  ESAAS_CO_TRY(const auto options, read_change_options(call));
  ESAAS_CO_TRY(auto object, read_object(call.request()));
  ESAAS_CO_TRY(auto set, begin_change<command::SetBillingTerms>(call, object));
  set.tenant = call.parameters[0];
  ESAAS_CO_TRY(set.terms, billing::read_billing_terms(std::move(object)));
  json::object answer{{"tenant", set.tenant}};
  co_return co_await answer_change(call, std::move(set), options, std::move(answer));
}

Answer list_bookings(Call& call) {
  Query query(call.target);
  std::string tenant = query.text("tenant");
  const Page page = read_page(query);
  ESAAS_CO_CHECK(query.done());
  bind_tenant(call, tenant);
  std::function<Result<json::object>()> what = [&log = call.foundation.log, tenant, page] {
    return read_bookings(log, tenant, page);
  };
  ESAAS_CO_TRY(const auto found, co_await call.foundation.reads.run<json::object>(call.exchange, std::move(what)));
  co_return http::json_response(found);
}

Answer make_booking(Call& call) {
  ESAAS_CO_TRY(const auto options, read_change_options(call));
  ESAAS_CO_TRY(auto object, read_object(call.request()));
  ESAAS_CO_TRY(auto make, begin_change<command::MakeBooking>(call, object));
  if (object.contains("id")) {
    co_return fail(ErrorCode::kInvalidArgument, "id: is assigned by the server", "id", "unknown_field");
  }
  ESAAS_CO_TRY(make.booking, billing::read_booking(std::move(object)));
  json::object answer{{"tenant", make.booking.tenant()},
                      {"amount", billing::to_decimal(make.booking.amount_minor(), make.booking.minor_digits())},
                      {"currency", make.booking.currency()}};
  co_return co_await answer_change(call, std::move(make), options, std::move(answer));
}

}  // namespace esaas::api
