#include "api/routes/clusters/connection.h"

#include "api/routes/clusters/endpoints.h"
#include "api/routes/clusters/snippets.h"
#include "core/base/json_reading.h"
#include "core/base/network.h"
#include "core/state/addresses.h"
#include "core/state/security.h"
#include "core/state/service_names.h"
#include "reconcilers/companions/haproxy/launch.h"
#include "reconcilers/runtime/gateway/table.h"
#include "store/secrets/cluster_secret.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

std::string url_of(bool has_tls, const std::string& host, std::uint32_t port) {
  return (has_tls ? "https://" : "http://") + host_and_port(host, port);
}

/// One who may write, or else any.
std::string example_user(const state::Cluster& cluster, const state::Cluster& serving) {
  const auto& own = cluster.spec().access().users();
  if (!cluster.spec().security()) return own.empty() ? "" : own.begin()->name();
  const auto& users = serving.users().items();
  const auto writer = std::ranges::find(users, model::USER_ROLE_WRITER, &model::ClusterUser::role);
  return writer != users.end() ? writer->name() : users.empty() ? "USER" : users.begin()->name();
}

/// The authority that its own URL needs; nothing without such a URL.
Result<std::optional<std::string>> add_addresses(const Foundation& foundation, const state::Cluster& cluster,
                                                 json::object& connection) {
  const model::Address* own = state::own_address(cluster);
  if (foundation.gateways == nullptr || own == nullptr) return std::nullopt;
  const model::Gateways& gateways = foundation.gateways->gateways();
  const bool has_tls = state::serves_tls(cluster);
  const std::string host = gateways.host_of(own->name());
  connection["url"] = url_of(has_tls, host, own->port());
  connection["is_lasting"] = true;
  connection["serves"] = gateway::is_served(cluster) && foundation.gateways->is_served(foundation.now());
  if (own->transport_port() != 0 && cluster.spec().access().address().transport())
    connection["transport"] = host_and_port(host, own->transport_port());
  json::array others;
  for (const std::string& name : cluster.spec().access().address().names()) {
    if (!is_ip_address(name)) others.emplace_back(url_of(has_tls, name, own->port()));
  }
  for (const model::Address& address : cluster.addresses().items()) {
    if (address.inherited() && address.port() != 0)
      others.emplace_back(url_of(has_tls, gateways.host_of(address.name()), address.port()));
  }
  if (!others.empty()) connection["other_urls"] = std::move(others);
  if (!has_tls) return "";
  return foundation.gateways->authority_for(host, foundation.now());
}

}  // namespace

Result<json::object> connection_of(const Foundation& foundation, const state::Cluster& cluster,
                                   const state::Cluster& serving) {
  json::object connection;
  ESAAS_TRY(std::optional<std::string> authority, add_addresses(foundation, cluster, connection));
  const bool is_secured = cluster.spec().security();
  const json::array proxies = endpoints_of(cluster);
  const std::vector<std::string> services = state::service_names(cluster, foundation.setup.platforms);
  if (!services.empty()) connection["service_url"] = url_of(is_secured, services.front(), state::kServicePort);
  if (!authority) {
    if (proxies.empty()) return json::object();
    connection["url"] = text_at(services.empty() ? json_at(proxies[0], {"url"}) : connection.at("service_url"));
    connection["is_lasting"] = !services.empty();
    connection["serves"] =
        std::ranges::any_of(proxies, [](const json::value& one) { return is_true(one, {"serves"}); });
    if (is_secured && foundation.secrets != nullptr)
      authority = store::trusted_authorities(*foundation.secrets, state::keys_of(cluster)).value_or("");
  }
  const Destination destination{.url = text_at(connection, {"url"}),
                                .version = serving.spec().version(),
                                .user = example_user(cluster, serving),
                                .ca_file = authority.value_or("").empty() ? "" : cluster.name() + "-ca.pem"};
  if (!destination.ca_file.empty()) connection["ca_certificate"] = *authority;
  const auto runs_kibana = [](const model::NodeGroup& group) { return state::is_kibana(group) && group.count() > 0; };
  if (std::ranges::any_of(serving.spec().node_groups(), runs_kibana))
    connection["kibana_url"] = destination.url + std::string(haproxy::kKibanaPath);
  connection["snippets"] = {{"curl", curl_snippet(destination)},
                            {"python", python_snippet(destination)},
                            {"java", java_snippet(destination)}};
  return connection;
}

}  // namespace esaas::api
