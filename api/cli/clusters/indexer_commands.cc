// esaas cluster indexer

#include <boost/json/serialize.hpp>

#include <iostream>

#include "api/cli/clusters/patch.h"
#include "core/base/units.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

int show_indexers(const Session& session, const Patch& given) {
  const auto shown = session.get(cluster_path(given.cluster, "/indexers"));
  if (!shown) return print_error(shown.error());
  if (session.json) return session.print_items(array_at(*shown, {"items"}), {});
  json::array rows;
  std::string notes;
  for (const json::value& indexer : array_at(*shown, {"items"})) {
    const std::string name = text_at(indexer, {"name"});
    const auto add_row = [&](json::object row) {
      row.insert({{"name", name}, {"status", json_at(indexer, {"status"})}});
      rows.push_back(std::move(row));
    };
    if (array_at(indexer, {"partitions"}).empty()) add_row({});
    if (const std::string why = text_at(indexer, {"why"}); !why.empty()) notes += name + ": " + why + "\n";
    if (number_at(indexer, {"counts", "rejected"}) > 0)
      notes +=
          name + ": The reasons for its rejections are in the index rejected-" + text_at(indexer, {"index"}) + ".\n";
    for (const json::value& partition : array_at(indexer, {"partitions"})) {
      add_row(object_at(partition));
      for (const json::value& loss : array_at(partition, {"losses"}))
        notes += name + ": " + text_at(loss, {"why"}) + " (" + text_at(loss, {"found_at"}) + ")\n";
    }
  }
  const int code = session.print_items(rows, {{"NAME", "name"},
                                              {"STATUS", "status"},
                                              {"TOPIC", "topic"},
                                              {"PARTITION", "partition"},
                                              {"EARLIER", "counts.earlier"},
                                              {"INDEXED", "counts.indexed"},
                                              {"REJECTED", "counts.rejected"},
                                              {"SKIPPED", "counts.skipped"},
                                              {"LOST", "counts.lost"},
                                              {"WAITING", "counts.waiting"},
                                              {"END", "end"},
                                              {"REWOUND", "rewound", Shown::kInPipe}});
  if (!notes.empty()) (session.output == "csv" ? std::cerr : std::cout) << session.prose(notes);
  return code;
}

std::string with_topics(const Patch& given, const char* route) {
  std::string topics;
  for (const json::value& topic : array_at(given.values, {"topics"}))
    topics += (topics.empty() ? "" : ",") + text_at(topic);
  const auto option = [&](const char* name) {
    return std::pair<std::string, std::string>(name, text_at(given.values, {name}));
  };
  return with_query(cluster_path(given.cluster, route), {option("kafka"),
                                                         {"topics", topics},
                                                         option("line_format"),
                                                         option("charset"),
                                                         option("name"),
                                                         option("delete_after_s")});
}

Result<int> print_sample(const Session& session, const Patch& given) {
  ESAAS_TRY(const auto sample, send_change(session, {}, "POST", with_topics(given, "/topic-sample"), {}));
  if (session.json) return session.print_items(array_at(sample, {"items"}), {});
  for (const json::value& item : array_at(sample, {"items"}))
    std::cout << json::serialize(json_at(item, {"document"})) << "\n";
  if (array_at(sample, {"items"}).empty()) std::cerr << "esaas: the topic has no messages\n";
  return kSuccess;
}

Result<int> create_indexer(const Session& session, Patch& patch) {
  Patch sampled = patch;
  sampled.values.erase("delete_after_s");
  patch.values["name"] = patch.name;
  ESAAS_TRY(const auto setup, session.get(with_topics(patch, "/indexer-setup")));
  const int code = run_patch(session, patch, {}, json_at(setup, {"patch"}));
  if (code != kSuccess || session.json) return code;
  if (!patch.change.dry_run) {
    std::cerr << "To search: esaas cluster search " << patch.cluster << " '" << text_at(setup, {"indices"}) << "'\n";
    return code;
  }
  std::cout << "\nThe last messages, as they would be indexed:\n" << std::flush;
  if (const auto printed = print_sample(session, sampled); !printed)
    std::cout << "Not shown: " << printed.error().detail << "\n";
  return code;
}

/// A parameter, so that the order has the preview, the audit and the undo of every change.
Result<int> set_parameter(const Session& session, Patch& patch, const char* name, const std::string& value) {
  ESAAS_TRY(const auto now, read_for_change(session, cluster_path(patch.cluster, "/definition"), patch.change));
  if (const json::value& kind = json_at(now, {"companions", patch.name, "kind"}); kind != "indexer")
    return fail(ErrorCode::kNotFound, "cluster " + patch.cluster + " has no indexer " + patch.name);
  return run_patch(session, patch, {"companions", patch.name, "parameters", name}, json::value(value));
}

/// The cluster's revision makes each order a new one.
Result<int> order_replay(const Session& session, Patch& patch, const char* name, const std::string& prefix) {
  ESAAS_TRY(const auto cluster, session.get(cluster_path(patch.cluster)));
  return set_parameter(session, patch, name, prefix + text_at(cluster, {"revision"}));
}

Result<int> rewind_indexer(const Session& session, Patch& patch) {
  ESAAS_TRY(const Time since, parse_moment(text_at(patch.take("from")), wall_clock()));
  if (since > wall_clock()) return fail(ErrorCode::kInvalidArgument, "--from is in the future", "from", "range");
  return order_replay(session, patch, "rewind", to_rfc3339(since).substr(0, 19) + "Z@");
}

void add_topic_options(const PatchCommand& command) {
  command.text("--kafka", "kafka", "The Kafka cluster to consume from")->required();
  command.texts("--topic", "topics", "A topic to consume; may be repeated")->required();
  command.text("--parse", "line_format", "Parse the lines with a ready pipeline")
      ->check(CLI::IsMember({"nginx", "java", "syslog", "json"}));
  command.text("--charset", "charset", "Of the messages, such as gbk; default: utf-8");
}

}  // namespace

void add_indexer_commands(CLI::App& cluster, const Session& session, Action& action) {
  CLI::App& indexer =
      *cluster.add_subcommand("indexer", "Take topics of Kafka to a search, and account for each message");
  indexer.require_subcommand(1);
  add_cluster_read(indexer, session, action, "show", "Show what became of the messages of each partition",
                   show_indexers);
  const auto add = [&](const char* name, const char* help, PatchCommand::Run run) {
    const PatchCommand command(indexer, session, action, name, help, std::move(run));
    command.item("name", "The indexer's name");
    return command;
  };
  const PatchCommand create =
      add("create", "Set up an indexer with its template, rollover, retention and pipeline", create_indexer);
  add_topic_options(create);
  create.amount("--delete-after", "delete_after_s", "Delete an index this long after its rollover; default: never");
  create.confirm("Repeat the cluster's name if a rule deletes indices");
  add_topic_options(add_cluster_read(indexer, session, action, "sample",
                                     "Show how a topic's last messages would be indexed; needs the role searcher",
                                     print_sample));
  add("pause", "Let the messages wait in Kafka",
      [](const Session& with, Patch& patch) { return set_parameter(with, patch, "paused", "yes"); });
  add("resume", "Go on after a pause",
      [](const Session& with, Patch& patch) { return set_parameter(with, patch, "paused", "no"); });
  add("rewind", "Read the messages since a time again, and index those that are missing", rewind_indexer)
      .text("--from", "from", "A time, or so long ago, such as 2h")
      ->required();
  add("retry", "Try the rejected documents again",
      [](const Session& with, Patch& patch) { return order_replay(with, patch, "retry", ""); });
}

}  // namespace esaas::api::cli
