// esaas cluster endpoints|proxies|kibana|companion

#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <iostream>
#include <map>
#include <memory>

#include "api/cli/change.h"
#include "api/cli/clusters/present_cluster.h"
#include "api/cli/clusters/settings_text.h"
#include "api/cli/commands.h"
#include "api/cli/unit_text.h"
#include "core/base/json_reading.h"
#include "core/base/url.h"
#include "store/os/secret_file.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

struct CompanionOptions {
  std::string cluster;
  ChangeOptions change;
  std::uint32_t count = 2, cpus_milli = 0, mem_mib = 0, disk_mib = 0;
  std::vector<std::string> users, removed_users, networks;
  bool open = false, any_network = false, preemptible = false;
  std::string version, user;
  std::uint32_t requests_per_s = 0, concurrent = 0;
  std::string name, kind, kafka, consumer_group;
  std::vector<std::string> parameters, topics, constraints;
};
using Options = std::shared_ptr<CompanionOptions>;

CLI::App* add(CLI::App& parent, const Options& options, const std::string& name, const std::string& what) {
  auto* command = parent.add_subcommand(name, what);
  command->add_option("cluster", options->cluster, "The cluster's name")->required();
  return command;
}

CLI::App* add_change(CLI::App& parent, const Options& options, const std::string& name, const std::string& what) {
  auto* command = add(parent, options, name, what);
  add_change_options(*command, options->change);
  return command;
}

void add_resources(CLI::App* command, const Options& options) {
  command->add_option("--cpus-milli", options->cpus_milli, "CPU of each in thousandths of a core")
      ->transform(in_unit(Unit::kMilli));
  command->add_option("--mem-mib", options->mem_mib, "Memory, each")->transform(in_unit(Unit::kMib));
  command->add_option("--disk-mib", options->disk_mib, "Disk, each")->transform(in_unit(Unit::kMib));
}

void put_resources(const CompanionOptions& options, json::object& body) {
  json::object resources;
  if (options.cpus_milli != 0) resources["cpus_milli"] = options.cpus_milli;
  if (options.mem_mib != 0) resources["mem_mib"] = options.mem_mib;
  if (options.disk_mib != 0) resources["disk_mib"] = options.disk_mib;
  if (!resources.empty()) body["resources"] = std::move(resources);
}

/// "NAME", who keeps his password, or "NAME:FILE" with the password in the file's first line; "-" is the standard
/// input. Never on the command line, where others could read it.
Result<json::object> user_of(const std::string& text) {
  const auto colon = text.find(':');
  json::object user{{"name", text.substr(0, colon)}};
  if (colon == std::string::npos) return user;
  const std::string file = text.substr(colon + 1);
  ESAAS_TRY(user["password"], file == "-" ? store::read_secret(std::cin, "the standard input", "user")
                                          : store::read_secret(file, "user"));
  return user;
}

std::int64_t proxy_count(const json::object& cluster) {
  for (const json::value& group : array_at(cluster, {"spec", "node_groups"})) {
    if (string_at(group, {"name"}) == "proxy") return number_at(group, {"count"});
  }
  return 0;
}

/// `before` with the changes that the options name.
Result<json::object> changed_access(const CompanionOptions& options, const json::object& before) {
  std::map<std::string, json::object> users;
  for (const json::value& user : array_at(before, {"users"}))
    users[text_at(user, {"name"})]["name"] = text_at(user, {"name"});
  for (const std::string& name : options.removed_users) {
    if (users.erase(name) == 0)
      return fail(ErrorCode::kInvalidArgument, "the proxies have no user " + name, "remove-user");
  }
  // Scripts revoke a user by leaving it out of this list.
  if (!options.users.empty()) users.clear();
  for (const std::string& text : options.users) {
    ESAAS_TRY(const auto user, user_of(text));
    users[text_at(user, {"name"})] = user;
  }
  if (users.empty() && !options.removed_users.empty()) {
    return fail(ErrorCode::kInvalidArgument,
                "without its last user the cluster would ask for no password: use --open for that, with --allow to "
                "keep networks",
                "remove-user");
  }
  json::array list;
  for (const auto& [name, user] : users) list.push_back(user);
  json::array allowed(options.networks.begin(), options.networks.end());
  if (allowed.empty() && !options.any_network) allowed = array_at(before, {"allowed"});
  return json::object{{"users", std::move(list)}, {"allowed", std::move(allowed)}};
}

/// What the options do not name stays.
Result<json::object> proxies_body(const Session& session, CompanionOptions& options, bool has_count) {
  const bool edits_access = !options.open && (options.any_network || !options.users.empty() ||
                                              !options.removed_users.empty() || !options.networks.empty());
  json::object cluster;
  if (edits_access || !has_count) {
    ESAAS_TRY(cluster, read_for_change(session, options.cluster, "proxies", options.change));
  }
  json::object body{{"count", options.count}};
  if (!has_count && proxy_count(cluster) != 0) body["count"] = proxy_count(cluster);
  put_resources(options, body);
  if (options.open) cluster.clear();
  if (options.open || edits_access) {
    ESAAS_TRY(body["access"], changed_access(options, object_at(cluster, {"spec", "access"})));
  }
  return body;
}

void add_proxies(CLI::App& parent, Session& session, Action& action) {
  auto options = std::make_shared<CompanionOptions>();
  auto* command = add_change(parent, options, "proxies", "Set the cluster's proxies, and who may use it through them");
  const auto* count =
      command->add_option("--count", options->count, "Number of proxies; 0 removes them; default: as it is, or 2");
  add_resources(command, options);
  command->add_option("--user", options->users,
                      "NAME:FILE, with the password in the file (-: standard input); NAME alone keeps the password; "
                      "may be repeated. Users that are not listed lose access");
  auto* removed =
      command->add_option("--remove-user", options->removed_users, "This user loses access; may be repeated");
  auto* allow =
      command->add_option("--allow", options->networks,
                          "Only from this network, as 10.0.0.0/8; may be repeated. Replaces the present networks");
  command->add_flag("--any-network", options->any_network, "Allow every network; passwords stay")->excludes(allow);
  command
      ->add_flag("--open", options->open,
                 "Remove all passwords and network limits, except those given by --user and --allow")
      ->excludes(removed);
  command->callback([options, count, &session, &action] {
    action = [options, has_count = count->count() != 0, &session] {
      const auto body = proxies_body(session, *options, has_count);
      if (!body) return print_error(body.error());
      return run_change(session, options->change, "PUT", cluster_path(options->cluster, "/proxies"), *body);
    };
  });
}

/// The limits of the others stay, unless somebody changes the cluster in between.
int set_limit(const Session& session, CompanionOptions& options) {
  const auto cluster = session.get(cluster_path(options.cluster));
  if (!cluster) return print_error(cluster.error());
  const std::int64_t count = proxy_count(*cluster);
  if (count == 0) {
    return print_error({ErrorCode::kConflict,
                        "limits are kept by the proxies: first `esaas cluster proxies " + options.cluster + "`", "",
                        "has_proxies"});
  }
  json::array users;
  for (const json::value& one : array_at(*cluster, {"spec", "access", "limits", "users"})) {
    if (string_at(one, {"user"}) != options.user) users.push_back(one);
  }
  if (!options.open) {
    users.push_back(json::object{
        {"user", options.user}, {"requests_per_s", options.requests_per_s}, {"concurrent", options.concurrent}});
  }
  if (options.change.if_match.empty()) options.change.if_match = cell(*cluster, "revision");
  return run_change(session, options.change, "PUT", cluster_path(options.cluster, "/proxies"),
                    {{"count", count}, {"limits", json::object{{"users", std::move(users)}}}});
}

void add_limit_command(CLI::App& parent, Session& session, Action& action) {
  auto options = std::make_shared<CompanionOptions>();
  auto* command = add_change(parent, options, "limit", "Show or set how much a user may ask through each proxy");
  command->add_option("user", options->user,
                      "A user, or the address of a client without one; default: each of the others");
  auto* rate = command->add_option("--rate", options->requests_per_s, "Requests a second; 0: no limit");
  auto* concurrent = command->add_option("--concurrent", options->concurrent, "Requests at once; 0: no limit");
  command->add_flag("--remove", options->open, "Remove this entry")->excludes(rate, concurrent);
  command->callback([options, rate, concurrent, &session, &action] {
    action = [options, changes = options->open || rate->count() + concurrent->count() != 0, &session] {
      if (changes) return set_limit(session, *options);
      const auto cluster = session.get(cluster_path(options->cluster));
      if (!cluster) return print_error(cluster.error());
      return session.print_items(array_at(*cluster, {"spec", "access", "limits", "users"}),
                                 {{"USER", "user"}, {"RATE", "requests_per_s"}, {"CONCURRENT", "concurrent"}});
    };
  });
}

void add_kibana(CLI::App& parent, Session& session, Action& action) {
  auto* kibana = parent.add_subcommand("kibana", "Install Kibana behind the cluster's address, or remove it");
  kibana->require_subcommand(1);
  auto installed = std::make_shared<CompanionOptions>();
  auto* install = add_change(*kibana, installed, "install", "Install Kibana");
  install->add_option("--version", installed->version,
                      "Kibana version; default: the one configured for the cluster's version");
  add_resources(install, installed);
  install->add_flag("--preemptible", installed->preemptible, "Run on revocable resources");
  install->callback([installed, &session, &action] {
    action = [installed, &session] {
      json::object body{{"preemptible", installed->preemptible}};
      if (!installed->version.empty()) body["version"] = installed->version;
      put_resources(*installed, body);
      return run_change(session, installed->change, "POST", cluster_path(installed->cluster, "/kibana"), body);
    };
  });
  auto removed = std::make_shared<CompanionOptions>();
  add_change(*kibana, removed, "remove", "Remove Kibana")->callback([removed, &session, &action] {
    action = [removed, &session] {
      return run_change(session, removed->change, "DELETE", cluster_path(removed->cluster, "/kibana"), {});
    };
  });
}

Result<json::object> companion_body(const CompanionOptions& options, bool has_count) {
  json::object body{{"kind", options.kind}, {"preemptible", options.preemptible}};
  if (has_count) body["count"] = options.count;
  put_resources(options, body);
  ESAAS_TRY(body["constraints"], constraints_of(options.constraints));
  json::array parameters;
  for (const std::string& text : options.parameters) {
    const auto equals = text.find('=');
    if (equals == std::string::npos) return fail(ErrorCode::kInvalidArgument, text + " is not KEY=VALUE", "parameter");
    parameters.push_back(json::object{{"key", text.substr(0, equals)}, {"value", text.substr(equals + 1)}});
  }
  body["parameters"] = std::move(parameters);
  if (options.kafka.empty()) return body;
  body["kafka"] = json::object{{"name", options.kafka},
                               {"topics", json::array(options.topics.begin(), options.topics.end())},
                               {"group", options.consumer_group}};
  return body;
}

std::string companion_path(const CompanionOptions& options) {
  return cluster_path(options.cluster, "/companions/" + percent_encode(options.name));
}

void add_set_companion(CLI::App& parent, Session& session, Action& action) {
  auto options = std::make_shared<CompanionOptions>();
  auto* command =
      add_change(parent, options, "set", "Add a companion, or replace its definition one instance at a time");
  command->add_option("name", options->name, "The companion's name")->required();
  command->add_option("--kind", options->kind, "One that `companion kinds` lists")->required();
  const auto* count = command->add_option("--count", options->count, "Number of instances; default: as it is, or 1");
  add_resources(command, options);
  command->add_flag("--preemptible", options->preemptible, "Run on revocable resources");
  command->add_option("--constraint", options->constraints, "\"ATTRIBUTE OPERATOR [VALUE]\"; may be repeated");
  command->add_option("--parameter", options->parameters,
                      "KEY=VALUE; may be repeated. One that is left out gets its default");
  auto* kafka = command->add_option("--kafka", options->kafka, "The Kafka cluster to consume from");
  kafka->needs(command->add_option("--topic", options->topics, "A topic to consume; may be repeated")->needs(kafka));
  command->add_option("--consumer-group", options->consumer_group, "Default: as it is, or esaas.TENANT.CLUSTER.NAME")
      ->needs(kafka);
  command->callback([options, count, &session, &action] {
    action = [options, has_count = count->count() != 0, &session] {
      const auto body = companion_body(*options, has_count);
      if (!body) return print_error(body.error());
      return run_change(session, options->change, "PUT", companion_path(*options), *body);
    };
  });
}

/// Gives each item the member `column`: of each object in its `list`, the member `key`, and "=" with `value` if it has
/// one.
void add_summary(json::array& items, const char* column, const char* list, const char* key, const char* value = "") {
  for (json::value& item : items) {
    json::array texts;
    for (const json::value& one : item.at(list).as_array()) {
      const json::object& object = one.as_object();
      texts.emplace_back(cell(object, key) + (object.contains(value) ? '=' + cell(object, value) : ""));
    }
    item.as_object()[column] = std::move(texts);
  }
}

int list_companions(const Session& session, const std::string& cluster) {
  auto object = session.get(cluster_path(cluster, "/companions"));
  if (!object) return print_error(object.error());
  json::array& items = object->at("items").as_array();
  if (!session.json) {
    add_summary(items, "addresses", "instances", "address");
    add_summary(items, "parameters", "parameters", "key", "value");
  }
  return session.print_items(items, {{"NAME", "name"},
                                     {"KIND", "kind"},
                                     {"COUNT", "count"},
                                     {"HEALTHY", "healthy"},
                                     {"PARAMETERS", "parameters"},
                                     {"KAFKA", "kafka.name"},
                                     {"TOPICS", "kafka.topics"},
                                     {"ADDRESSES", "addresses"}});
}

int list_companion_kinds(const Session& session) {
  auto object = session.get("/v1/companion-kinds");
  if (!object) return print_error(object.error());
  json::array& items = object->at("items").as_array();
  for (json::value& item : items) {
    if (item.at("consumes_kafka").as_bool()) item.as_object()["kafkas"] = object->at("kafkas");
  }
  if (!session.json) add_summary(items, "parameters", "parameters", "name", "default");
  return session.print_items(
      items, {{"KIND", "name"}, {"PARAMETERS", "parameters"}, {"KAFKA", "kafkas"}, {"DESCRIPTION", "description"}});
}

void add_companion(CLI::App& parent, Session& session, Action& action) {
  auto* companion = parent.add_subcommand("companion", "Run indexers, exporters and other programs beside a cluster");
  companion->require_subcommand(1);
  add_set_companion(*companion, session, action);
  auto options = std::make_shared<CompanionOptions>();
  auto* remove = add_change(*companion, options, "remove", "Remove a companion");
  remove->add_option("name", options->name, "The companion's name")->required();
  remove->callback([options, &session, &action] {
    action = [options, &session] {
      return run_change(session, options->change, "DELETE", companion_path(*options), {});
    };
  });
  add(*companion, options, "list", "List the cluster's companions with their health and addresses")
      ->callback([options, &session, &action] {
        action = [options, &session] { return list_companions(session, options->cluster); };
      });
  companion->add_subcommand("kinds", "List the kinds of companions, their parameters and the Kafka clusters")
      ->callback([&session, &action] { action = [&session] { return list_companion_kinds(session); }; });
}

/// Of the nodes of Elasticsearch.
json::array node_endpoints(const json::object& cluster) {
  std::set<std::string> groups;
  for (const json::value& group : cluster.at("spec").at("node_groups").as_array()) {
    const std::string roles = cell(group.as_object(), "roles");
    if (roles != "kibana" && roles != "companion" && roles != "proxy") groups.insert(cell(group.as_object(), "name"));
  }
  json::array items;
  for (const json::value& value : cluster.at("nodes").as_array()) {
    const json::object& node = value.as_object();
    if (!groups.contains(cell(node, "group")) || !node.contains("place")) continue;
    std::string host = cell(node, cell(node, "place.address") == "-" ? "place.hostname" : "place.address");
    if (host.contains(':')) host = "[" + host + "]";
    const std::string scheme = cell(cluster, "spec.security") == "true" ? "https://" : "http://";
    items.push_back(json::object{{"node", cell(node, "name")},
                                 {"url", scheme + host + ":" + cell(node, "place.http_port")},
                                 {"serves", cell(node, "task.joined") == "true"}});
  }
  return items;
}

int print_endpoints(const Session& session, const std::string& name) {
  const auto cluster = session.get(cluster_path(name));
  if (!cluster) return print_error(cluster.error());
  json::array items = cluster->at("endpoints").as_array();
  if (items.empty() && !session.json) {
    items = node_endpoints(*cluster);
    if (!items.empty())
      std::cerr << session.prose("These addresses change when nodes move. For stable ones: esaas cluster proxies " +
                                 name);
  }
  std::string former;
  for (const json::value& item : items) {
    if (item.as_object().contains("former")) former += (former.empty() ? "" : ", ") + cell(item.as_object(), "node");
  }
  if (!former.empty() && !session.json) {
    std::cerr << session.prose("On the former platform: " + former + ". Move their clients to the others, then: " +
                               "esaas cluster move " + name + " --release-proxies");
  }
  return session.print_items(items, {{"NODE", "node"}, {"URL", "url"}, {"KIBANA", "kibana_url"}, {"SERVES", "serves"}});
}

}  // namespace

void add_companion_commands(CLI::App& cluster, Session& session, Action& action) {
  auto options = std::make_shared<CompanionOptions>();
  add(cluster, options, "endpoints", "List the addresses at which clients reach the cluster")
      ->callback([options, &session, &action] {
        action = [options, &session] { return print_endpoints(session, options->cluster); };
      });
  add_proxies(cluster, session, action);
  add_limit_command(cluster, session, action);
  add_kibana(cluster, session, action);
  add_companion(cluster, session, action);
}

}  // namespace esaas::api::cli
