#include "api/cli/monitoring/advice_replay.h"

#include "core/events/event.pb.h"
#include "core/state/fleet_state.h"

namespace esaas::api::cli {
namespace {

struct EpisodeCounts {
  std::uint64_t episodes = 0;
  std::uint64_t alarms = 0;
  std::uint64_t false_alarms = 0;
};

/// Folds the whole log into `fleet`, and lists the lives of the clusters.
Result<std::vector<monitor::AdviceRange>> cluster_lives(const store::EventLog& log, const std::string& only,
                                                        state::FleetState& fleet) {
  std::vector<monitor::AdviceRange> lives;
  ESAAS_TRY(const auto cursor, log.read(1, {.as_logged = true}));
  while (true) {
    ESAAS_TRY(const event::Event* event, cursor->next());
    if (event == nullptr) return lives;
    state::evolve(fleet, *event);
    if (event->has_cluster_created() && (only.empty() || event->cluster_created().name() == only)) {
      lives.push_back({event->cluster_created().name(), event->seq(), Time{}, from_us(log.last_time_at_us())});
    }
  }
}

/// A quiet fleet logs nothing, so its measurements may go on long after the last event.
Result<void> extend_to_last_measurement(const store::History& history, monitor::AdviceRange& life) {
  const Time horizon = life.to + std::chrono::days{3650};
  ESAAS_CHECK(history.inspections(life.created_seq, life.to, horizon, [&](Time at, std::string_view) {
    life.to = at;
    return Result<void>();
  }));
  ESAAS_TRY(const auto samples, history.samples(life.created_seq, life.to, horizon));
  if (!samples.empty()) life.to = samples.back().at;
  return {};
}

}  // namespace

Result<boost::json::object> replay_fleet_advice(const store::EventLog& log, const store::History* history,
                                                const std::string& only) {
  state::FleetState fleet;
  ESAAS_TRY(auto lives, cluster_lives(log, only, fleet));
  if (lives.empty() && !only.empty()) return fail(ErrorCode::kNotFound, "the log has no cluster " + only);
  std::map<std::string, EpisodeCounts> counts;
  boost::json::array findings;
  std::uint64_t examinations = 0;
  for (monitor::AdviceRange& life : lives) {
    if (history != nullptr) {
      ESAAS_CHECK(extend_to_last_measurement(*history, life));
    }
    ESAAS_TRY(const monitor::AdviceHistory replayed, monitor::replay_advice(log, history, fleet.head, life));
    examinations += replayed.examinations;
    for (const advice::Finding& finding : replayed.latest.findings) {
      findings.emplace_back(advice::to_json(finding)).get_object()["cluster"] = life.cluster;
    }
    for (const advice::Episode& episode : replayed.episodes) {
      EpisodeCounts& count = counts[episode.check];
      ++count.episodes;
      if (episode.severity != advice::Severity::kInfo) ++count.alarms;
      if (episode.is_false_alarm()) ++count.false_alarms;
    }
  }
  boost::json::array checks;
  for (const auto& [check, count] : counts) {
    checks.emplace_back(boost::json::object{{"check", check},
                                            {"episodes", count.episodes},
                                            {"alarms", count.alarms},
                                            {"false_alarms", count.false_alarms}});
  }
  return boost::json::object{{"clusters", lives.size()},
                             {"examinations", examinations},
                             {"has_history", history != nullptr},
                             {"findings", std::move(findings)},
                             {"checks", std::move(checks)}};
}

}  // namespace esaas::api::cli
