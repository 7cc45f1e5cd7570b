#include "reconcilers/mesos/protocol/agent_files.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "core/base/text.h"

namespace esaas::mesos::agent_files {
namespace {

constexpr std::size_t kWordsMax = 300;

ErrorCode code_for(int status) {
  switch (status) {
    case 400: return ErrorCode::kInvalidArgument;
    case 401: return ErrorCode::kUnauthenticated;
    case 403: return ErrorCode::kPermissionDenied;
    case 404: return ErrorCode::kNotFound;
    case 503: return ErrorCode::kUnavailable;
    default: return ErrorCode::kInternal;
  }
}

std::string words(std::string_view body) {
  std::string text = to_valid_utf8(body.substr(0, kWordsMax));
  for (char& byte : text) {
    if (static_cast<unsigned char>(byte) < 0x20 || byte == 0x7f) byte = ' ';
  }
  return text;
}

bool is_of_a_name(char byte) {
  return (byte >= 'a' && byte <= 'z') || (byte >= 'A' && byte <= 'Z') || (byte >= '0' && byte <= '9') ||
         std::string_view("()-_.").find(byte) != std::string_view::npos;
}

}  // namespace

Result<Address> address_of(std::string_view pid) {
  const auto at = pid.find('@');
  if (at == std::string_view::npos || at == 0 || !std::ranges::all_of(pid.substr(0, at), is_of_a_name)) {
    return fail(ErrorCode::kInvalidArgument, fmt::format("\"{}\" is not the address of an agent", words(pid)));
  }
  ESAAS_TRY(Endpoint endpoint, parse_endpoint(pid.substr(at + 1)));
  return Address{.endpoint = std::move(endpoint), .path = fmt::format("/{}/api/v1", pid.substr(0, at))};
}

std::string sandbox_file(std::string_view framework_id, std::string_view task_id, std::string_view name) {
  return fmt::format("/frameworks/{}/executors/{}/runs/latest/{}", framework_id, task_id, name);
}

Call read_file(std::string path, std::uint64_t offset, std::uint64_t length) {
  Call call;
  call.set_type(Call::READ_FILE);
  call.mutable_read_file()->set_path(std::move(path));
  call.mutable_read_file()->set_offset(offset);
  call.mutable_read_file()->set_length(length);
  return call;
}

Result<Response::ReadFile> read_answer(int status, std::string_view body) {
  if (status != 200) {
    return fail(code_for(status), fmt::format("READ_FILE was answered with status {}: {}", status, words(body)));
  }
  Response response;
  if (!response.ParseFromArray(body.data(), static_cast<int>(body.size())) || !response.has_read_file()) {
    return fail(ErrorCode::kDataLoss, "the answer to READ_FILE has no file in it");
  }
  return std::move(*response.mutable_read_file());
}

}  // namespace esaas::mesos::agent_files
