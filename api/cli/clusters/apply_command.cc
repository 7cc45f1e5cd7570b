// esaas apply -f clusters.yaml: clusters as a file has them. What differs is shown, with what it comes to, before any
// of it is done. esaas cluster edit: the same with a file that an editor is given.

#include <unistd.h>

#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <array>
#include <filesystem>
#include <iostream>
#include <memory>

#include "api/cli/clusters/cluster_definition.h"
#include "api/cli/clusters/desired_changes.h"
#include "api/cli/clusters/editor.h"
#include "api/cli/commands.h"
#include "api/cli/data_file.h"
#include "api/cli/operations/batch_command.h"
#include "api/cli/yaml_text.h"
#include "core/base/proto_json.h"
#include "core/base/url.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

constexpr const char* kHelpForEditing =
    "# A label, setting, plugin, companion or autoscaled group that is deleted here is removed. Anything else stays as "
    "it is:\n"
    "# remove proxies by `count: 0`, Kibana by `kibana: false`, and a member of a policy by `null`.\n";

struct ApplyOptions {
  std::string file;
  bool is_confirmed = false;
  std::vector<std::string> full_restarts;  ///< clusters that may stop at once
  ChangeOptions change;
};

struct ClusterInFile {
  json::value value;
  std::string path;
};

/// Such a key may hold anchors, so it is no mistake. Those that begin with x- are meant so.
void warn_of_other_keys(const DataFile& file, const json::object& document, const std::string& above,
                        FileMistakes& mistakes) {
  for (const auto& member : document) {
    const std::string key(member.key());
    if (key == "clusters" || key.starts_with("x-")) continue;
    std::cerr << file.path << ":" << mistakes.line_of(above + key) << ": " << key
              << " is ignored: only clusters is read, and keys that begin with x- may hold anchors\n";
  }
}

/// {"clusters": [...]}, a list, or one cluster; in each document.
Result<void> add_clusters(const DataFile& file, const json::value& value, const std::string& path,
                          FileMistakes& mistakes, std::vector<ClusterInFile>& clusters) {
  if (const auto* list = value.if_array()) {
    for (std::size_t at = 0; at < list->size(); ++at)
      ESAAS_CHECK(add_clusters(file, (*list)[at], path + "[" + std::to_string(at) + "]", mistakes, clusters));
    return {};
  }
  const auto* object = value.if_object();
  if (object != nullptr && object->contains("clusters")) {
    const std::string above = path.empty() ? "" : path + ".";
    warn_of_other_keys(file, *object, above, mistakes);
    return add_clusters(file, object->at("clusters"), above + "clusters", mistakes, clusters);
  }
  if (object == nullptr && !path.ends_with(']'))
    return fail(ErrorCode::kInvalidArgument, file.path + " contains no clusters", "clusters", "array");
  if (path.empty() && !object->contains("name")) {
    return fail(ErrorCode::kInvalidArgument, file.path + " has neither \"clusters\" nor a cluster's \"name\"",
                "clusters", "required");
  }
  clusters.push_back({value, path});
  return {};
}

/// As `cluster show -o json` prints it. In a definition, a list that was cut out of it would be an empty one.
bool is_shown_whole(const json::value& cluster) {
  json::error_code absent;
  return std::ranges::all_of(
      std::array{"/revision", "/name", "/tenant", "/labels", "/spec/plugins", "/spec/node_groups"},
      [&](const char* part) { return cluster.find_pointer(part, absent) != nullptr; });
}

/// Somebody may have edited it since.
Result<void> take_definition(json::object& shown) {
  json::object body;
  for (const char* member : {"name", "tenant", "labels", "spec"}) body[member] = shown.at(member);
  model::CreateCluster cluster;
  ESAAS_CHECK(from_json(body, cluster));
  shown = definition_of(to_json(cluster));
  shown.erase("autoscaling");
  return {};
}

json::object step_of(const std::string& cluster, const DesiredChange& change) {
  json::object step{{"cluster", cluster}, {"what", change.what}};
  if (change.scaler) {
    step["autoscaling"] = json::object{{"group", change.scaler->group}, {"policy", change.scaler->policy}};
  } else {
    step["request"] = to_json(change.request);
  }
  return step;
}

json::object operation_of(const json::object& step) {
  return {{"cluster", step.at("cluster")}, {"request", step.at("request")}};
}

Result<json::object> send_step(const Session& session, const ChangeOptions& options, const json::object& step) {
  if (step.contains("request")) return send_change(session, options, "POST", "/v1/operations", operation_of(step));
  const std::string target =
      cluster_path(cell(step, "cluster"), "/autoscaling/" + percent_encode(cell(step, "autoscaling.group")));
  const json::value& policy = step.at("autoscaling").at("policy");
  if (policy.is_null()) return send_change(session, options, "DELETE", target, {});
  return send_change(session, options, "PUT", target, {{"policy", policy}});
}

/// Of a group that an earlier step makes, the server can check only the request itself.
bool lacks_what_comes_first(const Error& refusal, const DesiredChange& change, const json::object& wanted,
                            bool is_new) {
  if (refusal.code != ErrorCode::kNotFound || change.request.has_create()) return false;
  if (!change.scaler) return is_new;
  const json::value whole = wanted;
  return std::ranges::any_of(std::array{"/spec/node_groups", "/companions"}, [&](const char* path) {
    json::error_code absent;
    const json::value* list = whole.find_pointer(path, absent);
    return list != nullptr && list->is_array() && std::ranges::any_of(list->get_array(), [&](const json::value& one) {
             return cell(one.as_object(), "name") == change.scaler->group;
           });
  });
}

/// The steps for one cluster, each with what it comes to.
Result<json::array> planned(const Session& session, const json::object& wanted,
                            const std::vector<std::string>& full_restarts, const std::string& emergency) {
  const std::string name = cell(wanted, "name");
  if (name == "-") return fail(ErrorCode::kInvalidArgument, "a cluster needs a name", "name", "required");
  const auto now = session.get(cluster_path(name));
  if (!now && now.error().code != ErrorCode::kNotFound) return std::unexpected(now.error());
  if (now && now->contains("deleted")) {
    return fail(ErrorCode::kConflict,
                "it is deleted and kept until " + cell(*now, "deleted.until_at") + ": `esaas cluster undelete " + name +
                    "` brings it back",
                "", "cluster_not_deleted");
  }
  ESAAS_TRY(auto changes, desired_changes(wanted, now ? &*now : nullptr));
  ChangeOptions look;
  look.dry_run = true;
  look.emergency = emergency;
  json::array steps;
  const bool may_stop = std::ranges::find(full_restarts, name) != full_restarts.end();
  for (DesiredChange& change : changes) {
    if (may_stop && change.request.has_upgrade()) change.request.mutable_upgrade()->set_confirm(name);
    if (may_stop && change.request.has_lifecycle()) change.request.mutable_lifecycle()->set_confirm(name);
    json::object step = step_of(name, change);
    auto preview = send_step(session, look, step);
    if (!preview && lacks_what_comes_first(preview.error(), change, wanted, !now)) preview = json::object();
    if (!preview) {
      if (change.scaler && preview.error().code == ErrorCode::kNotFound)
        preview.error().detail = "autoscaling: there is no group " + change.scaler->group;
      preview.error().field = field_of_cluster(wanted, change, preview.error().field);
      return std::unexpected(std::move(preview).error());
    }
    step["consequences"] = preview->contains("consequences") ? preview->at("consequences") : json::value(json::array());
    if (const std::string fit = cell(*preview, "fit.text");
        cell(*preview, "fit.takes_room") == "true" || cell(*preview, "fit.fits") == "false")
      step["consequences"].as_array().emplace_back(fit);
    steps.push_back(std::move(step));
  }
  return steps;
}

Result<json::array> plan(const Session& session, const ApplyOptions& options) {
  ESAAS_TRY(const DataFile file, open_data_file(options.file));
  FileMistakes mistakes(file);
  std::vector<ClusterInFile> clusters;
  ESAAS_CHECK(add_clusters(file, file.value, "", mistakes, clusters));
  const auto check = [&](const json::object& mended) -> Result<void> {
    ESAAS_CHECK(planned(session, mended, options.full_restarts, options.change.emergency));
    return {};
  };
  json::array all;
  for (auto& [value, path] : clusters) {
    json::object cluster = value.is_object() ? std::move(value.get_object()) : json::object();
    if (is_shown_whole(cluster)) ESAAS_CHECK(take_definition(cluster));
    ESAAS_CHECK(make_lists(cluster));
    auto operations = planned(session, cluster, options.full_restarts, options.change.emergency);
    if (operations) {
      all.insert(all.end(), operations->begin(), operations->end());
      continue;
    }
    if (!is_of_the_request(operations.error())) return operations;
    const std::string name = cell(cluster, "name");
    const std::size_t first = mistakes.found.size();
    mistakes.find(std::move(operations).error(), cluster, {.in_file = path}, check);
    for (std::size_t at = first; at < mistakes.found.size() && name != "-"; ++at)
      mistakes.found[at].error.detail.insert(0, name + ": ");
  }
  if (!mistakes.found.empty()) return std::unexpected(mistakes.as_one());
  return all;
}

void print_plan(const Session& session, const json::array& operations) {
  for (const json::value& value : operations) {
    const json::object& operation = value.as_object();
    std::cout << cell(operation, "cluster") << ": " << cell(operation, "what") << "\n";
    for (const json::value& sentence : operation.at("consequences").as_array()) {
      std::cout << session.prose(
          "    " + (sentence.is_string() ? std::string(sentence.get_string()) : json::serialize(sentence)));
    }
  }
}

bool is_agreed(std::size_t count) {
  std::cerr << "Do " << (count == 1 ? "this" : "these " + std::to_string(count)) << "? [y/N] " << std::flush;
  std::string answer;
  std::getline(std::cin, answer);
  return answer == "y" || answer == "Y" || answer == "yes";
}

int apply(const Session& session, const ApplyOptions& options) {
  const auto operations = plan(session, options);
  if (!operations) return print_error(operations.error());
  const bool is_only_shown = options.change.dry_run;
  if (session.json && is_only_shown) {
    std::cout << json::serialize(*operations) << "\n";
    return kSuccess;
  }
  if (!session.json) print_plan(session, *operations);
  if (operations->empty()) {
    std::cerr << "No differences.\n";
    return kSuccess;
  }
  if (is_only_shown) return kSuccess;
  if (!options.is_confirmed && ::isatty(STDIN_FILENO) == 0) {
    return print_error({ErrorCode::kInvalidArgument,
                        "cannot ask for confirmation without a terminal: add --yes, or preview with --dry-run", "yes",
                        "confirmed"});
  }
  if (!options.is_confirmed && !is_agreed(operations->size())) {
    std::cerr << "Nothing was changed.\n";
    return kRefused;
  }
  json::array batch;
  for (const json::value& step : *operations) {
    if (step.as_object().contains("request")) batch.push_back(operation_of(step.as_object()));
  }
  int code = run_batch(session, options.change, batch);
  for (const json::value& step : *operations) {
    if (!step.as_object().contains("autoscaling")) continue;
    const auto sent = send_step(session, options.change, step.as_object());
    if (!sent) code = std::max(code, print_error(sent.error()));
  }
  return code;
}

/// The file stays if it was not applied, so that nothing typed is lost.
int edit(const Session& session, const std::string& cluster, ApplyOptions& options) {
  const auto read = [&]() -> Result<std::string> {
    ESAAS_TRY(const json::object shown, session.get(cluster_path(cluster)));
    return to_yaml(definition_of(shown));
  };
  const auto before = read();
  if (!before) return print_error(before.error());
  const auto file = edit_in_editor(cluster + ".yaml", kHelpForEditing + *before);
  if (!file) return print_error(file.error());
  options.file = file->string();
  auto now = read();
  if (now && *now != *before) {
    now = fail(ErrorCode::kConflict, "somebody changed " + cluster + " meanwhile, and the file would take that back");
  }
  const int code = now ? apply(session, options) : print_error(now.error());
  if (code != kSuccess || options.change.dry_run) {
    std::cerr << "Your version is in " << options.file << ": esaas apply -f " << options.file << "\n";
  } else {
    std::error_code ignored;
    std::filesystem::remove_all(file->parent_path(), ignored);
  }
  return code;
}

void add_apply_options(CLI::App& command, ApplyOptions& options) {
  command.add_option("--reason", options.change.reason, "Reason for the change, kept in the audit log");
  command.add_option("--emergency", options.change.emergency, "Why a freeze is overridden, kept in the audit log");
  command.add_option("--timeout", options.change.timeout_s, "Timeout of --wait for each operation, in seconds")
      ->capture_default_str();
  command.add_flag("--wait,-w", options.change.wait, "Wait until all operations have ended and show their progress");
  command.add_flag("--dry-run,-n", options.change.dry_run, "Only show the differences");
  command.add_option("--confirm", options.full_restarts,
                     "Repeat the name of a cluster whose upgrade needs a full restart, or whose lifecycle rules "
                     "delete; may be repeated");
  command.add_flag("--yes,-y", options.is_confirmed, "Do not ask for confirmation");
}

}  // namespace

void add_apply_command(CLI::App& app, Session& session, Action& action) {
  auto options = std::make_shared<ApplyOptions>();
  auto* command =
      app.add_subcommand("apply", "Apply cluster definitions from a file, after a preview of the differences");
  command
      ->add_option(
          "--file,-f", options->file,
          "YAML or JSON with clusters as `cluster show -o yaml` prints them; fields that are not in the file do "
          "not change")
      ->required();
  add_apply_options(*command, *options);
  command->callback(
      [options, &session, &action] { action = [options, &session] { return apply(session, *options); }; });

  auto edited = std::make_shared<ApplyOptions>();
  auto cluster = std::make_shared<std::string>();
  auto* editing =
      app.get_subcommand("cluster")->add_subcommand("edit", "Change a cluster's definition in $EDITOR, and apply it");
  editing->add_option("cluster", *cluster, "The cluster's name")->required();
  add_apply_options(*editing, *edited);
  editing->callback([edited, cluster, &session, &action] {
    action = [edited, cluster, &session] { return edit(session, *cluster, *edited); };
  });
}

}  // namespace esaas::api::cli
