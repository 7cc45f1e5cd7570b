#pragma once
// Testimony: what controllers have said in the shared topic about the log: how far it was acknowledged, and that Kafka
// has lost part of it. It outlasts them, since compaction keeps the last word of each. Not thread-safe.
//
// A word counts if it is of the given filling or a later one, and only for its own log. `log` is Copy.log; 0 asks about
// any.

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "reconcilers/runtime/ha/topic/topic.pb.h"

namespace esaas::store::topic {

class Testimony {
 public:
  struct Acknowledged {
    std::uint64_t seq = 0;
    std::string controller;  ///< that had it
  };

  /// Any message of the topic, in order.
  void take(const Shared& message);

  /// For a new reading of the topic. How far the log went stays true although Kafka may have lost the word for it.
  void forget_losses() { losses_.clear(); }

  /// The newest event that a controller is known to have had from Kafka.
  [[nodiscard]] Acknowledged acknowledged(std::uint64_t log, std::uint64_t filling) const;
  /// The first by name, so that all controllers show the same one.
  [[nodiscard]] std::optional<Loss> loss(std::uint64_t log, std::uint64_t filling) const;

 private:
  void note(const std::string& controller, const Copy& copy);

  std::map<std::string, Copy> longest_;  // by controller
  std::map<std::string, Loss> losses_;
};

}  // namespace esaas::store::topic
