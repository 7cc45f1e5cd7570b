// The grammar against a whole API. grammar_test.py walks all commands.

#include <gmock/gmock.h>

#include "api/cli/output.h"
#include "core/base/ambiguity.h"
#include "core/base/proto_json.h"
#include "tests/api/cli_files.h"

namespace esaas::api::cli {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

class CliGrammar : public CliFiles {
 protected:
  CliGrammar() { api_.finish("a", api_.create_cluster("a").operation_id, model::OPERATION_STATUS_SUCCEEDED); }

  void make_installation_new() {
    event::Event event;
    event.mutable_controller_started()->set_strict_input(true);
    api_.front.append(event);
  }

  const std::vector<std::pair<std::vector<std::string>, std::string>> ambiguous_{
      {{"tenant", "retention", "shop", "3M"}, "3m (minutes), 90d (months)"},
      {{"cluster", "delete", "a", "--confirm", "a", "--keep", "3M", "--dry-run"}, "3m (minutes), 90d (months)"},
      {{"cluster", "lifecycle", "set", "a", "logs", "--delete-after", "90M", "--confirm", "a"}, "2700d"},
      {{"audit", "--from", "1M"}, "30d"},
      {{"window", "set", "daily 02:00-04:00", "--cluster", "a", "--time-zone", "BST"}, "Europe/London"},
      {{"audit", "--format", "csv", "--time-zone", "CST"}, "Asia/Shanghai"}};
};

TEST_F(CliGrammar, AnExistingInstallationWarnsOfAmbiguousInputAndKeepsItsMeaning) {
  for (const auto& [words, choice] : ambiguous_) {
    const Ran ran = esaas(words);
    EXPECT_EQ(ran.code, kSuccess) << ran.err;
    EXPECT_THAT(ran.err, ::testing::AllOf(HasSubstr("is ambiguous and was read as"), HasSubstr(choice)));
  }
  EXPECT_EQ(api_.front.tenant("shop")->keep_deleted_s(), 180U);
}

TEST_F(CliGrammar, ANewInstallationRefusesAmbiguousInputWithTheChoices) {
  make_installation_new();
  for (const auto& [words, choice] : ambiguous_) {
    const Ran ran = esaas(words);
    EXPECT_EQ(ran.code, kRefused) << ran.err;
    EXPECT_THAT(ran.err, ::testing::AllOf(HasSubstr("rule unambiguous"), HasSubstr(choice)));
  }
  const auto patched = api_.connect()->request("PATCH", "/v1/clusters/a/definition",
                                               R"({"lifecycle": {"settings": {"delete_after_s": "90M"}}})");
  EXPECT_EQ(patched.problem_rule(), "unambiguous");
  EXPECT_EQ(patched.problem_field(), "lifecycle.settings.delete_after_s");
  EXPECT_THAT(esaas({"tenant", "retention", "shop", "30"}).err, HasSubstr("30 means 30 seconds"));
  EXPECT_EQ(api_.front.tenant("shop")->keep_deleted_s(), 30U);
}

TEST(Ambiguity, UsersOwnTextAndSizesAreLeftAlone) {
  EXPECT_TRUE(ambiguities_in(*parse_json(R"({"labels": {"time_zone": "CST", "brand_s": "3M"}, "mem_mib": "512M",
      "content": {"alias/a": {"filter": {"term": {"brand_s": "3M"}}}}, "every_s": "90m", "time_zone": "UTC"})"))
                  .empty());
}

TEST_F(CliGrammar, NamesAndValuesThatLookLikeCommandsStayAsTheyAre) {
  for (const char* name : {"nodes", "set", "policy", "log"}) {
    api_.create_cluster(name);
    EXPECT_THAT(esaas({"cluster", "-o", "json", "show", name}).out, HasSubstr('"' + std::string(name) + '"'));
    EXPECT_EQ(esaas({"cluster", "policies", name}).code, kSuccess);
    EXPECT_EQ(esaas({"cluster", "show", "--policy", name}).code, kSuccess);
  }
  EXPECT_EQ(esaas({"cluster", "protect", "a", "--reason", "--off"}).code, kSuccess);
  EXPECT_TRUE(api_.front.cluster("a")->is_protected());
  for (const auto& open : api_.front.operations())
    api_.finish(open->cluster(), open->id(), model::OPERATION_STATUS_SUCCEEDED);
  EXPECT_EQ(esaas({"cluster", "protect", "a", "--off=true"}).code, kUsage);
  EXPECT_EQ(esaas({"cluster", "protect", "a", "--off"}).code, kSuccess);
  EXPECT_FALSE(api_.front.cluster("a")->is_protected());
}

TEST_F(CliGrammar, ShowNeverChangesAndRemoveRemoves) {
  EXPECT_EQ(esaas({"tenant", "show", "shop", "--retention", "7d"}).code, kUsage);
  EXPECT_EQ(esaas({"cluster", "show", "a", "--policy", "--correct"}).code, kUsage);
  EXPECT_EQ(esaas({"tenant", "policy", "set", "shop", "--replicas-min", "2"}).code, kSuccess);
  EXPECT_THAT(esaas({"tenant", "show", "shop"}).out, HasSubstr("replicas_min=2"));
  EXPECT_EQ(esaas({"tenant", "policy", "remove", "shop", "--reason", "tidy"}).code, kSuccess);
  EXPECT_THAT(esaas({"tenant", "show", "shop"}).out, Not(HasSubstr("replicas_min=2")));
}

TEST_F(CliGrammar, ABudgetTellsWhatItWasBefore) {
  EXPECT_EQ(esaas({"tenant", "budget", "set", "shop", "10", "--currency", "EUR"}).code, kSuccess);
  EXPECT_THAT(esaas({"tenant", "budget", "set", "shop", "20", "--currency", "EUR"}).err,
              HasSubstr("from 10.00 to 20.00"));
  EXPECT_THAT(esaas({"tenant", "budget", "set", "shop", "20", "--currency", "EUR", "--alert", "50"}).err,
              HasSubstr("alert_percents from [80, 100] to [50]"));
}

TEST_F(CliGrammar, CompletionScriptsMayPassAnEmptyCluster) {
  EXPECT_EQ(esaas({"list-names", "cluster", "--cluster", "", "--begin", ""}).out, "a\n");
}

}  // namespace
}  // namespace esaas::api::cli
