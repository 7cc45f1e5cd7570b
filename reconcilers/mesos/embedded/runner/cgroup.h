#pragma once
// Cgroup: holds one task to its processor time, cores and memory, with cgroup v1 or v2. Where this process lacks the
// rights, it limits nothing. Used by the supervisor; blocking.

#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "reconcilers/mesos/embedded/runner/supervisor.pb.h"

namespace esaas::embedded {

/// 0: the task has asked for none, and is not limited.
struct Bounds {
  std::uint64_t cpus_milli = 0;
  std::uint64_t mem_mib = 0;
};
Bounds bounds_of(const TaskSpec& spec);
/// Of the kernel's default period of 100 ms.
std::uint64_t cpu_quota_us(const Bounds& bounds);

/// Where this process may make groups for one controller.
struct CgroupHome {
  std::filesystem::path parent;  ///< empty: nowhere
  std::filesystem::path own;     ///< the group that it is in
  bool is_v2 = false;
};
/// `membership` is the text of /proc/self/cgroup, and `root` is where the hierarchies are mounted.
CgroupHome make_cgroup_home(std::string_view controller, std::string_view membership,
                            const std::filesystem::path& root);
CgroupHome make_cgroup_home(std::string_view controller);

struct CgroupHomes {
  CgroupHome cpu = {};
  CgroupHome cpuset = {};
  CgroupHome memory = {};
};
CgroupHomes make_cgroup_homes();

class Cgroup {
 public:
  /// Makes the groups and moves this process into them, so that its next child is limited from its first instruction.
  Cgroup(const CgroupHomes& homes, const std::string& name, const Bounds& bounds);
  /// Removes the groups that are empty.
  ~Cgroup();
  Cgroup(const Cgroup&) = delete;
  Cgroup& operator=(const Cgroup&) = delete;

  /// Moves this process back: it must not be throttled or killed with the task.
  void leave() const;

  [[nodiscard]] bool limits_cpu() const { return limits_cpu_; }
  [[nodiscard]] bool limits_memory() const { return !oom_counter_.empty(); }
  [[nodiscard]] bool ran_out_of_memory() const;

 private:
  std::filesystem::path make(const CgroupHome& home, const std::string& name);
  void limit_cpu(const CgroupHome& home, const std::string& name, const Bounds& bounds);
  void limit_cores(const CgroupHomes& homes, const std::string& name, const Bounds& bounds);
  void limit_memory(const CgroupHome& home, const std::string& name, const Bounds& bounds);

  std::vector<std::filesystem::path> made_;
  std::vector<std::filesystem::path> left_;
  bool limits_cpu_ = false;
  std::filesystem::path oom_counter_;
};

}  // namespace esaas::embedded
