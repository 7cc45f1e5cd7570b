// esaas apply -f clusters.yaml: clusters as a file has them. What differs is shown, with what it comes to, before any
// of it is done. esaas cluster edit: the same with a file that an editor is given.

#include <unistd.h>

#include <boost/json/array.hpp>

#include <algorithm>
#include <array>
#include <filesystem>
#include <iostream>
#include <memory>

#include "api/cli/clusters/editor.h"
#include "api/cli/clusters/settings_text.h"
#include "api/cli/commands.h"
#include "api/cli/data_file.h"
#include "api/cli/preview_text.h"
#include "api/config/yaml_text.h"
#include "core/base/json_reading.h"
#include "core/base/proto_json.h"
#include "core/definition/definition.h"
#include "core/definition/forms.h"
#include "core/model/ids.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

constexpr const char* kHelpForEditing =
    "# A label, setting, plugin, companion or autoscaled group that is deleted under its heading is removed.\n"
    "# So is a node group, with --confirm NAME. Other values stay when deleted, as does a section with its heading.\n"
    "# Remove proxies by `count: 0`, Kibana by `kibana: false`, and a member of an autoscaling policy by `null`.\n";

struct ApplyOptions {
  std::string file;
  bool is_confirmed = false;
  std::vector<std::string> confirmed;  ///< clusters that may stop at once, or lose groups or indices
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
  state::Cluster cluster;
  ESAAS_CHECK(from_json(body, cluster));
  shown = definition::as_file(definition::shown(definition::definition_of(cluster)));
  shown.erase("autoscaling");
  return {};
}

Result<json::object> send_file(const Session& session, const ApplyOptions& options, const ChangeOptions& change,
                               const json::object& cluster) {
  const std::string name = cell(cluster, "name");
  if (name == "-") return fail(ErrorCode::kInvalidArgument, "a cluster needs a name", "name", "required");
  const bool is_confirmed = options.change.dry_run || std::ranges::count(options.confirmed, name) > 0;
  const std::string target =
      with_query(cluster_path(name, "/definition"), {{"form", "file"}, {"confirm", is_confirmed ? name : ""}});
  return send_change(session, change, "PATCH", target, cluster);
}

/// A cluster of the file, and the server's dry run of it.
struct Planned {
  json::object cluster;
  json::object preview;
};

Result<std::vector<Planned>> plan(const Session& session, const ApplyOptions& options) {
  ESAAS_TRY(const DataFile file, open_data_file(options.file));
  FileMistakes mistakes(file);
  std::vector<ClusterInFile> clusters;
  ESAAS_CHECK(add_clusters(file, file.value, "", mistakes, clusters));
  ChangeOptions look = options.change;
  look.dry_run = true;
  const auto check = [&](const json::object& mended) -> Result<void> {
    ESAAS_CHECK(send_file(session, options, look, mended));
    return {};
  };
  std::vector<Planned> all;
  for (auto& [value, path] : clusters) {
    json::object cluster = value.is_object() ? std::move(value.get_object()) : json::object();
    if (is_shown_whole(cluster)) ESAAS_CHECK(take_definition(cluster));
    make_lists(cluster);
    ESAAS_CHECK(read_content_items(cluster.if_contains("content"), file.path));
    auto preview = send_file(session, options, look, cluster);
    if (preview) {
      all.push_back({std::move(cluster), std::move(*preview)});
      continue;
    }
    if (!is_of_the_request(preview.error())) return std::unexpected(std::move(preview).error());
    const std::string name = cell(cluster, "name");
    const std::size_t first = mistakes.found.size();
    mistakes.find(std::move(preview).error(), cluster, {.in_file = path}, check);
    for (std::size_t at = first; at < mistakes.found.size() && name != "-"; ++at)
      mistakes.found[at].error.detail.insert(0, name + ": ");
  }
  if (!mistakes.found.empty()) return std::unexpected(mistakes.as_one());
  return all;
}

/// The steps of all clusters, each with its cluster and its consequences.
json::array steps_of(const std::vector<Planned>& all) {
  json::array steps;
  for (const Planned& planned : all) {
    for (const json::value& value : array_at(planned.preview, {"steps"})) {
      json::array consequences = array_at(value, {"preview", "consequences"});
      const json::object& fit = object_at(value, {"preview", "fit"});
      if (cell(fit, "takes_room") == "true" || cell(fit, "fits") == "false")
        consequences.emplace_back(cell(fit, "text"));
      json::object& step = steps.emplace_back(value).as_object();
      step.erase("preview");
      step["cluster"] = planned.preview.at("cluster");
      step["impact"] = object_at(value, {"preview", "impact"});
      step["consequences"] = std::move(consequences);
    }
  }
  return steps;
}

void print_plan(const Session& session, const Planned& planned) {
  const json::array steps = steps_of({planned});
  if (steps.empty()) return;
  for (const json::value& step : steps) {
    std::cout << cell(step.as_object(), "cluster") << ": " << cell(step.as_object(), "what") << "\n";
    for (const json::value& sentence : array_at(step, {"consequences"}))
      std::cout << session.prose("    " + text_at(sentence));
  }
  for (const std::string& line : impact_lines(planned.preview)) std::cout << session.prose(line);
}

/// The definition does not know what somebody has changed in the engine. Whether there is such content.
bool report_drift(const Session& session, const Planned& planned) {
  const auto sets_content = [](const json::value& step) { return !json_at(step, {"request", "content"}).is_null(); };
  if (!planned.cluster.contains("content") || !planned.preview.contains("etag") ||
      std::ranges::any_of(array_at(planned.preview, {"steps"}), sets_content))
    return false;
  const std::string name = cell(planned.cluster, "name");
  const json::object content = session.get(cluster_path(name, "/content")).value_or(json::object());
  bool has_drifted = false;
  for (const json::value& item : array_at(content, {"items"})) {
    if (string_at(item, {"status"}) != "drifted") continue;
    has_drifted = true;
    std::cerr << session.prose(name + ": " + text_at(item, {"kind"}) + " " + text_at(item, {"name"}) +
                               " has drifted in the engine: " + text_at(item, {"drift"}));
  }
  if (has_drifted) std::cerr << name << ": to put it back: esaas cluster content repair " << name << "\n";
  return has_drifted;
}

bool is_agreed(std::size_t count) {
  std::cerr << "Do " << (count == 1 ? "this" : "these " + std::to_string(count)) << "? [y/N] " << std::flush;
  std::string answer;
  std::getline(std::cin, answer);
  return answer == "y" || answer == "Y" || answer == "yes";
}

/// A repeated command finds no difference while the operations of the first are open. They may still fail.
int wait_for_unchanged(const Session& session, const ApplyOptions& options, const std::vector<Planned>& all) {
  int code = kSuccess;
  for (const Planned& planned : all) {
    if (!array_at(planned.preview, {"steps"}).empty()) continue;
    for (const json::value& id : array_at(planned.preview, {"earlier_operations"})) {
      std::cerr << cell(planned.cluster, "name") << ": " << text_at(id) << " has not ended yet\n";
      if (options.change.wait && !options.change.dry_run)
        code = std::max(code, wait_for_operation(session, text_at(id), options.change.timeout_s));
    }
  }
  return code;
}

/// Each cluster takes all of its steps or none. What a person has agreed to is not done to a cluster that has changed.
int submit(const Session& session, const ApplyOptions& options, std::vector<Planned>& all) {
  int code = kSuccess;
  std::vector<std::string> accepted;
  json::array answers;
  for (Planned& planned : all) {
    if (array_at(planned.preview, {"steps"}).empty()) continue;
    const std::string name = cell(planned.cluster, "name");
    ChangeOptions change = options.change;
    if (!options.is_confirmed) change.if_match = text_at(planned.preview, {"etag"});
    auto answer = send_file(session, options, change, planned.cluster);
    if (!answer) {
      answer.error().detail.insert(0, name + ": ");
      code = std::max(code, print_error(answer.error()));
      continue;
    }
    // Only now have passwords been compared.
    planned.preview = *answer;
    if (array_at(*answer, {"steps"}).empty() && !answer->contains("replayed"))
      std::cerr << name << ": no differences\n";
    for (const json::value& id : array_at(*answer, {"operations"})) {
      const std::string& operation = accepted.emplace_back(text_at(id));
      const json::object one{{"operation_id", operation},
                             {"seq", model::requested_seq(operation).value_or(0)},
                             {"revision", answer->at("revision")}};
      answers.push_back(json::object{{"status", 202}, {"accepted", one}});
      if (!session.json) std::cout << operation << " accepted for " << name << "\n";
    }
  }
  if (session.json) session.print_data(answers);
  if (!options.change.wait) return code;
  for (const std::string& operation : accepted)
    code = std::max(code, wait_for_operation(session, operation, options.change.timeout_s));
  return code;
}

int apply(const Session& session, const ApplyOptions& options) {
  auto all = plan(session, options);
  if (!all) return print_error(all.error());
  bool has_drifted = false;
  for (const Planned& planned : *all) {
    has_drifted = report_drift(session, planned) || has_drifted;
    for (const json::value& note : array_at(planned.preview, {"notes"}))
      std::cerr << session.prose(cell(planned.cluster, "name") + ": " + text_at(note));
  }
  const json::array steps = steps_of(*all);
  if (session.json && options.change.dry_run) {
    session.print_data(steps);
    return kSuccess;
  }
  for (const Planned& planned : *all) {
    if (!session.json) print_plan(session, planned);
  }
  if (steps.empty()) {
    std::cerr << (has_drifted ? "The definitions are as the file has them.\n" : "No differences.\n");
    return wait_for_unchanged(session, options, *all);
  }
  if (options.change.dry_run) return kSuccess;
  if (!options.is_confirmed && ::isatty(STDIN_FILENO) == 0) {
    return print_error({ErrorCode::kInvalidArgument,
                        "cannot ask for confirmation without a terminal: add --yes, or preview with --dry-run", "yes",
                        "confirmed"});
  }
  if (!options.is_confirmed && !is_agreed(steps.size())) {
    std::cerr << "Nothing was changed.\n";
    return kRefused;
  }
  const int code = submit(session, options, *all);
  return std::max(code, wait_for_unchanged(session, options, *all));
}

/// The file stays if it was not applied, so that nothing typed is lost.
int edit(const Session& session, const std::string& cluster, ApplyOptions& options) {
  const auto before = read_for_change(session, cluster_path(cluster, "/definition?form=file"), options.change);
  if (!before) return print_error(before.error());
  const auto file = edit_in_editor(cluster + ".yaml", kHelpForEditing + config::to_yaml(*before));
  if (!file) return print_error(file.error());
  options.file = file->string();
  ChangeOptions look = options.change;
  look.dry_run = true;
  if (const auto still = send_file(session, options, look, {{"name", cluster}}); !still) {
    const int refused = print_error(still.error());
    std::cerr << "Edit it again. Your version is in " << options.file << "\n";
    return refused;
  }
  const int code = apply(session, options);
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
  command.add_option("--confirm", options.confirmed,
                     "Repeat the name of a cluster that needs a full restart, loses a node group, or whose lifecycle "
                     "rules delete; may be repeated");
  command.add_flag("--yes,-y", options.is_confirmed, "Do not ask for confirmation");
}

}  // namespace

void add_apply_command(CLI::App& app, Session& session, Action& action) {
  auto options = std::make_shared<ApplyOptions>();
  auto* command =
      app.add_subcommand("apply", "Apply cluster definitions from a file, after a preview of the differences");
  command
      ->add_option("--file,-f", options->file,
                   "YAML or JSON with clusters as `cluster show -o yaml` prints them. A field or section that the file "
                   "lacks stays; an item that one of its lists lacks, such as a node group, is removed")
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
