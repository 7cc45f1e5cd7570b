#pragma once
// Groups: owners send whole definitions that add, remove and rename node groups, or change their disk type and
// constraints. One thread.

#include <functional>
#include <string>

#include "core/definition/definition.pb.h"
#include "tests/simulation/features/feature.h"

namespace esaas::simulation {

/// Reads the cluster's definition, and gives the confirmed command that writes it back as `edit` has changed it.
Result<command::DefineCluster> redefine(const state::FleetState& fleet, const std::string& name,
                                        const std::function<void(model::Definition&)>& edit);

class Groups final : public Feature {
 public:
  using Feature::Feature;

  void check(const event::Event& event) override;
  void check_at_rest() override;

 private:
  void begin() override;
  /// Returns the kind of the change.
  std::string edit(model::ClusterSpec& spec);
  void place(model::NodeGroup& group, bool is_on_kubernetes);

  std::set<std::string> with_restores_;  // clusters; a restored volume is where it is, whatever the constraints say
};

}  // namespace esaas::simulation
