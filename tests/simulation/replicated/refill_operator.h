#pragma once
// RefillOperator: the person who runs `esaas log refill` while controllers are halted, and never accepts a loss.
// One thread.

#include <optional>

#include "tests/simulation/replicated/model_shared_topic.h"

namespace esaas::simulation {

class RefillOperator {
 public:
  explicit RefillOperator(CommonGround& ground) : ground_(ground), scope_(ground.clock, nullptr) {}

  /// Starts the command, unless it runs.
  void notice_halt();

 private:
  void ask();
  void await(std::uint64_t filling, Time deadline);
  void end(const std::string& how);

  CommonGround& ground_;
  const Scope scope_;
  Machine machine_{.name = "operator"};
  std::optional<ModelSharedTopic> shared_;  // while the command runs
};

}  // namespace esaas::simulation
