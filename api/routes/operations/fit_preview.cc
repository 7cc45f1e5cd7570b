#include "api/routes/operations/fit_preview.h"

#include <boost/json/array.hpp>

#include "core/base/proto_json.h"
#include "reconcilers/fleet/preview/fit.h"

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

json::object fit_json(const reconcile::Fit& fit) {
  json::object object{{"fits", fit.fits}, {"text", fit.text}};
  if (fit.takes_room) object["takes_room"] = true;
  if (!fit.group.empty()) object["group"] = fit.group;
  if (fit.count) object["count"] = *fit.count;
  if (fit.resources) object["resources"] = esaas::to_json(*fit.resources);
  return object;
}

/// Runs `judge` off the HTTP thread, on the agents' free room for the tenant and on the fleet.
using Judge = std::function<json::object(std::vector<reconcile::Offer>, const loop::Picture&)>;
asio::awaitable<Result<json::object>> judge_room(const Call& call, std::string tenant, Judge judge) {
  ESAAS_CO_TRY(auto stock, co_await current_stock(call));
  std::function<Result<json::object>()> read = [&front = call.foundation.front, stock = std::move(stock),
                                                tenant = std::move(tenant), judge = std::move(judge)] {
    const loop::Picture fleet = front.picture();
    return judge(reconcile::free_room(*stock, *fleet.head, fleet.clusters, tenant), fleet);
  };
  co_return co_await call.foundation.reads.run<json::object>(call.exchange, std::move(read));
}

/// The master's own words may name its address, which is not a tenant's business.
json::object failed_fit(const Error& error) {
  return unknown_fit(error.code == ErrorCode::kResourceExhausted ? "too many requests are under way"
                                                                 : "the Mesos master does not answer");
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
  co_return fail(ErrorCode::kDeadlineExceeded, "the master did not answer in time", "", "answer_timeout");
}

json::object unknown_fit(std::string_view why) {
  return {{"text", "It is not known whether it fits: " + std::string(why) + "."}};
}

asio::awaitable<json::object> preview_fit(const Call& call, std::shared_ptr<const state::Cluster> before,
                                          std::shared_ptr<const state::Cluster> after, bool has_single_copies) {
  if (after == nullptr || !reconcile::needs_room(before.get(), *after))
    co_return fit_json({.text = std::string(reconcile::kNeedsNoRoom)});
  Judge judge = [after, has_single_copies, now = call.foundation.now()](std::vector<reconcile::Offer> room,
                                                                        const loop::Picture&) {
    return fit_json(reconcile::fit_of(reconcile::OfferSet(std::move(room)), *after, has_single_copies, now));
  };
  std::string tenant = after->tenant();
  auto fit = co_await judge_room(call, std::move(tenant), std::move(judge));
  co_return fit ? std::move(*fit) : failed_fit(fit.error());
}

asio::awaitable<void> add_evacuation(const Call& call, std::string agent_id, json::object& preview) {
  Judge judge = [agent_id = std::move(agent_id), now = call.foundation.now()](std::vector<reconcile::Offer> room,
                                                                              const loop::Picture& fleet) {
    for (reconcile::Offer& agent : room) agent.is_evacuated |= agent.agent_id == agent_id;
    const auto moved =
        reconcile::fit_of_evacuation(reconcile::OfferSet(std::move(room)), fleet.clusters, agent_id, now);
    json::object members;
    members["fit"] = fit_json(moved.fit);
    members["consequences"] = json::array(moved.consequences.begin(), moved.consequences.end());
    return members;
  };
  std::string any_tenant;
  const auto members = co_await judge_room(call, std::move(any_tenant), std::move(judge));
  if (members) {
    preview.insert(members->begin(), members->end());
  } else {
    preview["fit"] = failed_fit(members.error());
  }
}

}  // namespace esaas::api
