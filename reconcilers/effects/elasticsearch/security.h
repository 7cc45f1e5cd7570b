#pragma once
// What launches and the controller agree on for a secured cluster, and the requests that manage its users. Pure.

#include <string>
#include <string_view>

#include "core/events/fwd.h"
#include "reconcilers/effects/elasticsearch/requests.h"

namespace esaas::event {
class ElasticsearchRequestIntended;
}  // namespace esaas::event

namespace esaas::es {

/// Environment variables that are added when a launch is sent to Mesos, so that the log holds no secret.
inline constexpr char kKeyVariable[] = "ESAAS_KEY";
inline constexpr char kCertificateVariable[] = "ESAAS_CERTIFICATE";
inline constexpr char kAuthorityVariable[] = "ESAAS_AUTHORITY";
inline constexpr char kControllerHashVariable[] = "ESAAS_CONTROLLER_HASH";

/// The controller's user name, and the common name of its certificate.
inline constexpr char kControllerName[] = "esaas";
/// The common name of every node's certificate.
inline constexpr char kNodeName[] = "node";
inline constexpr char kSecurityPlugin[] = "opensearch-security";

/// Shell commands, ending in " && ", that move the variables to node.key, node.crt and ca.crt in ./conf.
std::string write_credentials();

inline constexpr std::string_view kRemoveUser = "remove_user";
/// The purpose of a request whose subject names the secret with a password's hash, as "ID@VERSION".
inline constexpr std::string_view kPutUser = "put_user";
/// Stands for that hash in the body.
inline constexpr std::string_view kHashPlaceholder = "(password hash)";
std::string secret_subject(const model::ClusterUser& user);

/// With an empty `hash` the request is as it was logged.
SettingRequest with_hash(const event::ElasticsearchRequestIntended& request, const std::string& hash);

SettingRequest user_request(const event::ClusterUserChanged& change, std::string_view version);

}  // namespace esaas::es
