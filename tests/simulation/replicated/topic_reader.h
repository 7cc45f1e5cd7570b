#pragma once
// TopicReader: reads one topic of the model from an offset on, somewhat later than it is written. One thread; do not
// destroy it within its own hooks.

#include <algorithm>
#include <functional>
#include <memory>
#include <utility>

#include "tests/simulation/replicated/model_kafka.h"
#include "tests/simulation/scope.h"

namespace esaas::simulation {

class TopicReader {
 public:
  struct Hooks {
    std::function<void(const ModelKafka::Message&)> take;
    std::function<void()> at_end;        ///< of the topic as it was when the fetch began
    std::function<void()> out_of_range;  ///< nothing more will come
  };

  TopicReader(test::SimulationClock& clock, ModelThread& thread, ModelKafka& kafka, const KafkaClient& client,
              Topic topic, std::int64_t from, Hooks hooks)
      : scope_(clock, &thread), kafka_(kafka), client_(client), topic_(topic), next_(from), hooks_(std::move(hooks)) {
    kafka_.watch(topic, grown_);
    fetch();
  }

  /// It fetches no more, but finishes what it has.
  void stop() { is_stopped_ = true; }

 private:
  static constexpr Duration kRetry = std::chrono::milliseconds{200};

  [[nodiscard]] std::int64_t end() const {
    const auto& messages = kafka_.messages(topic_);
    return messages.empty() ? 0 : messages.back().offset + 1;
  }

  void fetch() {
    if (is_stopped_ || std::exchange(is_fetching_, true)) return;
    const bool is_answered = kafka_.is_reached_by(client_);
    scope_.after(is_answered ? kafka_.fetch_time(client_) : kRetry, [this, is_answered, until = end()] {
      if (is_answered && next_ > kafka_.end(topic_)) return hooks_.out_of_range();
      is_fetching_ = false;
      if (is_answered) deliver(until);
      if (!is_answered || next_ < end()) fetch();
    });
  }

  void deliver(std::int64_t until) {
    const auto& messages = kafka_.messages(topic_);
    auto message = std::ranges::lower_bound(messages, next_, {}, &ModelKafka::Message::offset);
    for (; message != messages.end() && message->offset < until; ++message) {
      next_ = message->offset + 1;
      hooks_.take(*message);
    }
    hooks_.at_end();
  }

  const Scope scope_;
  ModelKafka& kafka_;
  const KafkaClient& client_;
  const Topic topic_;
  std::int64_t next_;
  const Hooks hooks_;
  bool is_fetching_ = false;
  bool is_stopped_ = false;
  const std::shared_ptr<std::function<void()>> grown_ = std::make_shared<std::function<void()>>([this] { fetch(); });
};

}  // namespace esaas::simulation
