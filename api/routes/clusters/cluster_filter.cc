#include "api/routes/clusters/cluster_filter.h"

#include <algorithm>

#include "api/routes/present.h"

namespace esaas::api {
namespace {

bool has_label(const state::Cluster& cluster, std::string_view wanted) {
  // A key may itself contain a colon.
  return std::ranges::any_of(cluster.labels(), [&](const model::Label& label) {
    return wanted == label.key() || (wanted.starts_with(label.key()) && wanted == label.key() + ":" + label.value());
  });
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
