// From the configuration to a launch.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>

#include "api/config/load.h"
#include "reconcilers/companions/built_in.h"
#include "reconcilers/companions/kibana/launch.h"
#include "reconcilers/companions/launch.h"
#include "reconcilers/companions/values.h"
#include "reconcilers/engines/launch/shell_text.h"

namespace esaas::companion {
namespace {

using testing::HasSubstr;

auto configured(const std::string& text) {
  return api::config::parse("data_dir = 'd'\n" + text + "\n[mesos]\nembedded = true\n", "/etc");
}

std::string filled(std::string_view text) {
  const Values values{{"word", Value::text("a.b")},
                      {"odd", Value::text(R"(x" \ {{word}})")},
                      {"none", {}},
                      {"list", {.items = {"a", "b"}, .is_list = true}},
                      {"secret", {.items = {"S"}, .is_secret = true}}};
  const auto pieces = fill_template(text, values);
  return pieces ? pieces->front().text : pieces.error().detail;
}

TEST(CompanionTemplate, WritesValuesByWhereTheyStand) {
  EXPECT_EQ(filled(R"({{word}} "{{odd}}" {{list}} "{{list}}")"), R"(a.b "x\" \\ {{word}}" ["a", "b"] "a,b")");
  EXPECT_EQ(filled("{{#list}}<{{.}}>{{/list}}{{#none}}1{{/none}}{{^none}}2{{/none}}{{^word}}3{{/word}}"), "<a><b>2");
  for (const char* text : {"{{odd}}", "'{{odd}}'", "\"\" {{odd}}", "\\\"{{odd}}", "\"\n{{odd}}", "{{secret}}"}) {
    EXPECT_THAT(filled(text), HasSubstr("must stand between double quotes")) << text;
  }
}

TEST(CompanionTemplate, NamesItsMistakes) {
  EXPECT_EQ(filled("{{#none}}{{typo}}{{/none}}"), "{{typo}} is not a known value");
  EXPECT_EQ(filled("{{.}}"), "{{.}} is not a known value");
  EXPECT_EQ(filled("{{#list}}"), "{{#list}} lacks its {{/list}}");
  EXPECT_EQ(filled("{{word"), "{{ lacks its }}");
}

TEST(CompanionLaunch, TheShellPutsSecretsIntoFiles) {
  const auto launch = render_launch({.files = {{"/dev/stdout", R"(it's "{{secret}}")"}}},
                                    {{"secret", {.items = {"S"}, .is_secret = true}}});
  ASSERT_TRUE(launch);
  const auto writes = [&](const std::string& secret, const std::string& expected) {
    const std::string script = "test \"$(S=" + es::shell_word(secret) + " sh -c " + es::shell_word(launch->command()) +
                               " 2>&1)\" = " + es::shell_word(expected);
    return std::system(script.c_str()) == 0;
  };
  EXPECT_TRUE(writes(R"(a"b\n $x & %s)", R"(it's "a\"b\\n $x & %s")"));
  EXPECT_TRUE(writes("", "ERROR: The controller could not read secret: see its log."));
}

TEST(CompanionLaunch, LooksForTheProgramInTheAgentPackageLast) {
  const auto launch = render_launch({.command = R"(test "${PATH##*:}" = /usr/lib/esaas-agent)"}, {});
  EXPECT_EQ(std::system(launch.value().command().c_str()), 0);
}

TEST(CompanionLaunch, EveryBuiltInKindRendersWithAndWithoutSecurity) {
  Instance secured{.kafka = {.security_protocol = "sasl_ssl", .ca_file = "ca", .sasl_username = "user"}};
  secured.upstream.set_keys("keys");
  secured.upstream.set_user("user");
  secured.companion.mutable_kafka()->add_topics("app");
  for (const model::CompanionKind& kind : built_in_kinds()) {
    for (const Instance& instance : {Instance{}, secured}) {
      const auto launch = render_launch(kind, values_of(kind, instance));
      ASSERT_TRUE(launch) << launch.error().detail;
      EXPECT_EQ(std::system(("sh -n -c " + es::shell_word(launch->command())).c_str()), 0) << kind.name;
    }
  }
}

TEST(CompanionConfig, LogstashIsOfferedWhenItsProgramIsNamed) {
  EXPECT_EQ(model::find_companion_kind(configured("")->companions.get(), "logstash"), nullptr);
  const auto config = configured("companion = [{name = 'logstash', program = '/opt/logstash'}]");
  const auto* kind = model::find_companion_kind(config.value().companions.get(), "logstash");
  ASSERT_NE(kind, nullptr);
  EXPECT_TRUE(kind->works_with("8.19.0"));
  EXPECT_FALSE(kind->works_with("opensearch 2.19.4"));
}

TEST(CompanionConfig, AShippedKindComesWithItsWorkersUnlessTheNameHasItsOwnCommand) {
  const auto config = configured(
      "companion = [{name = 'flink', program = '/f', folder_root = '/jobs'}, {name = 'storm', program = '/s'},"
      "{name = 'spark', command = 'mine'}]");
  const model::CompanionCatalogue* kinds = config.value().companions.get();
  EXPECT_EQ(model::find_companion_kind(kinds, "flink-worker")->folder_root, "/jobs");
  EXPECT_TRUE(model::find_companion_kind(kinds, "storm")->has_artifact);
  EXPECT_EQ(model::find_companion_kind(kinds, "spark")->command, "mine");
  EXPECT_EQ(model::find_companion_kind(kinds, "spark-worker"), nullptr);
}

/// What the launch prints in an empty folder, after `before` has run there.
std::string output_of(const model::LaunchSpec& launch, const std::string& before) {
  std::string script = "cd \"$(mktemp -d)\" && trap 'rm -r \"$PWD\"' EXIT && " + before + " && env";
  for (const auto& variable : launch.environment())
    script += " " + es::shell_word(variable.name() + "=" + variable.value());
  const std::unique_ptr<FILE, int (*)(FILE*)> pipe(
      popen((script + " sh -c " + es::shell_word(launch.command()) + " 2>&1").c_str(), "r"), pclose);
  std::string output(4096, ' ');
  output.resize(std::fread(output.data(), 1, output.size(), pipe.get()));
  return output;
}

TEST(CompanionLaunch, AnArtifactRunsOnlyWithItsChecksum) {
  const std::string of_nothing = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";
  const auto run = [](const std::string& url, const std::string& checksum) {
    const Values values{{"parameter.artifact", Value::text(url)}, {"parameter.artifact_sha256", Value::text(checksum)}};
    return output_of(render_launch({.command = "ls", .has_artifact = true}, values).value(), "true");
  };
  EXPECT_EQ(run("file:///dev/null", of_nothing), "artifact\n");
  EXPECT_EQ(run("file:///dev/null", "0"), "ERROR: The artifact has the SHA-256 " + of_nothing + ", not 0.\n");
  EXPECT_THAT(run("file:///no/such.jar", of_nothing),
              testing::StartsWith("ERROR: The artifact could not be fetched: curl: (37)"));
}

TEST(KibanaLaunch, FindsTheVendorsFolderAndTurnsOffTheSecurityPluginOfAnOpenCluster) {
  const auto run = [](const std::string& version, const std::string& program, const std::string& more) {
    kibana::Catalogue catalogue;
    catalogue.artifacts[version] = {.version = version};
    kibana::LaunchInput input;
    input.version = input.cluster_version = version;
    const std::string home = program + "-" + version.substr(version.find(' ') + 1) + "-linux-x86_64";
    const std::string file = home + "/bin/" + program;
    return output_of(
        kibana::render_launch(input, catalogue).value(),
        "mkdir -p " + home + "/bin " + home + more + " && echo 'cat $2' > " + file + " && chmod +x " + file);
  };
  const std::string off = "opensearch_security.enabled: false";
  EXPECT_THAT(run("7.17.28", "kibana", ""), HasSubstr("elasticsearch.hosts"));
  EXPECT_THAT(run("opensearch 2.19.1", "opensearch-dashboards", "/plugins/securityDashboards"), HasSubstr(off));
  EXPECT_THAT(run("opensearch 2.19.1", "opensearch-dashboards", ""),
              testing::AllOf(HasSubstr("opensearch.hosts"), testing::Not(HasSubstr(off))));
}

TEST(CompanionConfig, MistakesNameTheirKey) {
  const std::string own = "[[companion]]\nname = 'a'\ncommand = 'x'\n";
  const std::string kafka = "[[kafka]]\nname = 'a'\nbrokers = ['k:1']\n";
  const std::vector<std::pair<std::string, std::string>> cases{
      {"companion = [{name = 'rsyslog', command = 'x'}]", "companion.command cannot be set"},
      {"companion = [{name = 'kibana'}]", "companion.name is reserved"},
      {own + own, "companion.name is listed twice"},
      {own + "uri = 'file:///a.tar.gz'", "companion.sha256"},
      {own + "health = 'udp'", "companion.health"},
      {own + "engines = ['7']", "companion.engines"},
      {own + "index_parameter = 'x'", "companion.index_parameter"},
      {own + "files = [{name = '../x'}]", "companion.files.name"},
      {own + "files = [{name = 'x', template = '{{parameter.x}}'}]", "companion.files.template"},
      {own + "parameters = [{name = 'x', pattern = '('}]", "companion.parameters.pattern"},
      {own + "parameters = [{name = 'x', pattern = '(?s).*', default = \"a\\nb\"}]", "companion.parameters.default"},
      {own + "sibling = 'a'", "companion.sibling"},
      {own + "artifact = true\nparameters = [{name = 'artifact'}]", "companion.artifact"},
      {own + "folder_root = 'jobs'", "companion.folder_root"},
      {"companion = [{name = 'flink', program = '/opt/flink'}]", "companion.folder_root is missing"},
      {"companion = [{name = 'storm'}]", "companion.program is missing"},
      {kafka, "kafka.tenants is missing"},
      {kafka + "tenants = 'shop'", "kafka.tenants must be a list"},
      {kafka + "security_protocol = 'sasl_ssl'", "kafka.password_file is missing"},
      {kafka + "ca_file = 'ca.pem'", "kafka.ca_file needs"}};
  for (const auto& [text, mistake] : cases) {
    const auto config = configured(text);
    ASSERT_FALSE(config) << text;
    EXPECT_THAT(to_text(config.error(), "f"), HasSubstr(mistake));
  }
}

}  // namespace
}  // namespace esaas::companion
