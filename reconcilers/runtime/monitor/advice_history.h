#pragma once
// The advice that a cluster would have been given in the past, for routes and the command line. Thread-safe; blocks on
// the disk.

#include "reconcilers/fleet/advice/episodes.h"
#include "reconcilers/runtime/monitor/history/history.h"
#include "store/log/event_log.h"

namespace esaas::monitor {

struct AdvicePrices {
  advice::MonthlyCost monthly_cost;  ///< empty without a price list; borrows nothing
  std::string currency;
};
AdvicePrices advice_prices(const state::Fleet& head, std::string_view tenant, Time at);

struct AdviceRange {
  std::string cluster;
  std::uint64_t created_seq = 0;
  Time from;
  Time to;
};

struct AdviceHistory {
  std::vector<advice::Episode> episodes;  ///< oldest first; one that began before the range begins with it
  advice::Report latest;                  ///< at the range's end; empty if the cluster was deleted
  std::uint64_t examinations = 0;
};

/// `history` may be null. `head` gives the price lists, and the tenant's policies for the whole range.
/// kNotFound: that event did not create the cluster.
Result<AdviceHistory> replay_advice(const store::EventLog& log, const store::History* history, const state::Fleet& head,
                                    const AdviceRange& range);

}  // namespace esaas::monitor
