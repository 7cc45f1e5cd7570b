#pragma once
// AgentBooks: what the controller needs of the master's list of agents. That list has every reservation of the fleet,
// so it is read on another thread. Pure.

#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/model/model.pb.h"
#include "reconcilers/mesos/wire/master.pb.h"
#include "reconcilers/plan/offers/offer.h"
#include "reconcilers/plan/offers/stock.h"

namespace esaas::mesos {

struct AgentBooks {
  std::vector<reconcile::Offer> agents;                 ///< the registered ones, each whole, as if it were offered
  std::map<std::string, bool, std::less<>> is_drained;  ///< by agent
  std::map<std::string, model::DiskSource> sources;     ///< by volume, unless that is on its agent's root disk
  std::set<std::string> static_roles;                   ///< for which an operator has reserved something
  std::vector<reconcile::AgentStock> stock = {};        ///< in the order of `agents`, and still without our places
};

/// Holds no reference, so it may outlive the controller.
struct AgentReader {
  std::string principal;
  std::string address_attribute;
  wire::DomainInfo master_domain;

  AgentBooks operator()(const wire::master::Response::GetAgents& listed) const;
};

/// Nodes may talk over another network than agents and master do: the agent's address as an attribute names it.
void take_address(reconcile::Offer& agent, const std::string& attribute);

}  // namespace esaas::mesos
