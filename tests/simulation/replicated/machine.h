#pragma once
// Machine: what outlasts one controller's processes: its disk, and what is wrong with it at the moment. A plain value.

#include <memory>
#include <optional>
#include <set>
#include <string>

#include "reconcilers/runtime/ha/topic/topic.pb.h"
#include "tests/simulation/replicated/model_kafka.h"
#include "tests/simulation/scope.h"
#include "tests/store/memory_event_log.h"

namespace esaas::simulation {

struct Disk {
  std::unique_ptr<store::MemoryEventLog> copy = {};     ///< null: there is none
  std::optional<store::topic::Position> position = {};  ///< the copy is synced up to here
  std::uint64_t compared_seq = 0;                       ///< with the topic, by History
  std::set<std::string> controllers = {};               ///< the others that it has heard of
};

struct Machine {
  std::string name;
  Disk disk = {};
  bool has_room = true;
  KafkaClient kafka = {};
  Time cut_from_mesos_until = {};
  /// Two, because after a pause either may be the first to run.
  ModelThread controller_thread = {};
  ModelThread other_threads = {};

  [[nodiscard]] bool is_paused() const { return kafka.is_paused; }
};

}  // namespace esaas::simulation
