#pragma once
// Shielding: before a node stops, the cluster's proxies send it nothing new (NodeShielded, servers.h), and what is
// under way through them is waited for. Half a minute at the most: a request that takes longer is cut, as it would be
// without proxies. For as long it waits beforehand, if that would leave a proxy without a server.

#include <string_view>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// Some proxy of the cluster may run.
bool has_proxies(const state::Cluster& cluster);
/// Proxies send requests to the cluster's nodes: its own, or those of a follower.
bool is_behind_proxies(const View& view);
/// What the proxies of `front` call a node that they send requests to.
std::string server_name(const state::Cluster& front, const std::string& node);

/// Nothing goes through a proxy to the node any more: there is no proxy that serves, or each has said, after it was
/// told to send the node nothing new, that none of its requests is under way there, or the node has been shielded for
/// 30 s.
bool is_drained_by_proxies(const View& view, const state::Node& node);

/// Without the node some proxy would have no server: none of the `others` has passed its health check yet.
bool is_last_checked_server(const View& view, const std::string& node, const std::vector<std::string>& others);

/// Shields the node unless it is shielded, and holds while requests are under way. True: it may be stopped.
bool shield(const View& view, Draft& draft, const state::Node& node);

}  // namespace esaas::reconcile
