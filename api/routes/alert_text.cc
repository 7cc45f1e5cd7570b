#include "api/routes/alert_text.h"

#include <algorithm>

#include "core/base/proto_json.h"
#include "core/state/monitoring.h"

namespace esaas::api {
namespace {

constexpr int kSilenced = 2;

}  // namespace

boost::json::object present_alert(const model::Alert& alert, const state::Monitoring& monitoring,
                                  const std::string& cluster, Time now) {
  boost::json::object object = esaas::to_json(alert);
  if (!cluster.empty()) object["cluster"] = cluster;
  if (const auto* silence = state::find_silence(monitoring, alert.name(), now))
    object["silence"] = esaas::to_json(*silence);
  return object;
}

std::string alert_sentence(const model::Alert& alert) {
  return "Alert " + alert.name() + " fires" + (alert.summary().empty() ? "." : ": " + alert.summary());
}

int alert_urgency(const model::Alert& alert, const state::Monitoring& monitoring, Time now) {
  if (state::find_silence(monitoring, alert.name(), now) != nullptr) return kSilenced;
  return alert.severity() == "critical" ? 0 : 1;
}

const model::Alert* most_urgent_alert(const state::Monitoring& monitoring, Time now) {
  const auto urgency = [&](const model::Alert& alert) { return alert_urgency(alert, monitoring, now); };
  const auto found = std::ranges::min_element(monitoring.alerts(), {}, urgency);
  return found == monitoring.alerts().end() || urgency(*found) == kSilenced ? nullptr : &*found;
}

}  // namespace esaas::api
