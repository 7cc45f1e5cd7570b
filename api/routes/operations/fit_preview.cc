#include "api/routes/operations/fit_preview.h"

#include <boost/json/array.hpp>

#include "reconcilers/fleet/preview/preview_json.h"

namespace esaas::api {
namespace {

namespace asio = boost::asio;
namespace json = boost::json;
using SharedStock = std::shared_ptr<const reconcile::Stock>;

/// Books grow with the fleet, and so does the time for which they serve: dry runs cannot keep the master busy.
constexpr Duration kStockServes = std::chrono::seconds{10};
constexpr Duration kStockServesPerAgent = std::chrono::milliseconds{20};
/// A dry run is of use without its fit.
constexpr std::chrono::milliseconds kStockTimeout{5'000};

/// The master's own words may name its address, which is not a tenant's business.
std::string why_no_fit(const Error& error) {
  return error.code == ErrorCode::kResourceExhausted ? "too many requests are under way"
                                                     : "the platform does not answer";
}

}  // namespace

asio::awaitable<Result<SharedStock>> current_stock(const Call& call) {
  SharedStock known = call.foundation.front.status().stock;
  if (known != nullptr) {
    const Duration serves = kStockServes + kStockServesPerAgent * std::ssize(known->agents);
    if (std::chrono::abs(call.foundation.now() - known->asked_at) < serves) co_return known;
  }
  std::function<void(std::function<void(Result<SharedStock>)>)> start =
      [&front = call.foundation.front](std::function<void(Result<SharedStock>)> answer) {
        front.ledger([answer = std::move(answer)](const Result<reconcile::Ledger>& ledger) {
          answer(ledger ? Result<SharedStock>(ledger->stock) : std::unexpected(ledger.error()));
        });
      };
  auto asked = co_await call.exchange->ask<Result<SharedStock>>(std::move(start), kStockTimeout);
  if (asked && (!*asked || **asked != nullptr)) co_return std::move(*asked);
  if (known != nullptr) co_return known;
  co_return fail(ErrorCode::kDeadlineExceeded, "the platform did not answer in time", "", "answer_timeout");
}

asio::awaitable<Room> look_at_room(const Call& call, const std::string& tenant, std::string_view evacuated) {
  const auto stock = co_await current_stock(call);
  if (!stock) co_return Room{nullptr, why_no_fit(stock.error())};
  std::function<Result<Room>()> read = [&front = call.foundation.front, stock, tenant, left = std::string(evacuated)] {
    const loop::Picture fleet = front.picture();
    std::vector<reconcile::Offer> agents = reconcile::free_room(**stock, *fleet.head, fleet.clusters, tenant);
    for (reconcile::Offer& agent : agents) agent.is_evacuated |= agent.agent_id == left;
    return Room{std::make_shared<reconcile::OfferSet>(std::move(agents)), ""};
  };
  auto room = co_await call.foundation.reads.run<Room>(call.exchange, std::move(read));
  if (!room) co_return Room{nullptr, why_no_fit(room.error())};
  co_return std::move(*room);
}

asio::awaitable<Result<void>> add_evacuation(const Call& call, std::string agent_id, json::object& preview) {
  using Moved = reconcile::EvacuationFit;
  const std::string any_tenant;
  const Room room = co_await look_at_room(call, any_tenant, agent_id);
  std::function<Result<Moved>()> judge = [&front = call.foundation.front, room, agent_id, now = call.foundation.now(),
                                          deadline = call.foundation.setup.proxy_move_max] {
    if (room.offers == nullptr) return Moved{reconcile::unknown_fit(room.why_none), {}};
    return reconcile::fit_of_evacuation(*room.offers, front.picture().clusters, agent_id, now, deadline);
  };
  ESAAS_CO_TRY(const Moved moved, co_await call.foundation.reads.run<Moved>(call.exchange, std::move(judge)));
  preview["fit"] = reconcile::json_of(moved.fit);
  preview["consequences"] = json::array(moved.consequences.begin(), moved.consequences.end());
  co_return Result<void>{};
}

}  // namespace esaas::api
