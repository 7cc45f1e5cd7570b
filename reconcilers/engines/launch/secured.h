#pragma once
// How a node of a secured cluster gets its keys, and the names by which it knows its peers. Pure.

#include <string>
#include <string_view>

#include "reconcilers/engines/launch/launch_dialect.h"

namespace esaas::es {

/// Environment variables that are added when a launch is sent to Mesos, so that the log holds no secret.
inline constexpr char kKeyVariable[] = "ESAAS_KEY";
inline constexpr char kCertificateVariable[] = "ESAAS_CERTIFICATE";
inline constexpr char kAuthorityVariable[] = "ESAAS_AUTHORITY";
inline constexpr char kControllerHashVariable[] = "ESAAS_CONTROLLER_HASH";
/// The same for node_files.h, also without security.
inline constexpr char kKeystoreVariable[] = "ESAAS_KEYSTORE";
inline constexpr char kFilesPasswordVariable[] = "ESAAS_FILES_PASSWORD";

/// The controller's user name, and the common name of its certificate.
inline constexpr char kControllerName[] = "esaas";
/// The common name of every node's certificate.
inline constexpr char kNodeName[] = "node";
inline constexpr char kSecurityPlugin[] = "opensearch-security";
/// The plugin answers 503 here until the node can check passwords.
inline constexpr char kSecurityHealthPath[] = "/_plugins/_security/health";

/// Keeps the controller and the nodes of ESaaS known beside the owner's realms and distinguished names.
void keep_own_access(const LaunchInput& input, NodeSettings& own);

/// Shell commands, ending in " && ", that move the variables to node.key, node.crt and ca.crt in ./conf.
std::string write_credentials();

}  // namespace esaas::es
