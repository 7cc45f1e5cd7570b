#pragma once
// RequestSeries: the requests of one operation and purpose, where there is one for each of many indices or
// repositories. Each request under way has a connection of its own, so only a few are intended at a time, and the
// caller's next pass continues. Lives within one call of `reconcile`. Pure.

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "reconcilers/plan/requests/requests.h"

namespace esaas::reconcile {

inline constexpr std::size_t kRequestsAtOnce = 20;

/// An operation keeps its requests in the state until it ends. Why it may not make so many; nothing: it may.
std::optional<std::string> refuse_many_requests(std::size_t count);

class RequestSeries {
 public:
  /// `operation` empty: of the controller itself. Its requests are about no node.
  RequestSeries(const View& view, Draft& draft, std::string_view operation, std::string_view purpose);

  /// The newest one of this subject, or null.
  [[nodiscard]] const state::ElasticsearchRequest* find(std::string_view subject) const;
  [[nodiscard]] std::size_t size() const { return by_subject_.size(); }
  /// How many were refused after this moment.
  [[nodiscard]] std::size_t refused_after(Time moment) const;

  /// As `ask` of requests.h. One that has to wait for its turn is kWaits too.
  RequestAnswered ask(const WantedRequest& wanted);
  /// As `put_right` of policy_requests.h. Only the first few refusals are added to `why`.
  void put_right(const WantedRequest& wanted, std::string& why);
  /// Without the pause after a refusal.
  void intend(const WantedRequest& wanted);

 private:
  const View& view_;
  Draft& draft_;
  std::map<std::string_view, const state::ElasticsearchRequest*> by_subject_;
  std::size_t recent_ = 0;   // unanswered and intended of late, or in this pass
  std::size_t awaited_ = 0;  // unanswered and asked for in this pass
  std::size_t told_ = 0;
};

}  // namespace esaas::reconcile
