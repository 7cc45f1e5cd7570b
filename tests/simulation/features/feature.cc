#include "tests/simulation/features/feature.h"

#include <iterator>
#include <utility>

namespace esaas::simulation {

void Feature::start() {
  active_ = true;
  begin();
}

void Feature::stop() {
  active_ = false;
  end();
}

void Feature::repeat(Duration pause_min, Duration pause_max, std::function<void()> act) {
  clock_.after(prng_.between(pause_min, pause_max), [this, pause_min, pause_max, act = std::move(act)] {
    if (!active_) return;
    act();
    repeat(pause_min, pause_max, act);
  });
}

void Feature::happen(const std::string& what) {
  ++counts_[what.substr(0, what.find(' '))];
  journal_.note("HAPPENS " + what);
}

const state::Cluster* Feature::some_cluster() {
  const auto& clusters = fleet().clusters;
  if (clusters.empty()) return nullptr;
  return &std::next(clusters.begin(), static_cast<std::ptrdiff_t>(prng_.below(clusters.size())))->second;
}

}  // namespace esaas::simulation
