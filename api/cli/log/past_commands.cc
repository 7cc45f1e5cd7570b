// esaas trace, diff: what led to what, and what differs between two moments.

#include <re2/re2.h>

#include <algorithm>
#include <iostream>
#include <memory>

#include "api/cli/commands.h"
#include "core/base/url.h"

namespace esaas::api::cli {
namespace {

bool is_seq(const std::string& text) {
  return !text.empty() && std::ranges::all_of(text, [](char c) { return c >= '0' && c <= '9'; });
}

/// Nobody has asked for another one.
std::string text_unless(const Session& session, const std::string& format) {
  if (!format.empty()) return format;
  return session.json ? "json" : "text";
}

struct TraceOptions {
  std::string subject;
  std::string format;
};

void add_trace(CLI::App& app, const Session& session, Action& action) {
  auto options = std::make_shared<TraceOptions>();
  auto* command =
      app.add_subcommand("trace", "Show the events of an operation, or the causes and effects of an event, as a tree");
  command->add_option("subject", options->subject, "An operation's id (op-4711), or the seq of an event (4711)")
      ->required();
  command->add_option("--format", options->format, "text, json, or otlp: spans for Jaeger or Tempo")
      ->check(CLI::IsMember({"text", "json", "otlp"}));
  command->callback([options, &session, &action] {
    action = [options, &session] {
      const std::string name = percent_encode(options->subject);
      const std::string path = is_seq(options->subject) ? "/v1/events/" + name + "/trace" : "/v1/trace/" + name;
      return print_stream(session, with_query(path, {{"format", text_unless(session, options->format)}}));
    };
  });
}

struct DiffOptions {
  std::string from, to, cluster, tenant;
};

/// False for what only the controller cares for.
bool is_for_people(const boost::json::object& difference) {
  static const re2::RE2 kOfCluster(
      R"(-|(spec|labels|phase|is_protected|deleted|repositories|users|kept|following\.stage|health\.(status|nodes)).*|)"
      R"(nodes\[[^]]*\](\.attempt|\.place\.hostname|\.task\.state|\.resources.*)?)");
  static const re2::RE2 kBookkeeping("clock|digest|_seq|_id$");
  const std::string object = cell(difference, "object");
  const std::string path = cell(difference, "path");
  return object == "cluster" ? re2::RE2::FullMatch(path, kOfCluster)
                             : object != "operation" && !re2::RE2::PartialMatch(path, kBookkeeping);
}

/// A row for each field that a person would know; what is added or removed as a whole is only named.
int print_diff_table(const Session& session, const std::string& target) {
  auto diff = session.get(target);
  if (!diff) return print_error(diff.error());
  boost::json::array rows;
  for (boost::json::value& value : diff->at("items").as_array()) {
    boost::json::object& item = value.as_object();
    if (!is_for_people(item)) continue;
    std::string path = cell(item, "path");
    std::ranges::replace(path, '_', ' ');
    const std::string change = cell(item, "change");
    rows.push_back(boost::json::object{
        {"of", cell(item, "object") + (item.contains("name") ? " " + cell(item, "name") : "")},
        {"field", path},
        {"change", change == "changed" ? cell(item, "before") + " -> " + cell(item, "after") : change}});
  }
  std::cout << session.prose("From event " + cell(*diff, "from.seq") + " (" + cell(*diff, "from.at") + ") to event " +
                             cell(*diff, "to.seq") + " (" + cell(*diff, "to.at") + ")")
            << session.text_of(rows, {{"OF", "of"}, {"FIELD", "field"}, {"CHANGE", "change"}});
  if (rows.size() < diff->at("items").as_array().size())
    std::cout << "(-o wide also shows the controller's own fields)\n";
  if (cell(*diff, "truncated") == "true") std::cout << "There are more differences: name a cluster or a tenant.\n";
  return kSuccess;
}

void add_diff(CLI::App& app, const Session& session, Action& action) {
  auto options = std::make_shared<DiffOptions>();
  auto* command = app.add_subcommand("diff", "Show the differences between two points in time");
  command->add_option("--from", options->from, "The seq of an event, or an RFC 3339 time")->required();
  command->add_option("--to", options->to, "The same; default: now");
  command->add_option("--cluster", options->cluster, "Only this cluster");
  command->add_option("--tenant", options->tenant, "Only this tenant's");
  command->callback([options, &session, &action] {
    action = [options, &session] {
      const bool is_table = session.terminal().has_value();
      const std::string target = with_query("/v1/diff", {{"from", options->from},
                                                         {"to", options->to},
                                                         {"cluster", options->cluster},
                                                         {"tenant", options->tenant},
                                                         {"format", session.json || is_table ? "json" : "text"}});
      return is_table ? print_diff_table(session, target) : print_stream(session, target);
    };
  });
}

}  // namespace

void add_past_commands(CLI::App& app, const Session& session, Action& action) {
  add_trace(app, session, action);
  add_diff(app, session, action);
}

}  // namespace esaas::api::cli
