// The answers to ?dry_run=true (submit.h).

#include <algorithm>

#include "api/routes/billing/quote_text.h"
#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/clusters/look.h"
#include "api/routes/clusters/policy_outlook.h"
#include "api/routes/clusters/restore_outlook.h"
#include "api/routes/operations/fit_preview.h"
#include "api/routes/present.h"
#include "api/routes/submit.h"
#include "core/base/proto_json.h"
#include "core/events/event.pb.h"
#include "core/gate/node_steps.h"
#include "core/model/request.h"
#include "core/model/rule_names.h"
#include "core/state/transfers.h"
#include "reconcilers/fleet/preview/consequences.h"
#include "reconcilers/fleet/preview/contents_outlook.h"
#include "reconcilers/fleet/preview/data_moved.h"
#include "reconcilers/fleet/preview/outlook.h"
#include "reconcilers/fleet/preview/restart_time.h"
#include "reconcilers/fleet/preview/write_block.h"

namespace esaas::api {
namespace {

namespace asio = boost::asio;
namespace json = boost::json;

bool is_queued(const loop::Preview& previewed) {
  return previewed.cluster != nullptr &&
         std::ranges::count(previewed.cluster->queued_operations(), previewed.events.front().operation_id()) > 0;
}

/// Elasticsearch is asked only when the figures need it.
asio::awaitable<Result<reconcile::Observation>> look_at_stores(const Call& call, std::string cluster,
                                                               const model::Request& request) {
  if (!reconcile::moves_what_nodes_keep(request)) co_return fail(ErrorCode::kUnavailable, "");
  reconcile::Questions questions;
  questions.stores = true;
  questions.nodes = request.has_scale() || request.has_resize();
  co_return co_await look_at(call, std::move(cluster), std::move(questions));
}

/// A queued change of size often corrects one that does not fit, so it is judged as if it began now.
asio::awaitable<json::object> fit_of(const Call& call, std::shared_ptr<const state::Cluster> before,
                                     const loop::Preview& previewed, const model::Request& request, bool is_single) {
  std::shared_ptr<const state::Cluster> after = previewed.cluster;
  if (is_queued(previewed) && !model::runs_alongside(request)) {
    if (!request.has_scale() && !request.has_resize()) co_return unknown_fit("it waits for another operation");
    after = std::make_shared<state::Cluster>(reconcile::with_size_of(request, *after));
  }
  co_return co_await preview_fit(call, std::move(before), std::move(after), is_single);
}

asio::awaitable<std::vector<std::string>> look_at_contents(const Call& call, const state::Cluster& cluster,
                                                           const model::Request& request) {
  reconcile::Questions questions = reconcile::questions_about(cluster, request);
  std::string name = cluster.name();
  const auto seen = co_await look_at(call, std::move(name), std::move(questions));
  if (seen) co_return reconcile::consequences_for_contents(cluster, request, *seen, call.foundation.now());
  co_return std::vector<std::string>(1,
                                     "It is not known what would change in the engine: " + seen.error().detail + ".");
}

json::object data_json(const reconcile::DataMoved& moved) {
  if (!moved.unknown.empty()) return json::object{{"unknown", moved.unknown}};
  return json::object{{"moved_bytes_min", moved.least},
                      {"moved_bytes_max", moved.most},
                      {"dropped_bytes", moved.dropped},
                      {"estimated", moved.estimated},
                      {"how", moved.how}};
}

void tell_of_data(const state::Cluster& cluster, const model::Request& request, const reconcile::DataMoved& moved,
                  std::vector<std::string>& told) {
  told.push_back(reconcile::sentence_of(moved));
  if (!moved.obstacle.empty()) told.push_back("It would wait. " + moved.obstacle);
  const Duration takes =
      moved.most > 0 ? state::time_to_move(cluster, moved.most) : reconcile::restarts_of(cluster, request).recovery;
  if (takes >= std::chrono::minutes{2}) told.push_back("Copying the shards may take about " + to_text(takes) + ".");
}

/// An operation that would be queued has no figures yet: they depend on those before it.
Result<void> add_figures(const Call& call, const state::Cluster* before, const loop::Preview& previewed,
                         const model::Request& request, json::object& object) {
  if (previewed.cluster == nullptr || is_queued(previewed)) return {};
  const auto nodes = reconcile::node_changes(before, *previewed.cluster, request);
  object["nodes"] = {{"restarted", nodes.restarted},
                     {"added", nodes.added},
                     {"removed", nodes.removed},
                     {"all_at_once", nodes.all_at_once}};
  json::object& cost = object["cost"].emplace_object();
  if (before != nullptr) {
    ESAAS_TRY(cost["before"], present_quote(call, *before));
  }
  ESAAS_TRY(cost["after"], present_quote(call, *previewed.cluster));
  return {};
}

}  // namespace

asio::awaitable<Result<loop::Preview>> ask_for_preview(const Call& call, loop::Submission submission) {
  using Previewed = Result<loop::Preview>;
  std::function<void(std::function<void(Previewed)>)> start = [&front = call.foundation.front,
                                                               &submission](std::function<void(Previewed)> answer) {
    front.preview(std::move(submission), std::move(answer));
  };
  co_return co_await ask_in_share(call.exchange, call.foundation.shares->previews, std::move(start),
                                  "the controller did not answer in time; a preview changes nothing");
}

asio::awaitable<Result<json::object>> preview_operation(const Call& call, loop::Submission submission) {
  const std::string name = std::get<command::SubmitOperation>(submission.command).cluster;
  model::Request request = std::get<command::SubmitOperation>(submission.command).request;
  const auto before = call.foundation.front.cluster(name);
  auto previewed = co_await ask_for_preview(call, std::move(submission));
  std::optional<reconcile::Observation> seen;
  const bool is_told = previewed || (request.has_upgrade() && reconcile::is_of_plugins(previewed.error()));
  if (before != nullptr && is_told && reconcile::needs_observation(*before, request)) {
    if (auto answer = co_await look_at(call, before->name(), reconcile::Questions())) seen = std::move(*answer);
  }
  if (!previewed) {
    Error refusal = std::move(previewed).error();
    if (seen)
      refusal = reconcile::with_other_obstacles(std::move(refusal), *before, request.upgrade().version(), *seen);
    co_return std::unexpected(std::move(refusal));
  }
  // With its defaults filled in.
  if (request.has_set_companion() || request.has_remove_companion() || request.has_delete_() ||
      request.has_restore_kept()) {
    request = previewed->events.front().operation_requested().request();
  }
  auto object = to_json(*previewed);
  ESAAS_CO_CHECK(add_figures(call, before.get(), *previewed, request, object));
  // A queued operation meets the cluster that those before it leave.
  const auto met = is_queued(*previewed) ? find_cluster_to_be(call, name).value_or(before) : before;
  auto told = reconcile::consequences(met.get(), request, seen ? &*seen : nullptr);
  if (before != nullptr && (request.has_lifecycle() || request.has_content()))
    told = co_await look_at_contents(call, *before, request);
  if (before != nullptr && request.has_policies()) told = co_await look_at_policies(call, *before, request.policies());
  bool is_single = false;
  if (before != nullptr) {
    const auto stores = co_await look_at_stores(call, name, request);
    is_single = stores && reconcile::has_single_copies(*stores);
    const auto moved =
        reconcile::data_moved(*before, request, stores ? &*stores : nullptr, stores ? "" : stores.error().detail);
    if (moved) {
      tell_of_data(*before, request, *moved, told);
      object["data"] = data_json(*moved);
    }
  }
  if (before != nullptr && request.has_restore_snapshot()) {
    const auto outlook = co_await look_at_restore(call, name, request.restore_snapshot());
    if (outlook && !outlook->lacks.empty()) told.push_back("Check the names: " + outlook->lacks + ".");
    if (outlook && !outlook->open.empty())
      told.push_back("It would fail, because index " + outlook->open +
                     " is open. Close it first: esaas cluster indices close " + name + " " + outlook->open);
  }
  if (before != nullptr && model::is_about_following(request)) {
    const auto meters = call.foundation.front.status().copy_tallies;
    const auto meter = meters != nullptr && meters->contains(name) ? meters->at(name) : nullptr;
    for (const std::string& line : reconcile::write_block_outlook(*before, request, meter.get())) told.push_back(line);
  }
  if (!told.empty()) object["consequences"] = json::array(told.begin(), told.end());
  auto fit = co_await fit_of(call, before, *previewed, request, is_single);
  object["fit"] = std::move(fit);
  co_return object;
}

json::object to_json(const loop::Preview& preview) {
  json::object object{{"dry_run", true}};
  auto& events = object["events"].emplace_array();
  for (const auto& event : preview.events) events.push_back(present(event));
  auto& next = object["next"].emplace_array();
  for (const auto& event : preview.next) next.push_back(present(event));
  auto& holds = object["holds"].emplace_array();
  for (const auto& hold : preview.holds) {
    if (reconcile::is_only_of_dry_run(hold)) continue;
    holds.emplace_back(esaas::to_json(hold)).as_object()["blocked_by"] = model::block_name(hold.rule());
  }
  return object;
}

asio::awaitable<Result<http::Response>> answer_preview(const Call& call, loop::Submission submission) {
  ESAAS_CO_TRY(const auto previewed, co_await ask_for_preview(call, std::move(submission)));
  json::object object = to_json(previewed);
  for (const event::Event& event : previewed.events) {
    const auto cluster = event.has_node_declared_lost() ? call.foundation.front.cluster(event.cluster()) : nullptr;
    const state::Node* node = cluster ? state::find_node(*cluster, event.node_declared_lost().node()) : nullptr;
    if (node != nullptr && gate::loses_metadata(*cluster, *node))
      object["consequences"] =
          json::array{"Without this master, the cluster forgets its indices and which shard copies are current."};
  }
  if (!previewed.events.empty() &&
      previewed.events.front().evacuation_began().cause() == model::EVACUATION_CAUSE_REQUESTED)
    co_await add_evacuation(call, previewed.events.front().evacuation_began().agent_id(), object);
  co_return http::json_response(object);
}

}  // namespace esaas::api
