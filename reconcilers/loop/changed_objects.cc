#include "reconcilers/loop/changed_objects.h"

#include <algorithm>
#include <memory>

#include "core/events/event.pb.h"
#include "core/model/ids.h"
#include "core/state/campaigns.h"
#include "store/log/clock_corrections.h"

namespace esaas::loop {
namespace {

template <typename Map>
auto copy_of(const Map& map, const std::string& key) -> std::shared_ptr<const typename Map::mapped_type> {
  const auto found = map.find(key);
  if (found == map.end()) return nullptr;
  return std::make_shared<const typename Map::mapped_type>(found->second);
}

/// The one that `evolve` changes, which goes by the payload; null: none.
const std::string* operation_changed_by(const event::Event& event) {
  switch (event.payload_case()) {
    case event::Event::kOperationRequested:
      // A request that is fulfilled at once is never an open operation.
      return event.operation_requested().has_fulfilment() ? nullptr : &event.operation_requested().id();
    case event::Event::kOperationStarted: return &event.operation_started().id();
    case event::Event::kOperationStepChanged: return &event.operation_step_changed().id();
    case event::Event::kOperationFinished: return &event.operation_finished().id();
    case event::Event::kOperationPaused: return &event.operation_paused().id();
    case event::Event::kOperationContinued: return &event.operation_continued().id();
    case event::Event::kRuleOverridden: return &event.rule_overridden().id();
    default: return event.operation_id().empty() ? nullptr : &event.operation_id();
  }
}

bool changes_a_campaign(const event::Event& event, const state::Fleet& head) {
  if (model::is_campaign_id(event.operation_id()) || event.operation_requested().has_campaign()) return true;
  return event.has_operation_finished() && std::ranges::any_of(head.campaigns(), [&](const model::Campaign& campaign) {
           return state::find_step(campaign, event.cluster()) != nullptr;
         });
}

}  // namespace

void ChangedObjects::note(const event::Event& event, const state::FleetState& state) {
  if (!event.cluster().empty()) clusters_.insert(event.cluster());
  if (event.has_cluster_created()) clusters_.insert(event.cluster_created().name());
  if (const std::string* id = operation_changed_by(event)) operations_.insert(*id);
  if (event.cluster().empty() || event.has_orphan_release_intended() || event.has_address_assigned() ||
      changes_a_campaign(event, state.head))
    head_ = true;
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
