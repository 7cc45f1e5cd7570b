#pragma once
// FailedOperations: finds the operations that have failed since the last look, by the log's index. Thread-compatible.

#include <set>
#include <string>
#include <vector>

#include "reconcilers/loop/front.h"
#include "store/log/event_log.h"

namespace esaas::monitor {

class FailedOperations {
 public:
  /// The cluster of each. The first look only finds out where to begin. `fleet` is not newer than the log.
  Result<std::vector<std::string>> look(const loop::Picture& fleet, const store::EventLog& log);

 private:
  std::uint64_t open_from_seq_ = 0;  ///< the index goes by requests, and earlier ones had ended at the last look
  std::set<std::uint64_t> counted_;
};

}  // namespace esaas::monitor
