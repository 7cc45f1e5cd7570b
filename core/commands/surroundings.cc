#include "core/commands/surroundings.h"

#include <algorithm>

#include "core/definition/outcome.h"
#include "core/events/event.pb.h"
#include "core/state/following.h"

namespace esaas::command {

state::FleetState surroundings_of(const state::FleetState& state, const std::string& name) {
  state::FleetState part;
  part.head = state.head;
  const auto add = [&](const state::Cluster* cluster) {
    if (cluster == nullptr || !part.clusters.try_emplace(cluster->name(), *cluster).second) return;
    part.cluster_names_by_tenant[cluster->tenant()].insert(cluster->name());
    for (const std::string& id : definition::open_operations_of(*cluster)) {
      if (const state::Operation* operation = state.find_operation(id)) part.operations.emplace(id, *operation);
    }
  };
  if (const state::Cluster* cluster = state.find_cluster(name)) {
    const state::Cluster* source = state::source_of(state, *cluster);
    add(cluster);
    add(source);
    std::ranges::for_each(state::followers_of(state, *cluster), add);
    if (source != nullptr) std::ranges::for_each(state::followers_of(state, *source), add);
  }
  return part;
}

void fold(Events more, state::FleetState& part, Context& context, Events& events) {
  for (event::Event& event : more) {
    event::Event folded = event;
    folded.set_seq(part.seq() + 1);
    folded.set_time_at_us(to_us(context.now));
    state::evolve(part, folded);
    events.push_back(std::move(event));
    ++context.next_seq;
  }
}

}  // namespace esaas::command
