// Where groups are made and what they are told, on folders that are laid out as the kernel's. tests/e2e/limits_test.py
// has the kernel's v1, and tests/package/booted_test.py its v2.

#include "reconcilers/mesos/embedded/runner/cgroup.h"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <sys/file.h>
#include <unistd.h>

#include <fstream>

#include "reconcilers/mesos/embedded/runner/core_choice.h"
#include "store/os/durable_file.h"
#include "tests/reconcilers/embedded/temporary_folder.h"

namespace esaas::embedded::testing {
namespace {

class Cgroups : public ::testing::Test {
 protected:
  void given_group(const std::string& path, const std::string& controllers = "") {
    std::filesystem::create_directories(root() / path);
    std::ofstream(root() / path / "cgroup.procs") << "";
    std::ofstream(root() / path / "cgroup.controllers") << controllers << "\n";
  }
  Cgroup limited(const char* membership) {
    return {{.cpu = make_cgroup_home("cpu", membership, root()),
             .cpuset = make_cgroup_home("cpuset", membership, root()),
             .memory = make_cgroup_home("memory", membership, root())},
            "t",
            {.cpus_milli = 250, .mem_mib = 2}};
  }
  std::string told(const std::string& file) { return store::read_if_there(root() / file)->value_or("nothing"); }
  [[nodiscard]] std::filesystem::path root() const { return folder_.path(); }

  TemporaryFolder folder_;
};

TEST_F(Cgroups, OfV2AreMadeBelowAGroupOfTheirOwnThatKeepsTheControllers) {
  given_group("", "cpuset cpu memory pids");
  given_group("system.slice", "memory pids");
  given_group("system.slice/esaas.service");
  const Cgroup group = limited("0::/system.slice/esaas.service\n");
  EXPECT_TRUE(group.limits_cpu() && group.limits_memory());
  EXPECT_EQ(told("esaas-tasks/esaas-task-t/cpu.max"), "25000");
  EXPECT_EQ(told("esaas-tasks/esaas-task-t/memory.max"), "2097152");
  EXPECT_EQ(told("esaas-tasks/cgroup.subtree_control"), "+memory");
  EXPECT_EQ(told("esaas-tasks/esaas-task-t/cpuset.cpus").find_first_not_of("0123456789"), std::string::npos);
  group.leave();
  EXPECT_EQ(told("system.slice/esaas.service/cgroup.procs"), std::to_string(::getpid()));
  EXPECT_FALSE(group.ran_out_of_memory());
  std::ofstream(root() / "esaas-tasks/esaas-task-t/memory.events") << "oom 2\noom_kill 1\n";
  EXPECT_TRUE(group.ran_out_of_memory());
}

TEST_F(Cgroups, OfV1StayBelowThisProcesssOwn) {
  given_group("cpu");
  given_group("memory/box");
  const Cgroup group = limited("4:memory:/box\n3:cpuset:/\n2:cpu,cpuacct:/\n0::/\n");
  EXPECT_EQ(told("cpu/esaas-task-t/cpu.cfs_quota_us"), "25000");
  EXPECT_EQ(told("memory/box/esaas-task-t/memory.limit_in_bytes"), "2097152");
}

TEST_F(Cgroups, AreMadeWhileAnotherTaskKeepsTheLockOfTheirFolder) {
  given_group("", "cpuset cpu memory");
  given_group("esaas-tasks");
  const int held = ::open((root() / "esaas-tasks").c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  ASSERT_EQ(::flock(held, LOCK_EX), 0);
  const Cgroup group = limited("0::/\n");
  ::close(held);
  EXPECT_TRUE(group.limits_cpu() && group.limits_memory());
  EXPECT_NE(told("esaas-tasks/esaas-task-t/cpuset.cpus"), "nothing");
}

TEST_F(Cgroups, LimitNothingWhereNoneCanBeMade) {
  given_group("", "pids");
  const Cgroup group = limited("0::/\n");
  EXPECT_FALSE(group.limits_cpu() || group.limits_memory() || group.ran_out_of_memory());
}

TEST(CoreChoice, TakesTheFewestCoresThatHaveRoom) {
  CoreLoads loads{{0, 0}, {1, 0}, {2, 0}, {5, 0}};
  EXPECT_EQ(choose_cores(loads, 500), "0");
  add_core_load(loads, "0\n", 500);
  EXPECT_EQ(choose_cores(loads, 1500), "1,2");
  add_core_load(loads, "1-2\n", 1500);
  EXPECT_EQ(choose_cores(loads, 1000), "5");
  add_core_load(loads, "4-5,7", 1000);
  EXPECT_EQ(choose_cores(loads, 600), "0,1");
  EXPECT_EQ(choose_cores(loads, 1100), "0,1,2,5");
}

}  // namespace
}  // namespace esaas::embedded::testing
