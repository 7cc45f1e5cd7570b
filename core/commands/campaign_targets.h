#pragma once
// Which clusters or agents a campaign reaches, and in which order. Pure.

#include <span>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/model/campaign.pb.h"
#include "core/state/state.pb.h"

namespace esaas::command {

/// Checks the plan in itself, and fills in its defaults.
Result<model::CampaignPlan> settle_plan(model::CampaignPlan plan);

/// Canaries first. Then tenants take turns, each with its smallest clusters first. Of a settled plan; `visible` are
/// sorted by name. kInvalidArgument: none matches, or the plan names one that does not.
Result<std::vector<const state::Cluster*>> select_clusters(const model::CampaignPlan& plan,
                                                           std::span<const state::Cluster* const> visible);

/// An agent as the platform lists it.
struct ListedAgent {
  std::string id;
  std::string hostname;
  std::vector<model::Label> attributes;  ///< with "@zone"
};
/// Canaries first, then group by group. Errors as above.
Result<std::vector<model::Target>> select_agents(const model::CampaignPlan& plan, std::span<const ListedAgent> listed);

/// Sets the request's `confirm`, if its kind has one.
void confirm(model::Request& request, const std::string& text);
/// With the cluster's name where the plan's request has any text in that field.
model::Request request_for(const model::CampaignPlan& plan, const std::string& cluster);

}  // namespace esaas::command
