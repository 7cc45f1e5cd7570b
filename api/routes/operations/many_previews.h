#pragma once
// ManyPreviews: one change on up to all clusters of the fleet. Each is first judged by the controller's last answer
// from it. Where that does not tell enough, the clusters are asked, several at a time and for a limited time; what is
// still missing then is shown as unknown.

#include <deque>
#include <map>
#include <mutex>

#include "api/routes/billing/quote_text.h"
#include "api/routes/operations/fit_preview.h"
#include "reconcilers/fleet/preview/agent_work.h"

namespace esaas::api {

class ManyPreviews : public std::enable_shared_from_this<ManyPreviews> {
 public:
  using Requests = std::vector<model::Request>;

  struct Row {
    std::shared_ptr<const state::Cluster> cluster;
    std::shared_ptr<const Requests> requests = {};
    std::shared_ptr<const reconcile::Observation> seen = {};  ///< dropped once it is judged
    std::vector<reconcile::AgentWork> agents = {};            ///< instead of requests
    // What it comes to.
    boost::json::object shown = {};
    reconcile::Impact impact = {};
    std::vector<std::string> obstacles = {};
    std::optional<MonthlyCost> cost = {};
    std::optional<bool> fits = {};  ///< nothing: not known
  };

  explicit ManyPreviews(const Call& call);

  boost::asio::awaitable<Result<void>> add(const Call& call, std::vector<Row> rows);
  /// After the last `add`.
  boost::asio::awaitable<void> ask_clusters(const Call& call);

  /// Null when it was not added.
  Row* find(const std::string& cluster);
  /// `impact`, `consequences` and `monthly_cost`, of the rows without an obstacle.
  [[nodiscard]] boost::json::object sums() const;

 private:
  [[nodiscard]] reconcile::Questions questions_for(const Row& row) const;
  Result<Row> judged(Row row);
  boost::asio::awaitable<void> ask_in_turn(Call call, std::chrono::steady_clock::time_point until);
  boost::asio::awaitable<void> ask_side_by_side(const Call& call, std::size_t lanes,
                                                std::chrono::steady_clock::time_point until);

  const loop::Front& front_;
  const billing::PriceBook prices_;
  const Time now_;
  const Duration proxy_move_max_;
  const std::chrono::steady_clock::time_point fits_until_;
  std::mutex room_mutex_;  // an OfferSet caches its judgements
  std::optional<Room> room_;
  std::map<std::string, Row> rows_;
  std::deque<Row*> unasked_;
};

}  // namespace esaas::api
