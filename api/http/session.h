#pragma once
// A session: one connection from its handshake to its close, as one coroutine on its shard. It reads a request, asks
// the service, writes the answer, and goes on with what the client has sent meanwhile (pipelined requests are answered
// in their order). Beast and Asio's sockets stay within session.cc.

#include <boost/asio/ip/tcp.hpp>

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "api/http/certificate.h"
#include "api/http/limits.h"
#include "api/http/seats.h"
#include "api/http/service.h"
#include "api/http/shard.h"
#include "core/base/network.h"

namespace esaas::api::http {

/// What all sessions of a server share. Outlives them.
struct SessionContext {
  Service& service;
  const Limits& limits;
  const std::vector<Network>& trusted_proxies;
  loop::FairShares& streams;
  const Certificate* tls = nullptr;                         ///< null: plain HTTP
  std::function<void(std::string_view what)> on_exception;  ///< for the log
};

struct Arrival {
  boost::asio::ip::tcp::socket socket;
  std::string address;
  std::unique_ptr<Seats::Seat> seat;
};

/// Starts a session on the shard (on its thread).
void start_session(Shard& shard, SessionContext& context, Arrival arrival);

}  // namespace esaas::api::http
