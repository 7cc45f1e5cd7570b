#pragma once
// The member `fit` of a dry run, and the stock of the agents that it stands on.

#include <boost/asio/awaitable.hpp>
#include <boost/json/object.hpp>

#include <memory>
#include <string>

#include "api/routes/call.h"

namespace esaas::api {

/// The master is asked unless its last books are recent. Errors: those of loop::Front::ledger, and kDeadlineExceeded.
boost::asio::awaitable<Result<std::shared_ptr<const reconcile::Stock>>> current_stock(const Call& call);

/// Of the change from `before`, which is null for a create, to `after`.
boost::asio::awaitable<boost::json::object> preview_fit(const Call& call, std::shared_ptr<const state::Cluster> before,
                                                        std::shared_ptr<const state::Cluster> after,
                                                        bool has_single_copies);
boost::json::object unknown_fit(std::string_view why);

/// Adds `fit` and `consequences` to the preview of the agent's evacuation.
boost::asio::awaitable<void> add_evacuation(const Call& call, std::string agent_id, boost::json::object& preview);

}  // namespace esaas::api
