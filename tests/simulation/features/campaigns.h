#pragma once
// Campaigns: clusters are restarted and agents rebooted in waves, while windows close, freezes come and people pause,
// skip and cancel. A script powers each agent off when it is called safe, and is sometimes late. One thread.

#include <map>
#include <string>

#include "tests/simulation/features/feature.h"

namespace esaas::simulation {

class Campaigns final : public Feature {
 public:
  using Feature::Feature;

  void shape(Appetite& appetite) const override;
  void check(const event::Event& event) override;
  [[nodiscard]] bool is_settled() const override;

 private:
  void begin() override;
  void end() override;
  void start_one();
  void control_one();
  void close_calendar();
  void reboot_one();
  void clear_away();
  void check_calendar(const state::Cluster& cluster, const event::Event& event);
  void check_ready(const event::AgentReady& ready);
  void power_off(const std::string& hostname);
  [[nodiscard]] bool has_expiring_certificate(const state::Cluster& cluster) const;

  std::map<std::string, Time> expiring_from_;  // by task: when the last sixth of its certificate's life begins
};

}  // namespace esaas::simulation
