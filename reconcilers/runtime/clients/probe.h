#pragma once
// Runs a companion's health check. Made for one io_context that one thread runs; the callback comes there, once, and
// never from within the call.

#include <cstdint>
#include <functional>
#include <string>

#include <boost/asio/io_context.hpp>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/model/health_check.h"

namespace esaas::companion {

/// Good when it passes; otherwise why not, as a sentence. Whether the process runs is for Mesos to say.
void probe(boost::asio::io_context& context, std::string host, std::uint32_t port, model::HealthCheck check,
           Duration timeout, std::function<void(Result<void>)> callback);

}  // namespace esaas::companion
