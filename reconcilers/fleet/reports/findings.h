#pragma once
// What is unsafe in an installation's set-up. Each finding becomes a condition of the type unsafe_setup. Pure.

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/model/platforms.h"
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
  Duration proxy_move_max = std::chrono::minutes{15};  ///< for previews
  bool has_gateways = false;
  model::Platforms platforms = {};
};

/// The command that restarts the node, with others.
std::string restart_of(const state::Cluster& cluster, const state::Node& node);

/// `has_firewall` tells whether the agent at an address keeps its rules current.
void add_setup_findings(const Setup& setup, const loop::Picture& fleet, bool has_mesos,
                        const std::function<bool(const std::string&)>& has_firewall, std::vector<Finding>& findings);
void add_platform_findings(const loop::ControllerStatus& status, std::vector<Finding>& findings);
void add_cluster_findings(const Setup& setup, const loop::Picture& fleet, std::vector<Finding>& findings);

}  // namespace esaas::reports
