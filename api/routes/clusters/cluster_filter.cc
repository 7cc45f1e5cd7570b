#include "api/routes/clusters/cluster_filter.h"

#include "api/routes/present.h"

namespace esaas::api {
namespace {

bool has_label(const state::Cluster& cluster, std::string_view wanted) {
  const auto colon = wanted.find(':');
  const auto key = wanted.substr(0, colon);
  for (const auto& label : cluster.labels()) {
    if (label.key() != key) continue;
    return colon == std::string_view::npos || label.value() == wanted.substr(colon + 1);
  }
  return false;
}

}  // namespace

ClusterFilter::ClusterFilter(Query& query)
    : tenant_(query.text("tenant")),
      phase_(query.choice("phase", "any|running|suspended|deleted|deleting")),
      health_(query.choice("health", "any|unknown|red|yellow|green")),
      label_(query.text("label")),
      name_(query.text("text")) {}

bool ClusterFilter::matches(const state::Cluster& cluster) const {
  return (tenant_.empty() || cluster.tenant() == tenant_) && (phase_ == "any" || phase_name(cluster) == phase_) &&
         (health_ == "any" || health_name(cluster) == health_) && (label_.empty() || has_label(cluster, label_)) &&
         name_.finds(cluster.name());
}

}  // namespace esaas::api
