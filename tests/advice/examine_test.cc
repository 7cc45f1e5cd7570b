// What holds for all checks together, and the answers of real engines.

#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>

#include "tests/advice/patient.h"
#include "tests/support/source_dir.h"

namespace esaas::advice {
namespace {

std::vector<std::string> fixture_lines(const std::string& name) {
  std::ifstream file(test::source_dir() + "/tests/advice/fixtures/" + name);
  std::vector<std::string> lines;
  for (std::string line; std::getline(file, line);) lines.push_back(line);
  return lines;
}

TEST(Examine, AHealthyClusterPassesEveryCheck) {
  Patient patient;
  EXPECT_EQ(patient.found(), "");
  EXPECT_TRUE(patient.report().not_judged.empty());
}

TEST(Examine, ANewClusterHasNoWarning) {
  for (const std::uint32_t nodes : {1U, 2U, 3U}) {
    Patient patient(nodes);
    patient.tenant.Clear();
    patient.samples.clear();
    patient.before = {};
    patient.index().replicas = 1;
    EXPECT_EQ(patient.found(Severity::kWarning), "");
  }
}

TEST(Examine, ARollingRestartIsNoFindingNorIsItsInspectionAfterwards) {
  Patient patient;
  patient.cluster().set_active_operation("op-9");
  patient.set_health(model::HEALTH_STATUS_YELLOW, 20min);
  patient.seen.nodes.pop_back();
  patient.node().uptime_ms = patient.node().cpu_ms = 1000;
  patient.seen.transient["cluster.routing.allocation.enable"] = "primaries";
  patient.index().replicas_unassigned = 2;
  patient.index().unassigned_ms = 5 * kMinuteMs;
  patient.leave_unused();
  patient.set(Signal::kCpuRatio, 1, 1h);
  patient.samples.back().is_changing = true;
  EXPECT_EQ(patient.found(), "");
  patient.cluster().clear_active_operation();
  EXPECT_EQ(patient.found(), "");
}

TEST(Examine, MissingOrOldDataIsNotJudged) {
  Patient patient;
  patient.before.parts &= ~kStats;
  EXPECT_TRUE(std::ranges::contains(patient.report().not_judged, "slow_queries"));
  EXPECT_FALSE(std::ranges::contains(patient.report().not_judged, "volume_full"));
  patient.story.now += 14h;
  EXPECT_TRUE(std::ranges::contains(patient.report().not_judged, "volume_full"));
  EXPECT_TRUE(std::ranges::contains(patient.report().not_judged, "heap_pressure"));
}

TEST(Examine, ARepairHasItsPriceAndSaysWhetherItCanBeUndone) {
  Patient patient;
  patient.node().files = 990;
  const Finding finding = patient.finding("file_descriptors").value();
  EXPECT_EQ(finding.cause, "Node data-0 uses 99% of its file descriptors.");
  EXPECT_EQ(finding.figures.at(2).value(), "+40.00 EUR");
  EXPECT_TRUE(to_json(finding).at("severity") == "critical");
  EXPECT_TRUE(to_json(finding).at("can_undo").as_bool());
}

TEST(Examine, TenThousandIndicesAreOneFinding) {
  Patient patient;
  patient.index().settings["routing.allocation.require.box"] = "gone";
  patient.seen.indices.resize(10'000, IndexFacts(patient.index()));
  int number = 10'000;
  for (IndexFacts& index : patient.seen.indices) index.name += std::to_string(number++);
  patient.before.indices = patient.seen.indices;
  const Finding finding = patient.finding("filter_unsatisfiable").value();
  EXPECT_TRUE(finding.cause.ends_with("10000 indices are affected."));
  EXPECT_EQ(finding.repair.value().index_settings().indices_size(), 250);
  EXPECT_LT(encode(patient.seen).size(), 2'000'000U);
}

TEST(Inspection, FindsWhatWasPlantedInRealEngines) {
  EXPECT_EQ(inspection_paths("2.3.3"), fixture_lines("paths.txt"));
  for (const std::string version : {"2.3.3", "7.17.28", "8.19.0", "opensearch-2.19.4"}) {
    SCOPED_TRACE(version);
    Patient patient(1, version);
    const auto answers = fixture_lines(version + ".jsonl");
    const double created_ms = read_inspection({}, answers).value().indices.at(0).created_ms;
    patient.story.now = from_us(static_cast<std::int64_t>(created_ms) * 1000) + 1h;
    patient.seen = read_inspection(patient.story.now, answers).value();
    patient.before = {};
    patient.node().disk_free_bytes = patient.node().disk_bytes;  // of the machine that recorded
    EXPECT_EQ(patient.seen.parts, 2 * kTasks - 1);
    EXPECT_EQ(patient.node().writes, 3);
    EXPECT_EQ(patient.seen.indices.back().documents, 3);
    EXPECT_EQ(patient.seen.indices.back().queries, 1);
    const std::string common =
        "filter_pins_index filter_unsatisfiable rebalancing_off source_disabled async_translog deep_paging few_masters "
        "refresh_too_often ";
    const std::string expected = version == "2.3.3"
                                     ? common + "removed_analysis removed_mapping replicas_exceed_nodes several_types"
                                     : "field_limit_near " + common + "replicas_exceed_nodes text_fielddata";
    EXPECT_EQ(patient.found(), "primaries_unassigned " + expected + " ");
  }
}

TEST(Inspection, MappingsInPartsGiveTheSameFacts) {
  for (const char* file : {"2.3.3.jsonl", "7.17.28.jsonl"}) {
    auto answers = fixture_lines(file);
    const Inspection whole = read_inspection({}, answers).value();
    EXPECT_EQ(index_names_in(answers[kIndicesAnswer]).size(), whole.indices.size());
    answers.push_back(summarise_mappings(std::exchange(answers[kMappingsAnswer], "")));
    EXPECT_EQ(encode(read_inspection({}, answers).value()), encode(whole));
    answers.push_back(summarise_mappings("{"));
    EXPECT_EQ(read_inspection({}, answers).value().parts, whole.parts - kMappings);
  }
}

TEST(Inspection, ABadAnswerLosesOnlyItsPart) {
  for (const std::string bad : {"", "{", "7", R"({"error":{},"status":503})"}) {
    auto answers = fixture_lines("7.17.28.jsonl");
    answers.at(2) = bad;
    EXPECT_EQ(read_inspection({}, answers).value().parts, 2 * kTasks - 1 - kMappings);
    EXPECT_FALSE(read_inspection({}, std::vector(answers.size(), bad)));
    EXPECT_EQ(decode_inspection({}, bad).error().code, ErrorCode::kDataLoss);
  }
  EXPECT_EQ(decode_inspection({}, "[2]").error().code, ErrorCode::kUnsupportedVersion);
}

TEST(Inspection, StoresNoValueThatMayBeASecret) {
  auto answers = fixture_lines("7.17.28.jsonl");
  answers.at(5) = R"({"persistent":{"xpack.exporter.auth":"hunter2"},"transient":{}})";
  EXPECT_FALSE(encode(read_inspection({}, answers).value()).contains("hunter2"));
}

/// `inside` many times, in an object with a very long name.
std::string below_a_long_name(const std::string& inside, const std::string& before, const std::string& after) {
  std::string text = "{\"" + std::string(100'000, 'a') + "\":" + before + "{";
  for (int i = 0; i < 20'000; ++i) text += (i == 0 ? "\"" : ",\"") + std::to_string(i) + "\":" + inside;
  return text + "}" + after + "}";
}

TEST(Inspection, SettingsWhoseFlatKeysWouldFillTheMemoryAreNotRead) {
  auto answers = fixture_lines("7.17.28.jsonl");
  const std::string settings = below_a_long_name(R"("v")", "", "");
  answers.at(5) = R"({"transient":{},"persistent":)" + settings + "}";
  EXPECT_EQ(read_inspection({}, answers).value().parts, 2 * kTasks - 1 - kSettings);
  answers.at(1) = R"({"cluster_name":"c","metadata":{"indices":{"a":{"settings":{"index":)" + settings + "}}}}}";
  const Inspection seen = read_inspection({}, answers).value();
  EXPECT_EQ(seen.parts, kNodes | kTasks);
  EXPECT_TRUE(seen.indices.empty());
}

TEST(Inspection, CountsManyFieldsBelowALongName) {
  auto answers = fixture_lines("7.17.28.jsonl");
  answers.at(1) = R"({"cluster_name":"c","metadata":{"indices":{"a":{}}}})";
  answers.at(2) = R"({"cluster_name":"c","metadata":{"indices":{"a":{"mappings":{"_doc":{"properties":)" +
                  below_a_long_name(R"({"fielddata":true})", R"({"properties":)", "}") + "}}}}}}";
  const IndexFacts index = read_inspection({}, answers).value().indices.at(0);
  EXPECT_EQ(index.fields, 20'001);
  EXPECT_TRUE(index.traits.at("fielddata") == std::string(100'000, 'a') + ".0");
}

TEST(Examine, FiltersThatAreTooMuchWorkAreNotJudged) {
  Patient patient;
  std::string names;
  for (int i = 0; i < 70'000; ++i) names += std::string(99, 'x') + ",";
  patient.index().settings["routing.allocation.exclude._name"] = names;
  patient.seen.persistent["cluster.routing.allocation.exclude._name"] = names;
  const Report report = patient.report();
  EXPECT_TRUE(std::ranges::contains(report.not_judged, "filter_unsatisfiable"));
  EXPECT_TRUE(std::ranges::contains(report.not_judged, "cluster_filter"));
}

}  // namespace
}  // namespace esaas::advice
