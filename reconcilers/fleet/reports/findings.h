#pragma once
// What `esaas doctor` finds wrong with an installation. Pure.

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/state/isolation.h"
#include "reconcilers/loop/front.h"

namespace esaas::reports {

struct Finding {
  std::string check;
  std::string subject;  ///< a cluster's name; empty: the installation
  std::string problem;
  std::string remedy;
};

/// What the configuration contributes.
struct Setup {
  state::Isolation isolation = {};
  bool lacks_confinement = false;  ///< this machine cannot confine, and so the default is off
  bool is_embedded = false;
  bool has_images = false;
  std::set<std::string> secured = {};               ///< the engines of the catalogue that have security
  std::optional<Time> certificate_expires_at = {};  ///< of the API
  std::vector<Finding> findings = {};
};

/// The command that restarts the node, with others.
std::string restart_of(const state::Cluster& cluster, const state::Node& node);

/// `has_firewall` tells whether the agent at an address keeps its rules current.
std::vector<Finding> findings_of(const Setup& setup, const loop::Picture& fleet, const loop::ControllerStatus& status,
                                 const std::function<bool(const std::string&)>& has_firewall);

}  // namespace esaas::reports
