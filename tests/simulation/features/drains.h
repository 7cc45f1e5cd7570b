#pragma once
// Drains: operators drain agents in Mesos and reactivate them later, many indices have no replica, and what the
// controller hears of Elasticsearch is late, torn or old. No volume may be given up while a shard needs it. One thread.

#include <string>

#include "tests/simulation/features/feature.h"

namespace esaas::simulation {

class Drains final : public Feature {
 public:
  using Feature::Feature;

  void shape(Appetite& appetite) const override;

 private:
  void begin() override;
  void end() override;
  void drain_one();
  void freeze(const std::string& cluster);
};

}  // namespace esaas::simulation
