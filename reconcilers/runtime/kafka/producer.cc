#include "reconcilers/runtime/kafka/producer.h"

#include <array>
#include <mutex>

#include "reconcilers/runtime/kafka/handle.h"

namespace esaas::kafka {
namespace {

/// Of one `send`. Each message holds a reference, since its report may come after the deadline.
struct Reports {
  std::size_t awaited = 0;
  rd_kafka_resp_err_t failure = RD_KAFKA_RESP_ERR_NO_ERROR;
  Offsets offsets{.first = INT64_MAX, .last = -1};
};
using ReportsReference = std::shared_ptr<Reports>;

void on_report(rd_kafka_t* /*handle*/, const rd_kafka_message_t* message, void* /*opaque*/) {
  const std::unique_ptr<ReportsReference> reference(static_cast<ReportsReference*>(message->_private));
  Reports& reports = **reference;
  --reports.awaited;
  if (reports.failure == RD_KAFKA_RESP_ERR_NO_ERROR) reports.failure = message->err;
  // A broker that recognises a repeated message may not say where it is.
  if (reports.failure == RD_KAFKA_RESP_ERR_NO_ERROR && message->offset < 0)
    reports.failure = RD_KAFKA_RESP_ERR__NO_OFFSET;
  reports.offsets = {std::min(reports.offsets.first, message->offset), std::max(reports.offsets.last, message->offset)};
}

class RdKafkaProducer final : public Producer {
 public:
  ~RdKafkaProducer() override {
    if (handle_ == nullptr) return;
    rd_kafka_purge(handle_.get(), RD_KAFKA_PURGE_F_QUEUE | RD_KAFKA_PURGE_F_INFLIGHT);
    rd_kafka_poll(handle_.get(), 0);
  }

  Result<void> open(const Properties& properties, const std::vector<std::string>& topics) {
    ESAAS_TRY(handle_, open_handle(RD_KAFKA_PRODUCER, properties, last_error_,
                                   [](rd_kafka_conf_t* conf) { rd_kafka_conf_set_dr_msg_cb(conf, &on_report); }));
    // This looks up their brokers now. A first message would wait for librdkafka's next scan, up to a second.
    for (const std::string& topic : topics)
      topics_.emplace_back(rd_kafka_topic_new(handle_.get(), topic.c_str(), nullptr));
    return {};
  }

  Result<void> fence(Deadline deadline) override {
    const std::lock_guard lock(mutex_);
    rd_kafka_error_t* error = rd_kafka_init_transactions(handle_.get(), left_ms(deadline));
    // librdkafka's own words name a setting that brokers do not have.
    const bool is_limited = rd_kafka_error_code(error) == RD_KAFKA_RESP_ERR_INVALID_TRANSACTION_TIMEOUT;
    ESAAS_CHECK(check(is_limited ? "cannot fence earlier leaders; raise the brokers' transaction.max.timeout.ms"
                                 : "cannot fence earlier leaders",
                      error));
    return begin();
  }

  Result<void> renew_transaction(Deadline deadline) override {
    const std::lock_guard lock(mutex_);
    ESAAS_CHECK(check("cannot commit the transaction", rd_kafka_commit_transaction(handle_.get(), left_ms(deadline))));
    return begin();
  }

  Result<Offsets> send(const std::string& topic, std::span<const Outgoing> messages, Deadline deadline) override {
    const std::lock_guard lock(mutex_);
    const auto reports = std::make_shared<Reports>();
    const auto goes_on = [&] { return reports->failure == RD_KAFKA_RESP_ERR_NO_ERROR && !is_over(deadline); };
    std::size_t queued = 0;
    while ((queued < messages.size() || reports->awaited > 0) && goes_on()) {
      const auto code =
          queued < messages.size() ? produce(topic, messages[queued], reports) : RD_KAFKA_RESP_ERR__QUEUE_FULL;
      if (code == RD_KAFKA_RESP_ERR__QUEUE_FULL) {
        rd_kafka_poll(handle_.get(), std::min(left_ms(deadline), 100));
      } else {
        reports->failure = code;
        ++queued;
      }
    }
    const bool is_whole = queued == messages.size() && reports->awaited == 0;
    if (is_whole && reports->failure == RD_KAFKA_RESP_ERR_NO_ERROR) {
      last_error_.clear();
      return reports->offsets;
    }
    const bool is_late = reports->failure == RD_KAFKA_RESP_ERR_NO_ERROR;
    return refusal("cannot write to " + topic, is_late ? RD_KAFKA_RESP_ERR__TIMED_OUT : reports->failure, last_error_);
  }

 private:
  rd_kafka_resp_err_t produce(const std::string& topic, const Outgoing& message, const ReportsReference& reports) {
    auto reference = std::make_unique<ReportsReference>(reports);
    const auto code =
        rd_kafka_producev(handle_.get(), RD_KAFKA_V_TOPIC(topic.c_str()), RD_KAFKA_V_PARTITION(0),
                          RD_KAFKA_V_KEY(message.key.empty() ? nullptr : message.key.data(), message.key.size()),
                          RD_KAFKA_V_VALUE(const_cast<char*>(message.value.data()), message.value.size()),
                          RD_KAFKA_V_MSGFLAGS(RD_KAFKA_MSG_F_COPY), RD_KAFKA_V_OPAQUE(reference.get()), RD_KAFKA_V_END);
    if (code != RD_KAFKA_RESP_ERR_NO_ERROR) return code;
    std::ignore = reference.release();  // until its report
    ++reports->awaited;  // NOLINT(clang-analyzer-cplusplus.NewDeleteLeaks): the report's callback frees the reference
    return code;
  }

  Result<void> begin() { return check("cannot begin a transaction", rd_kafka_begin_transaction(handle_.get())); }

  static Result<void> check(const std::string& what, rd_kafka_error_t* answer) {
    const Owned<rd_kafka_error_t, rd_kafka_error_destroy> error(answer);
    if (error == nullptr) return {};
    return fail(ErrorCode::kUnavailable, what + ": " + rd_kafka_error_string(error.get()));
  }

  /// A fatal error, such as being fenced, explains more than the report that follows from it.
  std::unexpected<Error> refusal(const std::string& what, rd_kafka_resp_err_t code, const std::string& context) {
    std::array<char, 512> why{};
    if (rd_kafka_fatal_error(handle_.get(), why.data(), why.size()) != RD_KAFKA_RESP_ERR_NO_ERROR) {
      return fail(ErrorCode::kUnavailable, what + ": " + why.data());
    }
    auto refused = unavailable(what, code);
    if (!context.empty()) refused.error().detail += " (" + context + ")";
    return refused;
  }

  std::mutex mutex_;
  std::string last_error_;
  Handle handle_;
  std::vector<Owned<rd_kafka_topic_t, rd_kafka_topic_destroy>> topics_;
};

}  // namespace

Result<std::unique_ptr<Producer>> Producer::open(const model::KafkaCluster& kafka,
                                                 const std::vector<std::string>& topics,
                                                 const std::string& transactional_id) {
  ESAAS_TRY(Properties properties, impatient_properties_of(kafka, "esaas"));
  properties["acks"] = "all";
  properties["linger.ms"] = "0";
  properties["compression.type"] = "lz4";
  properties["retry.backoff.ms"] = "20";
  if (transactional_id.empty()) {
    properties["message.timeout.ms"] = "5000";
    properties["max.in.flight"] = "1";  // keeps the order across retries
  } else {
    properties["transactional.id"] = transactional_id;
    properties["transaction.timeout.ms"] = "600000";
  }
  auto producer = std::make_unique<RdKafkaProducer>();
  ESAAS_CHECK(producer->open(properties, topics));
  return producer;
}

}  // namespace esaas::kafka
