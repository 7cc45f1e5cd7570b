#include "reconcilers/loop/front.h"

#include "core/events/event.pb.h"

namespace esaas::loop {

// NOLINTNEXTLINE(performance-unnecessary-value-param): who overrides it keeps them
void Front::try_each(std::vector<Submission> /*operations*/, std::function<void(Result<Trials>)> answer) {
  answer(fail(ErrorCode::kUnavailable, "this controller does not lead"));
}

}  // namespace esaas::loop
