#pragma once
// What a change of a definition answers: its steps, and in a dry run their previews.

#include "api/routes/call.h"
#include "api/routes/clusters/definition_plan.h"

namespace esaas::api {

/// Still without the ids of the operations. `cluster` may be null.
boost::json::object present_steps(const state::Cluster* cluster, const command::DefineCluster& define,
                                  const DefinitionPlan& plan);

/// Adds to that the preview of each step.
Answer answer_with_previews(const Call& call, command::DefineCluster define, const loop::Preview& checked,
                            boost::json::object answer);

/// For the route of one change: says `what` changes as the one step of a definition would, so that clients compare
/// nothing. `cluster` is null for a change of a tenant.
Result<http::Response> with_step(const http::Request& request, Result<http::Response> answer, const std::string& what,
                                 const state::Cluster* cluster = nullptr);

}  // namespace esaas::api
