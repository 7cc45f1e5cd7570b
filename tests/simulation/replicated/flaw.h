#pragma once
// Flaw: a safeguard that is taken out of the model on purpose, to show that the checks notice.

#include <cstdint>

namespace esaas::simulation {

enum class Flaw : std::uint8_t {
  kNone,
  kNoFence,         ///< Kafka takes the writes of a deposed leader
  kNoWaitForLease,  ///< a successor takes two missed heartbeats for the end of a lease
  kTrustsKafka,     ///< nobody looks whether Kafka has lost what it acknowledged
  kOtherCatalogue,  ///< the second controller would launch nodes from other archives
};

}  // namespace esaas::simulation
