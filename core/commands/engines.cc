#include "core/commands/engines.h"

#include <algorithm>

#include "core/commands/checks.h"
#include "core/commands/cluster_security.h"
#include "core/model/capabilities.h"

namespace esaas::command {
namespace {

bool has_security(const std::string& version, const Context& context) {
  return context.secured == nullptr ? can::kSecurityByDefault.contains(version) : context.secured->contains(version);
}

Result<void> check_has_security(const std::string& version, std::string_view field, const Context& context) {
  if (has_security(version, context)) return {};
  const std::string title = model::engine_title(version);
  return refuse(
      field,
      can::kSecurity.contains(version)
          ? "the catalogue's build of " + title + " has no security module, or its entry lacks security = true"
          : "security needs Elasticsearch 6.8 or OpenSearch 2 or later, not " + title,
      "engine_has_security");
}

}  // namespace

Result<void> check_tiers(const model::ClusterSpec& spec, std::string_view field) {
  const auto& groups = spec.node_groups();
  if (std::ranges::all_of(groups, &std::string_view::empty, state::tier_of)) return {};
  const auto takes_new_indices = [](const model::NodeGroup& group) {
    return state::holds_data(group) && (state::tier_of(group).empty() || state::tier_of(group) == "hot");
  };
  if (std::ranges::any_of(groups, takes_new_indices)) return {};
  return refuse(field, "new indices need a group with the role hot or data", "needs_data_node");
}

void settle_engine(const state::Fleet& head, model::Request& request, const Context& context) {
  if (request.has_upgrade()) request.mutable_upgrade()->set_version(model::engine_name(request.upgrade().version()));
  if (request.has_install_kibana())
    request.mutable_install_kibana()->set_version(model::engine_name(request.install_kibana().version()));
  if (!request.create().has_spec()) return;
  model::ClusterSpec& spec = *request.mutable_create()->mutable_spec();
  spec.set_version(model::engine_name(spec.version()));
  const bool is_usual = head.safe_defaults() || can::kSecurityByDefault.contains(spec.version());
  if (!spec.has_security() && is_usual && has_security(spec.version(), context)) spec.set_security(true);
}

Result<void> check_engine(const state::Cluster* cluster, const model::Request& request, const Context& context) {
  if (cluster == nullptr) {
    const model::ClusterSpec& spec = request.create().spec();
    ESAAS_CHECK(check_tiers(spec, "spec.node_groups"));
    if (!spec.security()) return {};
    ESAAS_CHECK(check_has_security(spec.version(), "spec.security", context));
    return check_fits_security(spec);
  }
  if (request.security().enabled()) return check_has_security(cluster->spec().version(), "enabled", context);
  const std::string& target = request.upgrade().version();
  if (!cluster->spec().security() || !can::kSecurity.contains(target)) return {};
  return check_has_security(target, "version", context);
}

}  // namespace esaas::command
