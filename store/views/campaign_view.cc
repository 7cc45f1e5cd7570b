#include "store/views/campaign_view.h"

#include <unordered_map>

#include "core/events/event.pb.h"
#include "core/model/ids.h"
#include "core/state/campaigns.h"
#include "store/views/index_walk.h"
#include "store/views/operation_view.h"

namespace esaas::store {
namespace {

void begin(model::CampaignStep& step, const event::Event& event) {
  const event::CampaignStepBegan& payload = event.campaign_step_began();
  model::Target target = std::move(*step.mutable_target());
  step.Clear();
  *step.mutable_target() = std::move(target);
  step.set_status(model::STEP_STATUS_RUNNING);
  step.set_wave(payload.wave());
  step.set_seq(event.seq());
  step.set_began_at_us(event.time_at_us());
  if (!payload.operation().empty()) step.add_operations(payload.operation());
  *step.mutable_before() = payload.before();
}

void change(model::CampaignStep& step, const event::Event& event) {
  const event::CampaignStepChanged& payload = event.campaign_step_changed();
  step.set_status(payload.status());
  step.set_why(payload.why());
  *step.mutable_after() = payload.after();
  if (!state::is_under_way(step)) step.set_ended_at_us(event.time_at_us());
}

}  // namespace

Result<model::Campaign> CampaignView::finished(std::string_view id) const {
  const std::string wanted(id);
  const auto unknown = fail(ErrorCode::kNotFound, "there is no campaign " + wanted);
  if (!model::is_campaign_id(id)) return unknown;
  model::Campaign campaign;
  IndexWalk first(log_, {.kind = IndexKind::kOperation, .value = wanted});
  ESAAS_TRY(const event::Event* event, first.next());
  if (event == nullptr) return unknown;
  state::evolve_campaign(campaign, *event);
  // Only events of agents that were down at its end come after it.
  IndexWalk last(log_, {.kind = IndexKind::kOperation, .value = wanted, .newest_first = true});
  do {
    ESAAS_TRY(event, last.next());
  } while (event != nullptr && (event->has_evacuation_ended() || event->has_agent_stage_changed()));
  if (event == nullptr || !event->has_campaign_finished()) return unknown;
  state::evolve_campaign(campaign, *event);
  return campaign;
}

Result<CampaignView::Page> CampaignView::all_finished(const std::string& tenant, std::uint64_t before_seq,
                                                      std::size_t limit) const {
  Page page;
  IndexQuery index{.kind = IndexKind::kBook, .value = "campaign", .newest_first = true};
  if (before_seq != 0) index.to_seq = before_seq - 1;
  IndexWalk walk(log_, index);
  for (std::size_t scanned = 0;; ++scanned) {
    ESAAS_TRY(const event::Event* event, walk.next());
    if (event == nullptr) return page;
    if (!tenant.empty() && event->tenant() != tenant && scanned < kViewScanMax) continue;
    if (scanned >= kViewScanMax || page.campaigns.size() >= limit) {
      page.next_before_seq = event->seq() + 1;
      return page;
    }
    auto campaign = finished(event->operation_id());
    if (campaign) page.campaigns.push_back(std::move(*campaign));
    if (!campaign && campaign.error().code != ErrorCode::kNotFound) return std::unexpected(campaign.error());
  }
}

Result<std::vector<model::CampaignStep>> CampaignView::steps(std::string_view id) const {
  const std::string wanted(id);
  std::vector<model::CampaignStep> steps;
  std::unordered_map<std::string, std::size_t> positions;
  IndexWalk walk(log_, {.kind = IndexKind::kOperation, .value = wanted});
  for (;;) {
    ESAAS_TRY(const event::Event* event, walk.next());
    if (event == nullptr) return steps;
    for (const model::Target& target : event->campaign_targets_added().targets()) {
      positions.emplace(target.name(), steps.size());
      *steps.emplace_back().mutable_target() = target;
      steps.back().set_status(model::STEP_STATUS_WAITING);
    }
    if (event->campaign_finished().status() == model::CAMPAIGN_STATUS_CANCELLED) {
      for (model::CampaignStep& step : steps) {
        if (step.status() <= model::STEP_STATUS_WATCHED) step.set_why("The campaign was cancelled.");
      }
    }
    const bool begins = event->has_campaign_step_began();
    const auto found =
        positions.find(begins ? event->campaign_step_began().target() : event->campaign_step_changed().target());
    if (found != positions.end()) (begins ? begin : change)(steps[found->second], *event);
  }
}

}  // namespace esaas::store
