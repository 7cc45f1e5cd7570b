// Whose log this is, and taking over what another installation has left in Mesos.

#include <boost/json/array.hpp>

#include "api/routes/body.h"
#include "api/routes/handlers.h"
#include "api/routes/query.h"
#include "api/routes/submit.h"

namespace esaas::api {

namespace json = boost::json;

Result<http::Response> get_installation(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  const auto head = call.foundation.front.head();
  json::array taken_over;
  for (const std::string& name : head->taken_over()) taken_over.emplace_back(name);
  return http::json_response(
      json::object{{"installation", head->installation()}, {"taken_over", std::move(taken_over)}});
}

Answer take_over_installation(Call& call) {
  ESAAS_CO_TRY(const auto options, read_change_options(call));
  ESAAS_CO_TRY(auto object, read_object(call.request()));
  command::TakeOverInstallation command;
  ESAAS_CO_TRY(command.installation, take_text(object, "installation"));
  ESAAS_CO_TRY(command.reason, take_reason(call.request(), object));
  ESAAS_CO_CHECK(refuse_rest(object, "installation, reason"));
  const std::string installation = command.installation;
  auto submission = make_submission(call, std::move(command), options);
  if (options.dry_run) co_return co_await answer_preview(call, std::move(submission));
  ESAAS_CO_TRY(const auto accepted, co_await submit(call, std::move(submission)));
  // The master's books are read at once: what a node lacks is its own then, also what no offer shows.
  call.foundation.front.ledger([](const Result<reconcile::Ledger>&) {});
  co_return http::json_response(json::object{{"installation", installation}, {"seq", accepted.seq}}, 202);
}

}  // namespace esaas::api
