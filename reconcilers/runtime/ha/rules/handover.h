#pragma once
// Handover: when a leader that Kafka still hears should make way, because it is cut off from Mesos or from all
// standbys, or cannot write its disk. Only the leader talks to Mesos, so nobody knows whether a successor will fare
// better. Each handover in a row therefore doubles the patience of the next leader, and an outage of Mesos itself costs
// a few terms and not one every few seconds. Not thread-safe.

#include <cstdint>
#include <optional>
#include <string>

#include "core/base/time.h"
#include "reconcilers/runtime/ha/rules/succession.h"

namespace esaas::loop {

class Handover {
 public:
  /// What the leader knows of itself.
  struct Condition {
    bool reaches_mesos = false;
    bool was_displaced = false;  ///< another scheduler subscribed under the framework's id; only a new term undoes that
    bool can_write = true;
  };

  /// For the term of `generation`, which begins now after `handovers` in a row.
  Handover(std::string name, std::uint64_t generation, Duration lease, std::uint32_t handovers, Time now)
      : name_(std::move(name)),
        generation_(generation),
        lease_(lease),
        handovers_(handovers),
        mesos_at_(now),
        standby_at_(now) {}

  /// Why the leader should resign now; nothing: it stays.
  std::optional<std::string> look(const Condition& condition, const Succession& others, Time now);
  /// In a row, the one that `look` has asked for included.
  [[nodiscard]] std::uint32_t handovers() const { return handovers_; }

 private:
  const std::string name_;
  const std::uint64_t generation_;
  const Duration lease_;
  std::uint32_t handovers_;
  Time mesos_at_;    // when it last reached Mesos
  Time standby_at_;  // when a standby last reached it, or there was none
};

}  // namespace esaas::loop
