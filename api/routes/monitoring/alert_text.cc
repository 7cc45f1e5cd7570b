#include "api/routes/monitoring/alert_text.h"

#include "core/base/proto_json.h"
#include "core/state/monitoring.h"

namespace esaas::api {

boost::json::object present_alert(const model::Alert& alert, const state::Monitoring& monitoring,
                                  const std::string& cluster, Time now) {
  boost::json::object object = esaas::to_json(alert);
  if (!cluster.empty()) object["cluster"] = cluster;
  if (const auto* silence = state::find_silence(monitoring, alert.name(), now))
    object["silence"] = esaas::to_json(*silence);
  return object;
}

}  // namespace esaas::api
