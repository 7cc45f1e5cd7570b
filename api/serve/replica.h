#pragma once
// `serve` with [ha]: one of several controllers on a log in Kafka. It is a standby until it is the heir and no lease
// holds; then it claims the log, reads up to its claim, and leads until its lease ends or it makes way.
//
//     open the copy (seeded by another controller if there is none)
//       -> StandbyLife --claim--> ControllerLife --term ends--> StandbyLife ...
//
// The port stays open between two lives. A copy that is broken or has diverged from the topic is set aside and made
// anew: the topic is the truth.

#include <functional>
#include <string>

#include "api/config/config.h"
#include "api/serve/wiring.h"

namespace esaas::api {

/// Until `is_stopping` is true, or an error that only a person can mend. Precondition: config.ha is set.
Result<void> run_replica(const config::Config& config, const MesosSecrets& secrets, const std::string& version,
                         const std::function<bool()>& is_stopping);

}  // namespace esaas::api
