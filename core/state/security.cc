#include "core/state/security.h"

#include <algorithm>
#include <charconv>

#include "core/events/event.pb.h"
#include "core/state/fleet_state.h"
#include "core/state/launch_inputs.h"
#include "core/state/outside.h"

namespace esaas::state {
namespace {

constexpr std::uint32_t kAuthoritySteps = 3;

}  // namespace

std::string keys_id(const Cluster& cluster) {
  return "keys/" + cluster.name() + "/" + std::to_string(cluster.created_seq());
}

std::string keys_of(const Cluster& cluster) {
  return keys_id(cluster) + (cluster.authority_steps() == 0 ? "" : "@" + std::to_string(cluster.authority_steps()));
}

Authorities authorities_of(std::string_view keys) {
  const std::size_t at = keys.find('@');
  std::uint32_t steps = 0;
  if (at != std::string_view::npos) std::from_chars(keys.data() + at + 1, keys.data() + keys.size(), steps);
  const auto id = [&](std::uint32_t generation) {
    return std::string(keys.substr(0, at)) + (generation == 0 ? "" : "/" + std::to_string(generation));
  };
  const std::uint32_t older = steps / kAuthoritySteps;
  switch (steps % kAuthoritySteps) {
    case model::AUTHORITY_STEP_ADD: return {id(older), id(older + 1)};
    case model::AUTHORITY_STEP_USE: return {id(older + 1), id(older)};
    default: return {id(older)};
  }
}

model::AuthorityStep next_authority_step(const Cluster& cluster) {
  return static_cast<model::AuthorityStep>(cluster.authority_steps() % kAuthoritySteps + 1);
}

std::string_view name_of(model::AuthorityStep step) {
  return step == model::AUTHORITY_STEP_ADD ? "add" : step == model::AUTHORITY_STEP_USE ? "use" : "drop";
}

std::string user_secrets_prefix(const Cluster& cluster) {
  return "user/" + std::to_string(cluster.created_seq()) + "/";
}

bool runs_secured(const Cluster& cluster, const Node& node) {
  return node.task().has_inputs() ? node.task().inputs().secure() : cluster.spec().security();
}

bool has_used_keys(const Cluster& cluster) {
  if (cluster.spec().security() && (cluster.spec().outside() || has_outside_nodes(cluster))) return true;
  return std::ranges::any_of(cluster.nodes(), [&](const Node& node) {
    if (!node.ever_joined() || node.task().state() == model::TASK_STATE_INTENDED) return false;
    // Also one that was adopted, and has run with the keys of an earlier log.
    const model::NodeGroup* group = find_group(cluster.spec(), node.group());
    return runs_secured(cluster, node) && group != nullptr && !is_companion(*group);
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
