#include "core/commands/platforms.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/commands/checks.h"
#include "core/commands/repositories.h"
#include "core/commands/validate.h"
#include "core/events/event.pb.h"
#include "core/model/address.h"
#include "core/state/outside.h"
#include "core/state/platforms.h"

namespace esaas::command {
namespace {

const model::Platforms& platforms_in(const Context& context) {
  static const model::Platforms kOnlyMesos;
  return context.platforms == nullptr ? kOnlyMesos : *context.platforms;
}

Result<void> check_is_configured(const model::Platforms& platforms, std::string_view name, std::string_view field) {
  if (std::ranges::contains(platforms.names(), name)) return {};
  return refuse(field, "must be one of " + joined(platforms.names()), "known_platform");
}

std::unexpected<Error> refuse_for_copy(const state::Cluster& cluster, const std::string& target,
                                       const std::string& why) {
  return fail(ErrorCode::kConflict,
              fmt::format("platform: {}. Instead, create a cluster with --platform {}, and copy {} into it with esaas "
                          "cluster follower create",
                          why, target, cluster.name()),
              "platform", "networks_reach_each_other");
}

/// Old and new nodes are members of one cluster for a while, so each connects to each.
Result<void> check_networks(const state::Cluster& cluster, const std::string& target,
                            const model::Platforms& platforms) {
  for (const state::Node& node : cluster.nodes()) {
    const std::string_view source = model::platform_of(node.place());
    if (!node.has_place() || source == target) continue;
    if (state::is_outside(node) && !model::platform_kind(target).isolates_tasks) continue;
    if (model::address_of(node.place()).starts_with("127.")) {
      return refuse_for_copy(cluster, target,
                             "node " + node.name() + " listens on a loopback address, which no Pod reaches");
    }
    if (!state::is_outside(node) && !platforms.reach_each_other(source, target)) {
      return refuse_for_copy(
          cluster, target,
          fmt::format("kubernetes.reaches does not say that {} and {} reach each other", source, target));
    }
  }
  return {};
}

Result<void> check_snapshot_folder(const model::Platforms& platforms, std::string_view name, std::string_view field) {
  if (platforms.has_snapshot_folder(name)) return {};
  return refuse(
      field, fmt::format("repositories on a file system need kubernetes.snapshot_storage_class on platform {}", name),
      "platform_has_snapshot_folder");
}

bool has_former_proxies(const state::Cluster& cluster) {
  return std::ranges::any_of(cluster.nodes(),
                             [&](const state::Node& node) { return state::is_former_proxy(cluster, node); });
}

}  // namespace

Result<void> validate(const model::MoveCluster& request) {
  return request.platform().empty() && request.release_proxies() ? Result<void>()
                                                                 : validate_name(request.platform(), "platform", 30);
}

void settle_platform(model::Request& request, const Context& context) {
  if (!request.create().has_spec()) return;
  model::ClusterSpec& spec = *request.mutable_create()->mutable_spec();
  const std::string name = spec.platform().empty() ? platforms_in(context).default_name : spec.platform();
  model::set_platform(spec, name);
}

Result<void> check_platform(const state::Cluster* cluster, const model::Request& request, const Context& context) {
  const model::Platforms& platforms = platforms_in(context);
  if (cluster == nullptr)
    return check_is_configured(platforms, model::platform_of(request.create().spec()), "spec.platform");
  if (request.has_register_repository() && !is_bucket_type(request.register_repository().type()))
    return check_snapshot_folder(platforms, model::platform_of(cluster->spec()), "type");
  const std::string& target = request.move().platform();
  if (target.empty() || target == model::kOutside) return {};
  ESAAS_CHECK(check_is_configured(platforms, target, "platform"));
  if (std::ranges::count(cluster->repositories(), "fs", &model::Repository::type) > 0)
    ESAAS_CHECK(check_snapshot_folder(platforms, target, "platform"));
  return check_networks(*cluster, target, platforms);
}

event::Event platform_changed(const state::Cluster& cluster, std::string_view platform, bool keeps_former_proxies) {
  event::Event event;
  event::ClusterPlatformChanged& payload = *event.mutable_cluster_platform_changed();
  payload.set_before(std::string(model::engine_platform_of(cluster.spec())));
  payload.set_after(std::string(platform));
  payload.set_keeps_former_proxies(keeps_former_proxies);
  return event;
}

Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::MoveCluster& request) {
  ESAAS_CHECK(must_run(cluster));
  const std::string present(model::engine_platform_of(cluster.spec()));
  const std::string& target = request.platform().empty() ? present : request.platform();
  if (target == present && !(request.release_proxies() && has_former_proxies(cluster))) {
    return fail(ErrorCode::kConflict,
                "cluster " + cluster.name() + " is on platform " + present +
                    (request.release_proxies() ? ", with all its proxies" : " already"),
                "", "changes_something");
  }
  // The proxies of an adopted cluster may be on the target already, and never move outside.
  const bool proxies_move = target != model::kOutside && target != model::platform_of(cluster.spec());
  const bool keeps_proxies = !request.release_proxies() && (proxies_move || cluster.keeps_former_proxies());
  return Events{started(id), platform_changed(cluster, target, keeps_proxies)};
}

}  // namespace esaas::command
