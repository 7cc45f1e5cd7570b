#include "api/routes/clusters/cluster_routes.h"

#include <algorithm>
#include <cmath>

#include "api/routes/body.h"
#include "api/routes/clusters/cluster_filter.h"
#include "api/routes/fleet/situation.h"
#include "api/routes/handlers.h"
#include "api/routes/page.h"
#include "api/routes/past_call.h"
#include "api/routes/present.h"
#include "api/routes/query.h"
#include "api/routes/submit.h"
#include "core/base/proto_json.h"
#include "core/definition/defaults.h"
#include "core/definition/outcome.h"
#include "core/state/transfers.h"
#include "reconcilers/runtime/monitor/monitor.h"

namespace esaas::api {
namespace {

/// Since the newest pass of a follower that copied everything began.
std::optional<std::chrono::seconds> lag_of(const Call& call, const state::Cluster& cluster) {
  if (!cluster.has_following() || is_of_the_past(call)) return std::nullopt;
  const auto times = call.foundation.front.status().copies_complete_at;
  if (times == nullptr || !times->contains(cluster.name())) return std::nullopt;
  return std::chrono::floor<std::chrono::seconds>(
      std::max(call.foundation.now() - times->at(cluster.name()), Duration{}));
}

std::optional<std::uint64_t> copied_of(const Call& call, const state::Cluster& cluster) {
  if (cluster.following().stage() != model::COPY_STAGE_COPYING || is_of_the_past(call)) return std::nullopt;
  const auto tallies = call.foundation.front.status().copy_tallies;
  if (tallies == nullptr || !tallies->contains(cluster.name())) return std::nullopt;
  return tallies->at(cluster.name())->documents.load();
}

/// The parts of one cluster in the order of their keys. They came at once before there were pages of them: without
/// `limit` they still do, but for the largest clusters.
template <typename Parts, typename KeyOf, typename Show>
Result<http::Response> list_parts(Call& call, const Parts& parts, const KeyOf& key_of_part, const Show& show) {
  Query query(call.target);
  const auto page = read_page(query, kPageLimitMax);
  ESAAS_CHECK(query.done());
  ESAAS_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  PageBuilder builder(page);
  for (const auto& part : parts(*cluster)) {
    auto key = key_of_part(part);
    if (!builder.is_after_cursor(key)) continue;
    if (!builder.add(std::move(key), show(part, *cluster))) break;
  }
  auto object = builder.finish();
  object["revision"] = cluster->revision();
  return http::json_response(object);
}

/// Nodes keep the order in which they were added.
std::string key_of(const state::Node& node) { return padded(node.added_seq()) + " " + node.name(); }
/// A space sorts before all that a name may hold.
std::string key_of(const state::Hold& hold) { return hold.rule() + " " + hold.node(); }

/// With what the last sample says of its load, unless that is of an earlier process.
boost::json::object present_measured(const Call& call, const state::Node& node, const state::Cluster& cluster) {
  using enum signals::Signal;
  auto object = present(node, cluster);
  const monitor::Monitor* monitor = is_of_the_past(call) ? nullptr : call.foundation.monitor;
  const auto reading = monitor == nullptr ? nullptr : monitor->reading(cluster);
  if (reading == nullptr || !node.task().joined() || reading->answered_at < from_us(node.task().launched_at_us()))
    return object;
  const auto values = reading->nodes.find(node.name());
  if (values == reading->nodes.end()) return object;
  auto& usage = object["usage"].emplace_object();
  for (const auto& [name, signal] :
       {std::pair{"heap_ratio", kHeapRatio}, {"disk_ratio", kDiskRatio}, {"cpu_ratio", kCpuRatio}}) {
    if (const auto value = values->second[signal]) usage[name] = std::round(*value * 1000) / 1000;
  }
  return object;
}

}  // namespace

Result<std::shared_ptr<const state::Cluster>> find_cluster(const Call& call, std::string_view name) {
  auto cluster = call.foundation.front.cluster(name);
  if (!cluster || !auth::may_see(call.caller, cluster->tenant())) {
    return fail(ErrorCode::kNotFound, "there is no cluster " + std::string(name));
  }
  return cluster;
}

Result<std::shared_ptr<const state::Cluster>> find_cluster_to_be(const Call& call, std::string_view name) {
  // An operation may end between the reads.
  constexpr int kAttemptsMax = 8;
  for (int attempt = 0; attempt < kAttemptsMax; ++attempt) {
    ESAAS_TRY(const auto cluster, find_cluster(call, name));
    std::vector<std::shared_ptr<const state::Operation>> held;
    std::vector<const state::Operation*> open;
    for (const std::string& id : definition::open_operations_of(*cluster))
      open.push_back(held.emplace_back(call.foundation.front.operation(id)).get());
    if (std::ranges::count(open, nullptr) == 0)
      return std::make_shared<const state::Cluster>(definition::cluster_to_be(*cluster, open));
  }
  return fail(ErrorCode::kUnavailable, "the cluster keeps changing: try again");
}

Result<http::Response> list_clusters(Call& call) {
  Query query(call.target);
  const ClusterFilter filter(query);
  const auto page = read_page(query);
  ESAAS_CHECK(query.done());
  PageBuilder builder(page);
  const auto is_wanted = [&](const state::Cluster& cluster) {
    return builder.is_after_cursor(cluster.name()) && auth::may_see(call.caller, cluster.tenant()) &&
           filter.matches(cluster);
  };
  const auto view =
      call.foundation.front.clusters_in({filter.tenant_or(call.caller.tenant), page.cursor, page.limit + 1, is_wanted});
  const auto planned = call.foundation.planned->of(call.foundation.front.head());
  for (const auto& cluster : view.clusters) {
    auto line = present_summary(*cluster);
    add_marks(*planned, *cluster, call.foundation.now(), line);
    if (!builder.add(cluster->name(), std::move(line))) break;
  }
  auto object = builder.finish();
  object["seq"] = view.seq;
  return http::json_response(object);
}

Answer create_cluster(Call& call) {
  ESAAS_CO_TRY(auto options, read_change_options(call));
  ESAAS_CO_TRY(auto object, read_object(call.request()));
  command::SubmitOperation operation;
  ESAAS_CO_TRY(operation.reason, take_reason(call.request(), object));
  auto& create = *operation.request.mutable_create();
  definition::add_defaults(object, model::ClusterSpec::default_instance());
  ESAAS_CO_CHECK(from_json(object, create));
  if (create.tenant().empty()) create.set_tenant(call.caller.tenant);
  operation.cluster = create.name();
  co_return co_await submit_operation(call, std::move(options), std::move(operation));
}

Result<http::Response> get_cluster(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  ESAAS_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  const std::string etag = '"' + std::to_string(cluster->revision()) + '"';
  auto object = present(*cluster);
  if (const auto lines = state::progress_lines(*cluster); !lines.empty())
    object["doing"] = boost::json::array(lines.begin(), lines.end());
  object["holds"] = present_holds(*cluster, call.foundation.now());
  if (const auto lag = lag_of(call, *cluster)) object["lag_s"] = lag->count();
  if (const auto copied = copied_of(call, *cluster)) object["copied_documents"] = *copied;
  auto response = http::json_response(object);
  response.headers.emplace_back("ETag", etag);
  return response;
}

/// The confirmation may be in the body or in the URL: not every client sends a body with DELETE.
Answer delete_cluster(Call& call) {
  std::string confirm;
  ESAAS_CO_TRY(auto asked, read_cluster_change(call, "confirm", &confirm));
  auto& [options, object, operation] = asked;
  ESAAS_CO_CHECK(from_json(object, *operation.request.mutable_delete_()));
  auto& request = *operation.request.mutable_delete_();
  if (!confirm.empty() && !request.confirm().empty() && confirm != request.confirm()) {
    co_return fail(ErrorCode::kInvalidArgument, "confirm: the names in the body and the URL differ", "confirm",
                   "one_confirmation");
  }
  if (!confirm.empty()) request.set_confirm(confirm);
  co_return co_await submit_operation(call, std::move(options), std::move(operation));
}

Result<http::Response> list_cluster_nodes(Call& call) {
  return list_parts(
      call, [](const state::Cluster& cluster) -> auto& { return cluster.nodes(); },
      [](const state::Node& node) { return key_of(node); },
      [&](const state::Node& node, const state::Cluster& cluster) { return present_measured(call, node, cluster); });
}

Result<http::Response> list_cluster_holds(Call& call) {
  return list_parts(
      call, [](const state::Cluster& cluster) -> auto& { return cluster.holds(); },
      [](const state::Hold& hold) { return key_of(hold); },
      [now = call.foundation.now()](const state::Hold& hold, const state::Cluster& cluster) {
        return present(hold, cluster, now);
      });
}

Result<http::Response> list_nodes(Call& call) {
  Query query(call.target);
  const auto tenant = query.text("tenant");
  const auto cluster_name = query.text("cluster");
  const auto agent = query.text("agent");
  const auto page = read_page(query);
  ESAAS_CHECK(query.done());
  const auto is_there = [&](const state::Node& node) {
    return agent.empty() || node.place().agent_id() == agent || node.place().hostname() == agent;
  };
  const auto is_wanted = [&](const state::Cluster& cluster) {
    return auth::may_see(call.caller, cluster.tenant()) && (cluster_name.empty() || cluster.name() == cluster_name) &&
           std::ranges::any_of(cluster.nodes(), is_there);
  };
  // The cursor's cluster may have no node left, and one more tells whether a page follows.
  const std::string from = page.cursor.substr(0, page.cursor.find(' '));
  const auto view =
      call.foundation.front.clusters_in({tenant.empty() ? call.caller.tenant : tenant, std::max(from, cluster_name),
                                         cluster_name.empty() ? page.limit + 2 : 1, is_wanted});
  PageBuilder builder(page);
  for (const auto& cluster : view.clusters) {
    for (const auto& node : cluster->nodes()) {
      if (!is_there(node)) continue;
      auto key = cluster->name() + " " + key_of(node);
      if (!builder.is_after_cursor(key)) continue;
      if (!builder.add(std::move(key), present_measured(call, node, *cluster)))
        return http::json_response(builder.finish());
    }
  }
  return http::json_response(builder.finish());
}

}  // namespace esaas::api
