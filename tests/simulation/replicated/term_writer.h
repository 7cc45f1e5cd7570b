#pragma once
// TermWriter: a leader's log writer, over the real TopicLog. That blocks until Kafka answers, which nothing can do in
// virtual time. So a batch is sent first, and TopicLog appends it when the outcome is known: it must then ask to send
// the same records, and is given that outcome. One thread; destroy it at any time but within its own callbacks.

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "reconcilers/runtime/ha/topic/topic_log.h"
#include "store/log/log_writer.h"
#include "tests/simulation/replicated/model_term.h"

namespace esaas::simulation {

class TermWriter final : public store::LogWriter, private store::topic::Writer {
 public:
  struct Hooks {
    std::function<void()> sending;  ///< a batch has just set out
    std::function<void()> crash;    ///< ends the process, in a later step
  };

  TermWriter(CommonGround& ground, Machine& machine, ModelTerm& term, Hooks hooks);

  /// One part at a time, as the sequencer does it.
  Result<void> submit(store::Batch part, Done done) override;
  [[nodiscard]] std::size_t room() const override { return 65'536; }
  [[nodiscard]] const store::topic::TopicLog& log() const { return log_; }

 private:
  void set_out();
  ModelKafka::Write write_of(std::span<const std::string> records, const store::Batch& batch);
  void finish(const Result<std::int64_t>& outcome);
  Result<std::int64_t> send(std::span<const std::string> messages) override;

  CommonGround& ground_;
  Machine& machine_;
  store::MemoryEventLog& copy_;
  ModelTerm& term_;
  const Hooks hooks_;
  const Scope scope_;
  store::topic::TopicLog log_;
  store::Batch part_;
  Done done_;
  std::vector<std::string> sent_;  // the part, as TopicLog would slice it
  Result<std::int64_t> outcome_;
  bool was_sent_after_loss_ = false;
};

}  // namespace esaas::simulation
