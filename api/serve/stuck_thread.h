#pragma once
// What becomes of a process whose controller's thread is stuck (decision 0046). A thread cannot be stopped, so the
// process begins anew, and tells its successor which clusters it must not plan.

#include <set>
#include <string>

namespace esaas::api {

/// Call it once, before other threads run.
void recall_hung_clusters();

/// Those that hung in the processes whose place this one took, and that no log is known to have set aside.
std::set<std::string> hung_clusters();
/// The log has them from now on, so that a reinstated cluster is not set aside again.
void forget_hung_clusters();

/// HostConfig::on_stuck. A single controller that is stuck on no cluster, on its disk for one, goes on waiting: a new
/// process would fare no better. One of several always makes way. Any thread.
void end_when_stuck(const std::string& cluster, bool is_one_of_several);

}  // namespace esaas::api
