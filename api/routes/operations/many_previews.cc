#include "api/routes/operations/many_previews.h"

#include <boost/asio/experimental/awaitable_operators.hpp>

#include "api/routes/clusters/look.h"
#include "reconcilers/fleet/preview/preview_json.h"

namespace esaas::api {

namespace asio = boost::asio;
namespace json = boost::json;
using std::chrono::steady_clock;

ManyPreviews::ManyPreviews(const Call& call)
    : front_(call.foundation.front),
      prices_(price_book_of(*front_.head())),
      now_(call.foundation.now()),
      proxy_move_max_(call.foundation.setup.proxy_move_max),
      fits_until_(steady_clock::now() + call.foundation.limits.answer_timeout) {}

reconcile::Questions ManyPreviews::questions_for(const Row& row) const {
  reconcile::Questions sizes;
  sizes.stores = true;
  if (!row.agents.empty()) return sizes;
  const auto tenant = front_.tenant(row.cluster->tenant());
  return reconcile::questions_for(*row.cluster, *row.requests, tenant.get()).value_or(reconcile::Questions());
}

/// On the read pool.
Result<ManyPreviews::Row> ManyPreviews::judged(Row row) {
  const std::lock_guard lock(room_mutex_);
  const auto tenant = front_.tenant(row.cluster->tenant());
  // The search for what would fit instead takes long with thousands of agents.
  const Room room = room_ && steady_clock::now() < fits_until_ ? *room_ : Room{nullptr, "there are too many clusters"};
  const reconcile::Circumstances given{.cluster = row.cluster.get(),
                                       .is_queued = !row.cluster->active_operation().empty(),
                                       .tenant = tenant.get(),
                                       .seen = row.seen.get(),
                                       .why_unseen = "the cluster has not answered",
                                       .room = room.offers.get(),
                                       .why_no_room = room.why_none,
                                       .now = now_,
                                       .proxy_move_max = proxy_move_max_};
  reconcile::Preview preview = row.agents.empty() ? reconcile::as_one(reconcile::preview_each(*row.requests, given))
                                                  : reconcile::preview_of_agents(row.agents, given);
  row.seen.reset();
  row.shown = reconcile::json_of(preview);
  row.shown.erase("data");
  ESAAS_TRY(row.cost, monthly_cost(prices_, row.cluster.get(), preview.after, now_));
  if (row.cost) row.shown["impact"].as_object()["cost"] = row.cost->shown();
  row.impact = std::move(preview.impact);
  row.obstacles = std::move(preview.obstacles);
  if (preview.fit.is_known) row.fits = preview.fit.fits;
  if (preview.data && !preview.data->obstacle.empty()) {
    row.fits = false;
    row.shown["why"] = "It would wait. " + preview.data->obstacle;
  }
  return row;
}

asio::awaitable<Result<void>> ManyPreviews::add(const Call& call, std::vector<Row> rows) {
  const auto needs_room = [](const Row& row) {
    return row.agents.empty() && std::ranges::any_of(*row.requests, reconcile::may_need_room);
  };
  if (!room_ && std::ranges::any_of(rows, needs_room)) room_ = co_await look_at_room(call, call.caller.tenant);
  std::function<Result<void>()> judge = [self = shared_from_this(), all = std::move(rows)]() -> Result<void> {
    for (const Row& given : all) {
      Row& row = self->rows_[given.cluster->name()];
      ESAAS_TRY(row, self->judged(given));
      if (self->questions_for(row) != reconcile::Questions()) self->unasked_.push_back(&row);
    }
    return {};
  };
  co_return co_await call.foundation.reads.run<void>(call.exchange, std::move(judge), ReadKind::kScan);
}

asio::awaitable<void> ManyPreviews::ask_in_turn(Call call, steady_clock::time_point until) {
  call.exchange = call.exchange->fork();
  while (!unasked_.empty() && steady_clock::now() < until && !call.exchange->stopping()) {
    Row& row = *unasked_.front();
    reconcile::Questions questions = questions_for(row);
    unasked_.pop_front();
    std::string name = row.cluster->name();
    auto seen = co_await look_at(call, std::move(name), std::move(questions), call.foundation.limits.answer_timeout);
    if (!seen) continue;
    Row asked{row.cluster, row.requests, std::make_shared<reconcile::Observation>(std::move(*seen)), row.agents};
    std::function<Result<Row>()> judge = [self = shared_from_this(), asked] { return self->judged(asked); };
    auto better = co_await call.foundation.reads.run<Row>(call.exchange, std::move(judge), ReadKind::kScan);
    if (better) row = std::move(*better);
  }
}

asio::awaitable<void> ManyPreviews::ask_side_by_side(const Call& call, std::size_t lanes,
                                                     steady_clock::time_point until) {
  using asio::experimental::awaitable_operators::operator&&;
  if (lanes > 0) co_await (ask_in_turn(call, until) && ask_side_by_side(call, lanes - 1, until));
}

asio::awaitable<void> ManyPreviews::ask_clusters(const Call& call) {
  // A quarter of what the controller lets all callers have under way.
  constexpr std::size_t kLanes = 16;
  return ask_side_by_side(call, std::min(kLanes, unasked_.size()),
                          steady_clock::now() + call.foundation.limits.answer_timeout / 2);
}

ManyPreviews::Row* ManyPreviews::find(const std::string& cluster) {
  const auto found = rows_.find(cluster);
  return found == rows_.end() ? nullptr : &found->second;
}

json::object ManyPreviews::sums() const {
  reconcile::ImpactSum sum;
  std::map<std::string, MonthlyCost> by_currency;
  for (const auto& [name, row] : rows_) {
    if (!row.obstacles.empty()) continue;
    sum.add(name, row.impact, row.fits);
    if (!row.cost) continue;
    MonthlyCost& cost = by_currency[row.cost->currency];
    cost = {row.cost->currency, row.cost->digits, cost.before + row.cost->before, cost.after + row.cost->after};
  }
  json::array costs;
  for (const auto& [currency, cost] : by_currency) costs.push_back(cost.shown());
  json::object impact = reconcile::json_of(sum.total());
  if (costs.size() == 1) impact["cost"] = costs.front();
  const std::vector<std::string> sentences = sum.sentences();
  return {{"impact", std::move(impact)},
          {"consequences", json::array(sentences.begin(), sentences.end())},
          {"monthly_cost", std::move(costs)}};
}

}  // namespace esaas::api
