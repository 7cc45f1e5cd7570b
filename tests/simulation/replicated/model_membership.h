#pragma once
// ModelMembership: stands where ha::Membership stands in the program: it takes part in the election, probes the leader,
// and writes one process's presence. One thread.

#include <functional>
#include <optional>
#include <string>

#include "tests/simulation/replicated/model_shared_topic.h"

namespace esaas::simulation {

class ModelMembership {
 public:
  struct Standing {
    std::uint64_t generation = 0;  ///< of the term in which it leads; 0: it is a standby
    std::uint64_t seq = 0;
    std::string problem = {};
    bool is_halted = false;
    bool abstains = false;
    bool mesos_connected = false;
  };

  /// `peer_answers`: whether the other controller would answer a request now.
  ModelMembership(CommonGround& ground, Machine& machine, ModelSharedTopic& shared, std::function<bool()> peer_answers);

  /// Also takes part in the election, so it is called at least once a second.
  void set(Standing standing);
  void offer(std::optional<store::topic::Copy> copy) { copy_ = std::move(copy); }
  [[nodiscard]] bool is_halted() const { return standing_.is_halted; }
  [[nodiscard]] bool has_heard_others() const;
  [[nodiscard]] bool should_claim() const;
  /// The presence of the other controller, if that leads; else null.
  [[nodiscard]] const store::topic::Presence* other_leader() const;
  [[nodiscard]] bool is_current() const;

 private:
  void announce();

  CommonGround& ground_;
  Machine& machine_;
  ModelSharedTopic& shared_;
  const std::function<bool()> peer_answers_;
  const Scope scope_;
  const std::uint64_t member_;
  Standing standing_{.problem = "it is starting"};
  bool is_heir_ = false;
  std::optional<store::topic::Copy> copy_;
};

}  // namespace esaas::simulation
