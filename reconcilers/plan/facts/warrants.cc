#include "reconcilers/plan/facts/warrants.h"

#include <utility>

#include "core/model/request.h"
#include "reconcilers/plan/facts/health.h"

namespace esaas::reconcile {

model::Warrant asked_by(const state::Operation& operation) {
  return gate::by_request(operation.requested_seq(), "A person asked for it: " + operation.id() + " (" +
                                                         std::string(model::kind_of(operation.request())) + ").");
}

model::Warrant seen_since(const View& view, std::int64_t event_at_us, std::string why) {
  return gate::by_evidence(from_us(event_at_us), view.fresh() == nullptr ? Time{} : view.fresh()->observed_at,
                           std::move(why), health_basis(view));
}

}  // namespace esaas::reconcile
