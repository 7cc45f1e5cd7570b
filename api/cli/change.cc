#include "api/cli/change.h"

#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>
#include <boost/json/value_to.hpp>

#include <algorithm>
#include <chrono>
#include <iostream>
#include <set>
#include <thread>
#include <vector>

#include "api/cli/event_reader.h"
#include "api/cli/preview_text.h"
#include "api/http/target.h"
#include "core/base/json_reading.h"
#include "core/base/proto_json.h"
#include "core/definition/changes.h"
#include "core/definition/forms.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

constexpr std::chrono::milliseconds kLookInterval{300};
/// A server that restarts is waited for this long before a wait gives up.
constexpr std::chrono::seconds kAbsenceMax{60};
constexpr std::chrono::seconds kEventsSilence{10};

std::set<std::string> hold_lines(const json::object& operation) {
  std::set<std::string> lines;
  for (const auto& hold : array_at(operation, {"holds"})) {
    if (!hold.is_object()) continue;
    const auto node = cell(hold.get_object(), "node");
    const bool is_named = hold.get_object().contains("blocked_by");  // an older server tells the identifier alone
    lines.insert((node == "-" ? "" : node + ": ") + cell(hold.get_object(), "why") + " (rule " +
                 cell(hold.get_object(), is_named ? "blocked_by" : "rule") + ")");
  }
  return lines;
}

/// In the order of work.
std::vector<std::string> step_lines(const json::object& operation) {
  std::vector<std::string> lines;
  for (const auto& step : array_at(operation, {"steps"})) {
    if (!step.is_object()) continue;
    const auto total = cell(step.get_object(), "total");
    std::string line = cell(step.get_object(), "name");
    if (total != "-" && total != "0") line += " " + cell(step.get_object(), "done") + " of " + total;
    lines.push_back(std::move(line));
  }
  for (const auto& line : array_at(operation, {"doing"})) lines.emplace_back(string_at(line));
  return lines;
}

/// The former values of settings in the engine are known only once the operation has read and logged them.
void print_engine_changes(const Session& session, const json::object& operation) {
  const json::object& request = object_at(operation, {"request"});
  if (!request.contains("settings") && !request.contains("replicas") && !request.contains("index_settings")) return;
  const auto print = [&](const EventParser::Event& sent) {
    const json::value event = parse_json(sent.data).value_or(nullptr);
    if (text_at(event, {"operation_id"}) != text_at(operation, {"id"})) return true;
    for (const json::value& one : array_at(event, {"elasticsearch_request_intended", "changes"})) {
      const std::string key = text_at(one, {"key"});
      const std::string change =
          definition::changes_between({{key, text_at(one, {"before"})}}, {{key, text_at(one, {"after"})}});
      if (!change.empty()) std::cerr << session.prose(text_at(one, {"scope"}) + ": " + change);
    }
    return json_at(event, {"operation_finished"}).is_null();
  };
  const Query events{.target = with_query("/v1/events", {{"cluster", text_at(operation, {"cluster"})},
                                                         {"from", text_at(operation, {"requested_seq"})}})};
  EventParser parser;
  const auto client = session.connect();
  if (!client ||
      !(*client)->stream(events, [&](std::string_view piece) { return parser.feed(piece, print); }, kEventsSilence))
    std::cerr << "esaas: the former values could not be read\n";
}

int finish(const Session& session, const json::object& operation) {
  const auto status = cell(operation, "status");
  if (status == "succeeded") print_engine_changes(session, operation);
  if (session.json) {
    session.print_data(operation);
  } else {
    const auto detail = paragraph(operation, "detail");
    std::cout << cell(operation, "id") << " " << status << (detail == "-" ? "" : ": " + detail) << "\n";
  }
  return status == "succeeded" ? kSuccess : kOperationFailed;
}

/// Of a change of a definition.
bool has_steps(const json::object& answer) { return answer.contains("earlier_operations"); }

std::vector<std::string> changes_of(const ChangeOptions& options, const json::object& answer) {
  std::vector<std::string> changes;
  if (!options.told.empty()) changes.push_back(options.told);
  if (!has_steps(answer)) return changes;
  for (const json::value& step : array_at(answer, {"steps"})) changes.push_back(text_at(step, {"what"}));
  return changes;
}

/// A patch of one step also has the members with which the route of that step answers.
Result<json::object> as_single_change(json::object answer, const ChangeOptions& options) {
  if (!has_steps(answer)) return answer;
  json::array& steps = answer["steps"].as_array();
  if (steps.empty() && !is_true(answer, {"replayed"}) && !options.unchanged.empty())
    return fail(ErrorCode::kConflict, options.unchanged, "", "changes_something");
  if (steps.size() == 1) {
    const json::object preview = object_at(steps[0], {"preview"});
    steps[0].as_object().erase("preview");
    for (const auto& [name, value] : preview) answer[name] = value;
  }
  for (const char* list : {"events", "next", "holds"}) {
    if (options.dry_run) answer.emplace(list, json::array());
  }
  if (const json::array ids = array_at(answer, {"operations"}); !ids.empty()) answer["operation_id"] = ids.back();
  return answer;
}

void print_dry_run(const Session& session, const ChangeOptions& options, const json::object& answer) {
  if (session.json) return session.print_data(answer);
  for (const std::string& change : changes_of(options, answer)) std::cout << session.prose("would change: " + change);
  for (const std::string& line : dry_run_lines(answer)) std::cout << session.prose(line);
  if (!has_steps(answer)) return;
  if (array_at(answer, {"steps"}).empty()) std::cout << "No differences.\n";
  for (const json::value& step : array_at(answer, {"steps"})) {
    for (const std::string& line : dry_run_lines(object_at(step, {"preview"}))) std::cout << session.prose(line);
  }
  for (const json::value& note : array_at(answer, {"notes"})) std::cout << session.prose(text_at(note));
}

}  // namespace

std::string with_parameter(const std::string& target, std::string_view parameter) {
  return target + (target.contains('?') ? '&' : '?') + std::string(parameter);
}

Result<json::object> read_for_change(const Session& session, const std::string& target, ChangeOptions& options) {
  ESAAS_TRY(const auto client, session.connect());
  ESAAS_TRY(Reply reply, client->send({.target = target}));
  ESAAS_TRY(reply, expect_success(std::move(reply)));
  std::erase(reply.etag, '"');
  if (options.if_match.empty()) options.if_match = reply.etag;
  return to_object(reply);
}

void print_changes(const Session& session, const ChangeOptions& options, const json::object& answer) {
  if (options.is_rehearsal || is_true(answer, {"replayed"})) return;
  const std::vector<std::string> changes = changes_of(options, answer);
  for (const std::string& change : changes) std::cerr << session.prose(change);
  if (changes.empty() && has_steps(answer)) std::cerr << "No differences.\n";
}

std::string progress_text(const json::object& before, const json::object& now) {
  std::string text;
  const auto status = cell(now, "status");
  if (status != cell(before, "status") && (status == "queued" || status == "running")) {
    text += status;
    if (status == "queued" && cell(now, "waits_for") != "-") text += ", waits for " + cell(now, "waits_for");
    text += "\n";
  }
  if (cell(now, "paused") == "true" && cell(before, "paused") != "true") text += "paused\n";
  const auto steps_before = step_lines(before);
  for (const auto& line : step_lines(now)) {
    if (std::ranges::find(steps_before, line) == steps_before.end()) text += line + "\n";
  }
  const auto holds_before = hold_lines(before);
  for (const auto& line : hold_lines(now)) {
    if (!holds_before.contains(line)) text += "waits: " + line + "\n";
  }
  return text;
}

int look_until(std::optional<std::chrono::seconds> timeout, const std::string& unfinished,
               const std::function<Result<std::optional<int>>()>& look) {
  const auto begin = std::chrono::steady_clock::now();
  auto last_answer = begin;
  while (true) {
    const auto outcome = look();
    const auto time = std::chrono::steady_clock::now();
    if (outcome && *outcome) return **outcome;
    if (outcome) {
      last_answer = time;
    } else if (outcome.error().code != ErrorCode::kUnavailable || time - last_answer > kAbsenceMax) {
      return print_error(outcome.error());
    }
    if (timeout && time - begin > *timeout) {
      std::cerr << "esaas: " << unfinished << "\n";
      return kWaitEnded;
    }
    std::this_thread::sleep_for(kLookInterval);
  }
}

int wait_for_operation(const Session& session, const std::string& operation, std::uint32_t timeout_s) {
  const std::string unfinished = operation + " has not finished after " + std::to_string(timeout_s) +
                                 " s and continues; to keep waiting: esaas operation wait " + operation;
  json::object before;
  return look_until(std::chrono::seconds(timeout_s), unfinished, [&]() -> Result<std::optional<int>> {
    ESAAS_TRY(json::object now, session.get(operation_path(operation)));
    leave_out_brief_holds(now);
    std::cerr << progress_text(before, now);
    const auto status = cell(now, "status");
    if (status == "succeeded" || status == "failed" || status == "cancelled") return finish(session, now);
    before = std::move(now);
    return std::nullopt;
  });
}

Result<json::object> read_body(const std::string& path, ChangeOptions& options) {
  ESAAS_TRY(DataFile file, open_data_object(path));
  options.file = std::make_shared<const DataFile>(std::move(file));
  return options.file->value.get_object();
}

FileMistakes::Check dry_run_of(const Session& session, const ChangeOptions& options, std::string_view method,
                               const std::string& target) {
  ChangeOptions look;
  look.reason = options.reason;
  look.emergency = options.emergency;
  look.dry_run = true;
  return [&session, look, method, target](const json::object& body) -> Result<void> {
    ESAAS_CHECK(send_change(session, look, method, target, body));
    return {};
  };
}

Result<json::object> send_change(const Session& session, const ChangeOptions& options, std::string_view method,
                                 const std::string& target, const json::object& body) {
  if (!session.at.empty()) {
    return fail(ErrorCode::kInvalidArgument, "--at: past states are read-only", "at", "only_read");
  }
  Query query{.method = method, .target = target, .body = body.empty() ? "" : json::serialize(body)};
  if (options.dry_run) query.target = with_parameter(target, "dry_run=true");
  query.headers.emplace_back("ESaaS-Messages", "steps");
  if (!options.reason.empty()) query.headers.emplace_back("X-Reason", options.reason);
  if (!options.emergency.empty()) query.headers.emplace_back("X-Emergency", options.emergency);
  if (!options.idempotency_key.empty()) query.headers.emplace_back("Idempotency-Key", options.idempotency_key);
  if (!options.if_match.empty()) query.headers.emplace_back("If-Match", "\"" + options.if_match + "\"");
  ESAAS_TRY(const auto client, session.connect());
  ESAAS_TRY(auto reply, client->send(query));
  auto good = expect_success(std::move(reply));
  if (good) return to_object(*good);
  if (options.file == nullptr) {
    Error& error = good.error();
    if (error.field.starts_with(options.part)) definition::rename_field(error, error.field.substr(options.part.size()));
    return std::unexpected(std::move(error));
  }
  FileMistakes mistakes(*options.file);
  json::object mended = body;
  mistakes.find(std::move(good).error(), mended, options.place, dry_run_of(session, options, method, target));
  return std::unexpected(mistakes.as_one());
}

int run_change(const Session& session, const ChangeOptions& options, std::string_view method, const std::string& target,
               const json::object& body) {
  auto answer = send_change(session, options, method, target, body);
  if (answer) answer = as_single_change(std::move(*answer), options);
  if (!answer) return print_error(answer.error());
  if (options.dry_run) {
    print_dry_run(session, options, *answer);
    return kSuccess;
  }
  print_changes(session, options, *answer);
  // An undo may be several operations, of which each waits for the one before.
  json::array operations = array_at(*answer, {"operations"});
  if (const std::string id = text_at(*answer, {"operation_id"}); operations.empty() && !id.empty())
    operations.emplace_back(id);
  if (!session.json && !options.done.empty()) std::cout << options.done << "\n";
  int outcome = kSuccess;
  for (const auto& operation : operations) {
    const std::string id = json::value_to<std::string>(operation);
    if (options.wait) {
      outcome = wait_for_operation(session, id, options.timeout_s);
      if (outcome != kSuccess) return outcome;
    } else if (!session.json) {
      std::cout << id << " accepted; follow it: esaas operation wait " << id << "\n";
    }
  }
  if (session.json && (!options.wait || operations.empty())) session.print_data(*answer);
  return outcome;
}

int run_logged_change(const Session& session, const ChangeOptions& options, std::string_view method,
                      const std::string& target, const json::object& body, const std::string& done) {
  if (options.dry_run) return run_change(session, options, method, target, body);
  const auto answer = send_change(session, options, method, target, body);
  if (!answer) return print_error(answer.error());
  print_changes(session, options, *answer);
  if (session.json) session.print_data(*answer);
  if (!session.json) std::cout << done << "\n";
  return kSuccess;
}

}  // namespace esaas::api::cli
