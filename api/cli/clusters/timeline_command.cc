// esaas cluster timeline

#include <CLI/CLI.hpp>

#include <algorithm>
#include <iostream>
#include <memory>

#include "api/cli/commands.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

struct TimelineOptions {
  std::string cluster, kind, node, from, to;
  std::size_t limit = 50;
};

int print_timeline(const Session& session, const TimelineOptions& options) {
  auto entries = session.list(
      with_query(cluster_path(options.cluster, "/timeline"),
                 {{"kind", options.kind}, {"node", options.node}, {"from", options.from}, {"to", options.to}}),
      options.limit);
  if (!entries || session.json) return session.print_items(entries, {});
  std::string crash;
  for (json::value& value : *entries) {
    json::object& entry = value.as_object();
    if (crash.empty() && entry.contains("task_id")) crash = cell(entry, "node") + " --task " + cell(entry, "task_id");
    std::string text = cell(entry, "text");
    if (entry.contains("user")) text += " By " + cell(entry, entry.contains("user_name") ? "user_name" : "user") + ".";
    if (entry.contains("reason")) text += " Reason: " + cell(entry, "reason");
    entry["text"] = text;
  }
  // The newest at the end, where the eye is.
  std::ranges::reverse(*entries);
  session.print_items(entries,
                      {{"TIME", "at"}, {"KIND", "kind"}, {"SEVERITY", "severity", Shown::kInPipe}, {"WHAT", "text"}});
  if (!crash.empty() && session.terminal())
    std::cout << "\nThe log of the last crash:\n  esaas cluster logs " << options.cluster << " " << crash << "\n";
  return kSuccess;
}

}  // namespace

void add_timeline_command(CLI::App& cluster, const Session& session, Action& action) {
  const auto options = std::make_shared<TimelineOptions>();
  auto* command =
      cluster.add_subcommand("timeline", "Show what happened: crashes, restarts, health, moves, alerts and changes");
  command->add_option("cluster", options->cluster, "The cluster's name")->required();
  command->add_option("--kind", options->kind, "Only entries of this kind")
      ->check(CLI::IsMember({"crash", "health", "restart", "move", "alert", "change"}));
  command->add_option("--node", options->node, "Only this node");
  command->add_option("--from,--since", options->from,
                      "Start: a date, an RFC 3339 time, yesterday, or a duration such as 7d");
  command->add_option("--to", options->to, "End, exclusive");
  add_limit(*command, options->limit);
  command->callback(
      [options, &session, &action] { action = [options, &session] { return print_timeline(session, *options); }; });
}

}  // namespace esaas::api::cli
