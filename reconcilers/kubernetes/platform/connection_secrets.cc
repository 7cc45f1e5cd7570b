#include "reconcilers/kubernetes/platform/connection_secrets.h"

#include <fmt/format.h>

#include <boost/json/serialize.hpp>

#include "core/state/security.h"
#include "core/state/service_names.h"
#include "reconcilers/kubernetes/manifests/connection_secret.h"

namespace esaas::kubernetes {
namespace {

constexpr int kAlreadyExists = 409;
constexpr Duration kRewrittenAfter = std::chrono::hours{1};

/// Changes with the content, and when the Service passes to another cluster. It has no secret.
std::string basis_of(const state::Cluster& cluster) {
  std::string basis = cluster.spec().security() ? state::keys_of(cluster) : cluster.name();
  for (const model::ClusterUser& user : cluster.users().items()) {
    if (user.publish()) basis += fmt::format(" {}@{}", user.secret_id(), user.secret_version());
  }
  return basis;
}

}  // namespace

void ConnectionSecrets::tend(const state::Cluster& cluster, Time now) {
  const std::string space = Owner{options_, cache_.installation, cluster}.space();
  for (const std::string& name : state::services_wanted_by(cluster, options_.name)) {
    const Service* service = cache_.services.find(space, name);
    if (service == nullptr || service->meta.place != cluster.name() + "." || service->meta.is_deleted) continue;
    Written& written = by_service_[service->meta.uid];
    std::string basis = basis_of(cluster);
    if (written.is_under_way || (written.basis == basis && now < written.again_at)) continue;
    written = {std::move(basis), now, true};
    write(cluster, service->meta, now);
  }
}

void ConnectionSecrets::write(const state::Cluster& cluster, const Meta& service, Time now) {
  const auto credentials =
      cluster.spec().security() ? context_.ports.client_credentials(cluster) : loop::ClientCredentials();
  if (!credentials) return answered(service.uid, {.body = credentials.error().detail}, now);
  const Call create{
      "POST", path_of(Kind::kSecret, service.space),
      serialize(connection_secret_manifest({options_, cache_.installation, cluster}, service, *credentials))};
  const Call replace{"PUT", path_of(Kind::kSecret, service.space, connection_secret_name(service.name)), create.body};
  context_.journal.when_durable([this, create, replace, uid = service.uid] {
    if (!context_.conditions.stopped_reason.empty()) return;
    link_.send(create, [this, replace, uid](const Reply& reply, Time at) {
      if (reply.status != kAlreadyExists) return answered(uid, reply, at);
      link_.send(replace, std::bind_front(&ConnectionSecrets::answered, this, uid));
    });
  });
}

void ConnectionSecrets::answered(const std::string& service_uid, const Reply& reply, Time now) {
  Written& written = by_service_[service_uid];
  written.is_under_way = false;
  written.again_at = now + (reply.is_ok() ? kRewrittenAfter : std::chrono::seconds{reply.is_refusal() ? 300 : 5});
  if (reply.is_refusal()) context_.ports.note("connection_secret_refused", {{"why", reply.why()}});
}

void ConnectionSecrets::settle(Time now) {
  std::erase_if(by_service_, [&](const auto& one) {
    return !one.second.is_under_way && now > one.second.again_at + kRewrittenAfter;
  });
}

}  // namespace esaas::kubernetes
