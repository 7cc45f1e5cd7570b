#include "core/commands/addresses.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/commands/checks.h"
#include "core/model/capabilities.h"
#include "core/model/gateways.h"
#include "core/state/addresses.h"

namespace esaas::command {
namespace {

constexpr char kRule[] = "fits_address";

bool can_serve_transport(const std::string& version, bool is_secured) {
  return can::kTransportClients.contains(version) && !is_secured;
}

/// Only what is new, so that a change of the configuration blocks no other change.
Result<void> check_options(const model::AddressOptions& before, const model::AddressOptions& after,
                           const model::ClusterSpec& spec, const std::string& field, const model::Gateways& gateways) {
  const bool adds_transport = after.transport() && !before.transport();
  if (!gateways.exist() && (adds_transport || (after.tls() && !before.tls())))
    return refuse(field + (adds_transport ? ".transport" : ".tls"), "needs gateways, and none are configured", kRule);
  if (adds_transport && !can_serve_transport(spec.version(), spec.security()))
    return refuse(field + ".transport", "needs Elasticsearch before 7, without security", kRule);
  for (const std::string& name : after.names()) {
    if (gateways.admits(name) || std::ranges::count(before.names(), name) > 0) continue;
    return refuse(field + ".names",
                  fmt::format("{} is not below one of gateway.authority_domains: {}", name,
                              fmt::join(gateways.authority_domains, ", ")),
                  kRule);
  }
  return {};
}

Result<void> check_heir(const state::FleetState& state, const state::Cluster& cluster) {
  const state::Cluster* heir = state::heir_of(state, cluster);
  if (heir == nullptr || !cluster.has_addresses() || cluster.has_deleted() || state::can_inherit(*heir, cluster))
    return {};
  return fail(ErrorCode::kConflict,
              fmt::format("the address of {0} passes to {1}, which first needs the same {2}: esaas cluster proxy set "
                          "{1}. To end the address instead: esaas cluster proxy set {0} --count 0",
                          cluster.name(), heir->name(), fmt::join(state::lacks_to_inherit(*heir, cluster), ", ")),
              "", kRule);
}

/// Nothing shows a transport client, so it would go on writing to the former source.
Result<void> check_switch(const state::FleetState& state, const state::Cluster& follower,
                          const model::Request& request) {
  const bool is_planned = request.has_switch_over() ? !request.switch_over().force() : !request.copy().standby();
  const state::Cluster* source =
      state.find_cluster(request.has_copy() ? request.copy().source() : follower.following().source());
  if (!is_planned || source == nullptr || source->tenant() != follower.tenant()) return {};
  for (const state::Cluster* one : {source, &follower}) {
    if (!one->spec().access().address().transport()) continue;
    return fail(ErrorCode::kConflict,
                "transport clients cannot follow a switch. Stop them, and then: esaas cluster proxy set " +
                    one->name() + " --transport off",
                "", kRule);
  }
  return {};
}

}  // namespace

Result<void> check_address(const state::FleetState& state, const state::Cluster* cluster, const model::Request& request,
                           const Context& context) {
  static const model::Gateways kNone;
  const model::Gateways& gateways = context.gateways == nullptr ? kNone : *context.gateways;
  if (cluster == nullptr) {
    const model::ClusterSpec& spec = request.create().spec();
    return check_options({}, spec.access().address(), spec, "spec.access.address", gateways);
  }
  if (request.has_delete_() && gateways.exist()) return check_heir(state, *cluster);
  if (request.has_copy() || request.has_switch_over()) return check_switch(state, *cluster, request);
  const model::ClusterSpec& spec = cluster->spec();
  return check_options(spec.access().address(), request.proxies().access().address(), spec, "access.address", gateways);
}

}  // namespace esaas::command
