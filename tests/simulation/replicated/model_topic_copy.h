#pragma once
// ModelTopicCopy: stands where ha::TopicCopy stands in the program: the real Follower keeps a machine's copy, from the
// position that its disk remembers. The model never damages a copy, so whatever the follower refuses is a violation.
// One thread.

#include <functional>
#include <optional>

#include "store/topic/follower.h"
#include "tests/simulation/replicated/common_ground.h"
#include "tests/simulation/replicated/topic_reader.h"

namespace esaas::simulation {

class ModelTopicCopy {
 public:
  /// `read` is told after each fetch. The machine has a copy.
  ModelTopicCopy(CommonGround& ground, Machine& machine, std::function<void()> read)
      : ground_(ground), machine_(machine), read_(std::move(read)), position_(machine.disk.position) {}

  void follow() {
    if (reader_) return;
    follower_.emplace(*machine_.disk.copy);
    reader_.emplace(ground_.clock, machine_.other_threads, ground_.kafka, machine_.kafka, Topic::kLog,
                    position_ ? position_->offset() : 0,
                    TopicReader::Hooks{.take = [this](const ModelKafka::Message& message) { take(message); },
                                       .at_end = [this] { at_end(); }});
  }
  [[nodiscard]] bool has_caught_up() const { return has_caught_up_; }
  [[nodiscard]] bool has_read(std::int64_t offset) const { return reader_ && reader_->has_read(offset); }
  /// For one that has read its own claim.
  void check_end() const { check(follower_->check_end()); }

  /// Stops reading, for a leader that appends by itself.
  void pause() {
    reader_.reset();
    has_caught_up_ = false;
  }
  void advance(const std::optional<store::topic::Position>& position) {
    if (position) position_ = position;
  }
  void save_position_sometimes() {
    if (ground_.clock.now() < position_due_) return;
    position_due_ = ground_.clock.now() + kPositionEvery;
    machine_.disk.position = position_;
  }

 private:
  static constexpr Duration kPositionEvery = std::chrono::seconds{10};

  void take(const ModelKafka::Message& message) {
    check(follower_->take(message.offset, message.value));
    advance(follower_->position());
  }
  void at_end() {
    has_caught_up_ = true;
    read_();
  }
  void check(const Result<void>& result) const {
    if (!result) ground_.around.journal.violate(machine_.name + " cannot follow the topic: " + result.error().detail);
  }

  CommonGround& ground_;
  Machine& machine_;
  const std::function<void()> read_;
  std::optional<store::topic::Position> position_;
  std::optional<store::topic::Follower> follower_;
  std::optional<TopicReader> reader_;
  bool has_caught_up_ = false;
  Time position_due_;
};

}  // namespace esaas::simulation
