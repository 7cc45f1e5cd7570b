#pragma once
// Which requests answer reconcile::Questions, and what their answers add to an observation. The requests are
// independent, so they can be sent at once. `files` and `logins` are left to the client. Pure.

#include <string_view>
#include <vector>

#include "reconcilers/engines/rest/request_answer.h"
#include "reconcilers/engines/rest/requests.h"
#include "reconcilers/plan/observation.h"

namespace esaas::es {

/// No two have the same path, and none changes the cluster.
std::vector<SettingRequest> requests_for(const reconcile::Questions& questions, const reconcile::Observation& known);

/// A question that lacks a usable answer stays out of `observation.asked`.
void add_answers(const reconcile::Questions& questions, const AnswerTo& answer_to, std::string_view cluster,
                 reconcile::Observation& observation);

}  // namespace esaas::es
