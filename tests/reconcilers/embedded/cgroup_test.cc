// Where groups are made and what they are told, on folders that are laid out as the kernel's. tests/e2e/limits_test.py
// has the kernel itself.

#include "reconcilers/embedded/runner/cgroup.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <fstream>

#include "reconcilers/embedded/durable_file.h"
#include "tests/reconcilers/embedded/temporary_folder.h"

namespace esaas::embedded::testing {
namespace {

class Cgroups : public ::testing::Test {
 protected:
  void given_group(const std::string& path, const std::string& passes_on = "") {
    std::filesystem::create_directories(root() / path);
    std::ofstream(root() / path / "cgroup.procs") << "";
    std::ofstream(root() / path / "cgroup.subtree_control") << passes_on << "\n";
  }
  Cgroup limited(const char* membership) {
    return {find_cgroup_home("cpu", membership, root()),
            find_cgroup_home("memory", membership, root()),
            "t",
            {.cpus_milli = 250, .mem_mib = 2}};
  }
  std::string told(const std::string& file) { return read_file(root() / file)->value_or("nothing"); }
  [[nodiscard]] std::filesystem::path root() const { return folder_.path(); }

  TemporaryFolder folder_;
};

TEST_F(Cgroups, OfV2AreMadeBelowTheNearestGroupThatPassesTheControllersOn) {
  given_group("", "cpu memory pids");
  given_group("system.slice", "cpuset memory");
  given_group("system.slice/esaas.service");
  const Cgroup group = limited("0::/system.slice/esaas.service\n");
  EXPECT_TRUE(group.limits_cpu() && group.limits_memory());
  EXPECT_EQ(told("esaas-task-t/cpu.max"), "25000");
  EXPECT_EQ(told("esaas-task-t/memory.max"), "2097152");
  group.leave();
  EXPECT_EQ(told("system.slice/esaas.service/cgroup.procs"), std::to_string(::getpid()));
  EXPECT_FALSE(group.ran_out_of_memory());
  std::ofstream(root() / "esaas-task-t/memory.events") << "oom 2\noom_kill 1\n";
  EXPECT_TRUE(group.ran_out_of_memory());
}

TEST_F(Cgroups, OfV1StayBelowThisProcesssOwn) {
  given_group("cpu");
  given_group("memory/box");
  const Cgroup group = limited("4:memory:/box\n3:cpuset:/\n2:cpu,cpuacct:/\n0::/\n");
  EXPECT_EQ(told("cpu/esaas-task-t/cpu.cfs_quota_us"), "25000");
  EXPECT_EQ(told("memory/box/esaas-task-t/memory.limit_in_bytes"), "2097152");
}

TEST_F(Cgroups, LimitNothingWhereNoneCanBeMade) {
  given_group("", "pids");
  const Cgroup group = limited("0::/\n");
  EXPECT_FALSE(group.limits_cpu() || group.limits_memory() || group.ran_out_of_memory());
}

}  // namespace
}  // namespace esaas::embedded::testing
