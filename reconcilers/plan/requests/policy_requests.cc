#include "reconcilers/plan/requests/policy_requests.h"

#include "reconcilers/plan/requests/request_series.h"

namespace esaas::reconcile {

void put_right(const View& view, Draft& draft, const WantedRequest& wanted, std::string& why) {
  RequestSeries(view, draft, {}, wanted.purpose).put_right(wanted, why);
}

}  // namespace esaas::reconcile
