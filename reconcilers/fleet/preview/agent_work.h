#pragma once
// What it does to a cluster that agents of its nodes are evacuated, serviced, rebooted or given up. Pure.

#include "reconcilers/fleet/preview/preview.h"

namespace esaas::reconcile {

struct AgentWork {
  enum class Kind : std::uint8_t { kEvacuation, kService, kReboot, kLoss };

  Kind kind = Kind::kEvacuation;
  std::vector<std::string> nodes = {};  ///< of one cluster, on one agent
  Duration away = {};                   ///< the deadline of a reboot
};

/// Without those that are leaving already.
std::vector<std::string> nodes_on_agent(const state::Cluster& cluster, std::string_view agent_id);

/// One agent after the other. It needs Questions::stores, and does not judge room. Precondition: there is one.
Preview preview_of_agents(std::span<const AgentWork> agents, const Circumstances& given);

}  // namespace esaas::reconcile
