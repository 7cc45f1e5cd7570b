// esaas cluster ...

#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <iostream>
#include <memory>
#include <tuple>

#include "api/cli/change.h"
#include "api/cli/clusters/node_table.h"
#include "api/cli/clusters/settings_text.h"
#include "api/cli/commands.h"
#include "api/cli/unit_text.h"
#include "core/base/json_reading.h"
#include "core/base/url.h"
#include "core/model/engine.h"
#include "core/model/node_memory.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

/// A command's options live as long as the parser: CLI11 keeps references to them.
struct ClusterOptions {
  std::string cluster;
  ChangeOptions change;
  std::string tenant, version, file, group = "data", confirm, phase, health, label, text, disk_type, platform;
  std::uint32_t nodes = 3, masters = 0, coordinating = 0, count = 0, cpus_milli = 0, mem_mib = 0, disk_mib = 0;
  std::vector<std::string> labels, constraints;
  std::uint32_t warm = 0, cold = 0, master_mem_mib = 0;
  std::optional<std::uint32_t> keep_s;
  bool preemptible = false, no_security = false;
  std::size_t limit = 0;
};
using Options = std::shared_ptr<ClusterOptions>;

CLI::App* add(CLI::App& parent, const Options& options, const std::string& name, const std::string& what,
              bool changes) {
  auto* command = parent.add_subcommand(name, what);
  command->add_option("cluster", options->cluster, "The cluster's name")->required();
  if (changes) add_change_options(*command, options->change);
  return command;
}

json::object resources_of(const ClusterOptions& options) {
  json::object resources;
  if (options.cpus_milli != 0) resources["cpus_milli"] = options.cpus_milli;
  if (options.mem_mib != 0) resources["mem_mib"] = options.mem_mib;
  if (options.disk_mib != 0) resources["disk_mib"] = options.disk_mib;
  return resources;
}

void add_resource_options(CLI::App* command, const Options& options) {
  command->add_option("--cpus-milli", options->cpus_milli, "CPU per node in thousandths of a core, or as 0.5")
      ->transform(in_unit(Unit::kMilli));
  command->add_option("--mem-mib", options->mem_mib, "Memory per node, including the Java heap")
      ->transform(in_unit(Unit::kMib));
  command->add_option("--disk-mib", options->disk_mib, "Persistent disk space per node")
      ->transform(in_unit(Unit::kMib));
}

Result<json::array> labels_of(const std::vector<std::string>& texts) {
  json::array labels;
  for (const auto& text : texts) {
    const auto equals = text.find('=');
    if (equals == std::string::npos || equals == 0) {
      return fail(ErrorCode::kInvalidArgument, "\"" + text + "\" is not KEY=VALUE", "label");
    }
    labels.push_back(json::object{{"key", text.substr(0, equals)}, {"value", text.substr(equals + 1)}});
  }
  return labels;
}

json::object group_of(std::string_view name, json::array roles, std::uint32_t count, json::object resources) {
  return json::object{
      {"name", name}, {"roles", std::move(roles)}, {"count", count}, {"resources", std::move(resources)}};
}

/// Scripts from before there were other engines name none and mean 2.3.3.
std::string default_version(const Session& session) {
  constexpr std::string_view kFirstEngine = "2.3.3";
  const auto catalogue = session.get("/v1/catalogue");
  std::map<std::string, std::string> newest;  // by product
  for (const json::value& item : catalogue ? catalogue->at("items").as_array() : json::array()) {
    const std::string product = cell(item.as_object(), "product");
    std::string version = cell(item.as_object(), "version");
    if (product == "kibana") continue;
    if (version == kFirstEngine) return version;
    if (!newest.contains(product) || model::is_older(newest[product], version)) newest[product] = version;
  }
  return newest.empty() ? std::string(kFirstEngine) : newest.begin()->second;
}

/// The body of a create: from a file, or from the options of a common shape.
Result<json::object> create_body(ClusterOptions& options) {
  if (!options.file.empty()) {
    ESAAS_TRY(auto object, read_body(options.file, options.change));
    make_lists(object);
    object["name"] = options.cluster;
    if (!options.tenant.empty()) object["tenant"] = options.tenant;
    if (!options.platform.empty() && object["spec"].is_object())
      object["spec"].get_object()["platform"] = options.platform;
    return object;
  }
  ESAAS_TRY(auto labels, labels_of(options.labels));
  ESAAS_TRY(const auto constraints, constraints_of(options.constraints));
  json::array groups;
  const std::uint32_t advised_mib = model::advised_mem_mib(options.version);
  if (options.mem_mib == 0) options.mem_mib = std::max(1024U, advised_mib);
  if (options.master_mem_mib == 0) options.master_mem_mib = advised_mib;
  const json::object small{{"cpus_milli", 500}, {"mem_mib", options.master_mem_mib}, {"disk_mib", 1024}};
  if (options.masters > 0) groups.push_back(group_of("master", {"master"}, options.masters, small));
  json::array roles{options.warm + options.cold == 0 ? "data" : "hot"};
  if (options.masters == 0) roles.insert(roles.begin(), "master");
  groups.push_back(group_of("data", std::move(roles), options.nodes, resources_of(options)));
  if (!options.disk_type.empty()) groups.back().get_object()["disk_type"] = options.disk_type;
  if (options.warm > 0) groups.push_back(group_of("warm", {"warm"}, options.warm, resources_of(options)));
  if (options.cold > 0) groups.push_back(group_of("cold", {"cold"}, options.cold, resources_of(options)));
  if (options.coordinating > 0) {
    groups.push_back(group_of("coordinating", {"coordinating"}, options.coordinating, small));
    groups.back().get_object()["preemptible"] = options.preemptible;
  }
  for (auto& group : groups) group.get_object()["constraints"] = constraints;
  json::object body{{"name", options.cluster}, {"labels", std::move(labels)}};
  if (!options.tenant.empty()) body["tenant"] = options.tenant;
  body["spec"] = json::object{{"version", options.version}, {"node_groups", std::move(groups)}};
  if (options.no_security) body["spec"].get_object()["security"] = false;
  if (!options.platform.empty()) body["spec"].get_object()["platform"] = options.platform;
  return body;
}

void warn_of_memory(const Session& session, const json::object& spec) {
  for (const json::value& group : array_at(spec, {"node_groups"})) {
    const auto mem_mib = static_cast<std::uint32_t>(number_at(group, {"resources", "mem_mib"}));
    const std::string warning =
        model::memory_warning(string_at(spec, {"version"}), string_at(group, {"name"}), mem_mib);
    if (!warning.empty()) std::cerr << session.prose(warning);
  }
}

void add_create(CLI::App& parent, Session& session, Action& action) {
  auto options = std::make_shared<ClusterOptions>();
  options->cpus_milli = 1000;
  options->disk_mib = 10'240;
  auto* command = add(parent, options, "create", "Create a cluster", true);
  command->add_option("--tenant", options->tenant, "Owner; default: the token's tenant");
  command->add_option("--platform", options->platform, "From `esaas platforms`; default: the installation's");
  command->add_option("--version", options->version,
                      "Engine from `esaas catalogue`: 8.19.0 is Elasticsearch, opensearch-2.19.4 is OpenSearch; "
                      "default: 2.3.3 if the catalogue has it, else its newest");
  command
      ->add_option("--nodes", options->nodes,
                   "Number of data nodes; they are also master-eligible unless --masters is given")
      ->capture_default_str();
  command->add_option("--masters", options->masters, "Number of additional dedicated master nodes (0.5 cores)");
  command->add_option("--warm", options->warm, "Number of additional warm nodes; the data nodes are then the hot tier");
  command->add_option("--cold", options->cold, "Number of additional cold nodes");
  command->add_flag("--no-security", options->no_security,
                    "Plain HTTP without users, although the engine has security");
  auto* coordinating = command->add_option("--coordinating", options->coordinating,
                                           "Number of additional coordinating-only nodes (0.5 cores)");
  command->add_flag("--preemptible", options->preemptible, "Run the coordinating nodes on revocable resources")
      ->needs(coordinating);
  add_resource_options(command, options);
  command
      ->add_option("--master-mem-mib", options->master_mem_mib,
                   "Memory per dedicated master and coordinating node; default: what the engine needs")
      ->transform(in_unit(Unit::kMib));
  command->add_option("--label", options->labels, "KEY=VALUE; may be repeated");
  command->add_option("--constraint", options->constraints,
                      "Placement constraint for all nodes: \"ATTRIBUTE OPERATOR [VALUE]\", such as \"@zone group_by "
                      "3\"; may be repeated");
  command->add_option("--disk-type", options->disk_type,
                      "Disk type of the data nodes: path, mount, a profile or a storage class");
  command->add_option("--file,-f", options->file,
                      "Cluster definition as YAML or JSON, in the format of POST /v1/clusters");
  command->callback([options, &session, &action] {
    action = [options, &session] {
      if (options->version.empty() && options->file.empty()) options->version = default_version(session);
      const auto body = create_body(*options);
      if (!body) return print_error(body.error());
      if (!options->change.dry_run && options->file.empty()) warn_of_memory(session, object_at(*body, {"spec"}));
      return run_change(session, options->change, "POST", "/v1/clusters", *body);
    };
  });
}

void add_list(CLI::App& parent, Session& session, Action& action) {
  auto options = std::make_shared<ClusterOptions>();
  auto* command = parent.add_subcommand("list", "List the clusters");
  command->add_option("--tenant", options->tenant, "Only this tenant's");
  command->add_option("--phase", options->phase, "running, suspended, deleted or deleting");
  command->add_option("--health", options->health, "green, yellow, red or unknown");
  command->add_option("--label", options->label, "KEY or KEY:VALUE");
  command->add_option("--text", options->text, "Part of the name");
  add_limit(*command, options->limit);
  command->callback([options, &session, &action] {
    action = [options, &session] {
      const auto target = with_query("/v1/clusters", {{"tenant", options->tenant},
                                                      {"phase", options->phase},
                                                      {"health", options->health},
                                                      {"label", options->label},
                                                      {"text", options->text}});
      auto clusters = session.list(target, options->limit);
      if (clusters && session.terminal()) {
        for (json::value& value : *clusters) {
          json::object& cluster = value.as_object();
          cluster["nodes"] = cell(cluster, "nodes_joined") + "/" + cell(cluster, "nodes_wanted");
        }
      }
      return session.print_items(clusters, {{"NAME", "name"},
                                            {"TENANT", "tenant"},
                                            {"VERSION", "version"},
                                            {"PHASE", "phase"},
                                            {"HEALTH", "health"},
                                            {"NODES", "nodes", Shown::kOnTerminal},
                                            {"JOINED", "nodes_joined", Shown::kInPipe},
                                            {"WANTED", "nodes_wanted", Shown::kInPipe},
                                            {"HOLDS", "holds", Shown::kInPipe},
                                            {"OPERATION", "active_operation"},
                                            {"LABELS", "labels"}});
    };
  });
}

/// Holds with what their basis counts in one line: "offers=4 lacks_mem=3".
json::array with_figures(json::array holds) {
  for (auto& hold : holds) {
    std::string figures;
    for (const auto& figure : hold.at("basis").as_array()) {
      if (!figures.empty()) figures += " ";
      figures += cell(figure.as_object(), "name") + "=" + cell(figure.as_object(), "value");
    }
    hold.as_object()["figures"] = figures;
  }
  return holds;
}

int print_definition(const Session& session, const std::string& name) {
  const auto definition = session.get(cluster_path(name, "/definition?form=file"));
  if (!definition) return print_error(definition.error());
  session.print_data(*definition);
  return kSuccess;
}

Session::Tables shown_tables() {
  return {{"spec.node_groups",
           {{"GROUP", "name"},
            {"ROLES", "roles"},
            {"NODES", "count"},
            {"CPU", "resources.cpus_milli"},
            {"MEMORY", "resources.mem_mib"},
            {"DISK", "resources.disk_mib"},
            {"SETTINGS", "settings"},
            {"CONSTRAINTS", "constraints"}}},
          {"holds", {{"NODE", "node"}, {"WHY", "why"}}}};
}

void add_show(CLI::App& parent, Session& session, Action& action) {
  auto shown = std::make_shared<ClusterOptions>();
  add(parent, shown, "show", "Show one cluster; with -o yaml, its definition for `esaas apply`", false)
      ->callback([shown, &session, &action] {
        action = [shown, &session] {
          if (session.output == "yaml") return print_definition(session, shown->cluster);
          return session.print_object(cluster_path(shown->cluster),
                                      {{"name", "name"},
                                       {"tenant", "tenant"},
                                       {"version", "spec.version"},
                                       {"platform", "spec.platform"},
                                       {"security", "spec.security"},
                                       {"follows", "following.source"},
                                       {"phase", "phase"},
                                       {"deleted, and kept until", "deleted.until_at"},
                                       {"protected", "is_protected"},
                                       {"last drill of", "drill.snapshot"},
                                       {"drill began", "drill.began_at"},
                                       {"drill ended", "drill.finished_at"},
                                       {"drill restored documents", "drill.documents"},
                                       {"drill failed", "drill.failure"},
                                       {"health", "health.status"},
                                       {"nodes", "health.nodes"},
                                       {"active shards", "health.active_shards"},
                                       {"unassigned shards", "health.unassigned_shards"},
                                       {"revision", "revision"},
                                       {"created", "created_at"},
                                       {"operation", "active_operation"},
                                       {"side operations", "side_operations"},
                                       {"queued", "queued_operations"},
                                       {"labels", "labels"},
                                       {"groups", "spec.node_groups"},
                                       {"plugins", "spec.plugins"},
                                       {"policies", "spec.policies"},
                                       {"holds", "holds"}},
                                      shown_tables());
        };
      });
}

void add_reads(CLI::App& parent, Session& session, Action& action) {
  add_show(parent, session, action);
  auto nodes = std::make_shared<ClusterOptions>();
  add(parent, nodes, "nodes", "List a cluster's nodes", false)->callback([nodes, &session, &action] {
    action = [nodes, &session] {
      // A name with a typing error has no nodes either.
      const auto known = session.get("/v1/clusters/" + percent_encode(nodes->cluster));
      if (!known) return print_error(known.error());
      // One cluster's nodes come at once; the list of all nodes comes in pages and takes the same filter.
      return print_nodes(session, with_query("/v1/nodes", {{"cluster", nodes->cluster}}),
                         {{"NODE", "name"},
                          {"GROUP", "group", Shown::kInPipe},
                          {"STATE", "task.state", Shown::kInPipe},
                          {"JOINED", "task.joined", Shown::kInPipe},
                          {"ADDRESS", "place.hostname", Shown::kInPipe},
                          {"HTTP", "place.http_port", Shown::kInPipe},
                          {"TRANSPORT", "place.transport_port", Shown::kInPipe},
                          {"ATTEMPT", "attempt", Shown::kInPipe},
                          {"LEAVES", "removing", Shown::kInPipe},
                          {"TRANSIENT", "place.transient", Shown::kInPipe},
                          {"AGENT", "place.agent_id", Shown::kInPipe}});
    };
  });
  auto holds = std::make_shared<ClusterOptions>();
  add(parent, holds, "holds", "Show what is held back, and by which rule", false)->callback([holds, &session, &action] {
    action = [holds, &session] {
      json::object all{{"items", json::array()}};
      const auto walked = session.walk(cluster_path(holds->cluster, "/holds"), [&all](json::array page) {
        for (auto& hold : page) all["items"].as_array().push_back(std::move(hold));
        return true;
      });
      if (!walked) return print_error(walked.error());
      if (!session.json) leave_out_brief_holds(all, "items");
      const auto& items = all["items"].as_array();
      std::cout << (session.json ? json::serialize(items) + "\n"
                                 : session.text_of(with_figures(items), {{"RULE", "blocked_by"},
                                                                         {"NODE", "node"},
                                                                         {"SINCE", "since_at"},
                                                                         {"WHY", "why"},
                                                                         {"FIGURES", "figures", Shown::kInPipe}}));
      return static_cast<int>(kSuccess);
    };
  });
}

void add_changes(CLI::App& parent, Session& session, Action& action) {
  auto scale = std::make_shared<ClusterOptions>();
  auto* scaled = add(parent, scale, "scale", "Change how many nodes a group has", true);
  scaled->add_option("count", scale->count, "New number of nodes")->required();
  scaled->add_option("--group", scale->group, "The node group")->capture_default_str();
  scaled->callback([scale, &session, &action] {
    action = [scale, &session] {
      return run_change(session, scale->change, "POST", cluster_path(scale->cluster, "/scale"),
                        {{"group", scale->group}, {"count", scale->count}});
    };
  });

  auto resize = std::make_shared<ClusterOptions>();
  auto* resized =
      add(parent, resize, "resize", "Give the nodes of a group other resources, one node after the other", true);
  resized->add_option("--group", resize->group, "The node group")->capture_default_str();
  resized->add_option("--count", resize->count, "Also change the number of nodes");
  add_resource_options(resized, resize);
  resized->callback([resize, &session, &action] {
    action = [resize, &session] {
      json::object body{{"group", resize->group}};
      auto resources = resources_of(*resize);
      if (resize->count != 0) body["count"] = resize->count;
      if (resize->count == 0 || !resources.empty()) body["resources"] = std::move(resources);
      return run_change(session, resize->change, "POST", cluster_path(resize->cluster, "/resize"), body);
    };
  });

  // The switch has two names: the platform's users open and close a cluster.
  for (const auto& [name, alias, what] :
       {std::tuple{"suspend", "close", "Stop the tasks, keep reservations and data (also: close)"},
        std::tuple{"resume", "open", "Start the tasks of a suspended cluster again (also: open)"}}) {
    auto options = std::make_shared<ClusterOptions>();
    auto* command = add(parent, options, name, what, true);
    command->alias(alias);
    command->callback([options, &session, &action, path = "/" + std::string(name)] {
      action = [options, &session, path] {
        return run_change(session, options->change, "POST", cluster_path(options->cluster, path), {});
      };
    });
  }

  auto label = std::make_shared<ClusterOptions>();
  auto* labelled = add(parent, label, "label", "Set labels; an empty value removes one", true);
  labelled->add_option("labels", label->labels, "KEY=VALUE ...")->required();
  labelled->callback([label, &session, &action] {
    action = [label, &session] {
      auto labels = labels_of(label->labels);
      if (!labels) return print_error(labels.error());
      return run_change(session, label->change, "PATCH", cluster_path(label->cluster, "/labels"),
                        {{"labels", std::move(*labels)}});
    };
  });
}

void add_delete(CLI::App& parent, Session& session, Action& action) {
  auto gone = std::make_shared<ClusterOptions>();
  auto* deleted = add(parent, gone, "delete", "Delete a cluster and all its data", true);
  deleted->add_option("--confirm", gone->confirm, "Repeat the cluster's name")->required();
  auto* keep = deleted
                   ->add_option("--keep", gone->keep_s,
                                "Keep its volumes so long for an undelete, like 3d; default: as its tenant chose")
                   ->transform(in_unit(Unit::kSeconds));
  deleted->add_flag_callback(
             "--now", [gone] { gone->keep_s = 0; }, "Keep nothing, whatever its tenant chose")
      ->excludes(keep);
  deleted->callback([gone, &session, &action] {
    action = [gone, &session] {
      boost::json::object body{{"confirm", gone->confirm}};
      if (gone->keep_s) body["keep_s"] = *gone->keep_s;
      return run_change(session, gone->change, "DELETE", cluster_path(gone->cluster), body);
    };
  });
}

}  // namespace

void add_cluster_commands(CLI::App& app, Session& session, Action& action) {
  auto* cluster = app.add_subcommand("cluster", "Manage clusters");
  cluster->require_subcommand(1);
  add_create(*cluster, session, action);
  add_list(*cluster, session, action);
  add_reads(*cluster, session, action);
  add_changes(*cluster, session, action);
  add_delete(*cluster, session, action);
  add_rollout_commands(*cluster, session, action);
  add_platform_move(*cluster, session, action);
  add_elasticsearch_commands(*cluster, session, action);
  add_contents_commands(*cluster, session, action);
  add_search_commands(*cluster, session, action);
  add_companion_commands(*cluster, session, action);
  add_security_commands(*cluster, session, action);
  add_copy_commands(*cluster, session, action);
  add_keeping_commands(*cluster, session, action);
}

}  // namespace esaas::api::cli
