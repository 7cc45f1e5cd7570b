// esaas cluster create

#include <iostream>

#include "api/cli/clusters/patch.h"
#include "api/cli/clusters/settings_text.h"
#include "core/definition/merging.h"
#include "core/model/node_memory.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

/// The server fills in the resources that are not given.
Result<json::array> groups_of(Patch& given) {
  ESAAS_TRY(const json::array constraints, constraints_of(given.take_texts("constraint")));
  const json::object& shape = given.values;
  json::array groups;
  const auto add = [&](const char* name, json::array roles, std::int64_t count, const char* size) -> json::object& {
    json::object resources;
    for (const auto& [resource, amount] : object_at(shape, {size})) {
      if (number_at(amount, {}) != 0) resources[resource] = amount;
    }
    groups.push_back(json::object{{"name", name},
                                  {"roles", std::move(roles)},
                                  {"count", count},
                                  {"resources", std::move(resources)},
                                  {"constraints", constraints}});
    return groups.back().get_object();
  };
  const auto count = [&](const char* member) { return number_at(shape, {member}); };
  if (count("masters") > 0) add("master", {"master"}, count("masters"), "small");
  json::array roles{count("warm") + count("cold") == 0 ? "data" : "hot"};
  if (count("masters") == 0) roles.insert(roles.begin(), "master");
  add("data", std::move(roles), count("nodes"), "resources")["disk_type"] = text_at(shape, {"disk_type"});
  for (const char* tier : {"warm", "cold"}) {
    if (count(tier) > 0) add(tier, {tier}, count(tier), "resources");
  }
  if (count("coordinating") > 0)
    add("coordinating", {"coordinating"}, count("coordinating"), "small")["preemptible"] =
        is_true(shape, {"preemptible"});
  return groups;
}

void warn_of_memory(const Session& session, const json::object& spec) {
  for (const json::value& group : array_at(spec, {"node_groups"})) {
    const auto mem_mib = static_cast<std::uint32_t>(number_at(group, {"resources", "mem_mib"}));
    const std::string warning =
        model::memory_warning(string_at(spec, {"version"}), string_at(group, {"name"}), mem_mib);
    if (mem_mib != 0 && !warning.empty()) std::cerr << session.prose(warning);
  }
}

void add_labels(const json::object& labels, json::value& list) {
  if (list.is_null()) list.emplace_array();
  if (!list.is_array()) return;
  json::array& all = list.get_array();
  const auto is_replaced = [&](const json::value& one) { return labels.contains(string_at(one, {"key"})); };
  all.erase(std::remove_if(all.begin(), all.end(), is_replaced), all.end());
  for (const auto& [key, value] : labels) all.push_back(json::object{{"key", key}, {"value", text_at(value)}});
}

Result<int> create_cluster(const Session& session, Patch& given) {
  json::value body = json::object();
  const std::string file = text_at(given.take("file"));
  if (file.empty()) {
    std::string version = text_at(given.values, {"body", "spec", "version"});
    if (version.empty() || !given.values.contains("nodes")) {
      ESAAS_TRY(const json::object catalogue, session.get("/v1/catalogue"));
      if (version.empty()) version = text_at(catalogue, {"defaults", "version"});
      given.values.emplace("nodes", json_at(catalogue, {"defaults", "nodes"}));
    }
    ESAAS_TRY(json::array groups, groups_of(given));
    body.get_object()["spec"] = json::object{{"version", version}, {"node_groups", std::move(groups)}};
    if (!given.change.dry_run) warn_of_memory(session, object_at(body, {"spec"}));
  } else {
    ESAAS_TRY(body, read_body(file, given.change));
    make_lists(body.get_object());
  }
  definition::merge_patch(body, object_at(given.values, {"body"}));
  if (is_true(given.values, {"no_security"}))
    definition::merge_patch(body, json::object{{"spec", {{"security", false}}}});
  ESAAS_TRY(const json::object labels, by_key(settings_of(given.take_texts("labels"))));
  add_labels(labels, body.get_object()["labels"]);
  body.get_object()["name"] = given.cluster;
  return run_change(session, given.change, "POST", "/v1/clusters", body.get_object());
}

void add_shape_options(const PatchCommand& command) {
  command.number("--nodes", "nodes", "Number of data nodes; they are also master-eligible unless --masters is given")
      ->default_str("3");
  command.number("--masters", "masters", "Number of additional dedicated master nodes (0.5 cores)");
  command.number("--warm", "warm", "Number of additional warm nodes; the data nodes are then the hot tier");
  command.number("--cold", "cold", "Number of additional cold nodes");
  auto* coordinating =
      command.number("--coordinating", "coordinating", "Number of additional coordinating-only nodes (0.5 cores)");
  command.flag("--preemptible", "preemptible", "Run the coordinating nodes on revocable resources")
      ->needs(coordinating);
  command.resources();
  command.amount("--master-mem-mib", "small.mem_mib",
                 "Memory per dedicated master and coordinating node; default: what the engine needs");
  command.texts("--constraint", "constraint",
                "Placement constraint for all nodes: \"ATTRIBUTE OPERATOR [VALUE]\", such as \"@zone group_by 3\"; may "
                "be repeated");
  command.text("--disk-type", "disk_type", "Disk type of the data nodes: path, mount, a profile or a storage class");
}

}  // namespace

void add_create_command(CLI::App& cluster, const Session& session, Action& action) {
  const auto of_shape = std::make_shared<std::vector<CLI::Option*>>();
  const auto run = [of_shape](const Session& used, Patch& given) {
    const json::object& values = given.values;
    for (const CLI::Option* option : *of_shape) {
      if (values.contains("file") && option->count() != 0)
        std::cerr << "esaas: " << option->get_name() << " has no effect: the file defines the node groups\n";
    }
    if (values.contains("small") && !values.contains("file") && !values.contains("masters") &&
        !values.contains("coordinating"))
      std::cerr << "esaas: the memory of masters has no effect without --masters or --coordinating\n";
    return create_cluster(used, given);
  };
  const PatchCommand command(cluster, session, action, "create", "Create a cluster", run);
  command.text("--file,-f", "file",
               "YAML or JSON in the format of POST /v1/clusters; the next five options override it");
  command.text("--tenant", "body.tenant", "Owner; default: the token's tenant");
  command.text("--platform", "body.spec.platform",
               "From `esaas installation show --platforms`; default: the installation's");
  command.text("--version", "body.spec.version",
               "Engine from `esaas catalogue`: 8.19.0 is Elasticsearch, opensearch-2.19.4 is OpenSearch; "
               "default: 2.3.3 if the catalogue has it, else its newest");
  command.flag("--no-security", "no_security", "Plain HTTP without users, although the engine has security");
  command.texts("--label", "labels", "KEY=VALUE; may be repeated");
  const auto others = std::ssize(command.app->get_options());
  add_shape_options(command);
  *of_shape = command.app->get_options();
  of_shape->erase(of_shape->begin(), of_shape->begin() + others);
}

}  // namespace esaas::api::cli
