#pragma once
// The room on the agents, by which a dry run says whether a change fits.

#include <boost/asio/awaitable.hpp>
#include <boost/json/object.hpp>

#include <memory>
#include <string>

#include "api/routes/call.h"
#include "reconcilers/fleet/preview/fit.h"

namespace esaas::api {

/// The master is asked unless its last books are recent. Errors: those of loop::Front::ledger, and kDeadlineExceeded.
boost::asio::awaitable<Result<std::shared_ptr<const reconcile::Stock>>> current_stock(const Call& call);

struct Room {
  std::shared_ptr<const reconcile::OfferSet> offers;
  std::string why_none;  ///< a clause
};
/// What is free for the tenant, or with an empty name for any.
boost::asio::awaitable<Room> look_at_room(const Call& call, const std::string& tenant, std::string_view evacuated = {});

/// Adds `fit` and `consequences` to the preview of the agent's evacuation.
boost::asio::awaitable<Result<void>> add_evacuation(const Call& call, std::string agent_id,
                                                    boost::json::object& preview);

}  // namespace esaas::api
