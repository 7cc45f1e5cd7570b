#include "core/state/campaigns.h"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "core/events/event.pb.h"

namespace esaas::state {
namespace {

using model::CampaignStep;

const std::string& target_name_of(const CampaignStep& step) { return step.target().name(); }

CampaignStep* step_of(Campaign& campaign, std::string_view target) {
  const auto found = std::ranges::find(*campaign.mutable_steps(), target, target_name_of);
  return found == campaign.mutable_steps()->end() ? nullptr : &*found;
}

std::optional<model::Target> take_waiting(Campaign& campaign, const std::string& name) {
  auto& waiting = *campaign.mutable_waiting();
  const auto found = std::ranges::find(waiting, name, &model::Target::name);
  if (found == waiting.end()) return std::nullopt;
  model::Target target = std::move(*found);
  waiting.erase(found);
  return target;
}

/// Its step no longer counts as one that succeeded.
bool take_changed(Campaign& campaign, const std::string& name) {
  auto& changed = *campaign.mutable_changed();
  const auto found = std::ranges::find(changed, name, &model::Vitals::cluster);
  if (found == changed.end()) return false;
  changed.erase(found);
  campaign.mutable_counts()->set_succeeded(campaign.counts().succeeded() - 1);
  return true;
}

void begin_campaign(Campaign& campaign, const event::Event& event) {
  const event::CampaignRequested& payload = event.campaign_requested();
  campaign.set_id(event.operation_id());
  campaign.set_tenant(event.tenant());
  *campaign.mutable_plan() = payload.plan();
  campaign.set_status(model::CAMPAIGN_STATUS_RUNNING);
  campaign.set_reason(payload.reason());
  campaign.set_requested_by(event.actor().name());
  campaign.set_role(payload.role());
  campaign.set_requested_seq(event.seq());
  campaign.set_requested_at_us(event.time_at_us());
  campaign.mutable_counts()->set_total(payload.total());
}

void begin_step(Campaign& campaign, const event::Event& event) {
  const event::CampaignStepBegan& payload = event.campaign_step_began();
  auto target = take_waiting(campaign, payload.target());
  if (!target) return;
  campaign.set_wave(payload.wave());
  campaign.set_wave_size(payload.wave_size());
  CampaignStep& step = *campaign.add_steps();
  *step.mutable_target() = std::move(*target);
  step.set_status(model::STEP_STATUS_RUNNING);
  step.set_wave(payload.wave());
  step.set_seq(event.seq());
  step.set_began_at_us(event.time_at_us());
  *step.mutable_before() = payload.before();
}

void watch(CampaignStep& step, const event::Event& event) {
  step.set_status(model::STEP_STATUS_WATCHED);
  step.set_ended_at_us(event.time_at_us());
}

void count_in(model::CampaignCounts& counts, model::StepStatus status) {
  if (status == model::STEP_STATUS_SUCCEEDED) counts.set_succeeded(counts.succeeded() + 1);
  if (status == model::STEP_STATUS_REGRESSED) counts.set_regressed(counts.regressed() + 1);
  if (status == model::STEP_STATUS_SKIPPED) counts.set_skipped(counts.skipped() + 1);
  if (status == model::STEP_STATUS_REFUSED) counts.set_refused(counts.refused() + 1);
}

/// A target whose step failed is the first to be tried again.
void end_step(Campaign& campaign, const event::CampaignStepChanged& payload) {
  auto& steps = *campaign.mutable_steps();
  const auto step = std::ranges::find(steps, payload.target(), target_name_of);
  if (step == steps.end()) {
    if (take_waiting(campaign, payload.target()) || take_changed(campaign, payload.target()))
      count_in(*campaign.mutable_counts(), payload.status());
    return;
  }
  if (payload.stays_watched()) {
    for (const model::Vitals& before : step->before()) {
      model::Vitals& kept = *campaign.add_changed() = before;
      kept.clear_load();
    }
  }
  if (payload.status() == model::STEP_STATUS_FAILED) {
    auto& waiting = *campaign.mutable_waiting();
    *waiting.Add() = std::move(*step->mutable_target());
    std::rotate(waiting.pointer_begin(), waiting.pointer_end() - 1, waiting.pointer_end());
  }
  count_in(*campaign.mutable_counts(), payload.status());
  steps.erase(step);
  if (!steps.empty() || campaign.watched_until_at_us() == 0) return;
  campaign.set_watched_until_at_us(0);
  campaign.set_wave_size(0);
}

void change_step(Campaign& campaign, const event::Event& event) {
  const event::CampaignStepChanged& payload = event.campaign_step_changed();
  if (payload.status() != model::STEP_STATUS_STUCK && payload.status() != model::STEP_STATUS_WATCHED)
    return end_step(campaign, payload);
  CampaignStep* step = step_of(campaign, payload.target());
  if (step == nullptr) return;
  if (payload.status() == model::STEP_STATUS_WATCHED) return watch(*step, event);
  step->set_status(model::STEP_STATUS_STUCK);
}

void change_wait(Campaign& campaign, const event::Event& event) {
  const event::CampaignWaitChanged& payload = event.campaign_wait_changed();
  campaign.set_waits(payload.why());
  if (!payload.has_doubts()) return;
  const std::set<std::string_view> doubted(payload.doubts().clusters().begin(), payload.doubts().clusters().end());
  for (model::Vitals& one : *campaign.mutable_changed()) {
    if (!doubted.contains(one.cluster())) {
      one.clear_doubted_at_us();
    } else if (!one.has_doubted_at_us()) {
      one.set_doubted_at_us(event.time_at_us());
    }
  }
}

void set_status(Campaign& campaign, model::CampaignStatus status, const std::string& why) {
  campaign.set_status(status);
  campaign.set_why(why);
  campaign.clear_waits();
}

}  // namespace

const Campaign* find_campaign(const Fleet& head, std::string_view id) {
  if (id.empty()) return nullptr;
  const auto found = std::ranges::find(head.campaigns(), id, &Campaign::id);
  return found == head.campaigns().end() ? nullptr : &*found;
}

Campaign* find_campaign(Fleet& head, std::string_view id) {
  if (id.empty()) return nullptr;
  const auto found = std::ranges::find(*head.mutable_campaigns(), id, &Campaign::id);
  return found == head.mutable_campaigns()->end() ? nullptr : &*found;
}

const CampaignStep* find_step(const Campaign& campaign, std::string_view target) {
  const auto found = std::ranges::find(campaign.steps(), target, target_name_of);
  return found == campaign.steps().end() ? nullptr : &*found;
}

bool is_under_way(const CampaignStep& step) {
  return step.status() == model::STEP_STATUS_RUNNING || step.status() == model::STEP_STATUS_STUCK;
}

void apply(Campaign& campaign, const event::OperationRequested& payload, const event::Event& event) {
  CampaignStep* step = step_of(campaign, event.cluster());
  if (step == nullptr) return;
  step->add_operations(payload.id());
  if (payload.has_fulfilment()) {
    if (step->open_operations() == 0) watch(*step, event);
    return;
  }
  step->set_status(model::STEP_STATUS_RUNNING);
  step->set_open_operations(step->open_operations() + 1);
}

void apply(Campaign& campaign, const event::OperationFinished& payload, const event::Event& event) {
  CampaignStep* step = step_of(campaign, event.cluster());
  if (step == nullptr || std::ranges::count(step->operations(), payload.id()) == 0) return;
  step->set_open_operations(step->open_operations() - 1);
  if (payload.status() != model::OPERATION_STATUS_SUCCEEDED) {
    step->set_why("Operation " + payload.id() +
                  (payload.status() == model::OPERATION_STATUS_FAILED ? " failed" : " was cancelled") +
                  (payload.detail().empty() ? "." : ": " + payload.detail()));
  }
  if (step->open_operations() == 0 && step->why().empty()) watch(*step, event);
}

void evolve_campaign(Campaign& campaign, const event::Event& event) {
  switch (event.payload_case()) {
    case event::Event::kCampaignRequested: return begin_campaign(campaign, event);
    case event::Event::kCampaignTargetsAdded:
      return campaign.mutable_waiting()->MergeFrom(event.campaign_targets_added().targets());
    case event::Event::kCampaignStepBegan: return begin_step(campaign, event);
    case event::Event::kCampaignStepChanged: return change_step(campaign, event);
    case event::Event::kCampaignWatchBegan:
      return campaign.set_watched_until_at_us(event.campaign_watch_began().until_at_us());
    case event::Event::kCampaignWaitChanged: return change_wait(campaign, event);
    case event::Event::kCampaignPaused:
      return set_status(campaign, model::CAMPAIGN_STATUS_PAUSED, event.campaign_paused().why());
    case event::Event::kCampaignContinued: return set_status(campaign, model::CAMPAIGN_STATUS_RUNNING, "");
    case event::Event::kCampaignOverridden:
      *campaign.mutable_emergency() = event.campaign_overridden().emergency();
      return;
    case event::Event::kCampaignFinished:
      campaign.set_finished_at_us(event.time_at_us());
      *campaign.mutable_counts() = event.campaign_finished().counts();
      campaign.set_wave(event.campaign_finished().waves());
      return set_status(campaign, event.campaign_finished().status(), event.campaign_finished().why());
    default: return;
  }
}

void evolve_campaigns(Fleet& head, const event::Event& event) {
  auto& campaigns = *head.mutable_campaigns();
  if (event.has_campaign_requested()) return evolve_campaign(*campaigns.Add(), event);
  const auto found = std::ranges::find(campaigns, event.operation_id(), &Campaign::id);
  if (found == campaigns.end()) return;
  evolve_campaign(*found, event);
  if (event.has_campaign_finished()) campaigns.erase(found);
}

}  // namespace esaas::state
