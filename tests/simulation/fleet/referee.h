#pragma once
// Referee: what a campaign must never do, judged from its events and from what people have asked for. It reads nothing
// of the product's state.

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/events/event.pb.h"
#include "tests/simulation/fleet/civil_time.h"

namespace esaas::simulation {

struct KnownCluster {
  std::string tenant;
  std::set<std::string> agents;
  std::optional<Hours> hours;  ///< its own, or its tenant's
  std::uint32_t changes = 0;   ///< operations of the campaign that have succeeded
  bool is_skipped = false;
};

class Referee {
 public:
  void see(const event::Event& event);

  std::map<std::string, KnownCluster> members;
  std::vector<std::string> violations;
  std::map<std::string, std::uint64_t> counts;
  /// Clusters that have failed or become worse, and for which the campaign has yet to pause.
  std::set<std::string> unnoticed;

 private:
  struct Freeze {
    std::string tenant, cluster;
    Time begins, expires;
  };

  void expect(bool holds, const event::Event& event, const std::string& what);
  void check_calendar(const event::Event& event);
  void check_limits(const event::Event& event);
  void check_wave(const event::Event& event);

  model::Waves waves_;
  std::map<std::uint64_t, Freeze> freezes_;
  std::map<std::string, std::string> changing_;  // clusters by operation
  std::set<std::string> wave_;                   // that have not got their verdict
  std::uint32_t wave_number_ = 0;
  std::uint32_t judged_ = 0;
  Time changed_at_;
  bool is_paused_ = false;
};

}  // namespace esaas::simulation
