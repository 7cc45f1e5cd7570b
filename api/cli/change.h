#pragma once
// Change: a command that asks for an operation: its common options, its request, and waiting for its end with live
// progress.

#include <boost/json/object.hpp>

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "api/cli/clusters/file_mistakes.h"
#include "api/cli/session.h"

namespace esaas::api::cli {

struct ChangeOptions {
  std::string reason;
  std::string idempotency_key;
  std::string if_match;  ///< a revision
  bool dry_run = false;
  bool wait = false;
  std::uint32_t timeout_s = 1800;
  /// Where the body was read from: a refusal then lists all mistakes of that file.
  std::shared_ptr<const DataFile> file = {};
  PlaceInFile place = {};
  std::string emergency = {};
  /// What changes, from what to what, where the route's answer does not say so.
  std::string told = {};
  std::string done = {};  ///< printed for a change that is no operation
  bool is_rehearsal = false;
  /// Of a patch: the prefix of its fields, which a refusal leaves out; and its refusal if it changes nothing.
  std::string part = {}, unchanged = {};
};

/// The target with one more "name=value".
std::string with_parameter(const std::string& target, std::string_view parameter);

/// Reads what a change is made from, and makes the change conditional on its ETag.
Result<boost::json::object> read_for_change(const Session& session, const std::string& target, ChangeOptions& options);

/// Of a change that was accepted. They go to standard error, since scripts read the operation's id from the output.
void print_changes(const Session& session, const ChangeOptions& options, const boost::json::object& answer);

/// Reads a file that holds an object, and notes it in the options.
Result<boost::json::object> read_body(const std::string& path, ChangeOptions& options);

/// Sends a body as a dry run.
FileMistakes::Check dry_run_of(const Session& session, const ChangeOptions& options, std::string_view method,
                               const std::string& target);

/// Sends the change and gives the answer.
Result<boost::json::object> send_change(const Session& session, const ChangeOptions& options, std::string_view method,
                                        const std::string& target, const boost::json::object& body);

/// Sends the change; then prints what was accepted, or the preview; or waits.
int run_change(const Session& session, const ChangeOptions& options, std::string_view method, const std::string& target,
               const boost::json::object& body);

/// The same for a change that is no operation, and is `done` once it is logged.
int run_logged_change(const Session& session, const ChangeOptions& options, std::string_view method,
                      const std::string& target, const boost::json::object& body, const std::string& done);

/// Calls `look` until it gives an exit code, and waits a while for a server that restarts. `unfinished` is printed
/// when the timeout expires.
int look_until(std::optional<std::chrono::seconds> timeout, const std::string& unfinished,
               const std::function<Result<std::optional<int>>()>& look);

/// Follows an operation to its end: each new step and each hold on standard error, the outcome on standard output.
/// kSuccess, kOperationFailed, or kWaitEnded.
int wait_for_operation(const Session& session, const std::string& operation, std::uint32_t timeout_s);

/// What changed between two looks at an operation, as lines for a person. Pure.
std::string progress_text(const boost::json::object& before, const boost::json::object& now);

}  // namespace esaas::api::cli
