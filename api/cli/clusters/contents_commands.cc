// esaas cluster lifecycle|content

#include <boost/json/array.hpp>

#include <algorithm>
#include <filesystem>
#include <iostream>
#include <map>
#include <memory>
#include <optional>

#include "api/cli/commands.h"
#include "api/cli/data_file.h"
#include "api/cli/unit_text.h"
#include "core/base/json_reading.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

struct ContentsOptions {
  std::string cluster, indices, repository, confirm, file;
  std::vector<std::string> keys;
  std::map<std::string, std::optional<std::uint32_t>> amounts;  // by member of a rule
  ChangeOptions change;
};
using Options = std::shared_ptr<ContentsOptions>;

/// A subcommand on one cluster, which runs `run`.
CLI::App* add(CLI::App& parent, Action& action, const Options& options, const char* name, const char* what,
              std::function<int(ContentsOptions&)> run) {
  auto* command = parent.add_subcommand(name, what);
  command->add_option("cluster", options->cluster, "The cluster's name")->required();
  command->callback([options, &action, run = std::move(run)] { action = [options, run] { return run(*options); }; });
  return command;
}

int show_lifecycle(const Session& session, const std::string& cluster) {
  const std::string target = cluster_path(cluster, "/lifecycle");
  auto shown = session.get(target);
  if (!shown) return print_error(shown.error());
  if (shown->contains("next_cursor")) {
    const auto all = session.list(target, 0);
    if (!all) return print_error(all.error());
    (*shown)["items"] = *all;
    shown->erase("next_cursor");
  }
  if (session.json) {
    session.print_data(*shown);
    return kSuccess;
  }
  std::cout << field(*shown, {"rules", "rules"}) << field(*shown, {"note", "note"});
  return session.print_items(array_at(*shown, {"items"}), {{"INDEX", "index"},
                                                           {"STATUS", "status"},
                                                           {"TIER", "tier"},
                                                           {"SIZE", "primary_bytes"},
                                                           {"DOCUMENTS", "documents"},
                                                           {"FINISHED", "finished_at", Shown::kInPipe},
                                                           {"DELETES", "deletes_at"},
                                                           {"WHY", "why"}});
}

/// The other rules stay, unless somebody changes the cluster in between. Without `rule` the one for these indices goes.
int change_rule(const Session& session, ContentsOptions& options, std::optional<json::object> rule) {
  const auto cluster = session.get(cluster_path(options.cluster));
  if (!cluster) return print_error(cluster.error());
  json::array rules = array_at(*cluster, {"spec", "lifecycle", "rules"});
  auto* found =
      std::ranges::find(rules, options.indices, [](const json::value& one) { return string_at(one, {"indices"}); });
  if (found == rules.end() && !rule)
    return print_error(
        {ErrorCode::kNotFound, "cluster " + options.cluster + " has no rule for " + options.indices, "", ""});
  if (found != rules.end()) found = rules.erase(found);
  if (rule) rules.insert(found, std::move(*rule));
  if (options.change.if_match.empty()) options.change.if_match = cell(*cluster, "revision");
  // A dry run is how one finds out whether to confirm.
  const std::string& confirm = options.change.dry_run ? options.cluster : options.confirm;
  return run_change(session, options.change, "PUT", cluster_path(options.cluster, "/lifecycle"),
                    {{"rules", std::move(rules)}, {"confirm", confirm}});
}

json::object rule_of(const ContentsOptions& options) {
  json::object rule{{"indices", options.indices}};
  for (const auto& [member, amount] : options.amounts) {
    if (amount) rule[member] = *amount;
  }
  if (!options.repository.empty()) rule["repository"] = options.repository;
  return rule;
}

void add_rule_options(CLI::App& command, ContentsOptions& options) {
  const auto amount = [&](const char* flag, const char* member, const char* what) {
    command.add_option(flag, options.amounts[member], what)->transform(in_unit(*unit_of(member)));
  };
  amount("--rollover-after", "rollover_after_s", "Roll over when the index is this old, such as 1d");
  amount("--rollover-size", "rollover_mib", "Roll over when its primary shards are this large, such as 50GiB");
  amount("--warm-after", "warm_after_s", "Move an index to the warm tier this long after its rollover or date");
  amount("--cold-after", "cold_after_s", "The same for the cold tier");
  amount("--merge-after", "merge_after_s", "Force merge an index this long after its rollover or date");
  amount("--delete-after", "delete_after_s", "Delete an index this long after its rollover or date, such as 30d");
  amount("--total-size", "total_mib", "Delete the oldest indices while the primary shards of all are larger");
  command.add_option("--snapshot-to", options.repository, "Take a snapshot to this repository before each deletion");
}

void add_lifecycle(CLI::App& cluster, Session& session, Action& action) {
  auto* lifecycle = cluster.add_subcommand("lifecycle", "Roll over, move, merge and delete indices as they age");
  lifecycle->require_subcommand(1);
  add(*lifecycle, action, std::make_shared<ContentsOptions>(), "show", "Show the rules, and the stage of each index",
      [&session](ContentsOptions& options) { return show_lifecycle(session, options.cluster); });
  for (const bool sets : {true, false}) {
    auto options = std::make_shared<ContentsOptions>();
    auto* command = add(*lifecycle, action, options, sets ? "set" : "remove",
                        sets ? "Add or replace the rule for some indices; --dry-run lists what it would delete"
                             : "Remove the rule for some indices",
                        [&session, sets](ContentsOptions& given) {
                          return change_rule(session, given, sets ? std::optional(rule_of(given)) : std::nullopt);
                        });
    command
        ->add_option("indices", options->indices,
                     "A data stream, an alias, a name without its date or number, or a pattern")
        ->required();
    if (sets) add_rule_options(*command, *options);
    command->add_option("--confirm", options->confirm, "Repeat the cluster's name if a rule deletes indices");
    add_change_options(*command, options->change);
  }
}

int apply_content(const Session& session, ContentsOptions& options) {
  const std::string target = cluster_path(options.cluster, "/content");
  auto body = options.file.empty() ? session.get(target) : read_body(options.file, options.change);
  if (!body) return print_error(body.error());
  // So that what `show --json` prints can be applied.
  if (auto* items = body->if_contains("items"); items != nullptr && items->is_array()) {
    for (json::value& item : items->get_array()) {
      for (const char* member : {"status", "drift"}) {
        if (item.is_object()) item.get_object().erase(member);
      }
      const std::filesystem::path from(text_at(item, {"body", "from"}));
      if (from.empty() || string_at(item, {"kind"}) != "file") continue;
      const auto text = read_text_file(std::filesystem::path(options.file).parent_path() / from, "from");
      if (!text) return print_error(text.error());
      item.get_object()["body"] = json::object{{"text", *text}};
    }
  }
  return run_change(session, options.change, "PUT", target, *body);
}

int show_content(const Session& session, const std::string& cluster) {
  const auto shown = session.get(cluster_path(cluster, "/content"));
  if (!shown) return print_error(shown.error());
  if (session.json) {
    session.print_data(*shown);
    return kSuccess;
  }
  return session.print_items(array_at(*shown, {"items"}),
                             {{"KIND", "kind"}, {"NAME", "name"}, {"STATUS", "status"}, {"DRIFT", "drift"}});
}

void add_content(CLI::App& cluster, Session& session, Action& action) {
  auto* content =
      cluster.add_subcommand("content", "Declare templates, pipelines, aliases and files, and see their drift");
  content->require_subcommand(1);
  add(*content, action, std::make_shared<ContentsOptions>(), "show",
      "List what is declared, and how the engine differs",
      [&session](ContentsOptions& options) { return show_content(session, options.cluster); });
  const auto apply = [&session](ContentsOptions& options) { return apply_content(session, options); };
  auto set = std::make_shared<ContentsOptions>();
  auto* command = add(*content, action, set, "set", "Replace all that is declared; it can be undone", apply);
  command->add_option("--file,-f", set->file, "YAML or JSON with items, each with kind, name and body")->required();
  add_change_options(*command, set->change);
  auto repaired = std::make_shared<ContentsOptions>();
  add_change_options(*add(*content, action, repaired, "repair", "Put back what has drifted", apply), repaired->change);
}

/// Each word is KEY=FILE. A value never stands on the command line, where other users could read it.
int set_keys(const Session& session, const ContentsOptions& options) {
  json::object values;
  for (const std::string& word : options.keys) {
    const std::size_t equals = word.find('=');
    if (equals == std::string::npos)
      return print_error({ErrorCode::kInvalidArgument, word + " is not KEY=FILE", "keys", "type"});
    const auto text = read_text_file(word.substr(equals + 1), "keys");
    if (!text)
      return print_error(
          {ErrorCode::kInvalidArgument, "cannot read the file of " + word.substr(0, equals), "keys", "readable"});
    values[word.substr(0, equals)] = text->substr(0, text->find_last_not_of("\r\n") + 1);
  }
  return run_change(session, options.change, "PATCH", cluster_path(options.cluster, "/keystore"), {{"values", values}});
}

int remove_keys(const Session& session, const ContentsOptions& options) {
  json::object values;
  for (const std::string& key : options.keys) values[key] = nullptr;
  return run_change(session, options.change, "PATCH", cluster_path(options.cluster, "/keystore"), {{"values", values}});
}

int list_keys(const Session& session, const std::string& name) {
  const auto cluster = session.get(cluster_path(name));
  if (!cluster) return print_error(cluster.error());
  json::array items;
  for (const json::value& key : array_at(*cluster, {"spec", "keystore", "keys"}))
    items.push_back(json::object{{"key", key}});
  return session.print_items(items, {{"KEY", "key"}});
}

void add_keystore(CLI::App& cluster, Session& session, Action& action) {
  auto* keystore =
      cluster.add_subcommand("keystore", "Give the nodes secure settings, such as the credentials of a bucket");
  keystore->require_subcommand(1);
  add(*keystore, action, std::make_shared<ContentsOptions>(), "list", "List the keys",
      [&session](ContentsOptions& options) { return list_keys(session, options.cluster); });
  for (const bool sets : {true, false}) {
    auto options = std::make_shared<ContentsOptions>();
    auto* command =
        add(*keystore, action, options, sets ? "set" : "remove",
            sets ? "Set values; only a new key restarts the nodes" : "Remove keys, and restart the nodes",
            [&session, sets](ContentsOptions& given) { return (sets ? set_keys : remove_keys)(session, given); });
    command->add_option("keys", options->keys, sets ? "KEY=FILE, where the file has the value" : "Their names")
        ->required();
    add_change_options(*command, options->change);
  }
}

}  // namespace

void add_contents_commands(CLI::App& cluster, Session& session, Action& action) {
  add_lifecycle(cluster, session, action);
  add_content(cluster, session, action);
  add_keystore(cluster, session, action);
}

}  // namespace esaas::api::cli
