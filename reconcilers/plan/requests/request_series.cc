#include "reconcilers/plan/requests/request_series.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>

#include "core/events/event.pb.h"

namespace esaas::reconcile {
namespace {

constexpr std::size_t kRequestsPerOperationMax = 2'000;
constexpr std::size_t kRefusalsTold = 3;
/// What Elasticsearch refused is not asked again before.
constexpr Duration kRefusedPause = std::chrono::minutes{10};
/// A request that nobody asks for any more is not repeated, and may stay unanswered. It must not keep its turn for
/// ever.
constexpr Duration kUnderWayFor = std::chrono::minutes{1};

}  // namespace

std::optional<std::string> refuse_many_requests(std::size_t count) {
  if (count <= kRequestsPerOperationMax) return std::nullopt;
  return fmt::format(
      "So many indices need {} requests to Elasticsearch, and an operation makes at most {}: name fewer.", count,
      kRequestsPerOperationMax);
}

RequestSeries::RequestSeries(const View& view, Draft& draft, std::string_view operation, std::string_view purpose)
    : view_(view), draft_(draft) {
  for (const state::ElasticsearchRequest& request : view.cluster().requests()) {
    if (request.operation() != operation || request.purpose() != purpose || !request.node().empty()) continue;
    by_subject_.insert_or_assign(request.subject(), &request);
    if (!request.answered() && view.now() < from_us(request.intended_at_us()) + kUnderWayFor) ++recent_;
  }
}

const state::ElasticsearchRequest* RequestSeries::find(std::string_view subject) const {
  const auto found = by_subject_.find(subject);
  return found == by_subject_.end() ? nullptr : found->second;
}

std::size_t RequestSeries::refused_after(Time moment) const {
  return static_cast<std::size_t>(std::ranges::count_if(by_subject_, [&](const auto& entry) {
    return entry.second->answered() && !entry.second->accepted() && from_us(entry.second->answered_at_us()) > moment;
  }));
}

void RequestSeries::intend(const WantedRequest& wanted) {
  draft_.check_soon();
  if (std::max(recent_, awaited_) >= kRequestsAtOnce) return;
  ++recent_;
  ++awaited_;
  draft_.act(action::kAskElasticsearch, intent_of(wanted));
}

RequestAnswered RequestSeries::ask(const WantedRequest& wanted) {
  const state::ElasticsearchRequest* known = find(wanted.subject);
  if (known == nullptr) {
    intend(wanted);
    return {};
  }
  if (!known->answered()) ++awaited_;
  return follow_request(view_, draft_, *known);
}

void RequestSeries::put_right(const WantedRequest& wanted, std::string& why) {
  const state::ElasticsearchRequest* known = find(wanted.subject);
  if (known == nullptr || !known->answered()) {
    ask(wanted);
    return;
  }
  if (told_++ < kRefusalsTold) why += " Elasticsearch refused to change it: " + known->why();
  const Time again = from_us(known->answered_at_us()) + kRefusedPause;
  if (view_.now() >= again) {
    intend(wanted);
  } else {
    draft_.check_at(again);
  }
}

}  // namespace esaas::reconcile
