#include "reconcilers/runtime/kafka/partition_reader.h"

#include <optional>

#include "reconcilers/runtime/kafka/handle.h"

namespace esaas::kafka {
namespace {

static_assert(PartitionReader::kBeginning == RD_KAFKA_OFFSET_BEGINNING);
constexpr std::chrono::seconds kDoubt{60};
constexpr std::chrono::milliseconds kResumeAfter{200};

class RdKafkaReader final : public PartitionReader {
 public:
  Result<void> open(const Properties& properties, const std::string& topic, std::int64_t offset) {
    ESAAS_TRY(handle_, open_handle(RD_KAFKA_CONSUMER, properties, last_error_));
    topic_.reset(rd_kafka_topic_new(handle_.get(), topic.c_str(), nullptr));
    is_started_ = topic_ != nullptr && rd_kafka_consume_start(topic_.get(), 0, offset) == 0;
    if (is_started_) return {};
    return unavailable("cannot read " + topic, rd_kafka_last_error());
  }

  ~RdKafkaReader() override {
    message_.reset();
    if (is_started_) rd_kafka_consume_stop(topic_.get(), 0);
  }

  Incoming next(std::chrono::milliseconds wait) override {
    if (!is_started_ && is_over(resume_at_)) is_started_ = rd_kafka_consume_start(topic_.get(), 0, next_offset_) == 0;
    // librdkafka tells of the end only after an empty fetch, which never comes while others keep writing.
    if (!has_told_end_ && end_ >= 0 && next_offset_ >= end_) {
      has_told_end_ = true;
      return {Incoming::Kind::kEnd, next_offset_};
    }
    message_.reset(rd_kafka_consume(topic_.get(), 0, static_cast<int>(wait.count())));
    if (message_ != nullptr && message_->err == RD_KAFKA_RESP_ERR_NO_ERROR) {
      next_offset_ = message_->offset + 1;
      doubted_until_.reset();
      std::int64_t start = 0;
      if (end_ < 0) rd_kafka_get_watermark_offsets(handle_.get(), rd_kafka_topic_name(topic_.get()), 0, &start, &end_);
      return {Incoming::Kind::kMessage, message_->offset, {static_cast<const char*>(message_->payload), message_->len}};
    }
    rd_kafka_poll(handle_.get(), 0);  // errors of connections would pile up
    if (message_ == nullptr) return {};
    if (message_->err == RD_KAFKA_RESP_ERR__PARTITION_EOF) {
      doubted_until_.reset();
      return {Incoming::Kind::kEnd, message_->offset};
    }
    return message_->err == RD_KAFKA_RESP_ERR__AUTO_OFFSET_RESET ? doubt_out_of_range() : Incoming{};
  }

 private:
  /// A broker that wakes from a pause believes for a moment that it still leads the partition, and its log is shorter.
  /// librdkafka 2.0.2 does not know leader epochs, so it cannot tell that from a truncated topic.
  Incoming doubt_out_of_range() {
    if (next_offset_ == 0) return {Incoming::Kind::kOutOfRange};
    if (!doubted_until_) doubted_until_ = within(kDoubt);
    if (is_over(*doubted_until_)) return {Incoming::Kind::kOutOfRange};
    message_.reset();
    rd_kafka_consume_stop(topic_.get(), 0);
    resume_at_ = within(kResumeAfter);
    is_started_ = false;
    return {};
  }

  std::string last_error_;
  Handle handle_;
  Owned<rd_kafka_topic_t, rd_kafka_topic_destroy> topic_;
  Owned<rd_kafka_message_t, rd_kafka_message_destroy> message_;
  bool is_started_ = false;
  std::int64_t next_offset_ = 0;
  std::int64_t end_ = -1;  // of the partition, at the first fetch
  bool has_told_end_ = false;
  std::optional<Deadline> doubted_until_;
  Deadline resume_at_;
};

}  // namespace

Result<std::unique_ptr<PartitionReader>> PartitionReader::open(const model::KafkaCluster& kafka,
                                                               const std::string& topic, std::int64_t offset) {
  ESAAS_TRY(Properties properties, impatient_properties_of(kafka, "esaas"));
  properties["isolation.level"] = "read_uncommitted";
  properties["enable.partition.eof"] = "true";
  properties["auto.commit.enable"] = "false";
  properties["auto.offset.reset"] = "error";
  properties["check.crcs"] = "true";
  properties["fetch.error.backoff.ms"] = "100";
  properties["fetch.message.max.bytes"] = "8388608";
  auto reader = std::make_unique<RdKafkaReader>();
  ESAAS_CHECK(reader->open(properties, topic, offset));
  return reader;
}

}  // namespace esaas::kafka
