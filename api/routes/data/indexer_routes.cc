// Indexers: what became of their messages, what sets one up, and how it would parse a topic.

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>

#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/data/audited_read.h"
#include "api/routes/handlers.h"
#include "api/routes/monitoring/monitored.h"
#include "api/routes/query.h"
#include "core/base/json_reading.h"
#include "core/base/text.h"
#include "core/commands/checks.h"
#include "core/commands/validate.h"
#include "core/definition/log_setup.h"
#include "core/model/capabilities.h"
#include "core/model/companion_kind.h"
#include "core/state/companions.h"
#include "reconcilers/fleet/reports/log_conditions.h"
#include "reconcilers/runtime/indexer/documents.h"
#include "reconcilers/runtime/indexer/message_text.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

constexpr std::size_t kSampleDocumentsMax = 20;

json::object offset_counts_json(const signals::OffsetCounts& counts) {
  return {{"earlier", counts.earlier}, {"indexed", counts.indexed}, {"rejected", counts.rejected},
          {"skipped", counts.skipped}, {"lost", counts.lost},       {"waiting", counts.waiting}};
}

json::object partition_json(const signals::PartitionReading& partition) {
  json::array losses;
  for (const model::LostRange& loss : partition.losses) {
    json::object one{{"found_at", to_rfc3339(from_us(loss.found_at_us()))}, {"why", model::loss_in_words(loss)}};
    if (loss.count() != 0) one.insert({{"first", loss.first()}, {"last", loss.first() + loss.count() - 1}});
    losses.push_back(std::move(one));
  }
  return {{"topic", partition.topic},     {"partition", partition.partition},
          {"end", partition.end},         {"counts", offset_counts_json(partition.counts)},
          {"rewound", partition.rewound}, {"losses", std::move(losses)}};
}

json::object indexer_json(const model::NodeGroup& group, const signals::IndexerReading& reading, Time now) {
  const model::KafkaInput& input = group.companion().kafka();
  const std::string stall = state::is_paused_indexer(group) ? "" : reports::stall_of(reading, now);
  const bool replays = std::ranges::any_of(reading.partitions, &signals::PartitionReading::is_replaying);
  json::array partitions;
  for (const signals::PartitionReading& one : reading.partitions) partitions.push_back(partition_json(one));
  json::object item{{"name", group.name()},
                    {"kafka", input.name()},
                    {"topics", json::array(input.topics().begin(), input.topics().end())},
                    {"index", state::parameter_of(group.companion(), "index")},
                    {"status", state::is_paused_indexer(group) ? "paused"
                               : !stall.empty()                ? "stalled"
                               : reading.read_at == Time{}     ? "unknown"
                               : replays                       ? "replaying"
                                                               : "reading"},
                    {"counts", offset_counts_json(reading.total())},
                    {"partitions", std::move(partitions)}};
  if (!stall.empty()) item["why"] = stall;
  if (reading.read_at != Time{}) item["read_at"] = to_rfc3339(reading.read_at);
  return item;
}

definition::LogSetup read_setup(Query& query, std::string name) {
  definition::LogSetup setup{.name = std::move(name), .kafka = query.text("kafka")};
  const std::string topics = query.text("topics", 4'000);
  for (const std::string_view topic : split(topics, ',')) setup.topics.emplace_back(trimmed(topic));
  setup.format = query.text("line_format");
  setup.charset = lower_case(query.text("charset"));
  return setup;
}

Result<void> check_sampled(const Call& call, const state::Cluster& cluster, const definition::LogSetup& setup) {
  const model::KafkaCluster* kafka = model::find_kafka(call.foundation.companions, setup.kafka);
  if (kafka == nullptr || !kafka->admits(cluster.tenant()) || call.foundation.monitor == nullptr)
    return command::refuse("kafka", "must name a Kafka cluster that the tenant may use", "known_kafka");
  if (!setup.charset.empty() && !indexer::decoded("a", setup.charset))
    return command::refuse("charset", "is not a known character set", "pattern");
  return command::validate_word(setup.topics.front(), "topics", "._-", 249);
}

json::array sampled_documents(const std::vector<kafka::Record>& records, const definition::LogSetup& setup,
                              const state::Cluster& cluster, Time now) {
  const indexer::Destination destination{.has_strings = !can::kTextAndKeyword.contains(cluster.spec().version()),
                                         .fields = indexer::Fields::kEcs,
                                         .charset = setup.charset == "utf-8" ? "" : setup.charset};
  json::array items;
  for (kafka::Record record : records) {
    record.flaw = kafka::Record::Flaw::kNone;  // the beginning of a long one is shown
    for (const indexer::Document& document : indexer::documents_of(record, destination, now)) {
      if (items.size() == kSampleDocumentsMax) break;
      json::error_code error;
      items.push_back(json::object{{"partition", record.partition},
                                   {"offset", record.offset},
                                   {"document", object_at(json::parse(document.source, error))}});
    }
  }
  return items;
}

std::string simulation_of(const json::value& pipeline, const json::array& items) {
  json::array documents;
  for (const json::value& item : items) documents.push_back(json::object{{"_source", json_at(item, {"document"})}});
  return json::serialize(json::object{{"pipeline", pipeline}, {"docs", std::move(documents)}});
}

void take_simulated(const std::string& answer, json::array& items) {
  json::error_code error;
  const json::value parsed = json::parse(answer, error);
  for (std::size_t i = 0; i < items.size(); ++i) {
    const json::value& source = json_at(item_at(json_at(parsed, {"docs"}), i), {"doc", "_source"});
    if (source.is_object()) items[i].get_object()["document"] = source;
  }
}

}  // namespace

Result<http::Response> list_indexers(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  ESAAS_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  const auto logs = log_readings_of(call.foundation, *cluster);
  const signals::IndexerReading unread;
  json::array items;
  for (const model::NodeGroup& group : cluster->spec().node_groups()) {
    if (group.count() == 0 || group.companion().kind() != model::kIndexerKind) continue;
    const auto found = logs->indexers.find(group.name());
    items.push_back(
        indexer_json(group, found == logs->indexers.end() ? unread : *found->second, call.foundation.now()));
  }
  return http::json_response(json::object{{"items", std::move(items)}});
}

Result<http::Response> get_indexer_setup(Call& call) {
  Query query(call.target);
  definition::LogSetup setup = read_setup(query, query.text("name"));
  setup.delete_after_s = query.number("delete_after_s", 0, UINT32_MAX, 0);
  ESAAS_CHECK(query.done());
  ESAAS_TRY(const auto cluster, find_cluster_to_be(call, call.parameters[0]));
  ESAAS_CHECK(command::validate_name(setup.name, "name", 20));
  ESAAS_TRY(json::object patch, definition::patch_for(setup, cluster->spec()));
  return http::json_response(json::object{{"patch", std::move(patch)}, {"indices", setup.name + "-00*"}});
}

Answer sample_topic(Call& call) {
  Query query(call.target);
  const definition::LogSetup setup = read_setup(query, "");
  ESAAS_CO_CHECK(query.done());
  ESAAS_CO_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  ESAAS_CO_CHECK(check_sampled(call, *cluster, setup));
  ESAAS_CO_TRY(const json::value pipeline, definition::ready_pipeline(setup.format, cluster->spec().version()));
  command::NoteDocumentsRead note{cluster->name(), setup.kafka + "/" + setup.topics.front(), "kafka"};
  ESAAS_CO_CHECK(co_await audit_read(call, *cluster, std::move(note)));
  monitor::Monitor& monitor = *call.foundation.monitor;
  using Messages = Result<std::vector<kafka::Record>>;
  std::function<void(std::function<void(Messages)>)> read = [&](std::function<void(Messages)> answer) {
    monitor.read_last_messages(setup.kafka, setup.topics.front(), std::move(answer));
  };
  ESAAS_CO_TRY(const auto records, co_await ask_in_share(call.exchange, call.foundation.shares->searches,
                                                         std::move(read), "the request timed out"));
  json::array items = sampled_documents(records, setup, *cluster, call.foundation.now());
  if (!pipeline.is_null() && !items.empty()) {
    using Simulated = Result<std::string>;
    std::function<void(std::function<void(Simulated)>)> simulate = [&](std::function<void(Simulated)> answer) {
      monitor.simulate_pipeline(cluster, simulation_of(pipeline, items), std::move(answer));
    };
    ESAAS_CO_TRY(const auto simulated,
                 co_await ask_in_share(call.exchange, call.foundation.shares->searches, std::move(simulate),
                                       "the request timed out", engine_timeout(call.exchange->limits)));
    take_simulated(simulated, items);
  }
  co_return http::json_response(json::object{{"items", std::move(items)}});
}

}  // namespace esaas::api
