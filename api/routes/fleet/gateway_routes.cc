// /v1/gateway: what `esaas gateway` asks for.

#include <fmt/format.h>

#include "api/routes/handlers.h"
#include "api/routes/page.h"
#include "api/routes/query.h"
#include "reconcilers/runtime/gateway/table.h"

namespace esaas::api {
namespace {

namespace json = boost::json;
using Edition = std::shared_ptr<const gateway::Table::Edition>;

boost::asio::awaitable<Result<Edition>> read_edition(Call& call) {
  const Foundation& foundation = call.foundation;
  if (foundation.gateways == nullptr) co_return fail(ErrorCode::kNotFound, "the configuration has no [gateway]");
  std::function<Result<Edition>()> read = [table = foundation.gateways, &front = foundation.front,
                                           now = foundation.now()] { return table->read(front, now); };
  co_return co_await foundation.reads.run<Edition>(call.exchange, std::move(read));
}

}  // namespace

Answer get_gateway(Call& call) {
  Query query(call.target);
  const std::string serving = query.text("serving");
  ESAAS_CO_CHECK(query.done());
  ESAAS_CO_TRY(const Edition edition, co_await read_edition(call));
  const gateway::Table& table = *call.foundation.gateways;
  json::object answer{{"version", edition->version}, {"domain", table.gateways().domain}};
  if (!serving.empty()) call.foundation.gateways->note_served(call.foundation.now());
  if (serving == edition->version) co_return http::json_response(answer);
  json::array& certificates = answer["certificates"].emplace_array();
  for (const auto& [pem, names] : edition->certificates)
    certificates.push_back(json::object{{"pem", pem}, {"names", json::array(names.begin(), names.end())}});
  co_return http::json_response(answer);
}

Answer list_gateway_addresses(Call& call) {
  Query query(call.target);
  const Page page = read_page(query);
  ESAAS_CO_CHECK(query.done());
  PageBuilder builder(page);
  if (call.foundation.gateways == nullptr) co_return http::json_response(builder.finish());
  ESAAS_CO_TRY(const Edition edition, co_await read_edition(call));
  for (const auto& [port, route] : edition->routes.by_port) {
    const std::string key = fmt::format("{:05}", port);
    if (builder.is_after_cursor(key) && !builder.add(key, route)) break;
  }
  co_return http::json_response(builder.finish());
}

}  // namespace esaas::api
