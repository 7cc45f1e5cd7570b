// One campaign restarts a fleet across a change of the clocks, while operations fail, clusters become worse, people
// freeze and pause, and the controller crashes between two events.

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "core/commands/campaigns.h"
#include "core/model/weekly_hours.h"
#include "reconcilers/fleet/campaigns/plan.h"
#include "tests/core/story.h"
#include "tests/simulation/fleet/referee.h"
#include "tests/support/prng.h"

namespace esaas::simulation {
namespace {

using namespace std::chrono_literals;

constexpr std::uint64_t kClusters = 1'000;
constexpr std::uint64_t kTenants = 30;
constexpr std::uint64_t kAgents = 600;

class Fleet {
 public:
  /// The seed chooses whose clocks change, and in which direction.
  explicit Fleet(std::uint64_t seed) : prng_(seed), zone_(zones().at(seed / 2 % zones().size())) {
    story_.now = (seed % 2 == 0 ? zone_.first_change : zone_.second_change) - 9h;
    for (std::uint64_t tenant = 0; tenant < kTenants; ++tenant) ask(command::CreateTenant{tenant_name(tenant)});
    for (std::uint64_t cluster = 0; cluster < kClusters; ++cluster) create(cluster);
    for (std::uint64_t tenant = 0; tenant < kTenants; ++tenant) {
      if (tenant % 5 != 0) set_hours({.tenant = tenant_name(tenant)});
    }
    for (std::uint64_t cluster = 0; cluster < kClusters; cluster += 7) set_hours({.cluster = cluster_name(cluster)});
  }

  Referee& run() {
    command::StartCampaign start;
    start.plan.mutable_request()->mutable_restart();
    start.plan.mutable_waves()->set_per_tenant_max(3);
    ask(start);
    const Time limit = story_.now + std::chrono::days{30};
    while (!story_.state.head.campaigns().empty() && story_.now < limit && referee_.violations.empty()) {
      end_operations();
      act_as_people();
      while (!story_.state.head.campaigns().empty() && advance()) {
      }
      story_.now = next_moment();
    }
    EXPECT_TRUE(story_.state.head.campaigns().empty()) << campaign().waits() << campaign().why();
    return referee_;
  }

 private:
  static std::string tenant_name(std::uint64_t number) { return fmt::format("tenant-{}", number); }
  static std::string cluster_name(std::uint64_t number) { return fmt::format("c{}", number); }
  [[nodiscard]] const model::Campaign& campaign() const { return story_.state.head.campaigns(0); }

  void fold(event::Event event) {
    event.set_time_at_us(to_us(story_.now));
    referee_.see(event);
    story_.fold(std::move(event));
  }
  void ask(const command::Command& command) {
    const auto events = story_.when(command);
    ASSERT_TRUE(events) << events.error().detail;
    for (const event::Event& event : *events) fold(event);
  }

  // ---- The fleet ----

  void create(std::uint64_t number) {
    model::CreateCluster request = test::create_search();
    request.set_name(cluster_name(number));
    request.set_tenant(tenant_name(prng_.below(kTenants)));
    ask(test::submit(request));
    story_.finish_active(request.name());
    KnownCluster& member = referee_.members[request.name()];
    member.tenant = request.tenant();
    state::Cluster& cluster = story_.state.clusters.at(request.name());
    cluster.mutable_health()->set_status(model::HEALTH_STATUS_GREEN);
    while (member.agents.size() < 3) member.agents.insert(fmt::format("agent-{}", prng_.below(kAgents)));
    for (const std::string& agent : member.agents) {
      state::Node& node = *cluster.add_nodes();
      node.set_name(fmt::format("data-{}", cluster.nodes_size()));
      node.set_group("data");
      node.set_place_status(state::PLACE_STATUS_RESERVED);
      node.mutable_place()->set_agent_id(agent);
    }
  }

  /// Each has a window in the night, whose edges lie in and around the hour that is skipped or repeated.
  void set_hours(const command::CalendarOwner& owner) {
    Hours hours{.zone = prng_.chance(2, 3) ? &zone_ : &prng_.pick(zones()), .windows = {}};
    hours.windows.push_back({.from = 15min * prng_.between(4, 12), .length = 15min * prng_.between(2, 8)});
    hours.windows.push_back({.days = static_cast<std::uint8_t>(prng_.between(1, 0x7f)),
                             .from = 30min * prng_.below(48),
                             .length = 1h * prng_.between(1, 6)});
    ask(command::SetWindows{owner, hours.as_request(), {}});
    for (auto& [name, member] : referee_.members) {
      if (name == owner.cluster || member.tenant == owner.tenant) member.hours = hours;
    }
  }

  // ---- Faults and people ----

  void end_operations() {
    while (!running_.empty() && running_.begin()->first <= story_.now) {
      const std::string name = running_.extract(running_.begin()).mapped();
      const bool fails = prng_.chance(1, 100);
      event::Event finished;
      finished.set_cluster(name);
      finished.mutable_operation_finished()->set_id(story_.cluster(name).active_operation());
      finished.mutable_operation_finished()->set_status(fails ? model::OPERATION_STATUS_FAILED
                                                              : model::OPERATION_STATUS_SUCCEEDED);
      fold(finished);
      if (fails || prng_.chance(1, 60)) referee_.unnoticed.insert(name);
      if (!fails && referee_.unnoticed.contains(name)) make_worse(name);
    }
  }

  void make_worse(const std::string& name) {
    state::Cluster& cluster = story_.state.clusters.at(name);
    switch (prng_.below(4)) {
      case 0: return cluster.mutable_health()->set_status(model::HEALTH_STATUS_YELLOW);
      case 1: return cluster.mutable_monitoring()->add_alerts()->set_name("HeapHigh");
      case 2: return loads_[name].set_search_latency_us(90'000);
      default: return loads_[name].set_rejections_per_hour(600);
    }
  }

  void freeze() {
    command::CalendarOwner owner;
    if (prng_.chance(1, 2)) {
      owner.cluster = cluster_name(prng_.below(kClusters));
    } else if (prng_.chance(9, 10)) {
      owner.tenant = tenant_name(prng_.below(kTenants));
    }
    const Time begins = story_.now + prng_.between(0min, 40min);
    freezes_.push_back(story_.state.seq() + 1);
    ask(command::DeclareFreeze{owner, begins, begins + prng_.between(10min, 3h), "sales week"});
  }

  void act_as_people() {
    const auto control = [&](command::CampaignVerb verb, const std::string& target = {}) {
      ask(command::ControlCampaign{campaign().id(), verb, target, {}});
    };
    if (prng_.chance(1, 15)) freeze();
    if (!freezes_.empty() && prng_.chance(1, 60)) {
      const command::LiftFreeze lift{freezes_.back(), {}};
      if (story_.when(lift)) ask(lift);  // it may be over
    }
    if (campaign().status() == model::CAMPAIGN_STATUS_RUNNING) {
      if (prng_.chance(1, 200)) control(command::CampaignVerb::kPause);
    } else if (prng_.chance(1, 3)) {
      if (!campaign().waiting().empty() && prng_.chance(1, 4))
        control(command::CampaignVerb::kSkip, campaign().waiting(0).name());
      control(command::CampaignVerb::kContinue);
    }
  }

  /// Often just beside a quarter of an hour, where windows open and close.
  Time next_moment() {
    const bool is_idle = !story_.state.head.campaigns().empty() && !campaign().waits().empty();
    if (!is_idle && prng_.chance(4, 5)) return story_.now + prng_.between(20s, 4min);
    const Time quarter = Time{15min * (story_.now.time_since_epoch() / 15min + (is_idle ? 2 : 1))};
    return std::max(story_.now, quarter + prng_.pick(std::vector<Duration>{-1us, 0us, 1s, -7min, 5min}));
  }

  // ---- The controller ----

  /// It crashes now and then, and the rest of what it had planned is lost.
  bool survives() {
    if (!prng_.chance(1, 300)) return true;
    ++referee_.counts["crashes"];
    return false;
  }

  Result<std::vector<event::Event>> decide(const command::SubmitOperation& operation,
                                           const command::Caller& caller) const {
    return command::decide(story_.state, operation,
                           {.now = story_.now, .caller = caller, .next_seq = story_.state.seq() + 1});
  }

  /// False: there is nothing more to do at this moment.
  bool advance() {
    const campaigns::Ground ground{.fleet = story_.state,
                                   .now = story_.now,
                                   .load_of =
                                       [&](const state::Cluster& cluster, Time) {
                                         model::Load load = loads_[cluster.name()];
                                         if (!load.has_search_latency_us())
                                           load.set_search_latency_us(prng_.between(9'000, 12'000));
                                         return load;
                                       },
                                   .check = [&](const auto& operation, const auto& caller) -> Result<void> {
                                     ESAAS_CHECK(decide(operation, caller));
                                     return {};
                                   }};
    const command::Caller caller = command::caller_of(campaign());
    const campaigns::Plan plan = campaigns::plan(campaign(), ground);
    for (const event::Event& event : plan.events) {
      if (!survives()) return false;
      fold(event);
    }
    for (const campaigns::Start& start : plan.starts) {
      fold(start.events.front());
      if (!survives()) return false;
      const auto events = decide(start.operations.front(), caller);
      EXPECT_TRUE(events) << events.error().detail;
      for (const event::Event& event : events.value()) fold(event);
      running_.emplace(story_.now + prng_.between(1min, 8min), start.operations.front().cluster);
    }
    return !plan.events.empty() || !plan.starts.empty();
  }

  test::Prng prng_;
  const Zone& zone_;
  test::Story story_;
  Referee referee_;
  std::multimap<Time, std::string> running_;  // by their ends
  std::map<std::string, model::Load> loads_;
  std::vector<std::uint64_t> freezes_;
};

void expect_campaign_holds(std::uint64_t seed) {
  SCOPED_TRACE(fmt::format("seed {}", seed));
  Fleet fleet(seed);
  Referee& referee = fleet.run();
  for (const std::string& violation : referee.violations) ADD_FAILURE() << violation;
  for (const auto& [name, member] : referee.members) EXPECT_EQ(member.changes, member.is_skipped ? 0U : 1U) << name;
  for (const char* what : {"STEP_STATUS_FAILED", "STEP_STATUS_REGRESSED", "crashes", "began_near_a_clock_change",
                           "reached_tenants_limit", "reached_agents_limit"})
    EXPECT_GT(referee.counts[what], 0U) << what;
  EXPECT_GT(referee.counts["largest_wave"], 30U);
}

TEST(FewSeeds, CampaignOverAThousandClusters) { expect_campaign_holds(0); }

TEST(Seeds, CampaignsOverAThousandClustersAcrossEachChangeOfClocks) {
  for (std::uint64_t seed = 0; seed < 60; ++seed) expect_campaign_holds(seed);
}

TEST(CivilTime, TheProductsWindowsAreOpenAtTheSameMomentsAroundEachChange) {
  for (const Zone& zone : zones()) {
    for (std::chrono::minutes from = 0min; from <= 4h; from += 30min) {
      const Hours expected{
          &zone, {{.days = 0x40, .from = from, .length = 45min}, {.days = 0x20, .from = 23h, .length = 1h + from / 2}}};
      const model::WeeklyHours hours(model::settle_windows(expected.as_request()).value());
      for (const Time change : {zone.first_change, zone.second_change}) {
        for (Time at = change - 5h; at < change + 5h; at += 15min) {
          ASSERT_EQ(hours.contains(at), expected.contains(at)) << zone.name << " " << to_rfc3339(at);
          Time differs = at;
          while (expected.contains(differs) == expected.contains(at)) differs += 15min;
          ASSERT_EQ(hours.next_change(at), differs) << zone.name << " " << to_rfc3339(at);
        }
      }
    }
  }
}

}  // namespace
}  // namespace esaas::simulation
