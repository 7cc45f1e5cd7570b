#pragma once
// ModelRefill: stands where ha::refill_topics stands in the program: one attempt of the chosen controller to write its
// copy back into the topic. One thread; do not destroy it within its own steps.

#include <functional>
#include <optional>

#include "tests/simulation/replicated/model_term.h"
#include "tests/simulation/replicated/model_topic_copy.h"

namespace esaas::simulation {

class ModelRefill {
 public:
  /// Where the copy ends in the topic. Errors as of refill_topics.
  using Outcome = Result<std::optional<store::topic::Position>>;

  /// Begins at once. The references outlive it.
  ModelRefill(CommonGround& ground, Machine& machine, ModelSharedTopic& shared);

  /// Nothing while it works.
  [[nodiscard]] const std::optional<Outcome>& outcome() const { return outcome_; }

 private:
  void when(std::function<bool()> is_so, std::function<void()> then, Time deadline);
  void read(std::function<void()> then);
  void compare();
  void send(std::optional<std::uint64_t> held);
  void verify();
  void end(Outcome outcome);

  CommonGround& ground_;
  Machine& machine_;
  ModelSharedTopic& shared_;
  const Scope scope_;
  store::topic::Gate gate_;
  const std::uint64_t filling_;
  ModelTerm term_;
  std::optional<ModelTopicCopy> copy_;
  std::int64_t last_offset_ = 0;  // of the newest message that it wrote
  std::optional<Outcome> outcome_;
};

}  // namespace esaas::simulation
