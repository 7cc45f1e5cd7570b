#pragma once
// The HAProxy of a gateway, with its files in the working directory. It runs as a daemon, so it outlives a crash of
// `esaas gateway`, whose next start takes it over. Blocking.

#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include "core/base/result.h"

namespace esaas::api::cli {

/// It answers on its socket.
bool gateway_runs();

/// Starts it on the stored files, or replaces the running one without closing a port.
Result<void> start_gateway(const std::string& program);

/// The same with these files, which are stored only if HAProxy takes them.
Result<void> load_gateway(const std::string& program, const std::map<std::string, std::string>& files);

/// Tells it to close its ports, calls `on_closing`, and waits until its requests have ended.
void stop_gateway(const std::function<void()>& on_closing);

/// Why HAProxy could not listen there; empty if it could.
std::string why_port_is_taken(const std::string& address, std::uint16_t port);

}  // namespace esaas::api::cli
