#include "reconcilers/runtime/host/proxy_orders.h"

#include <utility>

#include "core/events/event.pb.h"
#include "reconcilers/companions/haproxy/launch.h"

namespace esaas::loop {
namespace {

/// Whoever names a secret in a request names one of this cluster, or none.
Result<std::string> digest_for(const std::string& cluster, const model::ProxyUser& user,
                               const store::SecretStore* secrets) {
  if (secrets == nullptr) return fail(ErrorCode::kUnavailable, "there is no secret store");
  if (!user.secret_id().starts_with("proxy/" + cluster + "/")) {
    return fail(ErrorCode::kPermissionDenied, user.secret_id() + " is not a secret of cluster " + cluster);
  }
  return secrets->get(user.secret_id(), user.secret_version());
}

}  // namespace

haproxy::Orders orders_for(const std::string& cluster, const model::ProxyAccess& access,
                           const event::ServersIntended& intended, const store::SecretStore* secrets,
                           const std::function<void(const std::string& user, const Error& why)>& on_missing) {
  haproxy::Orders orders{.asks_for_users = !access.users().empty(), .defers_bulks = intended.defers_bulks()};
  for (const event::ProxyServer& server : intended.servers()) {
    orders.servers.push_back({.node = server.node(),
                              .backend = server.kind(),
                              .address = server.host(),
                              .port = server.port(),
                              .drained = server.drained()});
    const std::size_t slash = server.node().find('/');  // reconcile::server_name
    orders.cluster = slash == std::string::npos ? cluster : server.node().substr(0, slash);
    if (server.has_cluster_name()) orders.cluster = server.cluster_name();
  }
  for (const model::ProxyUser& user : access.users()) {
    auto digest = digest_for(cluster, user, secrets);
    if (digest) {
      orders.digests.insert(std::move(*digest));
    } else {
      on_missing(user.name(), digest.error());
    }
  }
  orders.networks.insert(access.allowed().begin(), access.allowed().end());
  for (const model::UserLimit& limit : access.limits().users()) {
    orders.limits[std::string(haproxy::kRateDoor) + limit.user()] = std::to_string(limit.requests_per_s());
    orders.limits[std::string(haproxy::kConcurrencyDoor) + limit.user()] = std::to_string(limit.concurrent());
  }
  if (const std::uint32_t seconds = access.address().request_timeout_s(); seconds != 0)
    orders.limits[std::string(haproxy::kTimeoutDoor)] = std::to_string(seconds);
  return orders;
}

}  // namespace esaas::loop
