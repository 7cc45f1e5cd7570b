#include "core/definition/outcome.h"

#include <algorithm>
#include <utility>

#include "core/commands/kinds.h"
#include "core/events/event.pb.h"
#include "core/model/content.h"
#include "core/model/labels.h"
#include "core/model/request.h"

namespace esaas::definition {
namespace {

/// Most operations change what is wanted as they begin. These do it once a rehearsal or the engine has agreed.
void imagine_end(state::Cluster& cluster, const model::Request& request) {
  if (model::is_rehearsal_only(request)) return;
  if (request.has_upgrade()) cluster.mutable_spec()->set_version(request.upgrade().version());
  if (request.has_label()) model::merge(*cluster.mutable_labels(), request.label().labels());
  if (request.has_content()) {
    model::ContentItems& items = *cluster.mutable_spec()->mutable_content()->mutable_items();
    items = request.content().items();
    model::sort_items(items);
  }
  if (!request.has_set_user() && !request.has_remove_user()) return;
  auto& users = *cluster.mutable_users()->mutable_items();
  const std::string& name = request.has_set_user() ? request.set_user().name() : request.remove_user().name();
  if (const auto known = std::ranges::find(users, name, &model::ClusterUser::name); known != users.end())
    users.erase(known);
  if (request.has_set_user()) *users.Add() = request.set_user();
  std::ranges::sort(users, {}, &model::ClusterUser::name);
}

}  // namespace

std::vector<std::string> open_operations_of(const state::Cluster& cluster) {
  std::vector<std::string> ids(cluster.side_operations().begin(), cluster.side_operations().end());
  if (!cluster.active_operation().empty()) ids.push_back(cluster.active_operation());
  ids.insert(ids.end(), cluster.queued_operations().begin(), cluster.queued_operations().end());
  return ids;
}

state::Cluster cluster_to_be(state::Cluster cluster, const std::vector<const state::Operation*>& open) {
  for (const state::Operation* operation : open) {
    if (std::ranges::count(cluster.queued_operations(), operation->id()) > 0) {
      std::ignore = imagine_success(cluster, operation->request());
    } else {
      imagine_end(cluster, operation->request());
    }
  }
  return cluster;
}

state::Cluster cluster_to_be(const state::FleetState& state, const state::Cluster& cluster) {
  std::vector<const state::Operation*> open;
  for (const std::string& id : open_operations_of(cluster)) {
    if (const state::Operation* operation = state.find_operation(id)) open.push_back(operation);
  }
  return cluster_to_be(cluster, open);
}

Result<void> imagine_success(state::Cluster& cluster, const model::Request& request) {
  const auto kind = command::find_kind(request);
  if (kind && kind->begin != nullptr && !model::is_rehearsal_only(request)) {
    ESAAS_TRY(std::vector<event::Event> events, kind->begin(cluster, "", request));
    const std::string name = cluster.name();
    state::FleetState imagined;
    imagined.clusters.emplace(name, std::move(cluster));
    for (event::Event& event : events) {
      if (event.has_operation_started() || event.has_operation_finished()) continue;
      event.set_cluster(name);
      event.set_seq(imagined.seq() + 1);
      state::evolve(imagined, event);
    }
    cluster = std::move(imagined.clusters.at(name));
  }
  imagine_end(cluster, request);
  return {};
}

}  // namespace esaas::definition
