#pragma once
// ModelElection: Kafka's group protocol. Of the members that stand one is chosen, a while after the last change. One
// that falls silent keeps its place for the session timeout, and believes meanwhile what it heard last. One thread.

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <iterator>
#include <map>

#include "tests/support/prng.h"
#include "tests/support/simulation_clock.h"

namespace esaas::simulation {

class ModelElection {
 public:
  ModelElection(const test::SimulationClock& clock, test::Prng prng) : clock_(clock), prng_(prng) {}

  /// Each process is a member of its own.
  std::uint64_t new_member() { return ++members_made_; }

  /// Of a member that reaches Kafka: whether it is chosen.
  bool poll(std::uint64_t member, bool stands) {
    const Time now = clock_.now();
    const bool has_moved = stands ? heard_at_.insert_or_assign(member, now).second : heard_at_.erase(member) > 0;
    const auto expired = std::erase_if(heard_at_, [&](const auto& one) { return now - one.second > kSessionTimeout; });
    if (has_moved || expired > 0) {
      chosen_ = 0;
      settles_at_ = now + prng_.between(Duration{0}, kRebalanceMax);
    }
    const auto answers = [&](const auto& one) { return now - one.second < kSilent; };
    if (chosen_ == 0 && !heard_at_.empty() && now >= settles_at_ && std::ranges::all_of(heard_at_, answers)) {
      chosen_ = std::next(heard_at_.begin(), static_cast<std::ptrdiff_t>(prng_.below(heard_at_.size())))->first;
    }
    return stands && (chosen_ == member || is_split());
  }

  /// Until then everybody who stands is told that it is chosen.
  void split_until(Time until) { split_until_ = until; }
  [[nodiscard]] bool is_split() const { return clock_.now() < split_until_; }

 private:
  static constexpr Duration kSessionTimeout = std::chrono::seconds{6};
  static constexpr Duration kRebalanceMax = std::chrono::seconds{1};
  /// A rebalance waits for a member that was not heard for so long.
  static constexpr Duration kSilent = std::chrono::seconds{1};

  const test::SimulationClock& clock_;
  test::Prng prng_;
  std::map<std::uint64_t, Time> heard_at_;  // of those who stand
  std::uint64_t members_made_ = 0;
  std::uint64_t chosen_ = 0;
  Time settles_at_;
  Time split_until_;
};

}  // namespace esaas::simulation
