#include "store/views/campaign_sentences.h"

#include <fmt/format.h>

#include "core/base/time.h"
#include "store/views/because.h"
#include "store/views/timeline_entry.h"

namespace esaas::store {
namespace {

std::string moment_text(std::int64_t at_us) { return to_rfc3339(from_us(at_us)).substr(0, 19) + "Z"; }

}  // namespace

std::string work_in_words(const model::CampaignPlan& plan) {
  if (plan.has_undoes()) return "undo " + plan.undoes();
  if (plan.has_agents()) return plan.agents().has_reboot_s() ? "reboot agents" : "service agents";
  return request_in_words(plan.request());
}

std::string say(const event::WindowsSet& e) {
  return (e.has_after() ? "The maintenance windows were set" : "The maintenance windows were removed") +
         because(e.reason());
}
std::string say(const event::FreezeDeclared& e) {
  return fmt::format("Changes are frozen from {} until {}{}", moment_text(e.freeze().begins_at_us()),
                     moment_text(e.freeze().expires_at_us()), because(e.freeze().reason()));
}
std::string say(const event::FreezeLifted& e) {
  return fmt::format("Freeze {} was lifted{}", e.freeze(), because(e.reason()));
}

std::string say(const event::CampaignRequested& e) {
  return fmt::format("A campaign for {} target{} was requested: {}.", e.total(), e.total() == 1 ? "" : "s",
                     work_in_words(e.plan()));
}
std::string say(const event::CampaignTargetsAdded& e) {
  return fmt::format("The campaign has selected {} target{}.", e.targets_size(), e.targets_size() == 1 ? "" : "s");
}
std::string say(const event::CampaignStepBegan& e) {
  return fmt::format("Wave {} of the campaign reaches {}{}{}", e.wave(), e.target(),
                     e.emergency().empty() ? "" : " in an emergency", because(e.emergency()));
}
std::string say(const event::CampaignStepChanged& e) {
  const auto told = [&](std::string_view what) {
    return fmt::format(fmt::runtime(what), e.target()) + because(e.why());
  };
  switch (e.status()) {
    case model::STEP_STATUS_STUCK: return told("The campaign is stuck at {}");
    case model::STEP_STATUS_WATCHED: return told("The campaign has finished {}, and watches it");
    case model::STEP_STATUS_SUCCEEDED: return told("The campaign finds {} no worse than before");
    case model::STEP_STATUS_REGRESSED: return told("The campaign finds {} worse than before");
    case model::STEP_STATUS_FAILED: return told("The campaign has failed at {}");
    case model::STEP_STATUS_REFUSED: return told("The campaign cannot change {}");
    default: return told("The campaign skips {}");
  }
}
std::string say(const event::CampaignWatchBegan& e) {
  return fmt::format("Wave {} is watched until {}.", e.wave(), moment_text(e.until_at_us()));
}
std::string say(const event::CampaignWaitChanged& e) {
  return e.why().empty() ? "The campaign has stopped waiting." : "The campaign waits: " + e.why();
}
std::string say(const event::CampaignPaused& e) { return "The campaign was paused" + because(e.why()); }
std::string say(const event::CampaignContinued& e) { return "The campaign was continued" + because(e.reason()); }
std::string say(const event::CampaignOverridden& e) {
  return "The campaign overrides windows and freezes in an emergency" + because(e.emergency().reason());
}
std::string say(const event::CampaignFinished& e) {
  return (e.status() == model::CAMPAIGN_STATUS_CANCELLED ? "The campaign was cancelled" : "The campaign has finished") +
         because(e.why());
}

std::string say(const event::AgentStageChanged& e) {
  if (e.stage() == model::AGENT_STAGE_STOPPING) return "The nodes on agent " + e.hostname() + " stop for its reboot.";
  if (e.stage() == model::AGENT_STAGE_OVERDUE)
    return "Agent " + e.hostname() + " is not back in time: its nodes are replaced.";
  return "Agent " + e.hostname() + " is not safe to stop yet" + because(e.why());
}
std::string say(const event::AgentReady& e) {
  return "Agent " + e.hostname() + " is safe to stop" +
         (e.deadline_at_us() == 0 ? "." : ", and must be back by " + moment_text(e.deadline_at_us()) + ".");
}

}  // namespace esaas::store
