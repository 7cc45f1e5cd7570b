#pragma once
// What a preview says of proxies that stop, and of the addresses that end with them. Pure.

#include <string>
#include <vector>

#include "core/base/time.h"
#include "reconcilers/fleet/preview/course.h"

namespace esaas::reconcile {

/// The placed proxies that the course replaces or removes.
std::vector<const state::Node*> ending_proxies(const Course& course);

/// `deadline` is Settings::proxy_move_max.
std::vector<std::string> ending_addresses(const state::Cluster& cluster, const std::vector<const state::Node*>& proxies,
                                          Duration deadline);

/// Empty: it has none.
std::string url_stays(const state::Cluster& cluster);

/// What becomes of requests while the group's proxies restart.
std::string requests_during_restart(const state::Cluster& cluster, const model::NodeGroup& proxies);

}  // namespace esaas::reconcile
