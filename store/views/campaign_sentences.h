#pragma once
// The sentences (sentence.h) of calendars, campaigns and the downtime of agents. Pure.

#include <string>

#include "core/events/event.pb.h"

namespace esaas::store {

/// "upgrade to Elasticsearch 8.19.0", "reboot agents", "undo campaign-12".
std::string work_in_words(const model::CampaignPlan& plan);

std::string say(const event::WindowsSet& e);
std::string say(const event::FreezeDeclared& e);
std::string say(const event::FreezeLifted& e);
std::string say(const event::CampaignRequested& e);
std::string say(const event::CampaignTargetsAdded& e);
std::string say(const event::CampaignStepBegan& e);
std::string say(const event::CampaignStepChanged& e);
std::string say(const event::CampaignWatchBegan& e);
std::string say(const event::CampaignWaitChanged& e);
std::string say(const event::CampaignPaused& e);
std::string say(const event::CampaignContinued& e);
std::string say(const event::CampaignOverridden& e);
std::string say(const event::CampaignFinished& e);
std::string say(const event::AgentStageChanged& e);
std::string say(const event::AgentReady& e);

}  // namespace esaas::store
