#include "reconcilers/kubernetes/client/exec_plugin.h"

#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <system_error>

#include "core/base/json_reading.h"

namespace esaas::kubernetes {
namespace {

constexpr std::chrono::seconds kAnswersWithin{30};
constexpr std::size_t kOutputBytesMax = std::size_t{1} << 20U;

std::vector<char*> pointers_to(std::vector<std::string>& words) {
  std::vector<char*> pointers;
  pointers.reserve(words.size() + 1);
  for (std::string& word : words) pointers.push_back(word.data());
  pointers.push_back(nullptr);
  return pointers;
}

/// The first of a name counts, so the plugin's own come first.
std::vector<std::string> environment_of(const ExecPlugin& plugin, const Access& access) {
  boost::json::object spec{{"interactive", false}};
  if (!plugin.server.empty()) {
    spec["cluster"] =
        boost::json::object{{"server", plugin.server}, {"certificate-authority-data", to_base64(access.authorities)}};
  }
  std::vector<std::string> all = plugin.environment;
  const boost::json::object info{
      {"apiVersion", plugin.api_version}, {"kind", "ExecCredential"}, {"spec", std::move(spec)}};
  all.push_back("KUBERNETES_EXEC_INFO=" + serialize(info));
  const std::size_t own = all.size();
  for (char** variable = environ; *variable != nullptr; ++variable) {
    const std::string_view name(*variable, std::string_view(*variable).find('=') + 1);
    const auto is_set = [&](const std::string& one) { return one.starts_with(name); };
    if (std::none_of(all.begin(), all.begin() + static_cast<std::ptrdiff_t>(own), is_set)) all.emplace_back(*variable);
  }
  return all;
}

/// Its pid, or -errno.
pid_t spawn_plugin(std::vector<std::string> words, std::vector<std::string> environment, int output) {
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  posix_spawn_file_actions_addopen(&actions, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
  posix_spawn_file_actions_adddup2(&actions, output, STDOUT_FILENO);
  posix_spawn_file_actions_addclosefrom_np(&actions, STDERR_FILENO + 1);
  // The controller's threads block signals. A group of its own lets us end its children too.
  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  const sigset_t none{};
  posix_spawnattr_setsigmask(&attributes, &none);
  posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETPGROUP);
  pid_t pid = 0;
  const int failed = ::posix_spawnp(&pid, words.front().c_str(), &actions, &attributes, pointers_to(words).data(),
                                    pointers_to(environment).data());
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&actions);
  return failed == 0 ? pid : -failed;
}

/// Nothing: it did not end its output in time.
std::optional<std::string> read_output(int from) {
  const auto deadline = std::chrono::steady_clock::now() + kAnswersWithin;
  std::string output;
  std::array<char, 4096> piece{};
  while (output.size() < kOutputBytesMax && std::chrono::steady_clock::now() < deadline) {
    pollfd readable{.fd = from, .events = POLLIN, .revents = 0};
    if (::poll(&readable, 1, 200) <= 0) continue;
    const ssize_t got = ::read(from, piece.data(), piece.size());
    if (got == 0) return output;
    if (got > 0) output.append(piece.data(), static_cast<std::size_t>(got));
  }
  return std::nullopt;
}

Result<std::string> output_of(const ExecPlugin& plugin, const Access& access) {
  const auto failed = [&](const std::string& what) {
    return fail(ErrorCode::kInvalidArgument, "the exec plugin " + plugin.words.front() + " " + what);
  };
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0)
    return failed("cannot be started: " + std::generic_category().message(errno));
  const pid_t pid = spawn_plugin(plugin.words, environment_of(plugin, access), ends[1]);
  ::close(ends[1]);
  const std::optional<std::string> output = pid > 0 ? read_output(ends[0]) : std::nullopt;
  ::close(ends[0]);
  if (pid <= 0) return failed("cannot be started: " + std::generic_category().message(-pid));
  if (!output) ::kill(-pid, SIGKILL);
  int status = -1;
  while (::waitpid(pid, &status, 0) < 0 && errno == EINTR) {
  }
  if (!output) return failed("did not answer in time");
  if (status != 0) return failed("failed: see the controller's stderr");
  return *output;
}

}  // namespace

Result<void> run_plugin(const ExecPlugin& plugin, Access& access) {
  ESAAS_TRY(const std::string output, output_of(plugin, access));
  boost::system::error_code unreadable;
  const boost::json::value credential = boost::json::parse(output, unreadable);
  const boost::json::value& status = json_at(credential, {"status"});
  access.is_from_plugin = true;
  access.token = text_at(status, {"token"});
  if (!string_at(status, {"clientCertificateData"}).empty()) {
    access.certificate = text_at(status, {"clientCertificateData"});
    access.key = text_at(status, {"clientKeyData"});
  } else if (access.token.empty()) {
    return fail(ErrorCode::kInvalidArgument, "the exec plugin " + plugin.words.front() + " printed no ExecCredential");
  }
  if (const auto expiry = parse_rfc3339(string_at(status, {"expirationTimestamp"}))) access.expires_at = *expiry;
  return {};
}

}  // namespace esaas::kubernetes
