#include "reconcilers/mesos/scheduler/task_container.h"

#include <gtest/gtest.h>

namespace esaas::loop {
namespace {

mesos::wire::TaskInfo task_with_image(model::Containerizer containerizer, const std::string& snapshot_folder,
                                      bool is_confined = false) {
  model::LaunchSpec launch;
  launch.mutable_container()->set_image("opensearch:2.19.4");
  launch.mutable_container()->set_containerizer(containerizer);
  auto& variable = *launch.add_environment();
  variable.set_name("ESAAS_REPOSITORIES");
  variable.set_value(snapshot_folder);
  mesos::wire::TaskInfo task;
  task.mutable_command()->set_value("echo 'a'");
  mesos::add_container(task, launch, is_confined);
  return task;
}

TEST(TaskContainer, ALaunchWithoutAnImageHasNone) {
  mesos::wire::TaskInfo task;
  mesos::add_container(task, {}, true);
  EXPECT_FALSE(task.has_container());
}

TEST(TaskContainer, DockerMountsTheTenantsFolderAndWrapsTheCommand) {
  const auto task = task_with_image(model::CONTAINERIZER_DOCKER, "/snapshots/shop");
  EXPECT_TRUE(task.container().IsInitialized());
  EXPECT_EQ(task.container().docker().image(), "opensearch:2.19.4");
  EXPECT_EQ(task.container().volumes(0).host_path(), "/snapshots/shop");
  EXPECT_TRUE(task.command().value().starts_with(R"(set -- 'echo '\''a'\''')"));
}

TEST(TaskContainer, MesosMountsTheParentFolderAndKeepsTheCommand) {
  const auto task = task_with_image(model::CONTAINERIZER_MESOS, "/snapshots/shop");
  EXPECT_TRUE(task.container().IsInitialized());
  EXPECT_EQ(task.container().mesos().image().docker().name(), "opensearch:2.19.4");
  EXPECT_EQ(task.container().volumes(0).container_path(), "/snapshots");
  EXPECT_EQ(task.command().value(), "echo 'a'");
}

TEST(TaskContainer, MesosMountsOnlyTheTenantsFolderForAConfinedTask) {
  const auto task = task_with_image(model::CONTAINERIZER_MESOS, "/snapshots/shop", true);
  ASSERT_EQ(task.container().volumes_size(), 1);
  EXPECT_EQ(task.container().volumes(0).host_path(), "/snapshots/shop");
}

TEST(TaskContainer, TheHostsRootIsNeverMounted) {
  EXPECT_EQ(task_with_image(model::CONTAINERIZER_MESOS, "//shop").container().volumes(0).host_path(), "//shop");
  EXPECT_TRUE(task_with_image(model::CONTAINERIZER_MESOS, "").container().volumes().empty());
}

}  // namespace
}  // namespace esaas::loop
