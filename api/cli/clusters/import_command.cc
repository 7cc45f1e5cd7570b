#include "api/cli/clusters/import_command.h"

#include <algorithm>
#include <iostream>
#include <memory>

#include "api/cli/data_file.h"
#include "api/cli/unit_text.h"
#include "api/marathon/report.h"
#include "core/base/json_reading.h"
#include "core/base/proto_json.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

struct ImportOptions {
  std::string file;
  marathon::Choices choices;
  bool applies = false;
  std::string kafka;
  ChangeOptions change;
};

/// Whether an object in the list at this JSON pointer matches.
bool has_item(const json::value& root, std::string_view pointer, auto matches) {
  json::error_code error;
  const json::value* list = root.find_pointer(pointer, error);
  return list != nullptr && list->is_array() && std::ranges::any_of(list->get_array(), [&](const json::value& item) {
           return item.is_object() && matches(item.get_object());
         });
}

/// One proposal at the server. It asks what exists before each step, so it can be repeated after any break.
class ClusterImport {
 public:
  ClusterImport(const Session& session, const ImportOptions& options, const marathon::Proposal& proposal)
      : session_(session), options_(options), proposal_(proposal), path_(cluster_path(proposal.create.name())) {}

  [[nodiscard]] int exit_code() const { return exit_code_; }
  [[nodiscard]] const json::array& steps() const { return steps_; }

  /// Changes nothing.
  void check() {
    if (!proposal_.blockers.empty()) {
      exit_code_ = kUsage;
      return;
    }
    const auto cluster = session_.get(path_);
    if (cluster) return check_origin(*cluster);
    if (const Error& error = cluster.error(); error.code != ErrorCode::kNotFound) {
      const bool is_offline = session_.token_file.empty() || code_of(error) == kNoServer;
      return is_offline && !options_.applies ? note("dry run", "skipped", error.detail) : refused("dry run", error);
    }
    ChangeOptions look;
    look.dry_run = true;
    const auto preview = send_change(session_, look, "POST", "/v1/clusters", to_json(proposal_.create));
    if (!preview) return refused("dry run", preview.error());
    std::string consequences;
    for (const json::value& sentence : array_at(*preview, {"consequences"})) {
      if (sentence.is_string()) consequences.append(consequences.empty() ? "" : " ").append(sentence.get_string());
    }
    note("dry run", "accepted", consequences);
  }

  /// A companion that is refused does not stop the others.
  void apply() {
    if (!exists_) create("cluster", "POST", "/v1/clusters", to_json(proposal_.create));
    if (exit_code_ != kSuccess) return;
    auto cluster = session_.get(path_);
    while (cluster && cell(*cluster, "active_operation") != "-") {
      if (!wait_for("earlier operation", cell(*cluster, "active_operation"))) return;
      cluster = session_.get(path_);
    }
    if (!cluster) return refused("cluster", cluster.error());
    for (const marathon::CompanionRequest& companion : proposal_.companions) {
      if (exit_code_ != kWaitEnded) add_companion(*cluster, companion);
    }
  }

 private:
  static int code_of(const Error& error) {
    return error.code == ErrorCode::kUnavailable || error.code == ErrorCode::kDeadlineExceeded ||
                   error.code == ErrorCode::kInternal
               ? kNoServer
               : kRefused;
  }

  void check_origin(const json::object& cluster) {
    const auto is_origin = [&](const json::object& label) {
      return cell(label, "key") == marathon::kOriginLabel && cell(label, "value") == proposal_.origin;
    };
    exists_ = cell(cluster, "tenant") == proposal_.create.tenant() && has_item(cluster, "/labels", is_origin);
    if (exists_ && cluster.contains("deleted"))
      return refused("cluster",
                     {ErrorCode::kConflict, "it is deleted and kept: `esaas cluster undelete` brings it back"});
    if (exists_) return note("cluster", "exists", "it was imported before, and its nodes are left as they are");
    refused("cluster", {ErrorCode::kAlreadyExists, "another cluster has this name: give --name"});
  }

  void add_companion(const json::object& cluster, marathon::CompanionRequest companion) {
    const auto runs = [&](const json::object& group) {
      return cell(group, "name") == companion.group && cell(group, "count") != "0";
    };
    if (has_item(cluster, "/spec/node_groups", runs)) return note(companion.group, "exists", "");
    if (companion.is_indexer()) {
      // They would take partitions from the old indexers, and create indices that the restore needs.
      if (options_.kafka.empty()) return note(companion.group, "deferred", "move the data, then add --start-indexers");
      companion.body["kafka"].as_object()["name"] = options_.kafka;
    }
    create(companion.group, companion.method, path_ + companion.path, companion.body);
  }

  void create(const std::string& what, std::string_view method, const std::string& path, const json::object& body) {
    const auto answer = send_change(session_, options_.change, method, path, body);
    if (!answer) return refused(what, answer.error());
    const std::string operation = cell(*answer, "operation_id");
    if (wait_for(what, operation)) note(what, "created", operation);
  }

  bool wait_for(const std::string& what, const std::string& operation) {
    // Standard output is the report's, which may be JSON.
    std::streambuf* output = (std::cout << std::flush).rdbuf(std::cerr.rdbuf());
    const int outcome = wait_for_operation(session_, operation, options_.change.timeout_s);
    std::cout.rdbuf(output);
    if (outcome == kSuccess) return true;
    exit_code_ = outcome;
    note(what, outcome == kOperationFailed ? "failed" : "unfinished", "see `esaas why operation " + operation + "`");
    return false;
  }

  void refused(const std::string& what, const Error& error) {
    exit_code_ = code_of(error);
    note(what, exit_code_ == kRefused ? "refused" : "failed", error.detail);
  }

  void note(const std::string& what, std::string_view status, const std::string& detail) {
    steps_.push_back(json::object{{"step", what}, {"status", status}, {"detail", detail}});
    if (session_.json) return;
    std::cout << proposal_.create.name() << ": " << what << " " << status << (detail.empty() ? "" : ": ") << detail
              << "\n";
  }

  const Session& session_;
  const ImportOptions& options_;
  const marathon::Proposal& proposal_;
  std::string path_;
  bool exists_ = false;
  int exit_code_ = kSuccess;
  json::array steps_;
};

Result<int> import_marathon(const Session& session, const ImportOptions& options) {
  ESAAS_TRY(const json::value file, read_data_file(options.file));
  ESAAS_TRY(const marathon::Export exported, marathon::read_export(file));
  ESAAS_TRY(marathon::Import proposed, marathon::propose(exported, options.choices));
  if (const auto catalogue = session.get("/v1/catalogue")) {
    for (marathon::Proposal& proposal : proposed.clusters) {
      proposal.may_be_in_catalogue = has_item(*catalogue, "/items", [&](const json::object& item) {
        return cell(item, "version") == proposal.old_version;
      });
    }
  }
  if (!session.json) {
    for (const marathon::Proposal& proposal : proposed.clusters) std::cout << marathon::report_text(proposal) << "\n";
    if (!proposed.left_out.empty()) std::cout << "In no cluster\n" << marathon::report_text(proposed.left_out) << "\n";
  }
  int exit_code = kSuccess;
  std::vector<ClusterImport> imports;
  for (const marathon::Proposal& proposal : proposed.clusters) {
    imports.emplace_back(session, options, proposal).check();
    exit_code = std::max(exit_code, imports.back().exit_code());
  }
  const bool applies = options.applies && exit_code == kSuccess;
  json::array clusters;
  for (std::size_t i = 0; i < imports.size(); ++i) {
    if (applies) imports[i].apply();
    exit_code = std::max(exit_code, imports[i].exit_code());
    clusters.emplace_back(marathon::report_json(proposed.clusters[i])).get_object()["steps"] = imports[i].steps();
  }
  if (session.json) {
    const json::object report{{"clusters", clusters}, {"left_out", marathon::report_json(proposed.left_out)}};
    session.print_data(report);
  }
  if (imports.empty())
    return fail(ErrorCode::kInvalidArgument, options.file + " has no running Elasticsearch app", "file", "required");
  if (!applies) std::cerr << "Nothing was changed." << (exit_code == kSuccess ? " Add --apply to create it.\n" : "\n");
  return exit_code;
}

}  // namespace

void add_import_command(CLI::App& app, Session& session, Action& action) {
  auto options = std::make_shared<ImportOptions>();
  options->change.reason = "Imported from Marathon";
  auto* command = app.add_subcommand("import", "Import clusters from another system")
                      ->require_subcommand(1)
                      ->add_subcommand("marathon", "Propose clusters for Marathon's apps, and show what does not map");
  command->add_option("file", options->file, "The answer of Marathon's /v2/groups or /v2/apps")->required();
  command->add_option("--tenant", options->choices.tenant, "Default: the top group above the cluster's");
  command->add_option("--name", options->choices.name, "The cluster's name; default: its cluster.name, or its group");
  command->add_option("--version", options->choices.version, "Default: that of the image or archive");
  command->add_option("--disk-mib", options->choices.disk_mib, "Disk of each data node for which the file has none")
      ->transform(in_unit(Unit::kMib));
  command->add_option("--only", options->choices.only, "Import only the cluster with this proposed name");
  auto* apply = command->add_flag("--apply", options->applies, "Create what does not exist yet, and wait for it");
  command->add_flag("--dry-run,-n", options->change.dry_run, "Change nothing; the default")->excludes(apply);
  command
      ->add_option("--start-indexers", options->kafka,
                   "After the data has moved: also create the indexers, on the Kafka of this name in the configuration")
      ->needs(apply);
  command->add_option("--reason", options->change.reason, "Reason for the change, kept in the audit log");
  command->add_option("--timeout", options->change.timeout_s, "Timeout of each operation")->capture_default_str();
  command->callback([options, &session, &action] {
    action = [options, &session] {
      const auto exit_code = import_marathon(session, *options);
      return exit_code ? *exit_code : print_error(exit_code.error());
    };
  });
}

}  // namespace esaas::api::cli
