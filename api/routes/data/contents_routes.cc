// A cluster's lifecycle rules and declared content, beside what its engine has now.

#include "api/routes/body.h"
#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/clusters/definition_answer.h"
#include "api/routes/clusters/look.h"
#include "api/routes/handlers.h"
#include "api/routes/monitoring/monitored.h"
#include "api/routes/name_match.h"
#include "api/routes/page.h"
#include "api/routes/query.h"
#include "api/routes/submit.h"
#include "core/base/proto_json.h"
#include "core/definition/changes.h"
#include "core/state/contents.h"
#include "core/state/node_files.h"
#include "reconcilers/fleet/preview/contents_outlook.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

std::string_view status_of(const reconcile::IndexStage& stage) {
  if (!stage.left_alone.empty()) return "left_alone";
  if (!stage.deleted_because.empty()) return "due";
  return stage.finished_at ? "finished" : "current";
}

json::object stage_json(const reconcile::IndexStage& stage) {
  json::object object{{"index", stage.index->name},       {"rule", stage.rule == nullptr ? "" : stage.rule->indices()},
                      {"status", status_of(stage)},       {"primary_bytes", stage.use.bytes},
                      {"documents", stage.use.documents}, {"segments", stage.use.segments}};
  if (!stage.tier.empty()) object["tier"] = stage.tier;
  if (stage.finished_at) object["finished_at"] = to_rfc3339(*stage.finished_at);
  if (stage.deletes_at) object["deletes_at"] = to_rfc3339(*stage.deletes_at);
  if (stage.finished_at && stage.rule != nullptr && !state::deletes(*stage.rule))
    object["why"] = "its rule deletes nothing";
  if (!stage.left_alone.empty()) object["why"] = stage.left_alone;
  if (!stage.deleted_because.empty()) object["why"] = stage.deleted_because;
  return object;
}

/// Also for the indices without a rule.
Result<std::vector<reconcile::IndexStage>> all_stages(const state::Cluster& cluster, const reconcile::Observation& seen,
                                                      Time now) {
  ESAAS_TRY(auto stages, reconcile::lifecycle_stages(cluster, seen, now));
  for (const reconcile::IndexInfo* index : reconcile::indices_without_rule(seen, stages)) {
    reconcile::IndexStage& stage = stages.emplace_back(reconcile::IndexStage{.index = index});
    if (const auto use = seen.uses.find(index->name); use != seen.uses.end()) stage.use = use->second;
    stage.left_alone = "no rule selects it";
  }
  std::ranges::sort(stages, {}, [](const auto& stage) { return std::string_view(stage.index->name); });
  return stages;
}

json::object bodies_of(const model::ContentItems& items) {
  json::object bodies;
  for (const model::ContentItem& item : items)
    bodies[model::name_of(item.kind()) + "/" + item.name()] = model::body_of(item);
  return bodies;
}

}  // namespace

Answer get_lifecycle(Call& call) {
  Query query(call.target);
  const NameMatch match(query.text("text"));
  const Page page = read_page(query);
  ESAAS_CO_CHECK(query.done());
  ESAAS_CO_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  PageBuilder builder(page);
  std::string note = reconcile::why_lifecycle_rests(*cluster);
  if (cluster->spec().has_lifecycle()) {
    reconcile::Questions questions;
    questions.uses_in = cluster->spec().version();
    auto seen = co_await look_at(call, cluster->name(), std::move(questions));
    if (seen && seen->asked.uses_in.empty()) seen = fail(ErrorCode::kUnavailable, seen->why_no_uses);
    const auto stages = seen ? all_stages(*cluster, *seen, call.foundation.now()) : std::unexpected(seen.error());
    if (!stages) note = "The indices cannot be listed: " + stages.error().detail;
    for (const reconcile::IndexStage& stage : stages.value_or(std::vector<reconcile::IndexStage>())) {
      const std::string& name = stage.index->name;
      if (match.finds(name) && builder.is_after_cursor(name) && !builder.add(name, stage_json(stage))) break;
    }
  }
  json::object object = builder.finish();
  object["rules"] = esaas::to_json(cluster->spec().lifecycle()).at("rules");
  if (!note.empty()) object["note"] = note;
  co_return http::json_response(object);
}

Answer get_content(Call& call) {
  ESAAS_CO_CHECK(Query(call.target).done());
  ESAAS_CO_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  const model::ContentItems& declared = cluster->spec().content().items();
  Result<reconcile::Observation> seen = reconcile::Observation();
  if (!declared.empty()) {
    model::Request as_declared;
    *as_declared.mutable_content()->mutable_items() = declared;
    reconcile::Questions questions = reconcile::questions_about(*cluster, as_declared);
    seen = co_await look_at(call, cluster->name(), std::move(questions));
  }
  const auto readings = log_readings_of(call.foundation, *cluster);
  json::array items;
  for (const model::ContentItem& item : declared) {
    std::optional<std::string> drift = seen ? reconcile::content_drift(item, *seen) : std::nullopt;
    if (model::is_file(item)) drift = state::outcome_of_reload(*cluster);
    json::object one = esaas::to_json(item);
    if (model::is_query(item)) {
      const auto counted = readings->matches.find(item.name());
      if (counted != readings->matches.end() && counted->second) one["matches"] = *counted->second;
    }
    one["body"] = model::body_of(item);
    one["status"] = !drift ? "unknown" : drift->empty() ? "applied" : "drifted";
    if (drift && !drift->empty()) one["drift"] = *drift;
    items.push_back(std::move(one));
  }
  co_return http::json_response(json::object{{"items", std::move(items)}});
}

/// Without its list a request would take everything away.
Answer set_contents(Call& call) {
  ESAAS_CO_TRY(auto asked, read_cluster_change(call));
  auto& [options, object, operation] = asked;
  google::protobuf::Message& change = declared_change(call, operation.request);
  const std::string list = operation.request.has_content() ? "items" : "rules";
  ESAAS_CO_CHECK(from_json(object, change));
  if (!object.contains(list) || !object.at(list).is_array())
    co_return fail(ErrorCode::kInvalidArgument, list + ": is required; an empty list removes all", list, "required");
  const auto cluster = find_cluster_to_be(call, operation.cluster).value_or(nullptr);
  std::string what;
  if (cluster && operation.request.has_content()) {
    what = definition::content_changes(bodies_of(cluster->spec().content().items()),
                                       bodies_of(operation.request.content().items()));
  }
  auto answer = co_await submit_operation(call, std::move(options), std::move(operation));
  co_return with_step(call.request(), std::move(answer), what, cluster.get());
}

}  // namespace esaas::api
