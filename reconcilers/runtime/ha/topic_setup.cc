#include "reconcilers/runtime/ha/topic_setup.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace esaas::ha {
namespace {

constexpr std::chrono::seconds kAdminTimeout{2};

enum class Bound : std::uint8_t { kExactly, kAtLeast, kAdvice };

Bound bound_of(const std::string& setting) {
  if (setting.starts_with("segment.")) return Bound::kAdvice;
  return setting.starts_with("min.") || setting == "max.message.bytes" ? Bound::kAtLeast : Bound::kExactly;
}

std::int64_t number_in(const std::string& text) {
  std::int64_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

std::string setting_of(const kafka::TopicShape& shape, const std::string& name) {
  const auto set = shape.settings.find(name);
  return set == shape.settings.end() ? "not set" : set->second;
}

std::map<std::string, std::string> unmet_settings(const kafka::TopicShape& found, const kafka::TopicShape& wanted) {
  auto unmet = wanted.settings;
  std::erase_if(unmet, [&](const auto& setting) {
    const auto& [name, value] = setting;
    if (bound_of(name) == Bound::kExactly) return setting_of(found, name) == value;
    return bound_of(name) == Bound::kAdvice || number_in(setting_of(found, name)) >= number_in(value);
  });
  return unmet;
}

kafka::Deadline soon() { return kafka::within(kAdminTimeout); }

kafka::TopicShape durable_shape(std::uint32_t replicas) {
  return {.partitions = 1,
          .replicas = replicas,
          .settings = {{"min.insync.replicas", std::to_string(std::min(replicas, 2U))},
                       {"unclean.leader.election.enable", "false"},
                       {"max.message.bytes", "1000000"}}};
}

}  // namespace

kafka::TopicShape log_topic_shape(std::uint32_t replicas) {
  kafka::TopicShape shape = durable_shape(replicas);
  // Compaction would remove the aborted transactions of fenced leaders, and with them acknowledged events.
  shape.settings.insert({{"cleanup.policy", "delete"}, {"retention.ms", "-1"}, {"retention.bytes", "-1"}});
  return shape;
}

kafka::TopicShape shared_topic_shape(std::uint32_t replicas) {
  kafka::TopicShape shape = durable_shape(replicas);
  // A heartbeat must stay for as long as its lease. Segments are short, so that erased secrets leave the disks soon.
  shape.settings.insert({{"cleanup.policy", "compact"}, {"min.compaction.lag.ms", "60000"}, {"segment.ms", "3600000"}});
  return shape;
}

Result<void> check_shape(const std::string& topic, const kafka::TopicShape& found, const kafka::TopicShape& wanted) {
  std::string wrong;
  const auto note = [&](const std::string& what, const std::string& is, const std::string& must_be) {
    wrong += (wrong.empty() ? "" : "; ") + what + " is " + is + " and must be " + must_be;
  };
  if (found.partitions != wanted.partitions) note("the number of partitions", std::to_string(found.partitions), "1");
  if (found.replicas < wanted.replicas) {
    note("the replication factor", std::to_string(found.replicas), "at least " + std::to_string(wanted.replicas));
  }
  for (const auto& [name, value] : unmet_settings(found, wanted)) {
    note(name, setting_of(found, name), (bound_of(name) == Bound::kAtLeast ? "at least " : "") + value);
  }
  if (wrong.empty()) return {};
  return fail(ErrorCode::kInvalidArgument, "topic " + topic + " cannot hold the log safely: " + wrong, "ha.topic");
}

Result<void> ensure_topics(const HaConfig& config, kafka::Topics& topics, bool may_create) {
  const std::string shared_name = shared_topic_of(config);
  auto log_shape = log_topic_shape(config.replication_factor);
  auto shared_shape = shared_topic_shape(config.replication_factor);
  ESAAS_TRY(const auto log, topics.describe(config.topic, soon()));
  if (!log && !may_create) return fail(ErrorCode::kNotFound, "Kafka has no topic " + config.topic, "ha.topic");
  if (!log) {
    // The shared one first: a log without it has then lost its secrets, and is not merely half made.
    ESAAS_CHECK(topics.create(shared_name, shared_shape, soon()));
    ESAAS_CHECK(topics.create(config.topic, log_shape, soon()));
    return fail(ErrorCode::kUnavailable, "the topics " + config.topic + " and " + shared_name + " are being created");
  }
  ESAAS_TRY(const auto shared, topics.describe(shared_name, soon()));
  bool is_in_use = !may_create;
  if (!is_in_use && (log->partitions > 1 || (shared && shared->partitions > 1))) {
    ESAAS_TRY(const kafka::Extent extent, topics.extent_of(config.topic, soon()));
    is_in_use = extent.end > 0;
  }
  if (is_in_use) log_shape.partitions = log->partitions;
  if (is_in_use && shared) shared_shape.partitions = shared->partitions;
  ESAAS_CHECK(check_shape(config.topic, *log, log_shape));
  if (shared) return check_shape(shared_name, *shared, shared_shape);
  return fail(ErrorCode::kDataLoss,
              "Kafka has the topic " + config.topic + ", but not " + shared_name + ", which holds its secrets",
              "ha.topic");
}

Result<std::string> mend_topic(kafka::Topics& topics, const std::string& topic, const kafka::TopicShape& wanted) {
  ESAAS_TRY(auto found, topics.describe(topic, soon()));
  if (!found) {
    ESAAS_CHECK(topics.create(topic, wanted, soon()));
    return "created topic " + topic;
  }
  const auto unmet = unmet_settings(*found, wanted);
  std::string changes;
  for (const auto& [name, value] : unmet) {
    changes += fmt::format("{}{} from {} to {}", changes.empty() ? "" : ", ", name, setting_of(*found, name), value);
    found->settings[name] = value;
  }
  found->partitions = wanted.partitions;
  ESAAS_CHECK(check_shape(topic, *found, wanted));
  if (unmet.empty()) return {};
  ESAAS_CHECK(topics.configure(topic, unmet, soon()));
  return "changed in topic " + topic + ": " + changes;
}

std::string slow_erasure(const kafka::TopicShape& shared) {
  constexpr std::int64_t kDayMs = 86'400'000;
  for (const char* name : {"segment.ms", "max.compaction.lag.ms"}) {  // either ends a segment
    const std::int64_t age_ms = number_in(setting_of(shared, name));
    if (age_ms > 0 && age_ms <= kDayMs) return {};
  }
  return "segment.ms is " + setting_of(shared, "segment.ms") + ", and Kafka keeps an erased secret for so long";
}

}  // namespace esaas::ha
