// Changes to a cluster that have a path of their own: its nodes, its settings and plugins, its indices and snapshots.

#include "api/routes/body.h"
#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/clusters/definition_answer.h"
#include "api/routes/handlers.h"
#include "api/routes/submit.h"
#include "core/base/json_reading.h"
#include "core/base/proto_json.h"
#include "core/definition/changes.h"
#include "core/definition/merging.h"
#include "core/definition/outcome.h"
#include "core/events/event.pb.h"
#include "core/model/ids.h"
#include "store/views/snapshot_origins.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

/// Puts what the path names after the cluster into the fields of those names, or into `name` where there is none. A
/// body need not repeat it; if it does, it names the same.
Result<void> take_from_path(const Call& call, google::protobuf::Message& message) {
  std::string_view path = call.route->path;
  for (std::size_t at = 1; at < call.parameters.size(); ++at) {
    path.remove_prefix(path.find('{', path.find('}')) + 1);
    const auto* field = message.GetDescriptor()->FindFieldByName(std::string(path.substr(0, path.find('}'))));
    if (field == nullptr) field = message.GetDescriptor()->FindFieldByName("name");
    const std::string& in_path = call.parameters[at];
    const std::string in_body = message.GetReflection()->GetString(message, field);
    if (!in_body.empty() && in_body != in_path) {
      return fail(ErrorCode::kInvalidArgument, field->name() + ": differs from the path, which says " + in_path,
                  field->name(), "same_as_path");
    }
    message.GetReflection()->SetString(&message, field, in_path);
  }
  return {};
}

std::string what_changes(const state::Cluster& cluster, const model::Request& request) {
  json::object before;
  json::object after;
  const auto note = [&](const std::string& name, const auto& present, const auto& wanted) {
    before[name] = present;
    after[name] = wanted;
  };
  if (request.has_upgrade()) note("version", cluster.spec().version(), request.upgrade().version());
  if (request.has_limit_copy())
    note("rate_max_mib", cluster.following().rate_max_mib(), request.limit_copy().rate_max_mib());
  for (const model::Label& label : request.label().labels()) {
    const auto present = std::ranges::find(cluster.labels(), label.key(), &model::Label::key);
    note("labels." + label.key(), present == cluster.labels().end() ? std::string() : present->value(), label.value());
  }
  return definition::changes_between(before, after);
}

/// The engine also lists a repository as read-only while another cluster writes to it. That must not outlast the
/// writer.
Result<bool> was_asked_read_only(const store::EventLog& log, const std::string& cluster, const std::string& name) {
  ESAAS_TRY(auto origins, store::snapshot_origins(log, cluster, {name}));
  const auto seq = model::requested_seq(origins[name].operation_id);
  if (!seq) return true;
  ESAAS_TRY(const auto cursor, log.read(*seq));
  ESAAS_TRY(const event::Event* event, cursor->next());
  if (event == nullptr) return true;
  const model::Request& request = event->operation_requested().request();
  return !request.has_register_repository() || request.register_repository().read_only();
}

/// As it will be once the open operations have succeeded. Empty: there is none.
boost::asio::awaitable<Result<model::RegisterRepository>> find_registration(const Call& call,
                                                                            const state::Cluster& cluster) {
  const std::string& name = call.parameters[1];
  model::RegisterRepository present;
  for (const std::string& id : definition::open_operations_of(cluster)) {
    const auto open = call.foundation.front.operation(id);
    if (open && open->request().register_repository().repository() == name)
      present = open->request().register_repository();
  }
  const auto listed = std::ranges::find(cluster.repositories(), name, &model::Repository::name);
  if (!present.repository().empty() || listed == cluster.repositories().end()) co_return present;
  present.set_repository(name);
  present.set_location(listed->location());
  present.set_read_only(listed->read_only());
  // A type that only its owner can register stays too, so a patch of it is refused.
  if (listed->type() != "fs") present.set_type(listed->type());
  if (listed->has_client()) present.set_client(listed->client());
  *present.mutable_settings() = listed->settings();
  if (!present.read_only()) co_return present;
  std::function<Result<bool>()> read = [&log = call.foundation.log, owner = cluster.name(), name] {
    return was_asked_read_only(log, owner, name);
  };
  ESAAS_CO_TRY(const bool was_asked, co_await call.foundation.reads.run<bool>(call.exchange, std::move(read)));
  present.set_read_only(was_asked);
  co_return present;
}

/// A location and a client mean nothing under another type. An absolute path is never in a bucket.
json::object patched(const model::RegisterRepository& present, const json::object& patch) {
  json::value merged = esaas::to_json(present);
  const std::string type = present.has_type() ? present.type() : "fs";
  const bool is_folder = string_at(patch, {"location"}).starts_with('/');
  const std::string_view wanted = string_at(patch, {"type"});
  if (patch.contains("type") ? (wanted.empty() ? "fs" : wanted) != type : is_folder) {
    for (const char* member : {"type", "location", "client", "settings"}) merged.get_object().erase(member);
  }
  definition::merge_patch(merged, patch);
  return merged.get_object();
}

}  // namespace

Answer change_cluster(Call& call) {
  ESAAS_CO_TRY(auto asked, read_cluster_change(call));
  auto& [options, object, operation] = asked;
  google::protobuf::Message& change = declared_change(call, operation.request);
  const auto cluster = find_cluster(call, operation.cluster).value_or(nullptr);
  const bool is_repository = cluster && operation.request.has_register_repository() && call.parameters.size() > 1;
  model::RegisterRepository present;
  if (is_repository) {
    ESAAS_CO_TRY(present, co_await find_registration(call, *cluster));
    if (call.request().verb == http::Verb::kPatch) {
      object = patched(present, object);
      // It holds only for the values that it was merged into.
      options.if_match = options.if_match.value_or(cluster->revision());
    }
  }
  ESAAS_CO_CHECK(from_json(object, change));
  ESAAS_CO_CHECK(take_from_path(call, change));
  std::string what;
  if (is_repository) what = definition::changes_between(esaas::to_json(present), esaas::to_json(change));
  if (!is_repository && cluster && options.rehearsal != model::REHEARSAL_ONLY)
    what = what_changes(*cluster, operation.request);
  auto answer = co_await submit_operation(call, std::move(options), std::move(operation));
  co_return with_step(call.request(), std::move(answer), what, cluster.get());
}

}  // namespace esaas::api
