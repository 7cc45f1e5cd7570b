#include "reconcilers/fleet/scaling/window.h"

#include <algorithm>

namespace esaas::scaling {
namespace {

using signals::GroupSample;
using signals::Sample;
using signals::Signal;

constexpr Duration kGapMax = std::chrono::minutes{15};

std::optional<double> weighted(std::span<const Sample> samples, std::string_view name, auto value_of) {
  double sum = 0;
  double weight = 0;
  for (const Sample& sample : samples) {
    const GroupSample* group = sample.group(name);
    const std::optional<double> value = group == nullptr ? std::nullopt : value_of(sample, *group);
    if (!value) continue;
    sum += *value * seconds(sample.span);
    weight += seconds(sample.span);
  }
  return weight > 0 ? std::optional(sum / weight) : std::nullopt;
}

}  // namespace

Window::Window(std::span<const Sample> samples, std::string_view group, Time from, Time to)
    : group_(group), from_(from), to_(to) {
  const auto begin = std::ranges::upper_bound(samples, from, {}, &Sample::at);
  samples_ = {begin, std::ranges::upper_bound(begin, samples.end(), to, {}, &Sample::at)};
}

std::optional<double> Window::mean(Signal signal) const {
  return weighted(samples_, group_, [&](const Sample&, const GroupSample& group) { return group.values[signal]; });
}

std::optional<double> Window::load(Signal ratio) const {
  return weighted(samples_, group_, [&](const Sample&, const GroupSample& group) {
    return group.values[ratio].transform([&](double value) { return value * group.count; });
  });
}

std::optional<double> Window::total(Signal signal) const {
  return weighted(samples_, group_, [&](const Sample& sample, const GroupSample&) { return sample.total[signal]; });
}

std::optional<double> Window::rate_per_indexer() const {
  return weighted(samples_, group_, [](const Sample& sample, const GroupSample& group) -> std::optional<double> {
    const double busy = std::min<double>(group.count, group.values[Signal::kPartitions].value_or(group.count));
    const auto rate = group.values[Signal::kConsumeRate];
    if (!rate || busy < 1 || sample.is_changing) return std::nullopt;
    return *rate / busy;
  });
}

std::optional<double> Window::slope(Signal signal) const {
  const auto moment = [&](auto term) {
    return weighted(samples_, group_, [&](const Sample& sample, const GroupSample& group) {
      return group.values[signal].transform([&](double value) { return term(seconds(sample.at - to_), value); });
    });
  };
  const auto middle = moment([](double time, double) { return time; });
  if (samples_.size() < 3 || !middle) return std::nullopt;
  const double spread = *moment([&](double time, double) { return (time - *middle) * (time - *middle); });
  if (spread <= 0) return std::nullopt;
  return *moment([&](double time, double value) { return (time - *middle) * value; }) / spread;
}

bool Window::covers(Signal signal) const {
  Duration missing{};
  const Sample* known = nullptr;
  for (const Sample& sample : samples_) {
    const GroupSample* group = sample.group(group_);
    if (group == nullptr || !group->values[signal]) continue;
    const Duration gap = sample.at - sample.span - (known == nullptr ? from_ : known->at);
    if (gap > kGapMax) return false;
    if (gap > sample.span / 2) missing += gap;  // less is the jitter of a timer
    known = &sample;
  }
  if (known == nullptr || known != &samples_.back() || to_ - known->at > 2 * known->span) return false;
  return missing <= (to_ - from_) / 10;
}

model::HealthStatus Window::worst_health() const {
  if (samples_.empty()) return model::HEALTH_STATUS_UNKNOWN;
  return std::ranges::min_element(samples_, {}, &Sample::health)->health;
}

const Sample* Window::last_with_other(std::uint32_t count) const {
  for (std::size_t i = samples_.size(); i-- > 0;) {
    const GroupSample* group = samples_[i].group(group_);
    if (group != nullptr && group->count != count) return &samples_[i];
  }
  return nullptr;
}

std::size_t Window::part_begin(std::size_t end, Duration length) const {
  std::size_t begin = end - 1;
  // A mean of five minutes may lack a few seconds.
  const Duration enough = length * 9 / 10;
  while (begin > 0 && samples_[end - 1].at - samples_[begin - 1].at < enough) --begin;
  return begin > 0 && samples_[begin - 1].at - samples_[0].at + samples_[0].span < enough ? 0 : begin;
}

}  // namespace esaas::scaling
