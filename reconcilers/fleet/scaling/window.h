#pragma once
// Window: one group's samples over a stretch of time. Means are weighted by the samples' lengths, so that fine and
// coarse samples can be mixed. A view: the samples and the name must outlive it. Pure.

#include <optional>
#include <span>
#include <string_view>

#include "core/signals/sample.h"

namespace esaas::scaling {

inline double seconds(Duration duration) { return static_cast<double>(duration.count()) / 1e6; }

class Window {
 public:
  /// Those of the samples that end in (from, to].
  Window(std::span<const signals::Sample> samples, std::string_view group, Time from, Time to);

  [[nodiscard]] Window between(Time from, Time to) const { return {samples_, group_, from, to}; }
  [[nodiscard]] Window last(Duration length) const { return between(to_ - length, to_); }
  [[nodiscard]] std::span<const signals::Sample> samples() const { return samples_; }

  [[nodiscard]] std::optional<double> mean(signals::Signal signal) const;
  /// The mean of a ratio times the count: in nodes, and so comparable across counts.
  [[nodiscard]] std::optional<double> load(signals::Signal ratio) const;
  /// The mean over the whole cluster.
  [[nodiscard]] std::optional<double> total(signals::Signal signal) const;
  /// Messages per second of each indexer that has a partition.
  [[nodiscard]] std::optional<double> rate_per_indexer() const;
  /// Change per second, by least squares. Nothing for fewer than three values.
  [[nodiscard]] std::optional<double> slope(signals::Signal signal) const;

  /// The signal is unknown for at most a tenth of the time, and for at most 15 minutes in a row.
  [[nodiscard]] bool covers(signals::Signal signal) const;
  /// Unknown without samples.
  [[nodiscard]] model::HealthStatus worst_health() const;
  /// The newest sample in which the group had another count, or null.
  [[nodiscard]] const signals::Sample* last_with_other(std::uint32_t count) const;

  /// Visits parts of at least this length, newest first, while `holds` is true. A rest joins the oldest part.
  template <typename Predicate>
  bool all_parts(Duration length, Predicate holds) const {
    Window part = *this;
    for (std::size_t end = samples_.size(); end > 0;) {
      const std::size_t begin = part_begin(end, length);
      part.samples_ = samples_.subspan(begin, end - begin);
      part.from_ = samples_[begin].at - samples_[begin].span;
      part.to_ = samples_[end - 1].at;
      if (!holds(part)) return false;
      end = begin;
    }
    return true;
  }

 private:
  [[nodiscard]] std::size_t part_begin(std::size_t end, Duration length) const;

  std::span<const signals::Sample> samples_;
  std::string_view group_;
  Time from_;
  Time to_;
};

}  // namespace esaas::scaling
