#pragma once
// A process that appends to a log until it is killed (crash_writer.cc).

#include <fcntl.h>
#include <gtest/gtest.h>
#include <poll.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <chrono>
#include <filesystem>
#include <optional>
#include <string>

#include "core/events/event.pb.h"
#include "tests/support/source_dir.h"

namespace esaas::store::testing {

/// The writer of crash_writer.cc as a child process.
class KilledWriter {
 public:
  /// With `index_parts` it kills itself when so many parts of the events that lacked index entries have them.
  KilledWriter(const std::filesystem::path& directory, int seed, std::optional<int> index_parts = std::nullopt) {
    std::array<int, 2> ends{};
    EXPECT_EQ(::pipe2(ends.data(), O_CLOEXEC), 0);
    output_ = ends[0];
    posix_spawn_file_actions_t actions;
    posix_spawn_file_actions_init(&actions);
    posix_spawn_file_actions_adddup2(&actions, ends[1], STDOUT_FILENO);
    std::string program = test::test_program("store_crash_writer");
    std::string path = directory.string();
    std::string number = std::to_string(seed);
    std::string parts = std::to_string(index_parts.value_or(0));
    const std::array<char*, 5> arguments = {program.data(), path.data(), number.data(),
                                            index_parts ? parts.data() : nullptr, nullptr};
    EXPECT_EQ(::posix_spawn(&pid_, program.c_str(), &actions, nullptr, arguments.data(), environ), 0);
    posix_spawn_file_actions_destroy(&actions);
    ::close(ends[1]);
  }
  KilledWriter(const KilledWriter&) = delete;
  KilledWriter& operator=(const KilledWriter&) = delete;
  ~KilledWriter() {
    if (pid_ > 0) kill();
    ::close(output_);
  }

  /// Reads acknowledgements for that long; the newest so far.
  std::uint64_t listen(std::chrono::milliseconds time) {
    const auto end = std::chrono::steady_clock::now() + time;
    for (;;) {
      const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(end - std::chrono::steady_clock::now());
      pollfd ready{output_, POLLIN, 0};
      if (left.count() <= 0 || ::poll(&ready, 1, static_cast<int>(left.count())) <= 0 || !read_one())
        return acknowledged_;
    }
  }
  /// Waits for so many acknowledgements.
  std::uint64_t wait_for(std::size_t count) {
    for (std::size_t i = 0; i < count && !::testing::Test::HasFailure(); ++i) {
      pollfd ready{output_, POLLIN, 0};
      EXPECT_EQ(::poll(&ready, 1, 60'000), 1);
      EXPECT_TRUE(read_one());
    }
    return acknowledged_;
  }
  /// Of one that kills itself.
  void wait_until_killed() {
    int status = 0;
    ::waitpid(pid_, &status, 0);
    pid_ = 0;
    EXPECT_TRUE(WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL) << status;
  }
  /// SIGKILL; then everything that it had still said before.
  std::uint64_t kill() {
    ::kill(pid_, SIGKILL);
    ::waitpid(pid_, nullptr, 0);
    pid_ = 0;
    while (read_one()) {
    }
    return acknowledged_;
  }

 private:
  bool read_one() { return ::read(output_, &acknowledged_, sizeof acknowledged_) == sizeof acknowledged_; }

  pid_t pid_ = 0;
  int output_ = -1;
  std::uint64_t acknowledged_ = 0;
};

}  // namespace esaas::store::testing
