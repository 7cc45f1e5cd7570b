#include "reconcilers/fleet/reports/log_conditions.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "core/model/saved_query.h"
#include "core/state/companions.h"

namespace esaas::reports {
namespace {

using enum ConditionType;

constexpr Duration kIndexerStandsFor = std::chrono::minutes{2};
/// The accounts keep them for longer.
constexpr Duration kLossesAreNewFor = std::chrono::days{3};

void add_about(const Reporter& reporter, const std::string& name, ConditionType type, std::string message, Time since) {
  reporter.add(
              type, [message = std::move(message)] { return message; }, to_us(since))
      .id = std::hash<std::string>()(name);
}

void report_indexer(const std::string& name, const signals::IndexerReading& reading, Time now,
                    const Reporter& reporter) {
  const model::LostRange* lost = nullptr;
  const signals::PartitionReading* rejected = nullptr;
  for (const signals::PartitionReading& one : reading.partitions) {
    if (!one.losses.empty() && (lost == nullptr || one.losses.back().found_at_us() > lost->found_at_us()))
      lost = &one.losses.back();
    if (one.counts.rejected > 0 && (rejected == nullptr || one.rejected_at > rejected->rejected_at)) rejected = &one;
  }
  if (lost != nullptr && now < from_us(lost->found_at_us()) + kLossesAreNewFor) {
    add_about(reporter, name, kMessagesLost,
              fmt::format("Indexer {} has missed messages. {}", name, model::loss_in_words(*lost)),
              from_us(lost->found_at_us()));
  }
  if (rejected != nullptr && now < rejected->rejected_at + kLossesAreNewFor) {
    add_about(reporter, name, kMessagesRejected,
              fmt::format("Indexer {} has rejected messages: {}, the last one as {}.", name, reading.total().rejected,
                          rejected->rejected_as),
              {});
  }
}

void report_queries(const state::Cluster& cluster, const signals::LogReadings& logs, const Reporter& reporter) {
  for (const model::SavedQuery& query : model::saved_queries_in(cluster.spec().content().items())) {
    const auto counted = logs.matches.find(query.name);
    if (counted == logs.matches.end()) continue;
    if (!counted->second) {
      add_about(reporter, query.name, kQueryFails, counted->second.error().detail, {});
    } else if (query.limit && *counted->second > *query.limit) {
      add_about(reporter, query.name, kQueryAboveLimit,
                fmt::format("Query {} matches {} documents of the last {}; its limit is {}.", query.name,
                            *counted->second, to_text(std::chrono::seconds{query.within_s}), *query.limit),
                {});
    }
  }
}

}  // namespace

std::string stall_of(const signals::IndexerReading& reading, Time now) {
  if (!reading.trouble.empty()) {
    const bool is_brief = reading.read_at != Time{} && now < reading.read_at + kIndexerStandsFor;
    return is_brief ? "" : "Its offsets cannot be read: " + reading.trouble;
  }
  for (const signals::PartitionReading& one : reading.partitions) {
    if (!one.stall.empty()) return one.stall;
  }
  if (!reading.unknown_topics.empty())
    return fmt::format("Kafka has no topic {}.", fmt::join(reading.unknown_topics, ", "));
  if (reading.still_since && reading.read_at >= *reading.still_since + kIndexerStandsFor)
    return "Messages wait, and its offsets do not move: read the logs of its instances.";
  return {};
}

void report_logs(const Situation& situation, const state::Cluster& cluster, const Reporter& reporter) {
  const auto& groups = cluster.spec().node_groups();
  const auto consumes = [](const model::NodeGroup& group) {
    return group.count() > 0 && group.companion().has_kafka();
  };
  if (cluster.spec().content().items().empty() && std::ranges::none_of(groups, consumes)) return;
  const auto logs =
      situation.log_readings ? situation.log_readings(cluster) : std::make_shared<const signals::LogReadings>();
  for (const model::NodeGroup& group : groups) {
    if (!consumes(group)) continue;
    const std::string& name = group.name();
    if (state::is_paused_indexer(group))
      add_about(reporter, name, kIndexerPaused, "Indexer " + name + " is paused.", {});
    const auto found = logs->indexers.find(name);
    if (found == logs->indexers.end()) continue;
    const signals::IndexerReading& reading = *found->second;
    report_indexer(name, reading, situation.now, reporter);
    if (const std::string why = stall_of(reading, situation.now);
        !why.empty() && state::should_consume(cluster, group)) {
      add_about(reporter, name, kIndexerStalled, fmt::format("Indexer {} is stalled. {}", name, why),
                reading.still_since.value_or(Time{}));
    }
  }
  if (!logs->matches.empty()) report_queries(cluster, *logs, reporter);
}

}  // namespace esaas::reports
