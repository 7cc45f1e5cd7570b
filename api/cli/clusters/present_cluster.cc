#include "api/cli/clusters/present_cluster.h"

#include "core/base/json_reading.h"

namespace esaas::api::cli {

Result<boost::json::object> read_for_change(const Session& session, const std::string& cluster, std::string_view kind,
                                            ChangeOptions& change) {
  ESAAS_TRY(auto present, session.get(cluster_path(cluster)));
  for (const boost::json::value& queued : array_at(present, {"queued_operations"})) {
    const std::string id = text_at(queued);
    ESAAS_TRY(const auto operation, session.get(operation_path(id)));
    if (json_at(operation, {"request", kind}).is_null()) continue;
    return fail(ErrorCode::kConflict,
                id + " is queued and also changes the " + std::string(kind) + ": wait for it, or cancel it");
  }
  if (change.if_match.empty()) change.if_match = cell(present, "revision");
  return present;
}

}  // namespace esaas::api::cli
