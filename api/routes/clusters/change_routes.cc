// Changes to a cluster that have a path of their own: its nodes, its settings and plugins, its indices and snapshots.

#include "api/routes/body.h"
#include "api/routes/handlers.h"
#include "api/routes/submit.h"
#include "core/base/proto_json.h"

namespace esaas::api {
namespace {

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

}  // namespace

Answer change_cluster(Call& call) {
  ESAAS_CO_TRY(auto asked, read_cluster_change(call));
  auto& [options, object, operation] = asked;
  google::protobuf::Message& change = declared_change(call, operation.request);
  ESAAS_CO_CHECK(from_json(object, change));
  ESAAS_CO_CHECK(take_from_path(call, change));
  co_return co_await submit_operation(call, std::move(options), std::move(operation));
}

}  // namespace esaas::api
