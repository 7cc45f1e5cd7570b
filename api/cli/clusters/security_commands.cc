// esaas cluster security|ca|replace-ca|user

#include <iostream>

#include "api/cli/clusters/patch.h"
#include "store/os/secret_file.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

int set_security(const Session& session, Patch& patch) {
  const std::string state = text_at(patch.values, {"state"});
  return run_patch(session, patch, {"spec", "security"}, state == "on", "already has security " + state);
}

int print_authority(const Session& session, const Patch& given) {
  const auto security = session.get(cluster_path(given.cluster, "/security"));
  if (!security) return print_error(security.error());
  std::string certificates = text_at(*security, {"ca_certificate"});
  // That of the gateways, so that one file serves for every address. An older server has no such route.
  const auto connection = session.get(cluster_path(given.cluster, "/connection")).value_or(json::object());
  if (const std::string other = text_at(connection, {"ca_certificate"}); !certificates.contains(other))
    certificates.insert(0, other);
  if (certificates.empty()) {
    return print_error(fail(ErrorCode::kConflict, "cluster " + given.cluster +
                                                      (security->at("enabled").as_bool() ? " has not started a node yet"
                                                                                         : " has no security"))
                           .error());
  }
  std::cout << certificates;
  return kSuccess;
}

int list_users(const Session& session, const Patch& given) {
  const auto security = session.get(cluster_path(given.cluster, "/security"));
  if (!security) return print_error(security.error());
  return session.print_items(security->at("users").as_array(), {{"USER", "name"}, {"ROLE", "role"}});
}

Result<int> set_user(const Session& session, Patch& patch) {
  if (const std::string file = text_at(patch.take("file")); !file.empty()) {
    ESAAS_TRY(patch.values["password"], file == "-"
                                            ? store::read_secret(std::cin, "the standard input", "password-file")
                                            : store::read_secret(file, "password-file"));
  }
  return run_patch(session, patch, {"users", patch.name}, patch.values, "");
}

int remove_user(const Session& session, Patch& patch) {
  return run_patch(session, patch, {"users", patch.name}, nullptr, "has no user " + patch.name);
}

}  // namespace

void add_security_commands(CLI::App& cluster, Session& session, Action& action) {
  const PatchCommand security(cluster, session, action, "security",
                              "Turn TLS and users on or off; all nodes restart at once", set_security);
  security.text("state", "state", "on or off")->required()->transform(CLI::IsMember({"on", "off"}, CLI::ignore_case));
  security.confirm("The cluster's name again");
  add_cluster_read(cluster, session, action, "ca",
                   "Print the certificate authority that clients of a secured cluster must trust", print_authority);
  PatchCommand(cluster, session, action, "replace-ca", "Replace the certificate authority, by three rolling restarts",
               send_values("POST", "/restart"))
      .text("step", "authority", "add a new one; use it, once clients trust it; drop the old one")
      ->required()
      ->transform(CLI::IsMember({"add", "use", "drop"}, CLI::ignore_case));
  CLI::App& user = *cluster.add_subcommand("user", "Manage the users of a secured cluster")->require_subcommand(1);
  add_cluster_read(user, session, action, "list", "List the users and their roles", list_users);
  const PatchCommand set(user, session, action, "set", "Add a user, or change a role or password", set_user);
  set.item("user", "The user's name");
  set.text("--role", "role", "reader, writer or admin");
  set.texts("--index", "indices", "Limit a reader or writer to this index or pattern; repeat it for each");
  set.text("--password-file", "file", "File with the password in its first line; - for standard input");
  set.flag("--publish,!--no-publish", "publish",
           "Put its password into the cluster's Secret on Kubernetes; a new user needs no file");
  PatchCommand(user, session, action, "remove", "Remove a user", remove_user).item("user", "The user's name");
}

}  // namespace esaas::api::cli
