#include "reconcilers/runtime/monitor/failed_operations.h"

#include <algorithm>

#include "core/events/event.pb.h"

namespace esaas::monitor {

Result<std::vector<std::string>> FailedOperations::look(const loop::Picture& fleet, const store::EventLog& log) {
  std::uint64_t open_from = fleet.seq + 1;
  for (const auto& operation : fleet.operations) open_from = std::min(open_from, operation->requested_seq());
  const bool is_first = open_from_seq_ == 0;
  ESAAS_TRY(const auto requests, log.read_index({.kind = store::IndexKind::kOutcomeLater,
                                                 .value = "failed",
                                                 .from_seq = is_first ? open_from : open_from_seq_,
                                                 .limit = 100'000}));
  std::vector<std::string> clusters;
  for (const std::uint64_t seq : requests) {
    if (is_first || counted_.contains(seq)) continue;
    ESAAS_TRY(const event::Event request, log.read_one(seq));
    clusters.push_back(request.cluster());
  }
  counted_ = {requests.begin(), requests.end()};
  open_from_seq_ = open_from;
  return clusters;
}

}  // namespace esaas::monitor
