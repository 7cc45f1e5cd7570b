#include "core/signals/sample.h"

#include <algorithm>

namespace esaas::signals {
namespace {

Values mean(const std::vector<const Values*>& all) {
  Values means;
  for (std::size_t i = 0; i < kSignals; ++i) {
    const auto signal = static_cast<Signal>(i);
    double sum = 0;
    double known = 0;
    for (const Values* values : all) {
      sum += (*values)[signal].value_or(0);
      known += (*values)[signal] ? 1 : 0;
    }
    means.set(signal, sum / known);
  }
  return means;
}

}  // namespace

const GroupSample* Sample::group(std::string_view name) const {
  const auto found = std::ranges::find(groups, name, &GroupSample::name);
  return found == groups.end() ? nullptr : &*found;
}

Sample merge(std::span<const Sample> samples) {
  Sample merged = samples.back();
  merged.span = {};
  std::vector<const Values*> values;
  for (const Sample& sample : samples) {
    merged.span += sample.span;
    merged.health = std::min(merged.health, sample.health);
    merged.is_changing = merged.is_changing || sample.is_changing;
    values.push_back(&sample.total);
  }
  merged.total = mean(values);
  for (GroupSample& group : merged.groups) {
    values.clear();
    for (const Sample& sample : samples) {
      // A ratio means something only together with its count.
      const GroupSample* then = sample.group(group.name);
      if (then != nullptr && then->count == group.count) values.push_back(&then->values);
    }
    group.values = mean(values);
  }
  return merged;
}

}  // namespace esaas::signals
