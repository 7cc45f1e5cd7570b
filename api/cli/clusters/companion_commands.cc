// esaas cluster proxies|kibana|companion

#include <iostream>

#include "api/cli/clusters/patch.h"
#include "api/cli/clusters/settings_text.h"
#include "core/definition/forms.h"
#include "core/definition/merging.h"
#include "store/os/secret_file.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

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

/// Only --open takes the last password away.
Result<void> remove_users(const Session& session, Patch& patch, json::object& users) {
  ESAAS_TRY(const auto now, read_for_change(session, cluster_path(patch.cluster, "/definition"), patch.change));
  json::object rest = object_at(now, {"proxies", "access", "users"});
  const bool adds = !users.empty();
  for (const std::string& name : patch.take_texts("removed")) {
    if (rest.erase(name) == 0)
      return fail(ErrorCode::kInvalidArgument, "the proxies have no user " + name, "remove-user");
    users.emplace(name, nullptr);
  }
  if (adds || !rest.empty()) return {};
  return fail(ErrorCode::kInvalidArgument,
              "without its last user the cluster would ask for no password: use --open for that, with --allow to "
              "keep networks",
              "remove-user");
}

Result<int> set_proxies(const Session& session, Patch& patch) {
  const bool opens = patch.take("open") == true;
  const bool replaces_users = opens || patch.values.contains("users");
  json::object users;
  for (const char* option : {"users", "added"}) {
    for (const std::string& text : patch.take_texts(option)) {
      ESAAS_TRY(const json::object user, user_of(text));
      users[text_at(user, {"name"})] = user;
    }
  }
  json::array listed;
  for (const auto& user : users) listed.push_back(user.value());
  if (patch.values.contains("removed")) ESAAS_CHECK(remove_users(session, patch, users));
  json::object access = object_at(patch.take("access"));
  if (patch.take("any_network") == true || opens) access.emplace("allowed", nullptr);
  json::object address = object_at(access, {"address"});
  for (const char* option : {"tls", "transport"}) {
    if (address.contains(option)) address[option] = text_at(address, {option}) == "on";
  }
  if (patch.take("no_names") == true) address["names"] = nullptr;
  if (!address.empty()) access["address"] = std::move(address);
  // A merge patch replaces a list as a whole.
  if (replaces_users) access["users"] = std::move(listed);
  if (!users.empty()) access.emplace("users", std::move(users));
  if (!access.empty()) patch.values["access"] = std::move(access);
  patch.values.emplace("count", nullptr);
  return run_patch(session, patch, {"proxies"}, patch.values, "already has these proxies");
}

void add_proxies(CLI::App& parent, Session& session, Action& action) {
  const PatchCommand command(parent, session, action, "proxies",
                             "Set the cluster's proxies, and who may use it through them", set_proxies);
  command.number("--count", "count", "Number of proxies; 0 removes them; default: as it is, or 2");
  command.resources();
  command.texts("--user", "users",
                "NAME:FILE, with the password in the file (-: standard input); NAME alone keeps the password; "
                "may be repeated. Users that are not listed lose access");
  command.texts("--add-user", "added", "NAME:FILE: add this user or change the password; the other users stay");
  auto* removed = command.texts("--remove-user", "removed", "This user loses access; may be repeated");
  auto* allow = command.texts("--allow", "access.allowed",
                              "Only from this network, as 10.0.0.0/8; may be repeated. Replaces the present networks");
  command.flag("--any-network", "any_network", "Allow every network; passwords stay")->excludes(allow);
  command.flag("--open", "open", "Remove all passwords and network limits, except those given by --user and --allow")
      ->excludes(removed);
  auto* names =
      command.texts("--name", "access.address.names",
                    "A further name in the address's certificates; may be repeated. Replaces the present ones");
  command.flag("--no-names", "no_names", "Remove the further names")->excludes(names);
  const auto on_or_off = CLI::IsMember({"on", "off"});
  command.text("--tls", "access.address.tls", "Whether the gateways serve TLS without the cluster's security")
      ->check(on_or_off);
  command
      .text("--transport", "access.address.transport", "A port for transport clients; it bypasses passwords and limits")
      ->check(on_or_off);
  command.amount("--request-timeout", "access.address.request_timeout_s",
                 "How long a node may be silent in a request; 0: 10 minutes");
}

Result<int> limit_user(const Session& session, Patch& patch) {
  const bool removes = patch.take("remove") == true;
  if (patch.values.empty() && !removes) {
    ESAAS_TRY(const auto cluster, session.get(cluster_path(patch.cluster)));
    return session.print_items(array_at(cluster, {"spec", "access", "limits", "users"}),
                               {{"USER", "user"}, {"RATE", "requests_per_s"}, {"CONCURRENT", "concurrent"}});
  }
  ESAAS_TRY(const auto now, session.get(cluster_path(patch.cluster, "/definition")));
  if (number_at(now, {"proxies", "count"}) == 0) {
    return fail(ErrorCode::kConflict,
                "limits are kept by the proxies: first `esaas cluster proxy set " + patch.cluster + "`", "",
                "has_proxies");
  }
  return run_patch(session, patch, {"proxies", "access", "limits", "users", patch.name},
                   removes ? json::value() : json::value(patch.values));
}

void add_limit_command(CLI::App& parent, Session& session, Action& action) {
  const PatchCommand command(parent, session, action, "limit", "Show or set how much a user may ask through each proxy",
                             limit_user);
  command.app->add_option("user", command.patch->name,
                          "A user, or the address of a client without one; default: each of the others");
  auto* rate = command.number("--rate", "requests_per_s", "Requests a second; 0: no limit");
  auto* concurrent = command.number("--concurrent", "concurrent", "Requests at once; 0: no limit");
  command.flag("--remove", "remove", "Remove this entry")->excludes(rate, concurrent);
}

int install_kibana(const Session& session, Patch& patch) {
  return run_patch(session, patch, {"kibana"}, patch.values, "already has Kibana");
}

int remove_companion(const Session& session, Patch& patch) {
  if (patch.name == "proxy") return run_patch(session, patch, {"proxies"}, nullptr, "has no proxies");
  if (patch.name == "kibana") return run_patch(session, patch, {"kibana"}, nullptr, "has no Kibana");
  return run_patch(session, patch, {"companions", patch.name}, nullptr, "has no companion " + patch.name);
}

void add_kibana(CLI::App& parent, Session& session, Action& action) {
  auto* kibana = parent.add_subcommand("kibana", "Install Kibana behind the cluster's address, or remove it");
  kibana->require_subcommand(1);
  const PatchCommand install(*kibana, session, action, "install", "Install Kibana", install_kibana);
  install.text("--version", "version", "Kibana version; default: the one configured for the cluster's version");
  install.resources();
  install.flag("--preemptible", "preemptible", "Run on revocable resources");
  PatchCommand(*kibana, session, action, "remove", "Remove Kibana", remove_companion).patch->name = "kibana";
}

Result<int> set_companion(const Session& session, Patch& patch) {
  ESAAS_TRY(json::array constraints, constraints_of(patch.take_texts("constraints")));
  if (!constraints.empty()) patch.values["constraints"] = std::move(constraints);
  ESAAS_TRY(json::object parameters, by_key(settings_of(patch.take_texts("parameters"))));
  for (auto& parameter : parameters) parameter.value() = text_at(parameter.value());
  patch.values["parameters"] = parameters;
  if (!patch.merges) {
    if (!patch.values.contains("kind")) return required_without_merge("--kind");
    patch.values["parameters"] = definition::key_values_of(parameters);
    patch.values = definition::replacing(*model::SetCompanion::descriptor(), patch.values);
  }
  return run_patch(session, patch, {"companions", patch.name}, patch.values);
}

void add_set_companion(CLI::App& parent, Session& session, Action& action) {
  const PatchCommand command(parent, session, action, "set",
                             "Add a companion, or replace its definition one instance at a time", set_companion);
  command.item("name", "The companion's name");
  command.text("--kind", "kind", "One that `esaas catalogue --companions` lists");
  command.number("--count", "count", "Number of instances; default: as it is, or 1");
  command.resources();
  command.flag("--preemptible", "preemptible", "Run on revocable resources");
  command.texts("--constraint", "constraints", "\"ATTRIBUTE OPERATOR [VALUE]\"; may be repeated");
  command.texts("--parameter", "parameters", "KEY=VALUE; may be repeated. One that is left out gets its default");
  command.text("--kafka", "kafka.name", "The Kafka cluster to consume from");
  command.texts("--topic", "kafka.topics", "A topic to consume; may be repeated");
  command.text("--consumer-group", "kafka.group", "Default: as it is, or esaas.TENANT.CLUSTER.NAME");
  command.merge_flag();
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

int list_companions(const Session& session, const Patch& given) {
  auto object = session.get(cluster_path(given.cluster, "/companions"));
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
  PatchCommand(*companion, session, action, "remove", "Remove a companion", remove_companion)
      .item("name", "The companion's name");
  add_cluster_read(*companion, session, action, "list", "List the cluster's companions with their health and addresses",
                   list_companions);
  companion->add_subcommand("kinds", "List the kinds of companions, their parameters and the Kafka clusters")
      ->callback([&session, &action] { action = [&session] { return list_companion_kinds(session); }; });
}

}  // namespace

void add_companion_commands(CLI::App& cluster, Session& session, Action& action) {
  add_endpoints_command(cluster, session, action);
  add_proxies(cluster, session, action);
  add_limit_command(cluster, session, action);
  add_kibana(cluster, session, action);
  add_companion(cluster, session, action);
  add_indexer_commands(cluster, session, action);
}

}  // namespace esaas::api::cli
