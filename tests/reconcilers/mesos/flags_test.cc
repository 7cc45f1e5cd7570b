// What the flags of masters and agents say of isolation.

#include "reconcilers/mesos/protocol/flags.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>

namespace esaas::mesos {
namespace {

Flags given_flags(const std::map<std::string, std::string>& values) {
  Flags flags;
  for (const auto& [name, value] : values) {
    wire::Flag& flag = *flags.Add();
    flag.set_name(name);
    flag.set_value(value);
  }
  return flags;
}

TEST(AgentFlags, AnIsolatorThatOnlyWeighsOrCountsIsNoLimit) {
  const auto limits = [](const char* isolation, const char* enforces) {
    const loop::AgentSetup setup = agent_setup(
        given_flags(
            {{"isolation", isolation}, {"cgroups_enable_cfs", enforces}, {"enforce_container_disk_quota", enforces}}),
        Volumes::kShared);
    return std::vector{setup.limits_cpu, setup.limits_memory, setup.limits_disk};
  };
  EXPECT_THAT(limits("posix/cpu,posix/mem", "true"), testing::ElementsAre(false, false, false));
  EXPECT_THAT(limits("cgroups/cpu,cgroups/mem,disk/du", "false"), testing::ElementsAre(false, true, false));
  EXPECT_THAT(limits("cgroups/cpuset,disk/du", "true"), testing::ElementsAre(false, false, true));
  EXPECT_THAT(limits("disk/xfs,cgroups/all", "true"), testing::ElementsAre(true, true, true));
}

TEST(AgentFlags, QuotasLeaveASharedDiskOpenToSandboxes) {
  const auto disk = [](const char* isolation, Volumes volumes) {
    const loop::AgentSetup setup =
        agent_setup(given_flags({{"isolation", isolation}, {"enforce_container_disk_quota", "true"}}), volumes);
    return std::pair(setup.limits_disk, setup.disk_can_be_filled);
  };
  EXPECT_EQ(disk("disk/xfs", Volumes::kShared), std::pair(true, true));
  EXPECT_EQ(disk("disk/xfs,disk/sandbox", Volumes::kShared), std::pair(true, false));
  EXPECT_EQ(disk("disk/xfs", Volumes::kNone), std::pair(true, false));
  EXPECT_EQ(disk("posix/cpu", Volumes::kOnlyMountDisks), std::pair(true, false));
  EXPECT_EQ(disk("posix/cpu", Volumes::kNone), std::pair(false, false));
}

TEST(MasterFlags, EveryDoorNeedsCredentials) {
  std::map<std::string, std::string> values{
      {"authenticate_http_frameworks", "true"}, {"authenticate_http_readwrite", "true"}, {"authorizers", "local"}};
  EXPECT_THAT(master_setup(given_flags(values)), testing::FieldsAre(false, false));
  values.insert({{"authenticate_frameworks", "true"}, {"acls", "permissive: false"}});
  EXPECT_THAT(master_setup(given_flags(values)), testing::FieldsAre(true, true));
}

}  // namespace
}  // namespace esaas::mesos
