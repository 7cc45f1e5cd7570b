#pragma once
// Companions: proxies and Kibana, which are no nodes of Elasticsearch and are seen by asking them. One is joined when
// it answered for the first time in its task's life: a proxy, when it follows the list of servers too. They are asked
// often while something waits for them, now and then otherwise; one that stays silent has left
// (loop/parts/companions.cc).

#include <optional>
#include <span>

#include "core/base/result.h"
#include "core/model/health_check.h"
#include "reconcilers/nodes/rules/launch_rules.h"
#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// What the companion is started with. Errors: kUnavailable while what it needs is not there (Kibana: a node that
/// answers), and those of the renderers.
/// Adds to `inputs` what a companion with a kind is pointed at.
Result<model::LaunchSpec> render_companion(const View& view, const state::Node& node, model::LaunchInputs& inputs,
                                           std::span<const PlannedPlace> planned);

/// For an error of render_companion.
void hold_unrendered_companion(const View& view, Draft& draft, const state::Node& node, const Error& why);
/// Whether it could be rendered if it had a place. Holds otherwise, so that its hold does not change with each offer.
bool may_place_companion(const View& view, Draft& draft, const state::Node& node);

/// Asks those that run, and starts Kibana anew when the node that it was told of is gone.
void reconcile_companions(const View& view, Draft& draft);

/// Of any companion but a proxy, which shows its health by following what it is told.
model::HealthCheck health_check_of(const Settings& settings, const state::Node& node, const model::NodeGroup& group);

}  // namespace esaas::reconcile
