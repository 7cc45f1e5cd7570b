#pragma once
// Requests to one cluster, and the errors that their answers become.

#include <string>
#include <string_view>

#include "reconcilers/engines/copy/json.h"
#include "reconcilers/runtime/copy/copier.h"

namespace esaas::copy {

std::string escaped(std::string_view text);
/// "/INDEX" and the rest.
std::string path_of(std::string_view index, std::string_view rest = {});
/// 32 hexadecimal digits that are the same in every build, so they may be stored.
std::string digest_of(std::string_view text);

/// The body of a successful answer. 400 is kInvalidArgument, 404 is kNotFound, and other statuses are kUnavailable.
Result<std::string> body_of(const Side& side, const std::string& method, const std::string& path,
                            Result<es::RequestAnswer> outcome);
Result<std::string> ask_text(const Side& side, const std::string& method, const std::string& path, std::string body);
/// Also fails when a shard failed or a change was not acknowledged.
Result<Json> ask(const Side& side, const std::string& method, const std::string& path, const Json& body = {});
/// Null for 404.
Result<Json> ask_if_there(const Side& side, const std::string& method, const std::string& path, const Json& body = {});
/// Fails unless every shard took part in the search or count.
Result<void> check_whole(const Json& answer, const std::string& index);

std::unexpected<Error> refuse_index(const std::string& index, const std::string& why);
/// Sleeps 20 ms, doubled for each earlier attempt, and 640 ms at most.
void back_off(int attempt);

template <typename T>
bool failed_with(const Result<T>& result, ErrorCode code) {
  return !result && result.error().code == code;
}

}  // namespace esaas::copy
