#include "reconcilers/loop/changed_objects.h"

#include <memory>

#include "store/log/clock_corrections.h"

namespace esaas::loop {
namespace {

template <typename Map>
auto copy_of(const Map& map, const std::string& key) -> std::shared_ptr<const typename Map::mapped_type> {
  const auto found = map.find(key);
  if (found == map.end()) return nullptr;
  return std::make_shared<const typename Map::mapped_type>(found->second);
}

}  // namespace

void ChangedObjects::note(const event::Event& event, const state::FleetState& state) {
  if (!event.cluster().empty()) clusters_.insert(event.cluster());
  // A request that is fulfilled at once is never an open operation.
  if (!event.operation_id().empty() && !event.operation_requested().has_fulfilment()) {
    operations_.insert(event.operation_id());
  }
  if (event.cluster().empty() || event.has_orphan_release_intended()) head_ = true;
  if (!store::sets_clock(event)) return;
  // The moments of all of them have moved.
  for (const auto& [name, cluster] : state.clusters) clusters_.insert(name);
  for (const auto& [id, operation] : state.operations) operations_.insert(id);
}

PublishedState::Change ChangedObjects::copy_from(const state::FleetState& state) const {
  PublishedState::Change change;
  change.seq = state.seq();
  for (const std::string& name : clusters_) change.clusters.emplace_back(name, copy_of(state.clusters, name));
  for (const std::string& id : operations_) change.operations.emplace_back(id, copy_of(state.operations, id));
  if (head_) change.head = std::make_shared<const state::Fleet>(state.head);
  return change;
}

}  // namespace esaas::loop
