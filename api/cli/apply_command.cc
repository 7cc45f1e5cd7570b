// esaas apply -f clusters.yaml: clusters as a file has them. What differs is shown, with what it comes to, before any
// of it is done.

#include <unistd.h>

#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <iostream>
#include <memory>

#include "api/cli/batch_command.h"
#include "api/cli/commands.h"
#include "api/cli/data_file.h"
#include "api/cli/desired_changes.h"
#include "core/base/proto_json.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

struct ApplyOptions {
  std::string file;
  bool is_confirmed = false;
  std::vector<std::string> full_restarts;  ///< clusters that may stop at once
  ChangeOptions change;
};

/// {"clusters": [...]}, a list, or one cluster.
Result<json::array> clusters_in(const std::string& path) {
  ESAAS_TRY(json::value file, read_data_file(path));
  if (auto* object = file.if_object(); object != nullptr && object->contains("clusters")) {
    json::value clusters = std::move(object->at("clusters"));
    file = std::move(clusters);
  }
  if (const auto* object = file.if_object(); object != nullptr && !object->contains("name")) {
    return fail(ErrorCode::kInvalidArgument, path + " has neither \"clusters\" nor a cluster's \"name\"", "clusters",
                "required");
  }
  if (file.is_object()) file = json::array{std::move(file)};
  if (file.is_array()) return std::move(file.get_array());
  return fail(ErrorCode::kInvalidArgument, path + " contains no clusters", "clusters", "array");
}

/// The operations for one cluster, each with what it comes to.
Result<json::array> planned(const Session& session, const json::value& cluster,
                            const std::vector<std::string>& full_restarts) {
  const auto* wanted = cluster.if_object();
  const std::string name = wanted == nullptr ? "-" : cell(*wanted, "name");
  if (name == "-") return fail(ErrorCode::kInvalidArgument, "a cluster needs a name", "name", "required");
  const auto now = session.get(cluster_path(name));
  if (!now && now.error().code != ErrorCode::kNotFound) return std::unexpected(now.error());
  if (now && now->contains("deleted")) {
    return fail(ErrorCode::kConflict,
                "it is deleted and kept until " + cell(*now, "deleted.until_at") + ": `esaas cluster undelete " + name +
                    "` brings it back",
                "", "cluster_not_deleted");
  }
  ESAAS_TRY(auto changes, desired_changes(*wanted, now ? &*now : nullptr));
  ChangeOptions look;
  look.dry_run = true;
  json::array operations;
  const bool may_stop = std::ranges::find(full_restarts, name) != full_restarts.end();
  for (DesiredChange& change : changes) {
    if (may_stop && change.request.has_upgrade()) change.request.mutable_upgrade()->set_confirm(name);
    const json::object request{{"cluster", name}, {"request", to_json(change.request)}};
    ESAAS_TRY(const json::object preview, send_change(session, look, "POST", "/v1/operations", request));
    const auto* consequences = preview.if_contains("consequences");
    operations.push_back(
        json::object{{"cluster", name},
                     {"what", change.what},
                     {"request", request.at("request")},
                     {"consequences", consequences == nullptr ? json::value(json::array()) : *consequences}});
  }
  return operations;
}

Result<json::array> plan(const Session& session, const ApplyOptions& options) {
  ESAAS_TRY(const json::array clusters, clusters_in(options.file));
  json::array all;
  for (std::size_t at = 0; at < clusters.size(); ++at) {
    auto operations = planned(session, clusters[at], options.full_restarts);
    if (!operations) {
      Error error = std::move(operations).error();
      const std::string name = clusters[at].is_object() ? cell(clusters[at].get_object(), "name") : "-";
      error.detail = (name == "-" ? "cluster " + std::to_string(at + 1) : name) + ": " + error.detail;
      return std::unexpected(std::move(error));
    }
    for (json::value& operation : *operations) all.push_back(std::move(operation));
  }
  return all;
}

void print_plan(const json::array& operations) {
  for (const json::value& value : operations) {
    const json::object& operation = value.as_object();
    std::cout << cell(operation, "cluster") << ": " << cell(operation, "what") << "\n";
    for (const json::value& sentence : operation.at("consequences").as_array()) {
      std::cout << "    " << (sentence.is_string() ? std::string(sentence.get_string()) : json::serialize(sentence))
                << "\n";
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
  if (!session.json) print_plan(*operations);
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
  for (const json::value& operation : *operations) {
    batch.push_back(json::object{{"cluster", operation.at("cluster")}, {"request", operation.at("request")}});
  }
  return run_batch(session, options.change, batch);
}

}  // namespace

void add_apply_command(CLI::App& app, Session& session, Action& action) {
  auto options = std::make_shared<ApplyOptions>();
  auto* command =
      app.add_subcommand("apply", "Apply cluster definitions from a file, after a preview of the differences");
  command
      ->add_option("--file,-f", options->file,
                   "YAML or JSON with clusters in the format of POST /v1/clusters; fields that are not in the file do "
                   "not change")
      ->required();
  command->add_option("--reason", options->change.reason, "Reason for the change, kept in the audit log");
  command->add_option("--timeout", options->change.timeout_s, "Timeout of --wait for each operation, in seconds")
      ->capture_default_str();
  command->add_flag("--wait,-w", options->change.wait, "Wait until all operations have ended and show their progress");
  command->add_flag("--dry-run,-n", options->change.dry_run, "Only show the differences");
  command->add_option("--confirm", options->full_restarts,
                      "Repeat the name of a cluster whose upgrade needs a full restart; may be repeated");
  command->add_flag("--yes,-y", options->is_confirmed, "Do not ask for confirmation");
  command->callback(
      [options, &session, &action] { action = [options, &session] { return apply(session, *options); }; });
}

}  // namespace esaas::api::cli
