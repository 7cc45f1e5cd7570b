#pragma once
// Agents: how they come, get lost, come back and go for good. Pure.

#include <optional>
#include <string>

#include "reconcilers/mesos/embedded/model/world.h"

namespace esaas::embedded {

Result<std::string> add_agent(World& world, const AgentSpec& spec, Time now);
/// All as if nothing was reserved: the reservations are taken off, volumes are plain disk again.
Resources without_reservations(const Resources& resources);
void rescind_offers(World& world, const std::string& agent_id);

void lose_agent(World& world, const std::string& agent_id, Time now);
void return_agent(World& world, const std::string& agent_id, Time now);
/// False: the master does not know it.
bool mark_agent_gone(World& world, const std::string& agent_id, Time now);
/// As maintenance does when it begins. False: the master does not have it.
bool remove_agent(World& world, const std::string& agent_id, Time now);
/// False: the master has not given up on it.
bool forget_agent(World& world, const std::string& agent_id);
/// The machine registers anew, wiped or with what was reserved on it; the id it has now, or nothing when there is no
/// such agent.
std::optional<std::string> renew_agent(World& world, const std::string& agent_id, bool is_wiped, Time now);
/// Streams end, offers are forgotten, agents are recovering.
void fail_over(World& world, Time now);

/// Gives up on agents that were away for too long; returns when the next one is.
std::optional<Time> tick_agents(World& world, Time now);

}  // namespace esaas::embedded
