// What tasks of clusters wrote, read from their agents.

#include <boost/json/array.hpp>

#include <algorithm>

#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/handlers.h"
#include "api/routes/query.h"
#include "core/base/proto_json.h"
#include "core/state/fleet_state.h"
#include "reconcilers/engines/rest/error_lines.h"
#include "store/views/timeline_view.h"

namespace esaas::api {
namespace {

namespace asio = boost::asio;
namespace json = boost::json;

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

/// The one that is named, the one before the node's latest, or the latest. A node that has left keeps its tasks' ids.
asio::awaitable<Result<loop::TaskOnAgent>> find_task(const Call& call, std::shared_ptr<const state::Cluster> cluster,
                                                     std::string task_id, bool is_previous) {
  const std::string& name = call.parameters[1];
  const state::Node* node = state::find_node(*cluster, name);
  if (task_id.empty() && node == nullptr)
    co_return fail(ErrorCode::kNotFound, "cluster " + cluster->name() + " has no node " + name);
  if (task_id.empty() && !node->has_task())
    co_return fail(ErrorCode::kNotFound, "node " + name + " has not been started yet");
  if (node != nullptr && (task_id.empty() ? !is_previous : task_id == node->task().task_id()))
    co_return loop::TaskOnAgent{node->task().task_id(), node->task().agent_id()};
  std::function<Result<loop::TaskOnAgent>()> read = [&log = call.foundation.log, cluster, name,
                                                     task_id]() -> Result<loop::TaskOnAgent> {
    ESAAS_TRY(const auto launch, store::earlier_launch(log, *cluster, name, task_id));
    return loop::TaskOnAgent{launch.task_id, launch.agent_id};
  };
  co_return co_await call.foundation.reads.run<loop::TaskOnAgent>(call.exchange, std::move(read));
}

}  // namespace

Answer node_log(Call& call) {
  using Log = Result<loop::TaskLog>;
  Query query(call.target);
  const auto count = static_cast<std::size_t>(query.number("lines", 1, kLinesMax, kLinesDefault));
  const std::string task_id = query.text("task");
  const bool is_previous = query.flag("previous");
  ESAAS_CO_CHECK(query.done());
  ESAAS_CO_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  ESAAS_CO_TRY(const auto task, co_await find_task(call, cluster, task_id, is_previous));
  std::function<void(std::function<void(Log)>)> start = [&front = call.foundation.front,
                                                         task](std::function<void(Log)> answer) {
    front.read_log(task, std::move(answer));
  };
  ESAAS_CO_TRY(const auto log, co_await ask_in_share(call.exchange, call.foundation.shares->task_logs, std::move(start),
                                                     "the agent did not answer in time"));
  json::object object{{"cluster", cluster->name()},
                      {"node", call.parameters[1]},
                      {"task_id", task.task_id},
                      {"stdout", last_lines(log.out, count)},
                      {"stderr", last_lines(log.err, count)}};
  const state::Node* node = state::find_node(*cluster, call.parameters[1]);
  if (node != nullptr && node->has_failure()) object["failure"] = esaas::to_json(node->failure());
  co_return http::json_response(object);
}

}  // namespace esaas::api
