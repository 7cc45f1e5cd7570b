#pragma once
// The two topics of a log: what they must be like, and making them so.

#include <string>

#include "reconcilers/runtime/ha/config.h"
#include "reconcilers/runtime/kafka/topics.h"

namespace esaas::ha {

inline std::string shared_topic_of(const HaConfig& config) { return config.topic + "-shared"; }

kafka::TopicShape log_topic_shape(std::uint32_t replicas);
kafka::TopicShape shared_topic_shape(std::uint32_t replicas);

/// kInvalidArgument, naming every setting under which Kafka could lose what it acknowledged. Pure.
Result<void> check_shape(const std::string& topic, const kafka::TopicShape& found, const kafka::TopicShape& wanted);

/// Checks both topics; with `may_create`, creates them if the log's is missing. Errors: kUnavailable (try again),
/// kNotFound (the log's topic is missing), kDataLoss (only the shared one is), kInvalidArgument.
/// Partitions that were added to topics in use hold nothing, and are no fault.
Result<void> ensure_topics(const HaConfig& config, kafka::Topics& topics, bool may_create);

/// Creates the topic if it is missing, and corrects the settings that check_shape would name. Answers what it did, as a
/// sentence; empty: nothing. Errors: kUnavailable, kInvalidArgument (Kafka refuses, or the topic has too few replicas).
Result<std::string> mend_topic(kafka::Topics& topics, const std::string& topic, const kafka::TopicShape& wanted);

/// Why erased secrets stay on the brokers' disks for more than a day; empty: they do not. Pure.
std::string slow_erasure(const kafka::TopicShape& shared);

}  // namespace esaas::ha
