#pragma once
// RecentLoads: the last few samples of each cluster, which the monitor adds and campaigns compare. In memory, so that
// the controller's thread reads no disk. Thread-safe.

#include <array>
#include <cstdint>
#include <mutex>
#include <optional>
#include <unordered_map>

#include "core/model/campaign.pb.h"
#include "core/signals/sample.h"

namespace esaas::loop {

class RecentLoads {
 public:
  /// `cluster` is its created_seq. A sample to which no node answered is left out.
  void add(std::uint64_t cluster, const signals::Sample& sample);
  void forget(std::uint64_t cluster);
  /// Of the samples that began at `since` or later; nothing: there is none.
  [[nodiscard]] std::optional<model::Load> since(std::uint64_t cluster, Time since) const;

 private:
  /// Sums over one sample.
  struct Sums {
    Time began_at;
    float seconds = 0;
    float searches = 0;
    float search_seconds = 0;
    float writes = 0;
    float write_seconds = 0;
    float rejections = 0;
  };

  mutable std::mutex mutex_;
  std::unordered_map<std::uint64_t, std::array<Sums, 10>> samples_;  // the newest last
};

}  // namespace esaas::loop
