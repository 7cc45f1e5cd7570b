#include "reconcilers/runtime/kafka/topics.h"

#include <array>
#include <span>

#include "reconcilers/runtime/kafka/handle.h"

namespace esaas::kafka {
namespace {

using AdminEvent = Owned<rd_kafka_event_t, rd_kafka_event_destroy>;
using Resource = Owned<rd_kafka_ConfigResource_t, rd_kafka_ConfigResource_destroy>;
using Settings = std::map<std::string, std::string>;

class RdKafkaTopics final : public Topics {
 public:
  Result<void> open(const Properties& properties) {
    ESAAS_TRY(handle_, open_handle(RD_KAFKA_PRODUCER, properties, last_error_));
    return {};
  }

  Result<std::optional<TopicShape>> describe(const std::string& name, Deadline deadline) override {
    // The settings first: they tell a topic that is not there from one that may not be seen.
    auto settings = settings_of(name, Source::kAny, deadline);
    if (!settings && settings.error().code == ErrorCode::kNotFound) return std::nullopt;
    ESAAS_CHECK(settings);
    const Owned<rd_kafka_topic_t, rd_kafka_topic_destroy> asked(
        rd_kafka_topic_new(handle_.get(), name.c_str(), nullptr));
    if (asked == nullptr) return failed("topic " + name, rd_kafka_last_error());
    const rd_kafka_metadata_t* answer = nullptr;
    if (const auto code = rd_kafka_metadata(handle_.get(), 0, asked.get(), &answer, left_ms(deadline))) {
      return failed("no Kafka broker answers", code);
    }
    const Owned<const rd_kafka_metadata_t, rd_kafka_metadata_destroy> metadata(answer);
    if (metadata->topic_cnt != 1) return failed("topic " + name, RD_KAFKA_RESP_ERR__BAD_MSG);
    const rd_kafka_metadata_topic_t& topic = *metadata->topics;
    if (topic.partition_cnt == 0) return failed("topic " + name, topic.err);
    TopicShape shape{.partitions = static_cast<std::uint32_t>(topic.partition_cnt), .settings = std::move(*settings)};
    for (const auto& partition : std::span(topic.partitions, shape.partitions)) {
      if (partition.id == 0) shape.replicas = static_cast<std::uint32_t>(partition.replica_cnt);
    }
    return shape;
  }

  Result<Extent> extent_of(const std::string& name, Deadline deadline) override {
    Extent extent;
    const auto code =
        rd_kafka_query_watermark_offsets(handle_.get(), name.c_str(), 0, &extent.begin, &extent.end, left_ms(deadline));
    if (code != RD_KAFKA_RESP_ERR_NO_ERROR) return failed("cannot read the offsets of topic " + name, code);
    return extent;
  }

  Result<void> configure(const std::string& name, const Settings& settings, Deadline deadline) override {
    // This request replaces all of a topic's own settings. librdkafka has the one that does not only since 2.2.
    ESAAS_TRY(Settings own, settings_of(name, Source::kTopic, deadline));
    for (const auto& [key, value] : settings) own[key] = value;
    const Resource resource(rd_kafka_ConfigResource_new(RD_KAFKA_RESOURCE_TOPIC, name.c_str()));
    for (const auto& [key, value] : own) rd_kafka_ConfigResource_set_config(resource.get(), key.c_str(), value.c_str());
    const std::string what = "cannot change the settings of topic " + name;
    ESAAS_TRY(const AdminEvent event, ask(what, deadline, [&](const auto* options, rd_kafka_queue_t* queue) {
                rd_kafka_ConfigResource_t* one = resource.get();
                rd_kafka_AlterConfigs(handle_.get(), &one, 1, options, queue);
              }));
    std::size_t count = 0;
    const auto* const* results =
        rd_kafka_AlterConfigs_result_resources(rd_kafka_event_AlterConfigs_result(event.get()), &count);
    if (count != 1) return unavailable(what, RD_KAFKA_RESP_ERR__BAD_MSG);
    return outcome(what, rd_kafka_ConfigResource_error(*results), rd_kafka_ConfigResource_error_string(*results));
  }

  Result<void> create(const std::string& name, const TopicShape& shape, Deadline deadline) override {
    std::array<char, 512> why{};
    const Owned<rd_kafka_NewTopic_t, rd_kafka_NewTopic_destroy> topic(rd_kafka_NewTopic_new(
        name.c_str(), static_cast<int>(shape.partitions), static_cast<int>(shape.replicas), why.data(), why.size()));
    if (topic == nullptr) return fail(ErrorCode::kInvalidArgument, why.data());
    for (const auto& [key, value] : shape.settings)
      rd_kafka_NewTopic_set_config(topic.get(), key.c_str(), value.c_str());
    const std::string what = "cannot create topic " + name;
    ESAAS_TRY(const AdminEvent event, ask(what, deadline, [&](const auto* options, rd_kafka_queue_t* queue) {
                rd_kafka_NewTopic_t* one = topic.get();
                rd_kafka_CreateTopics(handle_.get(), &one, 1, options, queue);
              }));
    std::size_t count = 0;
    const auto* const* results =
        rd_kafka_CreateTopics_result_topics(rd_kafka_event_CreateTopics_result(event.get()), &count);
    if (count != 1) return unavailable(what, RD_KAFKA_RESP_ERR__BAD_MSG);
    const auto code = rd_kafka_topic_result_error(*results);
    if (code == RD_KAFKA_RESP_ERR_TOPIC_ALREADY_EXISTS) return {};
    return outcome(what, code, rd_kafka_topic_result_error_string(*results));
  }

 private:
  enum class Source : std::uint8_t { kAny, kTopic };

  static Result<void> outcome(const std::string& what, rd_kafka_resp_err_t code, const char* words) {
    if (code == RD_KAFKA_RESP_ERR_NO_ERROR) return {};
    // Too few brokers is no refusal: the others may be starting.
    const bool is_refusal = code == RD_KAFKA_RESP_ERR_TOPIC_AUTHORIZATION_FAILED ||
                            code == RD_KAFKA_RESP_ERR_POLICY_VIOLATION || code == RD_KAFKA_RESP_ERR_INVALID_CONFIG ||
                            code == RD_KAFKA_RESP_ERR_TOPIC_EXCEPTION;
    return fail(is_refusal ? ErrorCode::kInvalidArgument : ErrorCode::kUnavailable,
                what + ": " + (words != nullptr ? words : rd_kafka_err2str(code)));
  }

  /// kNotFound: there is no such topic.
  Result<Settings> settings_of(const std::string& name, Source source, Deadline deadline) {
    const Resource resource(rd_kafka_ConfigResource_new(RD_KAFKA_RESOURCE_TOPIC, name.c_str()));
    const std::string what = "cannot read the settings of topic " + name;
    ESAAS_TRY(const AdminEvent event, ask(what, deadline, [&](const auto* options, rd_kafka_queue_t* queue) {
                rd_kafka_ConfigResource_t* one = resource.get();
                rd_kafka_DescribeConfigs(handle_.get(), &one, 1, options, queue);
              }));
    std::size_t count = 0;
    const auto* const* results =
        rd_kafka_DescribeConfigs_result_resources(rd_kafka_event_DescribeConfigs_result(event.get()), &count);
    const auto code = count == 1 ? rd_kafka_ConfigResource_error(*results) : RD_KAFKA_RESP_ERR__BAD_MSG;
    if (code == RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART)
      return fail(ErrorCode::kNotFound, "Kafka has no topic " + name);
    if (code == RD_KAFKA_RESP_ERR_TOPIC_EXCEPTION)
      return fail(ErrorCode::kInvalidArgument, "Kafka allows no topic " + name);
    if (code != RD_KAFKA_RESP_ERR_NO_ERROR) return unavailable(what, code);
    const auto* const* entries = rd_kafka_ConfigResource_configs(*results, &count);
    Settings settings;
    for (const auto* entry : std::span(entries, count)) {
      if (source == Source::kTopic && rd_kafka_ConfigEntry_source(entry) != RD_KAFKA_CONFIG_SOURCE_DYNAMIC_TOPIC_CONFIG)
        continue;
      if (const char* value = rd_kafka_ConfigEntry_value(entry)) settings[rd_kafka_ConfigEntry_name(entry)] = value;
    }
    return settings;
  }

  /// Runs one request of the admin API, which always answers by its own timeout.
  Result<AdminEvent> ask(const std::string& what, Deadline deadline, const auto& start) {
    const Owned<rd_kafka_AdminOptions_t, rd_kafka_AdminOptions_destroy> options(
        rd_kafka_AdminOptions_new(handle_.get(), RD_KAFKA_ADMIN_OP_ANY));
    std::array<char, 512> why{};
    rd_kafka_AdminOptions_set_request_timeout(options.get(), left_ms(deadline), why.data(), why.size());
    const Owned<rd_kafka_queue_t, rd_kafka_queue_destroy> queue(rd_kafka_queue_new(handle_.get()));
    start(options.get(), queue.get());
    AdminEvent event(rd_kafka_queue_poll(queue.get(), left_ms(deadline) + 5'000));
    if (const auto code = event == nullptr ? RD_KAFKA_RESP_ERR__TIMED_OUT : rd_kafka_event_error(event.get())) {
      return failed(what, code);
    }
    rd_kafka_poll(handle_.get(), 0);
    last_error_.clear();
    return event;
  }

  std::unexpected<Error> failed(const std::string& what, rd_kafka_resp_err_t code) {
    rd_kafka_poll(handle_.get(), 0);
    if (last_error_.empty()) return unavailable(what, code);
    return fail(ErrorCode::kUnavailable, what + ": " + last_error_);
  }

  std::string last_error_;
  Handle handle_;
};

}  // namespace

Result<std::unique_ptr<Topics>> Topics::open(const model::KafkaCluster& kafka) {
  ESAAS_TRY(Properties properties, impatient_properties_of(kafka, "esaas"));
  properties["isolation.level"] = "read_uncommitted";  // or an extent would end at the open transaction
  auto topics = std::make_unique<RdKafkaTopics>();
  ESAAS_CHECK(topics->open(properties));
  return topics;
}

}  // namespace esaas::kafka
