// esaas cluster search|request|queries

#include <boost/json/serialize.hpp>

#include <iostream>
#include <memory>
#include <ranges>
#include <set>

#include "api/cli/commands.h"
#include "core/base/json_reading.h"
#include "store/os/worker.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

constexpr std::uint32_t kFollowedMax = 500;

struct SearchOptions {
  std::string cluster, indices, query, from, to, time_field = "@timestamp", method, path, body;
  std::uint32_t size = 20;
  bool follows = false, slow = false;
};

/// A read needs no idempotency key and is no change, although it is a POST.
Result<json::object> post(const Session& session, const std::string& target, const json::object& body) {
  return send_change(session, {}, "POST", target, body);
}

std::string line_of(const json::object& hit, const std::string& time_field) {
  std::string line = hit.contains("time") ? cell(hit, "time") : cell(hit, "id");
  for (const auto& [name, value] : object_at(hit, {"fields"})) {
    if (name != time_field) line.append(" ").append(cell({{"text", std::string(name) + "=" + text_at(value)}}, "text"));
  }
  return line;
}

/// Oldest first, like a file of logs. Gives the keys of all.
std::set<std::string> print_new(const Session& session, const SearchOptions& options, const json::array& hits,
                                const std::set<std::string>& printed) {
  std::set<std::string> keys;
  for (const json::value& hit : hits | std::views::reverse) {
    const std::string& key = *keys.insert(text_at(hit, {"index"}) + "/" + text_at(hit, {"id"})).first;
    if (!printed.contains(key))
      std::cout << (session.json ? session.data_text(hit) : line_of(object_at(hit), options.time_field) + "\n");
  }
  std::cout.flush();
  return keys;
}

int follow(const Session& session, const SearchOptions& options, json::object body) {
  body["size"] = kFollowedMax;
  if (options.from.empty()) body["from"] = "5m";
  std::set<std::string> printed;
  for (bool is_first = true; std::cout.good(); store::rest({}, std::chrono::seconds{2})) {
    const auto found = post(session, cluster_path(options.cluster, "/search"), body);
    if (!found && (is_first || found.error().code != ErrorCode::kUnavailable)) return print_error(found.error());
    if (!found) continue;
    const std::set<std::string> keys = print_new(session, options, array_at(*found, {"items"}), printed);
    const bool overlaps = std::ranges::any_of(keys, [&](const std::string& key) { return printed.contains(key); });
    if (!std::exchange(is_first, false) && keys.size() == kFollowedMax && !overlaps)
      std::cerr << "esaas: more documents arrive than can be followed, and some are skipped: narrow the query\n";
    printed = keys;
  }
  return kSuccess;
}

int search(const Session& session, const SearchOptions& options) {
  const json::object body{{"indices", options.indices}, {"query", options.query},           {"from", options.from},
                          {"to", options.to},           {"time_field", options.time_field}, {"size", options.size}};
  if (options.follows) return follow(session, options, body);
  const auto found = post(session, cluster_path(options.cluster, "/search"), body);
  if (!found) return print_error(found.error());
  if (session.json) {
    session.print_data(*found);
    return kSuccess;
  }
  const std::size_t shown = print_new(session, options, array_at(*found, {"items"}), {}).size();
  std::cerr << shown << " of " << cell(*found, "total") << " documents"
            << (is_true(*found, {"is_partial"}) ? "; some shards did not answer" : "") << "\n";
  if (found->contains("failure")) std::cerr << "esaas: " << cell(*found, "failure") << "\n";
  return kSuccess;
}

int request(const Session& session, const SearchOptions& options) {
  const auto answer = post(session, cluster_path(options.cluster, "/requests"),
                           {{"method", options.method}, {"path", options.path}, {"body", options.body}});
  if (!answer) return print_error(answer.error());
  const std::string_view body = string_at(*answer, {"body"});
  std::cout << body << (body.ends_with('\n') ? "" : "\n");
  return number_at(*answer, {"status"}) < 400 ? kSuccess : kRefused;
}

int list_queries(const Session& session, const SearchOptions& options) {
  const auto sampled = session.get(cluster_path(options.cluster, "/queries"));
  if (!sampled) return print_error(sampled.error());
  return session.print_items(array_at(*sampled, {options.slow ? "slow" : "frequent"}),
                             {{"USER", "user"},
                              {"PERCENT", "percent"},
                              {"MEAN MS", "mean_ms"},
                              {"MAX MS", "max_ms"},
                              {"LAST", "last_at", Shown::kInPipe},
                              {"PATH", "path"},
                              {"SHAPE", "shape"}});
}

}  // namespace

void add_search_commands(CLI::App& cluster, Session& session, Action& action) {
  auto options = std::make_shared<SearchOptions>();
  const auto add = [&](const char* name, const char* what, int (*run)(const Session&, const SearchOptions&)) {
    auto* command = cluster.add_subcommand(name, what);
    command->add_option("cluster", options->cluster, "The cluster's name")->required();
    command->callback(
        [options, run, &session, &action] { action = [options, run, &session] { return run(session, *options); }; });
    return command;
  };
  auto* searched = add("search", "Search the newest documents; needs the role searcher", search);
  searched->add_option("indices", options->indices, "Names or patterns, with commas between them")->required();
  searched->add_option("query", options->query, "In Lucene's syntax, such as 'level:error timeout'");
  searched->add_option("--from", options->from, "A time, or so long ago, such as 15m");
  auto* to = searched->add_option("--to", options->to, "The end of the range; default: now");
  searched->add_option("--time-field", options->time_field, "The field with the time")->capture_default_str();
  searched->add_option("--limit", options->size, "Number of documents, at most 500")->capture_default_str();
  searched->add_flag("--follow,-f", options->follows, "Print new documents as they arrive")->excludes(to);
  auto* typed = add("request", "Send the engine a request that only reads; needs the role searcher", request);
  typed->add_option("method", options->method, "GET or POST")->required();
  typed->add_option("path", options->path, "Such as /logs/_count")->required();
  typed->add_option("body", options->body, "JSON");
  add("queries", "List the frequent or the slow searches at the proxies, by user and shape", list_queries)
      ->add_flag("--slow", options->slow, "Those that took a second or more");
}

}  // namespace esaas::api::cli
