#pragma once
// ClusterFilter: the query parameters that lists of clusters share. Pure.

#include <string>

#include "api/routes/name_match.h"
#include "api/routes/query.h"
#include "core/state/state.pb.h"

namespace esaas::api {

class ClusterFilter {
 public:
  /// Reads tenant, phase, health, label and text.
  explicit ClusterFilter(Query& query);

  [[nodiscard]] bool matches(const state::Cluster& cluster) const;
  /// The only tenant whose clusters can match, given the caller's own; empty: any.
  [[nodiscard]] const std::string& tenant_or(const std::string& own) const { return tenant_.empty() ? own : tenant_; }

 private:
  std::string tenant_;
  std::string phase_;
  std::string health_;
  std::string label_;
  NameMatch name_;
};

}  // namespace esaas::api
