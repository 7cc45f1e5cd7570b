// esaas operation submit -f FILE

#include "api/cli/batch_command.h"

#include <boost/json/serialize.hpp>

#include <algorithm>
#include <iostream>
#include <memory>

#include "api/cli/commands.h"
#include "api/cli/data_file.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

/// Of one request, as the server takes them.
constexpr std::size_t kOperationsMax = 4096;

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

int submit_file(const Session& session, const BatchOptions& options) {
  auto file = read_data_file(options.file);
  if (!file) return print_error(file.error());
  if (auto* object = file->if_object(); object != nullptr && object->contains("operations")) {
    json::value operations = std::move(object->at("operations"));
    *file = std::move(operations);
  }
  if (file->is_object()) *file = json::array{std::move(*file)};
  if (!file->is_array()) {
    return print_error(
        {ErrorCode::kInvalidArgument, options.file + " does not contain a list of operations", "file", "array"});
  }
  return run_batch(session, options.change, file->get_array());
}

}  // namespace

int run_batch(const Session& session, const ChangeOptions& change, const json::array& operations) {
  int code = kSuccess;
  std::vector<std::string> accepted;
  json::array answers;
  for (std::size_t begin = 0; begin < operations.size(); begin += kOperationsMax) {
    const std::size_t end = std::min(operations.size(), begin + kOperationsMax);
    json::array part(operations.begin() + begin, operations.begin() + end);
    if (!change.reason.empty()) {
      for (json::value& operation : part) {
        if (operation.is_object()) operation.get_object().emplace("reason", change.reason);
      }
    }
    const auto answer = send_change(session, {}, "POST", "/v1/operations/batch", {{"operations", std::move(part)}});
    if (!answer) return print_error(answer.error());
    std::size_t at = begin;
    for (const json::value& value : answer->at("results").as_array()) {
      const json::object& result = value.as_object();
      const json::value& operation = operations[at++];
      answers.push_back(value);
      if (const auto* taken = result.if_contains("accepted")) {
        accepted.push_back(cell(taken->as_object(), "operation_id"));
        if (!session.json) std::cout << accepted.back() << " accepted for " << cluster_of(operation) << "\n";
      } else {
        std::cerr << "esaas: " << cell(result, "problem.detail") << " (rule " << cell(result, "problem.rule") << ")\n";
        code = kRefused;
      }
    }
  }
  if (session.json) std::cout << json::serialize(answers) << "\n";
  if (!change.wait) return code;
  for (const std::string& operation : accepted) {
    code = std::max(code, wait_for_operation(session, operation, change.timeout_s));
  }
  return code;
}

void add_batch_command(CLI::App& operation, Session& session, Action& action) {
  auto options = std::make_shared<BatchOptions>();
  auto* command = operation.add_subcommand("submit", "Submit many operations from a file");
  command
      ->add_option("--file,-f", options->file,
                   "YAML or JSON with a list of operations in the format of POST /v1/operations/batch")
      ->required();
  command->add_option("--reason", options->change.reason, "Reason for operations without one, kept in the audit log");
  command->add_option("--timeout", options->change.timeout_s, "Timeout of --wait for each operation, in seconds")
      ->capture_default_str();
  command->add_flag("--wait,-w", options->change.wait, "Wait until all operations have ended and show their progress");
  command->callback(
      [options, &session, &action] { action = [options, &session] { return submit_file(session, *options); }; });
}

}  // namespace esaas::api::cli
