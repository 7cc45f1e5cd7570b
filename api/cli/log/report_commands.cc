// esaas audit, usage, events, nodes, ledger

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include <iostream>
#include <memory>

#include "api/cli/clusters/node_table.h"
#include "api/cli/commands.h"
#include "api/cli/event_reader.h"
#include "api/cli/plain_words.h"
#include "core/base/proto_json.h"

namespace esaas::api::cli {
namespace {

struct ReportOptions {
  std::string user, action, cluster, tenant, outcome, from, to, text, order, operation, group = "cluster", format, kind,
                                                                                        agent;
  std::size_t limit = 50;
  std::string time_zone;
  bool count = false;
  bool snapshot = false;
  std::uint64_t from_seq = 0;
};
using Options = std::shared_ptr<ReportOptions>;

int print_count(const Session& session, const std::string& target) {
  const auto page = session.get(target + (target.find('?') == std::string::npos ? "?limit=1" : "&limit=1"));
  if (!page) return print_error(page.error());
  const auto& count = page->at("count");
  const auto& exact = page->at("count_is_exact");
  if (session.json) {
    session.print_data(boost::json::object{{"count", count}, {"count_is_exact", exact}});
  } else {
    std::cout << (exact.as_bool() ? "" : "at least ") << boost::json::serialize(count) << "\n";
  }
  return kSuccess;
}

void add_audit(CLI::App& app, Session& session, Action& action) {
  auto options = std::make_shared<ReportOptions>();
  auto* command = app.add_subcommand("audit", "Show the audit log: time, user, change and result");
  command->add_option("--user", options->user, "The token's id");
  command->add_option("--action", options->action, "create, scale, delete, issue_token, ...");
  command->add_option("--cluster", options->cluster, "Only this cluster");
  command->add_option("--tenant", options->tenant, "Only this tenant's");
  command->add_option("--outcome", options->outcome,
                      "queued, running, succeeded, failed, cancelled, done, refused or rejected");
  command->add_option("--from,--since", options->from, "Start: a date, an RFC 3339 time or a duration such as 7d");
  command->add_option("--to", options->to, "End, exclusive");
  command->add_option("--text", options->text, "Full-text search: entries that contain all of these words");
  command->add_option("--order", options->order, "newest (first) or oldest");
  command->add_flag("--total,--count", options->count, "Only count matching entries; exact up to 1,000");
  command->add_option("--format", options->format, "csv: export all matching entries with names and old values")
      ->check(CLI::IsMember({"csv"}));
  command->add_option("--time-zone", options->time_zone, "Time zone in CSV, such as Europe/Berlin; default: UTC")
      ->needs("--format");
  add_limit(*command, options->limit);
  command->callback([command, options, &session, &action] {
    if (command->count("--limit") > 0 && (options->count || !options->format.empty()))
      session.no_effect("--limit", "with --total or --format");
    action = [options, &session] {
      const auto target = with_query("/v1/audit", {{"format", options->format},
                                                   {"time_zone", options->time_zone},
                                                   {"user", options->user},
                                                   {"action", options->action},
                                                   {"cluster", options->cluster},
                                                   {"tenant", options->tenant},
                                                   {"outcome", options->outcome},
                                                   {"from", options->from},
                                                   {"to", options->to},
                                                   {"text", options->text},
                                                   {"order", options->order}});
      if (options->count) return print_count(session, target);
      if (!options->format.empty()) return print_stream(session, target);
      auto entries = session.list(target, options->limit);
      // --json and --format csv have all of it.
      if (entries && !session.json) add_brief(*entries, "request", "asked");
      if (entries && session.terminal()) add_plain_words(*entries, "user");
      return session.print_items(entries, {{"SEQ", "seq", Shown::kInPipe},
                                           {"TIME", "at"},
                                           {"USER", "user", Shown::kInPipe},
                                           {"NAME", "user_name", Shown::kInPipe},
                                           {"BY", "by", Shown::kOnTerminal},
                                           {"ACTION", "action", Shown::kInPipe},
                                           {"CLUSTER", "cluster"},
                                           {"OPERATION", "operation_id", Shown::kInPipe},
                                           {"OUTCOME", "outcome"},
                                           {"REASON", "reason", Shown::kInPipe},
                                           {"DETAIL", "detail", Shown::kInPipe},
                                           {"ASKED", "asked", Shown::kInPipe},
                                           {"CHANGE", "change", Shown::kOnTerminal}});
    };
  });
}

void add_usage(CLI::App& app, Session& session, Action& action) {
  auto options = std::make_shared<ReportOptions>();
  auto* command = app.add_subcommand("usage", "Show used core, memory, disk and node hours");
  command->add_option("--from,--since", options->from,
                      "Start: a date, an RFC 3339 time or a duration such as 7d; default: 30 days before --to");
  command->add_option("--to", options->to, "End, exclusive; default: now");
  command->add_option("--tenant", options->tenant, "Only this tenant's");
  command->add_option("--cluster", options->cluster, "Only this cluster's");
  command->add_option("--by,--group", options->group, "cluster, tenant or interval")->capture_default_str();
  command->add_option("--format", options->format, "csv or jsonl instead of a table");
  command->callback([options, &session, &action] {
    action = [options, &session] {
      const bool lines = options->format.empty() && options->group == "interval";
      const auto format = lines ? std::string(session.json ? "jsonl" : "csv") : options->format;
      const auto target = with_query("/v1/usage", {{"from", options->from},
                                                   {"to", options->to},
                                                   {"tenant", options->tenant},
                                                   {"cluster", options->cluster},
                                                   {"group", options->group},
                                                   {"format", format}});
      if (session.json || !format.empty()) return print_stream(session, target);
      const auto report = session.get(target);
      if (!report) return print_error(report.error());
      std::cout << session.text_of(report->at("items").as_array(), {{"TENANT", "tenant"},
                                                                    {"CLUSTER", "cluster"},
                                                                    {"CPU H", "cpu_hours"},
                                                                    {"MEM GIB H", "mem_gib_hours"},
                                                                    {"DISK GIB H", "disk_gib_hours"},
                                                                    {"NODE H", "node_hours"}});
      return static_cast<int>(kSuccess);
    };
  });
}

void add_events(CLI::App& app, Session& session, Action& action) {
  auto options = std::make_shared<ReportOptions>();
  auto* command =
      app.add_subcommand("events", "Follow the event log, also across server restarts; with --at, up to that point");
  auto* from = command->add_option("--from", options->from_seq,
                                   "First event number; default: the next event, or with --at the first");
  command->add_flag("--snapshot", options->snapshot, "Begin with the current state of all clusters")->excludes(from);
  command->add_option("--tenant", options->tenant, "Only this tenant's");
  command->add_option("--cluster", options->cluster, "Only this cluster's");
  command->add_option("--kind", options->kind, "Only this kind, such as node_joined");
  command->callback([options, &session, &action] {
    action = [options, &session] {
      return follow_events(
          session,
          {.target = with_query("/v1/events",
                                {{"tenant", options->tenant}, {"cluster", options->cluster}, {"kind", options->kind}}),
           .from_seq = options->from_seq,
           .snapshot = options->snapshot});
    };
  });
}

void add_ledger(CLI::App& app, Session& session, Action& action) {
  auto options = std::make_shared<ReportOptions>();
  auto* command = app.add_subcommand("ledger", "Compare the reservations in the log with those of the platforms");
  command->add_option("--tenant", options->tenant, "Only this tenant's");
  command->add_option("--cluster", options->cluster, "Only this cluster");
  command->add_option(
      "--status", options->kind,
      "balanced, under_way, agent_away, kept, missing, volume_missing, differs, without_owner, foreign or hidden");
  command->callback([options, &session, &action] {
    action = [options, &session] {
      const auto target = with_query(
          "/v1/ledger", {{"tenant", options->tenant}, {"cluster", options->cluster}, {"status", options->kind}});
      return session.print_list(target, 0,
                                {{"CLUSTER", "cluster"},
                                 {"NODE", "node"},
                                 {"PLACE", "place", Shown::kInPipe},
                                 {"AGENT", "agent_id", Shown::kInPipe},
                                 {"STATUS", "status"},
                                 {"MEM", "ours.mem_mib"},
                                 {"MEM (PLATFORM)", "theirs.mem_mib"},
                                 {"DISK", "ours.disk_mib"},
                                 {"DISK (PLATFORM)", "theirs.disk_mib"},
                                 {"WHY", "why"}});
    };
  });
}

void add_nodes(CLI::App& app, Session& session, Action& action) {
  auto options = std::make_shared<ReportOptions>();
  auto* command = app.add_subcommand("nodes", "List the nodes of all clusters");
  command->add_option("--tenant", options->tenant, "Only this tenant's");
  command->add_option("--agent", options->agent, "Only on this agent (its id, or its address)");
  command->callback([options, &session, &action] {
    action = [options, &session] {
      return print_nodes(session, with_query("/v1/nodes", {{"tenant", options->tenant}, {"agent", options->agent}}),
                         {{"CLUSTER", "cluster"},
                          {"NODE", "name"},
                          {"STATE", "task.state", Shown::kInPipe},
                          {"JOINED", "task.joined", Shown::kInPipe},
                          {"ADDRESS", "place.hostname", Shown::kInPipe},
                          {"HTTP", "place.http_port", Shown::kInPipe},
                          {"AGENT", "place.agent_id", Shown::kInPipe}});
    };
  });
}

}  // namespace

int print_stream(const Session& session, const std::string& target) {
  const auto client = session.connect();
  if (!client) return print_error(client.error());
  std::optional<std::string> whole;  // JSON that becomes YAML
  const auto on_head = [&](const Reply& head) {
    if (session.output == "yaml") {
      if (head.content_type.starts_with("application/json")) whole.emplace();
    } else if (head.content_type.contains(session.json ? "json" : session.output)) {
      session.use->format = true;
    }
  };
  const auto take = [&](std::string_view piece) {
    if (whole) whole->append(piece);
    return whole || std::cout << piece;
  };
  auto reply =
      (*client)->stream({.target = session.as_of(target), .on_head = on_head}, take, std::chrono::seconds(120));
  if (!reply) return print_error(reply.error());
  if (const auto good = expect_success(std::move(*reply)); !good) return print_error(good.error());
  if (!whole) return kSuccess;
  const auto value = parse_json(*whole);
  if (value) session.print_data(*value);
  return value ? kSuccess : print_error(value.error());
}

void add_report_commands(CLI::App& app, Session& session, Action& action) {
  add_nodes(app, session, action);
  add_ledger(app, session, action);
  add_audit(app, session, action);
  add_usage(app, session, action);
  add_events(app, session, action);
}

}  // namespace esaas::api::cli
