#include "reconcilers/plan/facts/other_copy.h"

#include <vector>

namespace esaas::reconcile {

std::set<std::string> agents_with_the_other_copy(const View& view) {
  const state::Cluster* source = view.source();
  std::set<std::string> agents;
  for (const state::Cluster* other : source == nullptr ? view.followers() : std::vector{source}) {
    for (const state::Node& node : other->nodes()) {
      const model::NodeGroup* group = state::find_group(other->spec(), node.group());
      if (has_place(node) && group != nullptr && state::holds_data(*group)) agents.insert(node.place().agent_id());
    }
  }
  return agents;
}

}  // namespace esaas::reconcile
