#pragma once
// ReplicaFaults: what goes wrong with two controllers and their Kafka, at moments and in ways that a seed decides.
// Faults overlap, and most hit the leader. After `stop` everything is whole. One thread.

#include <memory>
#include <string>

#include "tests/simulation/replicated/replica_pair.h"

namespace esaas::simulation {

class ReplicaFaults {
 public:
  ReplicaFaults(ReplicaPair& pair, test::Prng prng);

  /// Also after a `stop`.
  void start();
  void stop();

 private:
  void act_later();
  void act();
  void go_back_later(std::shared_ptr<const ModelKafka::Disks> disks, int tries);
  void sending(std::size_t which);
  /// Answers `length`.
  Duration happen(const std::string& what, const std::string& to, Duration length);
  Duration a_while();

  ReplicaPair& pair_;
  CommonGround& ground_;
  test::Prng prng_;
  bool has_old_disks_ = false;
  std::optional<test::SimulationClock::Ticket> next_;  // while it is active
};

}  // namespace esaas::simulation
