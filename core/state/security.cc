#include "core/state/security.h"

#include <algorithm>

#include "core/events/event.pb.h"
#include "core/state/launch_inputs.h"

namespace esaas::state {

std::string keys_id(const Cluster& cluster) {
  return "keys/" + cluster.name() + "/" + std::to_string(cluster.created_seq());
}

std::string user_secrets_prefix(const Cluster& cluster) {
  return "user/" + std::to_string(cluster.created_seq()) + "/";
}

bool runs_secured(const Cluster& cluster, const Node& node) {
  return node.task().has_inputs() ? node.task().inputs().secure() : cluster.spec().security();
}

bool has_used_keys(const Cluster& cluster) {
  return std::ranges::any_of(cluster.nodes(), [](const Node& node) {
    return node.ever_joined() && node.task().inputs().has_renew_at_us() &&
           node.task().state() != model::TASK_STATE_INTENDED;
  });
}

const model::ClusterUser* find_user(const Cluster& cluster, std::string_view name) {
  const auto& users = cluster.users().items();
  const auto found = std::ranges::find(users, name, &model::ClusterUser::name);
  return found == users.end() ? nullptr : &*found;
}

void apply(Cluster& cluster, const event::SecurityChanged& payload, const event::Event& event) {
  settle_inputs(cluster);
  cluster.mutable_spec()->set_security(payload.enabled());
  cluster.set_revision(event.seq());
}

void apply(Cluster& cluster, const event::ClusterUserChanged& payload, const event::Event& event) {
  auto& users = *cluster.mutable_users()->mutable_items();
  const std::string& name = (payload.has_after() ? payload.after() : payload.before()).name();
  const auto found = std::ranges::find(users, name, &model::ClusterUser::name);
  if (found != users.end()) users.erase(found);
  if (payload.has_after()) *users.Add() = payload.after();
  std::ranges::sort(users, {}, [](const model::ClusterUser& user) { return user.name(); });
  cluster.set_revision(event.seq());
}

}  // namespace esaas::state
