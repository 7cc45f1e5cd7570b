#include "reconcilers/runtime/ha/topic_copy.h"

#include <utility>

#include "reconcilers/runtime/kafka/deadline.h"
#include "store/os/durable_file.h"

namespace esaas::ha {
namespace {

using Kind = kafka::Incoming::Kind;

/// One call of `follow` takes messages for so long; its caller has other duties.
constexpr std::chrono::milliseconds kTurn{100};

std::optional<store::topic::Position> saved_position(const HaConfig& config, const std::filesystem::path& file) {
  const auto bytes = store::read_whole(file);
  store::topic::Position saved;
  if (bytes && saved.ParseFromString(*bytes) && saved.topic() == config.topic) return saved;
  return std::nullopt;
}

}  // namespace

TopicCopy::TopicCopy(const HaConfig& config, store::DurableLog& log, std::filesystem::path position_file)
    : CopyReading(log, saved_position(config, position_file)),
      config_(config),
      durable_(log),
      position_file_(std::move(position_file)) {}

bool TopicCopy::is_marked(const HaConfig& config, const std::filesystem::path& position_file) {
  return saved_position(config, position_file).has_value();
}

Result<void> TopicCopy::follow(std::chrono::milliseconds wait) {
  if (failure()) return std::unexpected(*failure());
  if (reader_ == nullptr) {
    const std::int64_t offset = begin().value_or(kafka::PartitionReader::kBeginning);
    ESAAS_TRY(reader_, kafka::PartitionReader::open(config_.kafka, config_.topic, offset));
  }
  const kafka::Deadline deadline = kafka::within(wait + kTurn);
  for (auto incoming = reader_->next(wait); incoming.kind != Kind::kNothing; incoming = reader_->next({})) {
    if (incoming.kind == Kind::kMessage) take(incoming.offset, incoming.value);
    if (incoming.kind == Kind::kEnd) take_end();
    if (incoming.kind == Kind::kOutOfRange) read_anew();
    if (failure()) return std::unexpected(*failure());
    if (!is_reading() || kafka::is_over(deadline)) break;
  }
  return {};
}

void TopicCopy::close_reader() {
  if (reader_ != nullptr) disposal_.take(std::move(reader_));
}

Result<void> TopicCopy::save_position() {
  auto position = position_to_save();
  if (position_file_.empty() || !position || saved_ == std::pair(position->filling(), position->seq())) return {};
  position->set_topic(config_.topic);
  ESAAS_CHECK(durable_.sync());
  ESAAS_CHECK(store::write_durably(position_file_, position->SerializeAsString()));
  saved_ = {position->filling(), position->seq()};
  return {};
}

}  // namespace esaas::ha
