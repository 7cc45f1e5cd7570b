#pragma once
// ModelTopicCopy: stands where ha::TopicCopy stands in the program: it gives the real CopyReading a reader of the
// model's topic. One thread.

#include <functional>
#include <optional>

#include "reconcilers/runtime/ha/topic/copy_reading.h"
#include "tests/simulation/replicated/common_ground.h"
#include "tests/simulation/replicated/topic_reader.h"

namespace esaas::simulation {

class ModelTopicCopy final : public store::topic::CopyReading {
 public:
  /// `read` is told after each fetch. The machine has a copy.
  ModelTopicCopy(CommonGround& ground, Machine& machine, const std::optional<store::topic::Position>& saved,
                 std::function<void()> read)
      : CopyReading(*machine.disk.copy, saved), ground_(ground), machine_(machine), read_(std::move(read)) {}

  /// Not within `read`.
  void follow() {
    if (is_reading() || failure()) return;
    const auto take_message = [this](const ModelKafka::Message& message) {
      take(message.offset, message.value);
      ground_.history.check_copy(machine_);
    };
    const auto at_end = [this] {
      take_end();
      read_();
    };
    const auto out_of_range = [this] {
      if (is_reading()) read_anew();
      read_();
    };
    reader_.emplace(ground_.clock, machine_.other_threads, ground_.kafka, machine_.kafka, Topic::kLog,
                    begin().value_or(0), TopicReader::Hooks{take_message, at_end, out_of_range});
  }

  void save_position_sometimes() {
    const auto position = position_to_save();
    const auto& saved = machine_.disk.position;
    if (!position || (ground_.clock.now() < position_due_ && saved && saved->filling() == position->filling())) return;
    position_due_ = ground_.clock.now() + kPositionEvery;
    machine_.disk.position = position;
  }

 private:
  static constexpr Duration kPositionEvery = std::chrono::seconds{10};

  /// It may be within its hooks, so it stays until the next is opened. What it brings is ignored.
  void close_reader() override { reader_->stop(); }

  CommonGround& ground_;
  Machine& machine_;
  const std::function<void()> read_;
  std::optional<TopicReader> reader_;
  Time position_due_;
};

}  // namespace esaas::simulation
