// esaas operation submit -f FILE

#include <algorithm>
#include <iostream>
#include <memory>
#include <optional>

#include "api/cli/commands.h"
#include "api/cli/data_file.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

/// Of one request, as the server takes them.
constexpr std::size_t kOperationsMax = 4096;
constexpr std::size_t kPreviewsMax = 100;

struct BatchOptions {
  std::string file;
  ChangeOptions change;
};

/// A create names it in its request alone.
std::string cluster_of(const json::value& operation) {
  const auto* object = operation.if_object();
  if (object == nullptr) return "-";
  const std::string cluster = cell(*object, "cluster");
  return cluster == "-" ? cell(*object, "request.create.name") : cluster;
}

/// "clusters.yaml:7: ", of the item's field that is refused; empty without a file.
std::string where_in_file(std::optional<FileMistakes>& mistakes, const ChangeOptions& change, std::size_t index,
                          const std::string& field) {
  if (!mistakes) return "";
  const std::string inner = field.substr(std::min(field.find(']'), field.size() - 1) + 1);
  const bool is_whole_file = change.place.in_file.empty() && change.file->value.is_object();
  const std::size_t line =
      mistakes->line_of(is_whole_file ? inner.substr(inner.empty() ? 0 : 1)
                                      : change.place.in_file + "[" + std::to_string(index) + "]" + inner);
  return line == 0 ? "" : change.file->path + ":" + std::to_string(line) + ": ";
}

/// Sends them in as many requests as it takes. Gives the worst exit code of them.
int run_batch(const Session& session, const ChangeOptions& change, const json::array& operations) {
  int code = kSuccess;
  std::vector<std::string> accepted;
  json::array answers;
  std::optional<FileMistakes> mistakes;
  if (change.file != nullptr) mistakes.emplace(*change.file);
  ChangeOptions of_batch;
  of_batch.dry_run = change.dry_run;
  of_batch.emergency = change.emergency;
  const std::size_t most = change.dry_run ? kPreviewsMax : kOperationsMax;
  for (std::size_t begin = 0; begin < operations.size(); begin += most) {
    const std::size_t end = std::min(operations.size(), begin + most);
    json::array part(operations.begin() + begin, operations.begin() + end);
    if (!change.reason.empty()) {
      for (json::value& operation : part) {
        if (operation.is_object()) operation.get_object().emplace("reason", change.reason);
      }
    }
    const auto answer =
        send_change(session, of_batch, "POST", "/v1/operations/batch", {{"operations", std::move(part)}});
    if (!answer) return print_error(answer.error());
    if (answer->at("results").as_array().size() != end - begin)
      return print_error({ErrorCode::kInternal, "the server's answer does not have one result for each operation"});
    std::size_t at = begin;
    for (const json::value& value : answer->at("results").as_array()) {
      const json::object& result = value.as_object();
      const json::value& operation = operations[at];
      answers.push_back(value);
      if (const auto* taken = result.if_contains("accepted")) {
        accepted.push_back(cell(taken->as_object(), "operation_id"));
        if (!session.json) std::cout << accepted.back() << " accepted for " << cluster_of(operation) << "\n";
      } else if (const auto* preview = result.if_contains("preview")) {
        if (!session.json)
          std::cout << cluster_of(operation) << ": would be accepted\n"
                    << field(preview->as_object(), {"consequences", "consequences"});
      } else {
        std::cerr << "esaas: " << where_in_file(mistakes, change, at, cell(result, "problem.field"))
                  << cell(result, "problem.detail") << " (rule " << cell(result, "problem.rule") << ")\n";
        code = kRefused;
      }
      ++at;
    }
  }
  if (session.json) session.print_data(answers);
  if (!change.wait) return code;
  for (const std::string& operation : accepted) {
    code = std::max(code, wait_for_operation(session, operation, change.timeout_s));
  }
  return code;
}

int submit_file(const Session& session, BatchOptions& options) {
  auto file = open_data_file(options.file);
  if (!file) return print_error(file.error());
  json::value operations = file->value;
  if (const auto* object = file->value.if_object()) {
    const bool is_wrapped = object->contains("operations");
    operations = is_wrapped ? object->at("operations") : file->value;
    options.change.place.in_file = is_wrapped ? "operations" : "";
  }
  if (operations.is_object()) operations = json::array{std::move(operations)};
  if (!operations.is_array()) {
    return print_error(
        {ErrorCode::kInvalidArgument, options.file + " does not contain a list of operations", "file", "array"});
  }
  options.change.file = std::make_shared<const DataFile>(std::move(*file));
  return run_batch(session, options.change, operations.get_array());
}

}  // namespace

void add_batch_command(CLI::App& operation, Session& session, Action& action) {
  auto options = std::make_shared<BatchOptions>();
  auto* command = operation.add_subcommand("submit", "Submit many operations from a file");
  command
      ->add_option("--file,-f", options->file,
                   "YAML or JSON with a list of operations in the format of POST /v1/operations/batch")
      ->required();
  command->add_option("--reason", options->change.reason, "Reason for operations without one, kept in the audit log");
  command->add_option("--emergency", options->change.emergency, "Why a freeze is overridden, kept in the audit log");
  command->add_option("--timeout", options->change.timeout_s, "Timeout of --wait for each operation")
      ->capture_default_str();
  command->add_flag("--wait,-w", options->change.wait, "Wait until all operations have ended and show their progress");
  command->add_flag("--dry-run,-n", options->change.dry_run,
                    "Show the consequences of each, as if it were the only one");
  command->callback(
      [options, &session, &action] { action = [options, &session] { return submit_file(session, *options); }; });
}

}  // namespace esaas::api::cli
