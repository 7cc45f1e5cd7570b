#pragma once
// What can be replaced as a whole besides a cluster, and its ETag. Pure.

#include <cstdint>
#include <string>

#include "core/base/result.h"
#include "core/state/fleet_state.h"

namespace esaas::command {

struct Resource {
  enum class Kind : std::uint8_t {
    kSeller,
    kPerson,
    kSink,
    kToken,
    kFreeze,
    kSilence,
    kClusterWindows,
    kTenant,
    kQuota,
    kPolicies,
    kRetention,
    kWindows,
    kBudget,
    kBillingTerms
  };

  Kind kind = Kind::kSeller;
  std::string name = {};     ///< its own, or its tenant's
  std::string cluster = {};  ///< of a cluster's windows or silence
};

/// A request's If-Match.
struct Precondition {
  Resource resource;
  std::uint64_t tag = 0;
};

/// A hash of what a request can set, so that progress and use do not change it. `cluster` may be null.
std::uint64_t tag_of(const Resource& resource, const state::Fleet& head, const state::Cluster* cluster);

/// kConflict, rule `revision_matches`.
Result<void> check_precondition(const state::FleetState& state, const Precondition& precondition);

}  // namespace esaas::command
