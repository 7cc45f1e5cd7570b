#include "reconcilers/runtime/kafka/election.h"

#include <utility>

#include "reconcilers/runtime/kafka/handle.h"

namespace esaas::kafka {
namespace {

using PartitionList = Owned<rd_kafka_topic_partition_list_t, rd_kafka_topic_partition_list_destroy>;

class GroupElection final : public Election {
 public:
  explicit GroupElection(std::string topic) : topic_(std::move(topic)) {}

  Result<void> open(const Properties& properties) {
    ESAAS_TRY(handle_, open_handle(RD_KAFKA_CONSUMER, properties, last_error_, [](rd_kafka_conf_t* conf) {
                rd_kafka_conf_set_events(conf, RD_KAFKA_EVENT_REBALANCE);
              }));
    rd_kafka_poll_set_consumer(handle_.get());
    queue_.reset(rd_kafka_queue_get_consumer(handle_.get()));
    return {};
  }

  ~GroupElection() override {
    if (queue_ == nullptr || !stands_) return;
    const Deadline deadline = within(std::chrono::milliseconds{200});
    while (!is_over(deadline)) std::ignore = poll(false, std::chrono::milliseconds{left_ms(deadline)});
  }

  Result<bool> poll(bool stands, std::chrono::milliseconds wait) override {
    if (stands != std::exchange(stands_, stands)) stand(stands);
    const Owned<rd_kafka_event_t, rd_kafka_event_destroy> event(
        rd_kafka_queue_poll(queue_.get(), static_cast<int>(wait.count())));
    const rd_kafka_resp_err_t code = event == nullptr ? RD_KAFKA_RESP_ERR_NO_ERROR : rd_kafka_event_error(event.get());
    if (rd_kafka_event_type(event.get()) == RD_KAFKA_EVENT_REBALANCE) {
      const bool is_assignment = code == RD_KAFKA_RESP_ERR__ASSIGN_PARTITIONS;
      is_chosen_ = is_assignment && rd_kafka_topic_partition_list_find(rd_kafka_event_topic_partition_list(event.get()),
                                                                       topic_.c_str(), 0) != nullptr;
      const PartitionList none(rd_kafka_topic_partition_list_new(0));
      rd_kafka_assign(handle_.get(), is_assignment ? none.get() : nullptr);
    } else if (code > 0) {  // the broker's own answers; librdkafka's are about connections
      return fail(ErrorCode::kUnavailable, rd_kafka_event_error_string(event.get()));
    }
    return stands_ && is_chosen_;
  }

 private:
  void stand(bool stands) {
    is_chosen_ = false;
    if (!stands) {
      rd_kafka_unsubscribe(handle_.get());
      return;
    }
    const PartitionList topics(rd_kafka_topic_partition_list_new(1));
    rd_kafka_topic_partition_list_add(topics.get(), topic_.c_str(), RD_KAFKA_PARTITION_UA);
    rd_kafka_subscribe(handle_.get(), topics.get());
  }

  const std::string topic_;
  std::string last_error_;
  Handle handle_;
  Owned<rd_kafka_queue_t, rd_kafka_queue_destroy> queue_;
  bool stands_ = false;
  bool is_chosen_ = false;
};

}  // namespace

Result<std::unique_ptr<Election>> Election::open(const model::KafkaCluster& kafka, const std::string& group,
                                                 const std::string& topic, std::chrono::milliseconds session_timeout) {
  ESAAS_TRY(Properties properties, impatient_properties_of(kafka, "esaas"));
  properties["group.id"] = group;
  properties["enable.auto.commit"] = "false";
  properties["partition.assignment.strategy"] = "range";
  properties["session.timeout.ms"] = std::to_string(session_timeout.count());
  // Also how long a rebalance waits for a silent member.
  properties["max.poll.interval.ms"] = std::to_string(session_timeout.count());
  properties["heartbeat.interval.ms"] = "250";
  auto election = std::make_unique<GroupElection>(topic);
  ESAAS_CHECK(election->open(properties));
  return election;
}

}  // namespace esaas::kafka
