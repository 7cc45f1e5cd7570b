#pragma once
// The Services that lead to a cluster's proxies (core/state/service_names.h). Nothing waits for them: what keeps one
// from being right is a line of the ledger.

#include "reconcilers/kubernetes/platform/round.h"

namespace esaas::kubernetes {

/// What one Service needs.
struct ServiceChange {
  enum class Verb : std::uint8_t { kCreate, kPatch, kRemove, kNameIsTaken };

  Verb verb;
  Meta meta;            ///< of the Service; of one that is missing only the namespace, name and tenant
  std::string cluster;  ///< to which it shall lead, or has led
  boost::json::object body = {};
};

/// Of the Services that the cluster has or wants, also if they go to another cluster now. It may be gone. Pure.
std::vector<ServiceChange> service_changes(const Options& options, const Cache& cache, const state::FleetState& fleet,
                                           const std::string& cluster);

void tend_cluster_services(Round& round);

}  // namespace esaas::kubernetes
