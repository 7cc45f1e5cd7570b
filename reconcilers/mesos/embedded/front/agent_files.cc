#include "reconcilers/mesos/embedded/front/agent_files.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reconcilers/mesos/embedded/runner/work_folders.h"

namespace esaas::embedded {
namespace {

namespace fs = std::filesystem;
using AgentCall = mesos::wire::agent::Call;
using AgentResponse = mesos::wire::agent::Response;

/// As a real agent: 16 pages.
constexpr std::uint64_t kBytesMax = std::uint64_t{64} << 10;

std::vector<std::string> parts_of(std::string_view path) {
  std::vector<std::string> parts;
  while (!path.empty()) {
    const auto slash = std::min(path.find('/'), path.size());
    if (slash > 0) parts.emplace_back(path.substr(0, slash));
    path.remove_prefix(std::min(slash + 1, path.size()));
  }
  return parts;
}

/// The file that "/frameworks/FID/executors/EID/runs/latest/..." names; nothing when there is none.
Result<std::optional<fs::path>> resolve(const fs::path& work_dir, std::string_view path) {
  const auto parts = parts_of(path);
  const bool is_sandbox = parts.size() > 6 && parts[0] == "frameworks" && parts[2] == "executors" &&
                          parts[4] == "runs" && parts[5] == "latest";
  if (!is_sandbox) return std::nullopt;
  std::error_code error;
  const fs::path sandbox =
      fs::canonical(WorkFolders(work_dir).task({.framework_id = parts[1], .task_id = parts[3]}) / "sandbox", error);
  if (error) return std::nullopt;
  fs::path wanted = sandbox;
  for (std::size_t i = 6; i < parts.size(); ++i) wanted /= parts[i];
  fs::path found = fs::canonical(wanted, error);
  if (error) return std::nullopt;
  const fs::path within = found.lexically_relative(sandbox);
  if (within.empty() || *within.begin() == "..") {
    return fail(ErrorCode::kInvalidArgument, "'" + std::string(path) + "' is inaccessible.\n");
  }
  return found;
}

Result<AgentResponse> read_file(const fs::path& work_dir, const AgentCall::ReadFile& call) {
  ESAAS_TRY(const auto path, resolve(work_dir, call.path()));
  if (!path) return fail(ErrorCode::kNotFound, "");
  // The task may have put a pipe there, or a link since the path was resolved.
  const std::unique_ptr<FILE, int (*)(FILE*)> file(
      ::fdopen(::open(path->c_str(), O_RDONLY | O_NONBLOCK | O_NOFOLLOW | O_CLOEXEC), "r"), &std::fclose);
  struct stat info{};
  if (file == nullptr || ::fstat(::fileno(file.get()), &info) != 0)
    return fail(ErrorCode::kInternal, "Failed to open file at '" + path->string() + "'.\n");
  if (S_ISDIR(info.st_mode)) return fail(ErrorCode::kInvalidArgument, "Cannot read a directory.\n");
  std::error_code error;
  if (!S_ISREG(info.st_mode) ||
      fs::read_symlink("/proc/self/fd/" + std::to_string(::fileno(file.get())), error) != *path)
    return fail(ErrorCode::kInvalidArgument, "'" + call.path() + "' is inaccessible.\n");
  const auto size = static_cast<std::uint64_t>(info.st_size);
  const std::uint64_t offset = std::min(call.offset(), size);
  const std::uint64_t length = std::min({call.has_length() ? call.length() : kBytesMax, kBytesMax, size - offset});
  std::string data(length, '\0');
  const ssize_t count = ::pread(::fileno(file.get()), data.data(), data.size(), static_cast<off_t>(offset));
  data.resize(static_cast<std::size_t>(std::max<ssize_t>(count, 0)));
  AgentResponse response;
  response.set_type(AgentResponse::READ_FILE);
  response.mutable_read_file()->set_size(size);
  response.mutable_read_file()->set_data(std::move(data));
  return response;
}

}  // namespace

Result<AgentResponse> ask_agent(const fs::path& work_dir, const AgentCall& call) {
  if (!call.IsInitialized()) {
    return fail(ErrorCode::kInvalidArgument,
                "Failed to validate agent::Call: Not initialized: " + call.InitializationErrorString());
  }
  switch (call.type()) {
    case AgentCall::GET_HEALTH: {
      AgentResponse response;
      response.set_type(AgentResponse::GET_HEALTH);
      response.mutable_get_health()->set_healthy(true);
      return response;
    }
    case AgentCall::READ_FILE:
      if (call.has_read_file()) return read_file(work_dir, call.read_file());
      return fail(ErrorCode::kInvalidArgument, "Failed to validate agent::Call: Expecting 'read_file' to be present");
    default: return fail(ErrorCode::kUnavailable, "The call is not supported by the embedded Mesos");
  }
}

}  // namespace esaas::embedded
