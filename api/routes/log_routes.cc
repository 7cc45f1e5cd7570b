#include "api/routes/log_routes.h"

#include <boost/json/array.hpp>

#include <algorithm>
#include <array>

#include "api/http/co_try.h"
#include "api/routes/cluster_routes.h"
#include "api/routes/query.h"
#include "core/base/proto_json.h"
#include "core/state/fleet_state.h"
#include "reconcilers/effects/elasticsearch/error_lines.h"

namespace esaas::api {
namespace {

namespace asio = boost::asio;
namespace json = boost::json;
using Answer = asio::awaitable<Result<http::Response>>;

constexpr std::uint64_t kLinesMax = 5'000;
constexpr std::uint64_t kLinesDefault = 100;

/// The last lines, oldest first.
json::array last_lines(std::string_view text, std::size_t count) {
  json::array lines;
  while (text.ends_with('\n')) text.remove_suffix(1);
  while (!text.empty() && lines.size() < count) {
    const auto begin = text.rfind('\n');
    lines.emplace_back(es::printable(begin == std::string_view::npos ? text : text.substr(begin + 1)));
    text = text.substr(0, begin == std::string_view::npos ? 0 : begin);
  }
  std::ranges::reverse(lines);
  return lines;
}

Answer node_log(Call& call) {
  using Log = Result<loop::TaskLog>;
  Query query(call.target);
  const auto count = static_cast<std::size_t>(query.number("lines", 1, kLinesMax, kLinesDefault));
  ESAAS_CO_CHECK(query.done());
  ESAAS_CO_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  const state::Node* node = state::find_node(*cluster, call.parameters[1]);
  if (node == nullptr) {
    co_return fail(ErrorCode::kNotFound, "cluster " + cluster->name() + " has no node " + call.parameters[1]);
  }
  std::function<void(std::function<void(Log)>)> start = [&front = call.foundation.front, cluster = cluster->name(),
                                                         name = node->name()](std::function<void(Log)> answer) {
    front.read_log(cluster, name, std::move(answer));
  };
  ESAAS_CO_TRY(const auto log, co_await ask_in_share(call.exchange, call.foundation.shares->task_logs, std::move(start),
                                                     "the agent did not answer in time"));
  json::object object{{"cluster", cluster->name()},
                      {"node", node->name()},
                      {"task_id", log.task_id},
                      {"stdout", last_lines(log.out, count)},
                      {"stderr", last_lines(log.err, count)}};
  if (node->has_failure()) object["failure"] = esaas::to_json(node->failure());
  co_return http::json_response(object);
}

constexpr std::array kRoutes{
    Route{http::Verb::kGet, "/v1/clusters/{cluster}/nodes/{node}/log", auth::kReaders, &node_log},
};

}  // namespace

std::span<const Route> log_routes() { return kRoutes; }

}  // namespace esaas::api
