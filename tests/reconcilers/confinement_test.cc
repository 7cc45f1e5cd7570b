// Which launches are confined, and what a tenant is told of the others. tests/e2e/isolation_test.py runs the commands.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reconcilers/engines/launch/launch.h"
#include "reconcilers/engines/launch/shell_text.h"
#include "reconcilers/nodes/placement/confinement.h"
#include "reconcilers/nodes/placement/usable_place.h"
#include "tests/reconcilers/scene.h"

namespace esaas::test {
namespace {

using testing::HasSubstr;

TEST(Confinement, TurningItOnReplacesNoTaskAndARestartConfinesEach) {
  World world;
  world.create({World::group("data", 3)});
  ASSERT_TRUE(world.settle());
  world.settings.isolation = {.confine = true, .firewall = true};
  ASSERT_TRUE(world.settle());
  EXPECT_EQ(world.events_of(event::Event::kTaskLaunchIntended).size(), 3U);
  EXPECT_FALSE(world.node("data-0").task().inputs().confined());

  world.restart();
  ASSERT_TRUE(world.settle());
  for (const state::Node& node : world.cluster().nodes()) {
    EXPECT_TRUE(node.task().inputs().confined());
    EXPECT_EQ(node.task().inputs().network_group(), state::network_group_of(world.cluster()));
  }
}

TEST(Confinement, ARehearsalIsConfinedLikeANode) {
  World world;
  world.settings.isolation.confine = true;
  world.settings.rehearsal_patience = std::chrono::seconds{5};
  world.create({World::group("data", 1)});
  ASSERT_TRUE(world.settle());
  world.configure("data", "node.note", "tried");
  world.round();
  const auto rehearsals = world.events_of(event::Event::kRehearsalIntended);
  ASSERT_EQ(rehearsals.size(), 1U) << world.show();
  EXPECT_THAT(rehearsals[0].rehearsal_intended().launch().launch().command(), HasSubstr("bwrap"));
}

TEST(Confinement, TheAgentFetchesNothingThatATenantNames) {
  es::Catalogue catalogue;
  catalogue.artifacts["2.3.3"].uri = "https://example.com/engine.tar.gz";
  es::LaunchInput input;
  input.version = "2.3.3";
  input.is_confined = true;
  model::Plugin& plugin = input.plugins.emplace_back();
  plugin.set_name("own");
  plugin.set_uri("file:///var/lib/esaas/admin-token");
  plugin.set_sha256(std::string(64, '0'));
  input.plugins.push_back(input.plugins.front());
  input.plugins.back().set_uri("http://10.0.0.5:31000/orders/_search");
  const model::LaunchSpec launch = es::render_launch(input, catalogue).value();
  EXPECT_EQ(launch.uris_size(), 1);
  EXPECT_THAT(launch.command(), HasSubstr("cp '/var/lib/esaas/admin-token' plugin-0.zip"));
  EXPECT_THAT(launch.command(), HasSubstr("--url 'http://10.0.0.5:31000/orders/_search' --output plugin-1.zip"));
}

event::TaskLaunchIntended confined_image(Scene& scene, model::Containerizer containerizer) {
  scene.settings.isolation = {.confine = true, .firewall = containerizer == model::CONTAINERIZER_DOCKER};
  event::TaskLaunchIntended launch;
  launch.set_node("data-0");
  launch.mutable_launch()->set_command("engine");
  launch.mutable_launch()->mutable_container()->set_containerizer(containerizer);
  const reconcile::Input input = scene.input();
  reconcile::confine(reconcile::View(input), true, launch);
  return launch;
}

TEST(Confinement, OnlyTheFirewallPutsAnImageIntoItsClustersGroup) {
  Scene scene = Scene::at_rest(1);
  const auto docker = confined_image(scene, model::CONTAINERIZER_DOCKER);
  EXPECT_EQ(docker.launch().environment(0).value(), std::to_string(docker.inputs().network_group()));
  const auto own = confined_image(scene, model::CONTAINERIZER_MESOS);
  EXPECT_TRUE(own.inputs().confined());
  EXPECT_FALSE(own.inputs().has_network_group());
}

TEST(Confinement, TheLaunchThatSeesAllSnapshotFoldersRunsNoEngine) {
  Scene scene = Scene::at_rest(1);
  state::Task& task = *scene.cluster.mutable_nodes(0)->mutable_task();
  task.mutable_inputs()->set_confined(true);
  task.set_message("Failed to launch container: Path '/snapshots/shop' in HOST_PATH volume does not exist");
  const auto launch = confined_image(scene, model::CONTAINERIZER_MESOS);
  EXPECT_FALSE(launch.inputs().confined());
  EXPECT_THAT(launch.launch().command(), testing::AllOf(HasSubstr("mkdir"), testing::Not(HasSubstr("engine"))));
}

/// What a confined task prints on an agent whose bubblewrap is this script.
std::string output_with_bubblewrap(const std::string& script, const std::string& task = "engine") {
  const std::string command = reconcile::confined_command(task, {}, "", 0);
  const std::string run = R"sh(cd "$(mktemp -d)" && trap 'rm -r "$PWD"' EXIT && echo )sh" +
                          es::shell_word("#!/bin/sh\n" + script) +
                          R"( >bwrap && chmod +x bwrap && PATH="$PWD:$PATH" setsid -w sh -c )" +
                          es::shell_word(command) + " 2>&1; [ $? != 7 ] || echo exit 7";
  const std::unique_ptr<FILE, int (*)(FILE*)> pipe(popen(run.c_str(), "r"), pclose);
  std::string output(8192, ' ');
  output.resize(std::fread(output.data(), 1, output.size(), pipe.get()));
  return output;
}

TEST(Confinement, AnOldBubblewrapStartsTheTaskWithAWarning) {
  const std::string old =
      output_with_bubblewrap(R"(case $* in --help) ;; *--disable-userns*) exit 1;; *) echo "$@";; esac)");
  EXPECT_THAT(old, testing::AllOf(HasSubstr("WARN: With bubblewrap before 0.8"), testing::EndsWith("-c engine\n")));
  const std::string recent = output_with_bubblewrap(R"(echo "$@"; [ "$1" != --help ] || echo --disable-userns)");
  EXPECT_THAT(recent, testing::AllOf(testing::Not(HasSubstr("WARN")), HasSubstr("--disable-userns --proc")));
}

TEST(Confinement, AnAgentWithoutUserNamespacesNamesTheRemedy) {
  EXPECT_THAT(output_with_bubblewrap("exit 1"),
              HasSubstr("ERROR: This agent cannot confine tasks: allow user namespaces"));
}

/// A bubblewrap that runs `setup`, and then the command.
std::string bubblewrap_with(const std::string& setup) {
  return "case $* in *--chdir*) ;; *) exit 0;; esac\n" + setup + R"(
while [ "$1" != -- ]; do shift; done
shift && exec "$@")";
}

TEST(Confinement, ASigtermWhileBubblewrapStartsEndsTheTask) {
  const std::string setup = R"(echo signalled; kill -TERM 0
for _ in $(seq 100); do kill -0 $PPID 2>/dev/null || break; sleep 0.1; done)";
  EXPECT_THAT(output_with_bubblewrap(bubblewrap_with(setup), "echo started"),
              testing::AllOf(HasSubstr("signalled"), testing::Not(HasSubstr("started"))));
}

TEST(Confinement, ALaterSigtermLetsTheCommandEndByItself) {
  const std::string task = "trap 'echo stopped; exit 7' TERM; while [ -e .esaas-start ]; do :; done; kill -TERM 0";
  EXPECT_THAT(output_with_bubblewrap(bubblewrap_with(""), task), testing::EndsWith("stopped\nexit 7\n"));
}

TEST(RefusedRole, TheMastersWordsNameNoOtherTenant) {
  const Scene scene = Scene::at_rest(1);
  reconcile::Input input = scene.input();
  const std::string own = "es-" + scene.cluster.tenant();
  const std::string refusal = "Not authorized to register framework f with roles { es-other, " + own + " }";
  input.role_refusal = refusal;
  EXPECT_THAT(reconcile::why_nothing_is_offered(reconcile::View(input)),
              testing::EndsWith("with roles { " + own + " }"));
}

}  // namespace
}  // namespace esaas::test
