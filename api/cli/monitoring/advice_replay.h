#pragma once
// What `esaas advice replay` reports of a stored log. Blocks on the disk.

#include "reconcilers/runtime/monitor/advice_history.h"

namespace esaas::api::cli {

/// {clusters, examinations, has_history, findings: [finding + cluster], checks: [{check, episodes, alarms,
/// false_alarms}]} of every cluster that ever was, or of those named `only`. `history` may be null.
Result<boost::json::object> replay_fleet_advice(const store::EventLog& log, const store::History* history,
                                                const std::string& only);

}  // namespace esaas::api::cli
