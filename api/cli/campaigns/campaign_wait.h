#pragma once
// Commands that wait for a campaign or an agent. They outlast a restart or a failover of the server.

#include <cstdint>
#include <string>

#include "api/cli/session.h"

namespace esaas::api::cli {

std::string campaign_path(const std::string& campaign, std::string_view rest = {});

/// Shows its progress on standard error until it has ended or is paused. kSuccess only if it has finished and no
/// cluster refused. A timeout of 0 is none.
int wait_for_campaign(const Session& session, const std::string& campaign, std::uint32_t timeout_s);

/// Prints the host name of each agent when it becomes safe to stop, until the campaign has ended.
int print_ready_agents(const Session& session, const std::string& campaign, std::uint32_t timeout_s);

/// kSuccess when it is safe to stop.
int wait_for_agent(const Session& session, const std::string& agent, std::uint32_t timeout_s);

/// After a cancel or a skip.
void tell_agents_that_stay_out(const Session& session, const std::string& campaign);

}  // namespace esaas::api::cli
