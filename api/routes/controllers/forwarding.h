#pragma once
// forward: a request that a standby passes on to the leader, and the leader's answer as the standby's own.

#include <boost/asio/awaitable.hpp>
#include <memory>

#include "api/http/exchange.h"
#include "api/http/response.h"
#include "reconcilers/runtime/ha/peer_link.h"
#include "reconcilers/runtime/ha/peers.h"

namespace esaas::api {

/// The leader's audit gets the client's address. A long answer is streamed. Errors: loop::no_leader when nothing was
/// sent, loop::outcome_unknown when the leader was lost afterwards. The references outlive the answer.
boost::asio::awaitable<Result<http::Response>> forward(std::shared_ptr<http::Exchange> exchange, const ha::Peers& peers,
                                                       ha::PeerLink& link);

}  // namespace esaas::api
