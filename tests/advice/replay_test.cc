// Episodes, and their replay from logs and histories.

#include <gtest/gtest.h>
#include <unistd.h>

#include <boost/json/serialize.hpp>

#include "api/cli/monitoring/advice_replay.h"
#include "store/log/record_codec.h"
#include "tests/advice/patient.h"
#include "tests/store/log_fixture.h"
#include "tests/store/memory_event_log.h"
#include "tests/support/source_dir.h"

namespace esaas::advice {
namespace {

using test::kNoon;

Episode episode_with(void (*between)(Episodes&), Duration length = 1h, Severity severity = Severity::kWarning) {
  Episodes episodes;
  episodes.add(kNoon, {.findings = {{"a", "cluster", severity}}});
  episodes.add(kNoon + 1min, {.not_judged = {"a"}});
  between(episodes);
  episodes.add(kNoon + length, {});
  EXPECT_TRUE(episodes.items().at(0).until == kNoon + length);
  return episodes.items().at(0);
}

TEST(Episodes, AFalseAlarmEndsSoonWithoutChangeOrHarm) {
  const auto nothing = [](Episodes&) {};
  EXPECT_TRUE(episode_with(nothing).is_false_alarm());
  EXPECT_FALSE(episode_with(nothing, 8h).is_false_alarm());
  EXPECT_FALSE(episode_with(nothing, 1h, Severity::kInfo).is_false_alarm());
  EXPECT_FALSE(episode_with([](Episodes& all) { all.add_harm(kNoon + 2min); }).is_false_alarm());
  const Episode repaired = episode_with([](Episodes& all) { all.add_change(kNoon + 2min); });
  EXPECT_FALSE(repaired.is_false_alarm());
  EXPECT_TRUE(to_json(repaired).at("ended_by") == "change");
}

void log_command(store::EventLog& log, test::Story& story, const command::Command& command) {
  auto events = story.when(command).value();
  if (events.front().has_operation_requested()) {
    event::Event finished = events.front();
    finished.mutable_operation_finished()->set_id(events.front().operation_requested().id());
    finished.mutable_operation_finished()->set_status(model::OPERATION_STATUS_SUCCEEDED);
    events.push_back(finished);
  }
  for (event::Event& event : events) {
    event.set_seq(story.fold(event));
    event.set_time_at_us(to_us(story.now));
  }
  ASSERT_TRUE(log.append({.events = events}));
}

TEST(AdviceReplay, JudgesInspectionsByTheStateOfTheirTime) {
  store::MemoryEventLog log;
  test::Story story;
  log_command(log, story, command::CreateTenant{"shop"});
  log_command(log, story, test::submit(test::create_search()));
  log_command(log, story, command::CreateTenant{"other"});
  story.now += 3h;
  log_command(log, story, test::submit_scale("data", 4));
  const std::uint64_t id = story.cluster().created_seq();
  const std::string directory = ::testing::TempDir() + "advice-" + std::to_string(getpid());
  auto history = store::History::open(directory, std::chrono::days{36'500}).value();
  Patient patient;
  patient.index().replicas = 3;
  for (const auto after : {1h, 7h, 13h}) {
    patient.seen.pending_ms = after == 7h ? 1e5 : 0;
    ASSERT_TRUE(history->add_inspection(id, kNoon + after, encode(patient.seen)));
  }
  const auto episodes =
      monitor::replay_advice(log, history.get(), story.state.head, {"search", id, Time{}, kNoon + 14h})
          .value()
          .episodes;
  ASSERT_EQ(episodes.size(), 2U);
  EXPECT_EQ(episodes[0].check, "replicas_exceed_nodes");
  EXPECT_TRUE(episodes[0].from == kNoon + 1h && episodes[0].until == kNoon + 3h && episodes[0].ended_by_change);
  EXPECT_TRUE(episodes[1].is_false_alarm());
  EXPECT_TRUE(serialize(api::cli::replay_fleet_advice(log, history.get(), "").value())
                  .contains(R"({"check":"master_backlog","episodes":1,"alarms":1,"false_alarms":1})"));
  EXPECT_FALSE(api::cli::replay_fleet_advice(log, nullptr, "unknown"));
  history.reset();
  std::filesystem::remove_all(directory);
}

TEST(AdviceReplay, TakesFewerStepsWhereThereAreManyIndices) {
  store::MemoryEventLog log;
  test::Story story;
  log_command(log, story, command::CreateTenant{"shop"});
  log_command(log, story, test::submit(test::create_search()));
  const std::uint64_t id = story.cluster().created_seq();
  const std::string directory = ::testing::TempDir() + "advice-steps-" + std::to_string(getpid());
  auto history = store::History::open(directory, std::chrono::days{36'500}).value();
  const auto examinations = [&] {
    const monitor::AdviceRange range{"search", id, kNoon, kNoon + std::chrono::days{30}};
    return monitor::replay_advice(log, history.get(), story.state.head, range).value().examinations;
  };
  EXPECT_GE(examinations(), 500U);
  Inspection seen{.at = kNoon, .parts = kIndices};
  for (int i = 10'000; i < 30'000; ++i) seen.indices.push_back({.name = std::to_string(i)});
  ASSERT_TRUE(history->add_inspection(id, kNoon, encode(seen)));
  EXPECT_EQ(examinations(), 51U);
  history.reset();
  std::filesystem::remove_all(directory);
}

TEST(AdviceReplay, PricesAreThoseInForce) {
  state::Fleet head;
  model::PriceList& list = *head.add_price_lists();
  list.set_minor_digits(2);
  list.set_effective_at_us(to_us(kNoon));
  list.mutable_prices()->set_cluster_hour_nanos(10'000'000);
  EXPECT_FALSE(monitor::advice_prices(head, "shop", kNoon - 1h).monthly_cost);
  EXPECT_EQ(monitor::advice_prices(head, "shop", kNoon).monthly_cost(Patient().cluster()), 7.3);
}

TEST(AdviceReplay, StoredLogsHaveNoFalseAlarm) {
  for (const auto& file : std::filesystem::recursive_directory_iterator(test::source_dir() + "/tests/store/fixtures")) {
    if (file.path().filename() != "records.zst") continue;
    const auto fixture = store::testing::load(file.path().parent_path()).value();
    store::Batch batch;
    for (const std::string& record : fixture.records) {
      event::Event& event = batch.events.emplace_back();
      ASSERT_TRUE(store::decode_record(record, batch.events.size(), event));
    }
    const Duration length{batch.events.back().time_at_us() - batch.events.front().time_at_us()};
    store::MemoryEventLog log;
    ASSERT_TRUE(log.append(std::move(batch)));
    auto report = api::cli::replay_fleet_advice(log, nullptr, "").value();
    report.erase("findings");
    std::cout << file.path().parent_path().filename() << " " << to_text(length) << " " << serialize(report) << "\n";
    for (const auto& check : report.at("checks").as_array()) EXPECT_TRUE(check.at("false_alarms") == 0);
  }
}

}  // namespace
}  // namespace esaas::advice
