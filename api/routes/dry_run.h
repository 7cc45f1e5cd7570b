#pragma once
// Dry runs of several operations on one cluster. They gather what reconcile::preview needs, and add the prices.

#include <boost/json/array.hpp>

#include "api/routes/call.h"

namespace esaas::api {

struct Previews {
  boost::json::array steps;  ///< the schema `preview`, for each operation
  boost::json::object impact;
};

/// Of the operations that the events request. Each meets the cluster that those before it leave.
boost::asio::awaitable<Result<Previews>> preview_operations(const Call& call, const loop::Preview& checked);

/// As one change: a SubmitOperation, and the requests that will follow it.
boost::asio::awaitable<Result<boost::json::object>> preview_with_later(const Call& call, loop::Submission first,
                                                                       std::vector<model::Request> later);

}  // namespace esaas::api
