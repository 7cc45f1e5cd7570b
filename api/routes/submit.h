#pragma once
// How a route hands a command to the controller and turns its word into an HTTP answer.

#include <boost/asio/awaitable.hpp>
#include <boost/json/object.hpp>

#include <string>
#include <vector>

#include "api/routes/call.h"
#include "core/base/result.h"

namespace esaas::api {

/// What every change may say besides its body: dry_run, rehearse, Idempotency-Key, If-Match.
struct ChangeOptions {
  bool dry_run = false;
  model::Rehearsal rehearsal = model::REHEARSAL_UNSPECIFIED;
  std::string idempotency_key;
  std::optional<std::uint64_t> if_match;
};

/// Reads them, and refuses other query parameters than `dry_run`, `rehearse` and `also`. That one is read into `value`,
/// and only when `value` is given.
Result<ChangeOptions> read_change_options(const Call& call, std::string_view also = {}, std::string* value = nullptr);

/// A call that asks for an operation on the cluster in its path.
struct ClusterChange {
  ChangeOptions options;
  boost::json::object body;            ///< without the reason
  command::SubmitOperation operation;  ///< still without its request
};
/// `also` and `value` as in read_change_options.
Result<ClusterChange> read_cluster_change(const Call& call, std::string_view also = {}, std::string* value = nullptr);

/// The command of this call as a submission: caller, key and body hash filled in.
loop::Submission make_submission(const Call& call, command::Command command, const ChangeOptions& options);

/// Submits one command and waits until it is durable.
boost::asio::awaitable<Result<loop::Accepted>> submit(const Call& call, loop::Submission submission);
boost::asio::awaitable<Result<std::vector<Result<loop::Accepted>>>> submit_all(
    const Call& call, std::vector<loop::Submission> submissions);

/// The ids of all operations that an accepted command has requested.
boost::asio::awaitable<Result<boost::json::array>> list_operations_of(const Call& call, loop::Accepted accepted);

/// An operation on `cluster`: 202 with its id, Location and ETag; or for a dry run 200 with the preview, what it
/// comes to in plain sentences, and how much data moves.
boost::asio::awaitable<Result<http::Response>> submit_operation(const Call& call, ChangeOptions options,
                                                                command::SubmitOperation operation);

/// What the controller would do, within the caller's share of previews.
boost::asio::awaitable<Result<loop::Preview>> ask_for_preview(const Call& call, loop::Submission submission);

/// The preview of a submission of a SubmitOperation.
boost::asio::awaitable<Result<boost::json::object>> preview_operation(const Call& call, loop::Submission submission);

/// For a cluster's route whose operation removes its own grounds: a repeated Idempotency-Key still gets the first
/// answer.
boost::asio::awaitable<Result<http::Response>> refuse_unless_repeated(const Call& call, ChangeOptions options,
                                                                      Error refusal);

/// {"operation_id":...} as JSON text, appended; the hot path builds no tree.
void append_accepted(const loop::Accepted& accepted, std::string_view cluster, std::string& out);

/// A dry run's answer.
boost::json::object to_json(const loop::Preview& preview);

/// 202 with `answer` and the seq of what was logged.
http::Response answer_accepted(boost::json::object answer, const loop::Accepted& accepted);
/// Submits it: as answer_accepted, or what a dry run shows.
boost::asio::awaitable<Result<http::Response>> answer_change(Call& call, command::Command command,
                                                             const ChangeOptions& options, boost::json::object answer);

/// The command's answer for a dry run: 200 with what would be appended.
boost::asio::awaitable<Result<http::Response>> answer_preview(const Call& call, loop::Submission submission);

/// For the hash that is stored with an idempotency key: a fast hash of a password could be cracked.
std::string without_secrets(const std::string& body);

/// Makes `request` one of the kind that the route declares (x-change), and gives its message.
google::protobuf::Message& declared_change(const Call& call, model::Request& request);

}  // namespace esaas::api
