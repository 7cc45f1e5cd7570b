// esaas cluster lifecycle|content

#include <boost/json/array.hpp>

#include <algorithm>
#include <iostream>

#include "api/cli/clusters/patch.h"
#include "api/cli/commands.h"
#include "api/cli/data_file.h"
#include "core/base/json_reading.h"
#include "core/definition/merging.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

int show_lifecycle(const Session& session, const Patch& given) {
  const std::string target = cluster_path(given.cluster, "/lifecycle");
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
  (session.output == "csv" ? std::cerr : std::cout)
      << field(*shown, {"rules", "rules"}) << field(*shown, {"note", "note"});
  return session.print_items(array_at(*shown, {"items"}), {{"INDEX", "index"},
                                                           {"STATUS", "status"},
                                                           {"TIER", "tier"},
                                                           {"SIZE", "primary_bytes"},
                                                           {"DOCUMENTS", "documents"},
                                                           {"FINISHED", "finished_at", Shown::kInPipe},
                                                           {"DELETES", "deletes_at"},
                                                           {"WHY", "why"}});
}

/// A new rule comes last, so that it takes no index from the others.
Result<int> set_rule(const Session& session, Patch& patch) {
  ESAAS_TRY(const auto now, read_for_change(session, cluster_path(patch.cluster, "/definition"), patch.change));
  json::array order = array_at(now, {"lifecycle_order"});
  if (json_at(now, {"lifecycle", patch.name}).is_null()) order.emplace_back(patch.name);
  if (const json::value other = patch.take("before"); !other.is_null()) {
    if (std::ranges::count(order, other) == 0 || text_at(other) == patch.name)
      return fail(ErrorCode::kInvalidArgument, "the cluster has no other rule for " + text_at(other), "before");
    order.erase(std::ranges::find(order, json::value(patch.name)));
    order.insert(std::ranges::find(order, other), json::value(patch.name));
  }
  if (!patch.merges) patch.values = definition::replacing(*model::LifecycleRule::descriptor(), patch.values);
  return run_patch(session, patch, {},
                   json::object{{"lifecycle", {{patch.name, patch.values}}}, {"lifecycle_order", std::move(order)}});
}

int remove_rule(const Session& session, Patch& patch) {
  return run_patch(session, patch, {"lifecycle", patch.name}, nullptr, "has no rule for " + patch.name);
}

void add_rule_options(const PatchCommand& set) {
  set.amount("--rollover-after", "rollover_after_s", "Roll over when the index is this old, such as 1d");
  set.amount("--rollover-size", "rollover_mib", "Roll over when its primary shards are this large, such as 50GiB");
  set.amount("--warm-after", "warm_after_s", "Move an index to the warm tier this long after its rollover or date");
  set.amount("--cold-after", "cold_after_s", "The same for the cold tier");
  set.amount("--merge-after", "merge_after_s", "Force merge an index this long after its rollover or date");
  set.amount("--delete-after", "delete_after_s", "Delete an index this long after its rollover or date, such as 30d");
  set.amount("--total-size", "total_mib", "Delete the oldest indices while the primary shards of all are larger");
  set.text("--repository,--snapshot-to", "repository", "Take a snapshot to this repository before each deletion");
  set.amount("--spare-for", "spare_s", "Spare an index so long if it arrives or is written to late; default: up to 1d");
  set.text("--before", "before", "Put the rule before the one for these indices; default: where it is, or last");
  set.merge_flag();
}

void add_lifecycle(CLI::App& cluster, Session& session, Action& action) {
  auto* lifecycle = cluster.add_subcommand("lifecycle", "Roll over, move, merge and delete indices as they age");
  lifecycle->require_subcommand(1);
  add_cluster_read(*lifecycle, session, action, "show", "Show the rules, and the stage of each index", show_lifecycle);
  const PatchCommand set(*lifecycle, session, action, "set",
                         "Add or replace the rule for some indices; --dry-run lists what it would delete", set_rule);
  add_rule_options(set);
  const PatchCommand remove(*lifecycle, session, action, "remove", "Remove the rule for some indices", remove_rule);
  for (const PatchCommand* command : {&set, &remove}) {
    command->item("indices", "A data stream, an alias, a name without its date or number, or a pattern");
    command->confirm("Repeat the cluster's name if a rule deletes indices");
  }
}

/// No patch: the same content is sent again to put back what has drifted.
Result<int> apply_content(const Session& session, Patch& options) {
  const std::string target = cluster_path(options.cluster, "/content");
  const std::string file = text_at(options.take("file"));
  ESAAS_TRY(json::object body,
            file.empty() ? read_for_change(session, target, options.change) : read_body(file, options.change));
  ESAAS_CHECK(read_content_items(body.if_contains("items"), file));
  if (options.merges && body["items"].is_array()) {
    ESAAS_TRY(json::object declared, read_for_change(session, target, options.change));
    ESAAS_CHECK(read_content_items(declared.if_contains("items"), {}));
    json::array& items = body["items"].get_array();
    for (const json::value& one : array_at(declared, {"items"})) {
      const auto is_it = [&](const json::value& given) {
        return json_at(given, {"kind"}) == json_at(one, {"kind"}) && json_at(given, {"name"}) == json_at(one, {"name"});
      };
      if (std::ranges::none_of(items, is_it)) items.push_back(one);
    }
  }
  return run_change(session, options.change, "PUT", target, body);
}

int show_content(const Session& session, const Patch& given) {
  const auto shown = session.get(cluster_path(given.cluster, "/content"));
  if (!shown) return print_error(shown.error());
  if (session.json) {
    session.print_data(*shown);
    return kSuccess;
  }
  return session.print_items(
      array_at(*shown, {"items"}),
      {{"KIND", "kind"}, {"NAME", "name"}, {"STATUS", "status"}, {"DRIFT", "drift"}, {"MATCHES", "matches"}});
}

void add_content(CLI::App& cluster, Session& session, Action& action) {
  auto* content =
      cluster.add_subcommand("content", "Declare templates, pipelines, aliases and files, and see their drift");
  content->require_subcommand(1);
  add_cluster_read(*content, session, action, "show", "List what is declared, and how the engine differs",
                   show_content);
  const PatchCommand set(*content, session, action, "set", "Replace all that is declared; it can be undone",
                         apply_content);
  set.text("--file,-f", "file", "YAML or JSON with items, each with kind, name and body")->required();
  set.merge_flag();
  const PatchCommand repair(*content, session, action, "repair", "Put back what has drifted", apply_content);
}

/// Each word is KEY=FILE. A value never stands on the command line, where other users could read it.
int set_keys(const Session& session, Patch& options) {
  json::object values;
  for (const std::string& word : options.take_texts("keys")) {
    const std::size_t equals = word.find('=');
    if (equals == std::string::npos)
      return print_error({ErrorCode::kInvalidArgument, word + " is not KEY=FILE", "keys", "type"});
    const auto text = read_text_file(word.substr(equals + 1), "keys");
    if (!text && text.error().rule != "readable") return print_error(text.error());
    if (!text)
      return print_error(
          {ErrorCode::kInvalidArgument, "cannot read the file of " + word.substr(0, equals), "keys", "readable"});
    values[word.substr(0, equals)] = text->substr(0, text->find_last_not_of("\r\n") + 1);
  }
  return run_change(session, options.change, "PATCH", cluster_path(options.cluster, "/keystore"), {{"values", values}});
}

int remove_keys(const Session& session, Patch& options) {
  json::object values;
  for (const std::string& key : options.take_texts("keys")) values[key] = nullptr;
  return run_change(session, options.change, "PATCH", cluster_path(options.cluster, "/keystore"), {{"values", values}});
}

int list_keys(const Session& session, const Patch& given) {
  const auto cluster = session.get(cluster_path(given.cluster));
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
  add_cluster_read(*keystore, session, action, "list", "List the keys", list_keys);
  PatchCommand(*keystore, session, action, "set", "Set values; only a new key restarts the nodes", set_keys)
      .texts("keys", "keys", "KEY=FILE, where the file has the value")
      ->required();
  PatchCommand(*keystore, session, action, "remove", "Remove keys, and restart the nodes", remove_keys)
      .texts("keys", "keys", "Their names")
      ->required();
}

}  // namespace

void add_contents_commands(CLI::App& cluster, Session& session, Action& action) {
  add_lifecycle(cluster, session, action);
  add_content(cluster, session, action);
  add_keystore(cluster, session, action);
}

}  // namespace esaas::api::cli
