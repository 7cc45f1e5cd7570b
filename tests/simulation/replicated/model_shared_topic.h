#pragma once
// ModelSharedTopic: stands where ha::SharedTopic stands in the program: it feeds heartbeats and presences to one
// process's Succession, and writes past the fence. One thread.

#include <functional>
#include <map>
#include <string>

#include "reconcilers/loop/standby/succession.h"
#include "tests/simulation/replicated/common_ground.h"
#include "tests/simulation/replicated/topic_reader.h"

namespace esaas::simulation {

class ModelSharedTopic {
 public:
  using Done = std::function<void(bool)>;

  ModelSharedTopic(CommonGround& ground, Machine& machine);

  /// Whether all that the topic had at the start has been read.
  [[nodiscard]] bool is_read() const { return is_read_; }
  [[nodiscard]] loop::Succession& others() { return succession_; }

  /// `done` is told whether the message was acknowledged and read back in time. Epoch 0: past the fence.
  void write(const store::topic::Shared& message, std::uint64_t epoch, Time deadline, Done done);
  static ModelKafka::Message encode(const store::topic::Shared& message);

 private:
  struct Awaited {
    Done done;
    test::SimulationClock::Ticket timeout;
  };

  void take(const ModelKafka::Message& message);
  void take(store::topic::Heartbeat heartbeat);
  void at_end();
  void await(std::int64_t offset, Time deadline, const Done& done);
  void settle(std::int64_t offset, bool is_read);

  CommonGround& ground_;
  Machine& machine_;
  const Scope scope_;
  loop::Succession succession_;
  bool is_read_ = false;
  std::map<std::string, store::topic::Heartbeat> last_words_;  // by controller, until all is read
  std::map<std::int64_t, Awaited> awaited_;                    // by offset
  TopicReader reader_;
};

}  // namespace esaas::simulation
