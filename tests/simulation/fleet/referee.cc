#include "tests/simulation/fleet/referee.h"

#include <algorithm>

namespace esaas::simulation {

using event::Event;

void Referee::expect(bool holds, const Event& event, const std::string& what) {
  if (!holds) violations.push_back(to_rfc3339(from_us(event.time_at_us())) + " " + event.cluster() + " " + what);
}

void Referee::check_calendar(const Event& event) {
  const Time now = from_us(event.time_at_us());
  const KnownCluster& member = members.at(event.cluster());
  if (member.hours) {
    expect(member.hours->contains(now), event, "begins outside its windows");
    for (const Time change : {member.hours->zone->first_change, member.hours->zone->second_change})
      counts["began_near_a_clock_change"] += std::chrono::abs(now - change) < std::chrono::hours{3} ? 1U : 0U;
  }
  for (const auto& [id, freeze] : freezes_) {
    const bool covers = freeze.cluster.empty() ? freeze.tenant.empty() || freeze.tenant == member.tenant
                                               : freeze.cluster == event.cluster();
    expect(!covers || now < freeze.begins || now >= freeze.expires, event, "begins in a freeze");
  }
}

void Referee::check_limits(const Event& event) {
  const KnownCluster& member = members.at(event.cluster());
  std::uint32_t of_tenant = 0;
  std::map<std::string, std::uint32_t> on_agent;
  for (const auto& [operation, cluster] : changing_) {
    of_tenant += members.at(cluster).tenant == member.tenant ? 1U : 0U;
    for (const std::string& agent : members.at(cluster).agents) ++on_agent[agent];
  }
  expect(of_tenant < waves_.per_tenant_max(), event, "exceeds its tenant's limit");
  counts["reached_tenants_limit"] += of_tenant + 1 == waves_.per_tenant_max() ? 1U : 0U;
  for (const std::string& agent : member.agents) {
    expect(on_agent[agent] < waves_.per_agent_max(), event, "exceeds the limit of " + agent);
    counts["reached_agents_limit"] += on_agent[agent] + 1 == waves_.per_agent_max() ? 1U : 0U;
  }
}

void Referee::check_wave(const Event& event) {
  expect(!is_paused_, event, "begins while the campaign is paused");
  if (event.campaign_step_began().wave() != wave_number_) {
    expect(wave_.empty(), event, "begins before the last wave is compared");
    expect(unnoticed.empty(), event, "begins after a fault that did not pause the campaign");
    wave_number_ = event.campaign_step_began().wave();
  }
  wave_.insert(event.cluster());
  expect(wave_.size() <= std::min(waves_.size_max(), judged_ * (waves_.growth() - 1) + 1), event,
         "is one too many in its wave");
  counts["largest_wave"] = std::max<std::uint64_t>(counts["largest_wave"], wave_.size());
}

void Referee::see(const Event& event) {
  const Time now = from_us(event.time_at_us());
  if (event.has_campaign_requested()) waves_ = event.campaign_requested().plan().waves();
  if (event.has_freeze_declared()) {
    const model::Freeze& freeze = event.freeze_declared().freeze();
    freezes_[freeze.id()] = {event.tenant(), event.cluster(), from_us(freeze.begins_at_us()),
                             from_us(freeze.expires_at_us())};
  }
  if (event.has_freeze_lifted()) freezes_.erase(event.freeze_lifted().freeze());
  if (event.has_campaign_paused() || event.has_campaign_continued()) is_paused_ = event.has_campaign_paused();
  if (event.has_campaign_step_began()) check_wave(event);
  if (event.operation_requested().has_campaign()) {
    check_calendar(event);
    check_limits(event);
    changing_[event.operation_requested().id()] = event.cluster();
  }
  if (event.has_operation_finished() && changing_.erase(event.operation_finished().id()) != 0) {
    members.at(event.cluster()).changes +=
        event.operation_finished().status() == model::OPERATION_STATUS_SUCCEEDED ? 1U : 0U;
    if (wave_.contains(event.cluster())) changed_at_ = now;
  }
  if (!event.has_campaign_step_changed()) return;
  const model::StepStatus status = event.campaign_step_changed().status();
  ++counts[model::StepStatus_Name(status)];
  if (status == model::STEP_STATUS_STUCK) return;
  if (status == model::STEP_STATUS_SUCCEEDED || status == model::STEP_STATUS_REGRESSED) {
    expect(now >= changed_at_ + std::chrono::seconds{waves_.watch_s()}, event, "is compared before the watch is over");
    ++judged_;
  }
  if (status == model::STEP_STATUS_FAILED || status == model::STEP_STATUS_REGRESSED)
    expect(is_paused_, event, "does not pause");
  expect(unnoticed.erase(event.cluster()) == 0 || status != model::STEP_STATUS_SUCCEEDED, event,
         "passes although it is worse");
  members.at(event.cluster()).is_skipped = status == model::STEP_STATUS_SKIPPED;
  wave_.erase(event.cluster());
}

}  // namespace esaas::simulation
