#include "reconcilers/embedded/runner/docker_client.h"

#include <signal.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <cstring>
#include <thread>

namespace esaas::embedded {
namespace {

constexpr std::chrono::seconds kDockerDeadline{60};
constexpr std::chrono::milliseconds kDockerPollInterval{20};

/// A file in memory: unlike a pipe, it never blocks the writer.
class CapturedOutput {
 public:
  CapturedOutput() = default;
  CapturedOutput(const CapturedOutput&) = delete;
  CapturedOutput& operator=(const CapturedOutput&) = delete;
  ~CapturedOutput() { ::close(fd_); }

  [[nodiscard]] int fd() const { return fd_; }

  /// The end of the output as one line: a pull prints its progress before the error.
  [[nodiscard]] std::string tail() const {
    constexpr off_t kBytes = 600;
    std::string text(kBytes, ' ');
    const off_t from = std::max<off_t>(::lseek(fd_, 0, SEEK_END) - kBytes, 0);
    if (::pread(fd_, text.data(), text.size(), from) < 0) return {};
    // A cut through a character would make the status invalid UTF-8.
    std::ranges::replace_if(text, [](char c) { return c < ' ' || c > '~'; }, ' ');
    text.erase(text.find_last_not_of(' ') + 1);
    return text;
  }

 private:
  int fd_ = ::memfd_create("docker", MFD_CLOEXEC);
};

Result<pid_t> spawn_docker(std::vector<std::string> arguments, int output, int errors) {
  arguments.insert(arguments.begin(), "docker");
  std::vector<char*> argv;
  for (std::string& argument : arguments) argv.push_back(argument.data());
  argv.push_back(nullptr);
  posix_spawn_file_actions_t actions;
  ::posix_spawn_file_actions_init(&actions);
  pid_t pid = 0;
  int error = ::posix_spawn_file_actions_adddup2(&actions, output, STDOUT_FILENO);
  if (error == 0) error = ::posix_spawn_file_actions_adddup2(&actions, errors, STDERR_FILENO);
  if (error == 0) error = ::posix_spawnp(&pid, argv[0], &actions, nullptr, argv.data(), ::environ);
  ::posix_spawn_file_actions_destroy(&actions);
  if (error == 0) return pid;
  return fail(ErrorCode::kUnavailable, std::string("cannot run docker (is it installed?): ") + std::strerror(error));
}

}  // namespace

Result<std::string> run_docker(std::vector<std::string> arguments, const std::function<bool()>& gives_up) {
  const CapturedOutput output;
  const CapturedOutput errors;
  ESAAS_TRY(const pid_t pid, spawn_docker(std::move(arguments), output.fd(), errors.fd()));
  int status = -1;
  while (::waitpid(pid, &status, WNOHANG) == 0) {
    if (gives_up()) {
      ::kill(pid, SIGKILL);
      ::waitpid(pid, nullptr, 0);
      return fail(ErrorCode::kUnavailable, "Docker did not answer in time");
    }
    std::this_thread::sleep_for(kDockerPollInterval);
  }
  if (status == 0) return output.tail();
  return fail(ErrorCode::kUnavailable, errors.tail());
}

Result<std::string> run_docker(std::vector<std::string> arguments) {
  const auto deadline = std::chrono::steady_clock::now() + kDockerDeadline;
  return run_docker(std::move(arguments), [&] { return std::chrono::steady_clock::now() > deadline; });
}

}  // namespace esaas::embedded
