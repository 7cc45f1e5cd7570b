#pragma once
// Companions: people set, change and remove companions, also in ways with which they crash or are never healthy, and
// mend them when the active phase is over. One thread.

#include <memory>
#include <string>

#include "core/model/companion_kind.h"
#include "tests/simulation/features/feature.h"

namespace esaas::simulation {

/// An exporter, and an indexer that reads Kafka.
std::shared_ptr<const model::CompanionCatalogue> companion_catalogue();

class Companions final : public Feature {
 public:
  using Feature::Feature;

  void check(const event::Event& event) override;
  void check_at_rest() override;

 private:
  void begin() override;
  void end() override;
  void act();
  void set(const std::string& cluster, const std::string& kind, const std::string& mode);
  void check_upstream(const std::string& task_id, const CompanionLaunch& launch, const state::Cluster& serving);
};

}  // namespace esaas::simulation
