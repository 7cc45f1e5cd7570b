// Answers and logs of absurd sizes: refused whole by a named limit, or read in linear time.

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reconcilers/engines/rest/error_lines.h"
#include "reconcilers/engines/rest/observation_parser.h"
#include "reconcilers/engines/rest/request_answer.h"

namespace esaas::es {
namespace {

using testing::HasSubstr;
using testing::SizeIs;

/// `item` so many times, each with its number in place of '#'.
std::string numbered(int count, std::string_view item, std::string_view between = ",") {
  std::string text;
  for (int i = 0; i < count; ++i) {
    std::string one(item);
    if (const auto at = one.find('#'); at != std::string::npos) one.replace(at, 1, std::to_string(i));
    text.append(i == 0 ? "" : between).append(one);
  }
  return text;
}

std::string excess_of(const Result<void>& parsed) {
  if (parsed) return {};
  EXPECT_EQ(parsed.error().code, ErrorCode::kResourceExhausted) << parsed.error().detail;
  return parsed.error().detail;
}

std::string excess_of_state(const std::string& metadata, const std::string& more_nodes = {}) {
  reconcile::Observation seen;
  const auto parsed = parse_cluster_state(R"({"cluster_name":"search","master_node":"m","nodes":{"m":{"name":"m"})" +
                                              more_nodes + R"(},"metadata":{)" + metadata + "}}",
                                          "search", seen);
  EXPECT_EQ(seen.nodes.empty(), !parsed) << "no part of a refused answer is kept";
  return excess_of(parsed);
}

std::string excess_of_settings(const std::string& persistent, const std::string& transient = {}) {
  reconcile::Observation seen;
  return excess_of(parse_settings(R"({"persistent":{)" + persistent + R"(},"transient":{)" + transient + "}}", seen));
}

TEST(LargeAnswers, RepositoriesAreLimitedInNumberAndBytes) {
  const auto repositories = [](int count, const std::string& location) {
    return R"("repositories":{)" + numbered(count, R"("r#":{"settings":{"location":")" + location + R"("}})") + "}";
  };
  EXPECT_EQ(excess_of_state(repositories(1'000, std::string(200, 'a'))), "");
  EXPECT_EQ(excess_of_state(repositories(1'001, "a")), "more than 1000 repositories");
  EXPECT_THAT(excess_of_state(repositories(1, std::string(600'000, 'a'))), HasSubstr("locations of repositories"));
}

TEST(LargeAnswers, NodesAndVotesAreLimited) {
  const auto exclusions = [](int count, const std::string& name) {
    return R"("cluster_coordination":{"last_committed_config":["m"],"voting_config_exclusions":[)" +
           numbered(count, R"({"node_name":")" + name + R"("})") + "]}";
  };
  EXPECT_EQ(excess_of_state(exclusions(2'000, "n#"), "," + numbered(1'999, R"("id#":{"name":"n"})")), "");
  EXPECT_EQ(excess_of_state("", "," + numbered(2'000, R"("id#":{"name":"n"})")), "more than 2000 nodes");
  EXPECT_THAT(excess_of_state(exclusions(2'001, "n#")), HasSubstr("more than 2000 votes"));
  EXPECT_THAT(excess_of_state(exclusions(1, std::string(513, 'n'))), HasSubstr("512 bytes in the name"));
}

TEST(LargeAnswers, NamesThatAreCopiedForEachShardOrIndexAreLimited) {
  const std::string name = '"' + std::string(513, 'n') + '"';
  for (const std::string& metadata : {R"("indices":{)" + name + ":{}}", R"("repositories":{)" + name + ":{}}",
                                      R"("indices":{},"data_stream":{"data_stream":{)" + name + ":{}}}"}) {
    EXPECT_THAT(excess_of_state(metadata), HasSubstr("512 bytes in the name"));
  }
  EXPECT_THAT(excess_of_state("", R"(,"id":{"name":)" + name + "}"), HasSubstr("512 bytes in the name"));
}

TEST(LargeAnswers, SettingsAreLimited) {
  const std::string excluded = R"("cluster.routing.allocation.exclude._name":")";
  EXPECT_EQ(excess_of_settings(numbered(2'000, R"("a.#":"b")"), excluded + numbered(10'000, "node-#") + '"'), "");
  EXPECT_THAT(excess_of_settings(numbered(2'001, R"("a.#":"b")")), HasSubstr("more than 2000 persistent"));
  EXPECT_THAT(excess_of_settings(excluded + numbered(10'001, "n") + '"'), HasSubstr("more than 10000 names"));
  EXPECT_THAT(excess_of_settings(excluded + std::string(600'000, 'n') + '"'), HasSubstr("bytes of cluster settings"));
}

/// To search the one in the other would take 10^12 comparisons.
TEST(LargeAnswers, AHugeRefusalIsCutBeforeItsCauseIsSearchedInIt) {
  const std::string body = fmt::format(R"({{"error":{{"type":"t","reason":"{}","caused_by":{{"reason":"{}b"}}}}}})",
                                       std::string(2'000'000, 'a'), std::string(1'000'000, 'a'));
  const auto verdict = judge({400, body}, {});
  ASSERT_TRUE(verdict);
  EXPECT_EQ(verdict->why, "t: " + std::string(1'997, 'a') + "...");
}

TEST(LargeLogs, ExceptionsThatAreNestedWithoutEndDoNotOverflowTheStack) {
  const auto errors = error_lines(numbered(200'000, "AAException: ", "") + "x");
  EXPECT_EQ(errors.why, numbered(30, "AAException: ", "").substr(0, 300));
}

TEST(LargeLogs, OfVeryManyErrorsTheLastAreToldOnce) {
  const auto errors = error_lines(numbered(16'000, "error #.", "\n") + "\nerror 15990.");
  EXPECT_EQ(errors.why, "error 15999.");
  EXPECT_THAT(errors.lines, SizeIs(5));
}

TEST(LargeLogs, ALineOfSchemesIsSearchedForCredentialsOnce) {
  const std::string schemes = numbered(200'000, "://", "");
  EXPECT_TRUE(printable(schemes + " http://anna:secret@host/") == schemes + " http://***@host/");
}

TEST(LargeLogs, AnAlertAfterFailedBootstrapChecksIsRead) {
  EXPECT_THAT(error_lines("bootstrap checks failed\n[ALERT]: x").lines, testing::ElementsAre("[ALERT]: x"));
}

}  // namespace
}  // namespace esaas::es
