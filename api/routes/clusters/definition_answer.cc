#include "api/routes/clusters/definition_answer.h"

#include <boost/json/serialize.hpp>

#include <algorithm>

#include "api/routes/dry_run.h"
#include "api/routes/submit.h"
#include "core/base/proto_json.h"
#include "core/definition/outcome.h"
#include "core/events/event.pb.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

json::object present_step(const command::DefineCluster::Step& step, const std::string& what) {
  json::object object{{"what", what}};
  if (const auto* operation = std::get_if<command::SubmitOperation>(&step))
    object["request"] = esaas::to_json(operation->request);
  if (const auto* set = std::get_if<command::SetWindows>(&step)) object["windows"] = esaas::to_json(set->windows);
  if (const auto* set = std::get_if<command::SetAutoscaling>(&step)) {
    json::object& scaling = (object["autoscaling"] = json::object{{"group", set->group}}).get_object();
    if (set->policy) scaling["policy"] = esaas::to_json(*set->policy);
  }
  return object;
}

}  // namespace

json::object present_steps(const state::Cluster* cluster, const command::DefineCluster& define,
                           const DefinitionPlan& plan) {
  const auto open = cluster != nullptr ? definition::open_operations_of(*cluster) : std::vector<std::string>();
  json::array steps;
  for (std::size_t at = 0; at < plan.steps.size(); ++at)
    steps.push_back(present_step(define.steps[at], plan.steps[at].what));
  return {{"cluster", define.cluster},
          {"steps", std::move(steps)},
          {"notes", json::array(plan.notes.begin(), plan.notes.end())},
          {"operations", json::array()},
          {"earlier_operations", json::array(open.begin(), open.end())}};
}

Answer answer_with_previews(const Call& call, command::DefineCluster define, const loop::Preview& checked,
                            json::object answer) {
  answer["dry_run"] = true;
  if (define.tag) answer["etag"] = std::to_string(*define.tag);
  ESAAS_CO_TRY(Previews previews, co_await preview_operations(call, checked));
  answer["impact"] = std::move(previews.impact);
  std::size_t next = 0;
  for (std::size_t at = 0; at < define.steps.size(); ++at) {
    json::value& preview = answer["steps"].at(at).as_object()["preview"];
    if (std::holds_alternative<command::SubmitOperation>(define.steps[at])) {
      preview = std::move(previews.steps.at(next++));
      continue;
    }
    const auto* scaling = std::get_if<command::SetAutoscaling>(&define.steps[at]);
    loop::Preview own{{}, checked.next, checked.holds};
    std::ranges::copy_if(checked.events, std::back_inserter(own.events), [&](const event::Event& event) {
      return scaling != nullptr ? event.autoscaling_set().group() == scaling->group : event.has_windows_set();
    });
    preview = to_json(own);
  }
  co_return http::json_response(answer);
}

Result<http::Response> with_step(const http::Request& request, Result<http::Response> answer, const std::string& what,
                                 const state::Cluster* cluster) {
  // A repeat returns the first answer, and the step is not stored with the key.
  if (request.has_idempotency_key && request.messages != "steps") return answer;
  const auto is_replay = [](const auto& header) { return header.first == "Idempotency-Replayed"; };
  if (!answer || what.empty() || std::ranges::any_of(answer->headers, is_replay)) return answer;
  const auto open = cluster != nullptr ? definition::open_operations_of(*cluster) : std::vector<std::string>();
  // Appended as text: labels are the hot path.
  answer->body.pop_back();
  answer->body += R"(,"steps":[{"what":)" + json::serialize(json::string_view(what)) + R"(}],"earlier_operations":)" +
                  json::serialize(json::array(open.begin(), open.end())) + "}";
  return answer;
}

}  // namespace esaas::api
