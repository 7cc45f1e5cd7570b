#pragma once
// Where each port of the gateways leads, as `GET /v1/gateway/addresses` says it. Pure.

#include <boost/json/object.hpp>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <span>
#include <string>

#include "core/model/gateways.h"
#include "core/state/state.pb.h"

namespace esaas::gateway {

struct Routes {
  std::map<std::uint32_t, boost::json::object> by_port = {};
  std::set<std::string> tls_names = {};  ///< that need a certificate
};

/// Those of a secured cluster's proxies, in PEM; empty while it has none.
using AuthoritiesOf = std::function<std::string(const state::Cluster&)>;

/// It does not change when a proxy restarts, since every change makes the gateways reload.
Routes routes_of(std::span<const std::shared_ptr<const state::Cluster>> clusters, const model::Gateways& gateways,
                 const std::string& key, const AuthoritiesOf& authorities_of);

/// The gateways have a proxy for it, which serves now.
bool is_served(const state::Cluster& cluster);

}  // namespace esaas::gateway
