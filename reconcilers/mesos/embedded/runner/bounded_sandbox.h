#pragma once
// BoundedSandbox: keeps a task from filling the machine's disk outside of its volume. The sandbox becomes a file system
// of its own, which ends with the task. Only stdout and stderr stay outside, for the agent to read, and their old part
// is dropped. Needs root. Used by the supervisor; blocking.

#include <cstdint>
#include <filesystem>
#include <vector>

#include "core/base/result.h"
#include "reconcilers/mesos/embedded/runner/supervisor.pb.h"

namespace esaas::embedded {

class BoundedSandbox {
 public:
  /// For an engine, its plugins and a Java. The disk that a task has outside of volumes comes on top.
  static constexpr std::uint64_t kAllowanceMib = 4096;
  static constexpr std::int64_t kOutputBytesKept = std::int64_t{64} << 20;

  /// To be called while the sandbox is empty.
  Result<void> bound(const TaskSpec& spec, const std::filesystem::path& sandbox);
  /// Limits only stdout and stderr, where `bound` is not possible. Needs no root.
  void bound_outputs(const std::filesystem::path& sandbox);
  [[nodiscard]] bool is_bounded() const { return is_bounded_; }
  /// The files keep their length, so readers find the end where it was.
  void trim_outputs() const;

 private:
  std::vector<int> outputs_;  // open until the process ends
  bool is_bounded_ = false;
};

}  // namespace esaas::embedded
