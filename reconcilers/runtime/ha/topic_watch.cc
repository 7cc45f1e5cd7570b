#include "reconcilers/runtime/ha/topic_watch.h"

#include <utility>

#include "reconcilers/runtime/ha/topic/messages.h"
#include "reconcilers/runtime/ha/topic_setup.h"
#include "reconcilers/runtime/logging/log.h"
#include "store/os/worker.h"

namespace esaas::ha {
namespace {

constexpr std::chrono::seconds kLookEvery{3};
constexpr std::chrono::seconds kAnswerTimeout{2};
constexpr std::chrono::seconds kSilenceMax{10};
constexpr std::chrono::milliseconds kFetchWait{100};

}  // namespace

void TopicWatch::start(std::unique_ptr<kafka::Topics> topics) {
  topics_ = std::move(topics);
  thread_ = store::start_thread("ha-topic-watch", [this](const std::stop_token& stop) { run(stop); });
}

std::string TopicWatch::fault(std::uint64_t filling) const {
  const std::lock_guard lock(mutex_);
  return filling == filling_ ? fault_ : "";
}

void TopicWatch::run(const std::stop_token& stop) {
  const std::string shared_name = shared_topic_of(config_);
  if (const auto shape = topics_->describe(shared_name, kafka::within(kAnswerTimeout)); shape && *shape) {
    const std::string why = slow_erasure(**shape);
    if (!why.empty()) log::warning("secrets_are_erased_slowly", {{"topic", shared_name}, {"why", why}});
  }
  for (bool looks_soon = false; !stop.stop_requested();
       store::rest(stop, looks_soon ? Duration(kFetchWait) : Duration(kLookEvery))) {
    looks_soon = shared_.readings() == 0;  // the gate is not known before
    if (looks_soon) continue;
    const store::topic::Gate gate = shared_.gate();
    if (std::exchange(end_filling_, gate.filling()) != gate.filling()) end_ = 0;
    const Result<std::string> found = look(gate, stop);
    if (!found) continue;
    // What Kafka removed meanwhile shows only in a new reading.
    if (found->empty() && !fault(gate.filling()).empty()) shared_.read_anew();
    const std::lock_guard lock(mutex_);
    fault_ = *found;
    filling_ = gate.filling();
  }
}

Result<std::string> TopicWatch::look(const store::topic::Gate& gate, const std::stop_token& stop) {
  if (const auto checked = ensure_topics(config_, *topics_, false); !checked) {
    if (checked.error().code == ErrorCode::kUnavailable) return std::unexpected(checked.error());
    whole_from_.reset();  // compaction removes events, and leaves the offsets as they are
    return checked.error().detail;
  }
  if (!expects_events_ || !shared_.is_read().value_or(false)) return {};
  ESAAS_TRY(const kafka::Extent extent, topics_->extent_of(config_.topic, kafka::within(kAnswerTimeout)));
  // Twice in a row: a broker that wakes from a pause shows an earlier end for a moment.
  shorter_looks_ = extent.end < end_ ? shorter_looks_ + 1 : 0;
  if (shorter_looks_ != 1) end_ = extent.end;
  if (shorter_looks_ > 1) return "topic " + config_.topic + " has become shorter";
  const std::pair from(gate.filling(), extent.begin);
  if (whole_from_ == from) return {};
  ESAAS_TRY(const bool is_whole, has_first_event(gate, stop));
  if (!is_whole) return "the first events have been removed from topic " + config_.topic;
  whole_from_ = from;
  return {};
}

Result<bool> TopicWatch::has_first_event(const store::topic::Gate& gate, const std::stop_token& stop) {
  using Kind = kafka::Incoming::Kind;
  ESAAS_TRY(auto reader,
            kafka::PartitionReader::open(config_.kafka, config_.topic, kafka::PartitionReader::kBeginning));
  Result<bool> found = fail(ErrorCode::kUnavailable, "cannot read topic " + config_.topic);
  bool has_begun = gate.beginning() == 0;
  for (kafka::Deadline deadline = kafka::within(kSilenceMax);
       !found && !stop.stop_requested() && !kafka::is_over(deadline);) {
    const kafka::Incoming incoming = reader->next(kFetchWait);
    if (incoming.kind == Kind::kEnd) found = false;
    if (incoming.kind != Kind::kMessage) continue;
    deadline = kafka::within(kSilenceMax);
    const auto message = store::topic::decode_log_message(incoming.value);
    if (!message) continue;
    has_begun = has_begun || message->claim().beginning() == gate.beginning();
    if (has_begun && message->has_part()) found = message->part().first_seq() == 1 && message->part().index() == 0;
  }
  disposal_.take(std::move(reader));
  return found;
}

}  // namespace esaas::ha
