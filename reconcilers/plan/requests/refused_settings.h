#pragma once
// Settings that follow from the nodes (exclusions, allocation, minimum_master_nodes, votes) and that Elasticsearch
// refuses. They are asked for again all the time, for what stands in the way may go; until then whoever waits for them
// reads which setting it is and what Elasticsearch says.

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

inline constexpr std::string_view kElasticsearchRefusesSettingWhy =
    "Elasticsearch must apply the settings that the nodes need before they can proceed.";

/// Holds for each setting that the plan repeats and that was refused when it was asked for last. Call it when all else
/// is planned.
void hold_refused_settings(const View& view, Draft& draft);

}  // namespace esaas::reconcile
