#pragma once
// ModelSharedTopic: stands where ha::SharedTopic stands in the program: it gives one process's SharedReading a reader
// of the model's topic, and writes past the fence. One thread.

#include <functional>
#include <list>
#include <optional>

#include "reconcilers/runtime/ha/rules/shared_reading.h"
#include "tests/simulation/replicated/common_ground.h"
#include "tests/simulation/replicated/topic_reader.h"

namespace esaas::simulation {

class ModelSharedTopic {
 public:
  using Done = std::function<void(bool)>;

  ModelSharedTopic(CommonGround& ground, Machine& machine);

  [[nodiscard]] const loop::SharedReading& reading() const { return reading_; }
  [[nodiscard]] loop::Succession& others() { return reading_.others(); }
  void note_heard(Time sent_at);

  /// `done` is told whether the message was acknowledged and read back in time. Epoch 0: past the fence.
  void write(const store::topic::Shared& message, std::uint64_t epoch, Time deadline, Done done);
  static ModelKafka::Message encode(const store::topic::Shared& message);

 private:
  struct Awaited {
    std::int64_t offset = 0;
    Done done;
    test::SimulationClock::Ticket timeout = {};
  };

  void open_reader();
  void open_reader_if_wanted();
  void take(const ModelKafka::Message& message);
  void at_end();
  void await(std::int64_t offset, Time deadline, const Done& done);

  CommonGround& ground_;
  Machine& machine_;
  const Scope scope_;
  loop::SharedReading reading_;
  std::list<std::shared_ptr<Awaited>> awaited_;
  std::optional<TopicReader> reader_;
};

}  // namespace esaas::simulation
