#pragma once
// Peers: the controllers that share the log, as this one knows them. Thread-safe.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/time.h"

namespace esaas::ha {

struct ControllerView {
  enum class Role : std::uint8_t { kLeader, kStandby, kGone };

  std::string name;
  std::string url;
  std::string version;
  Role role = Role::kStandby;
  std::uint64_t seq = 0;
  /// How long ago it last had all that was acknowledged; nothing: not yet.
  std::optional<Duration> lag = {};
  std::string problem = {};  ///< why it cannot lead; empty: it can
  bool is_halted = false;    ///< Kafka has lost part of the log, or could; `problem` says how
  bool reaches_leader = false;
  bool mesos_connected = false;
  std::uint64_t plan_differences = 0;
  std::uint64_t plans_pending = 0;  ///< clusters that it has yet to compare; known of this controller only
};

inline const char* name_of(ControllerView::Role role) {
  return role == ControllerView::Role::kLeader ? "leader" : role == ControllerView::Role::kStandby ? "standby" : "gone";
}

class Peers {
 public:
  virtual ~Peers() = default;

  [[nodiscard]] virtual ControllerView self() const = 0;
  /// Nothing while no lease holds.
  [[nodiscard]] virtual std::optional<ControllerView> leader() const = 0;
  /// By name, this one among them.
  [[nodiscard]] virtual std::vector<ControllerView> all() const = 0;
  /// Whether this one's answers can be relied on: a leader's lease holds, a standby lags by less than one.
  [[nodiscard]] virtual bool is_current() const = 0;
};

}  // namespace esaas::ha
