#include "store/os/child_program.h"

#include <signal.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <cstring>
#include <thread>

namespace esaas::store {
namespace {

constexpr std::chrono::seconds kProgramDeadline{60};
constexpr std::chrono::milliseconds kProgramPollInterval{20};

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
  int fd_ = ::memfd_create("output", MFD_CLOEXEC);
};

Result<pid_t> spawn_program(std::vector<std::string> words, int output, int errors) {
  std::vector<char*> argv;
  for (std::string& word : words) argv.push_back(word.data());
  argv.push_back(nullptr);
  posix_spawn_file_actions_t actions;
  ::posix_spawn_file_actions_init(&actions);
  pid_t pid = 0;
  int error = ::posix_spawn_file_actions_adddup2(&actions, output, STDOUT_FILENO);
  if (error == 0) error = ::posix_spawn_file_actions_adddup2(&actions, errors, STDERR_FILENO);
  if (error == 0) error = ::posix_spawnp(&pid, argv[0], &actions, nullptr, argv.data(), ::environ);
  ::posix_spawn_file_actions_destroy(&actions);
  if (error == 0) return pid;
  return fail(ErrorCode::kUnavailable, "cannot run " + words.front() + " (is it installed?): " + std::strerror(error));
}

}  // namespace

Result<std::string> run_program(const std::vector<std::string>& words, const std::function<bool()>& gives_up) {
  const CapturedOutput output;
  const CapturedOutput errors;
  ESAAS_TRY(const pid_t pid, spawn_program(words, output.fd(), errors.fd()));
  int status = -1;
  while (::waitpid(pid, &status, WNOHANG) == 0) {
    if (gives_up()) {
      ::kill(pid, SIGKILL);
      ::waitpid(pid, nullptr, 0);
      return fail(ErrorCode::kUnavailable, words.front() + " did not end in time");
    }
    std::this_thread::sleep_for(kProgramPollInterval);
  }
  if (status == 0) return output.tail();
  return fail(ErrorCode::kUnavailable, errors.tail());
}

Result<std::string> run_program(const std::vector<std::string>& words) {
  const auto deadline = std::chrono::steady_clock::now() + kProgramDeadline;
  return run_program(words, [&] { return std::chrono::steady_clock::now() > deadline; });
}

}  // namespace esaas::store
