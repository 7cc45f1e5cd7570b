// esaas cluster security|ca|replace-ca|user

#include <iostream>
#include <memory>

#include "api/cli/change.h"
#include "api/cli/commands.h"
#include "core/base/url.h"
#include "store/os/secret_file.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

struct SecurityOptions {
  std::string cluster, state, confirm, user, role, password_file;
  ChangeOptions change;
};

std::string user_path(const SecurityOptions& options) {
  return cluster_path(options.cluster, "/users/" + percent_encode(options.user));
}

int set_security(const Session& session, const SecurityOptions& options) {
  return run_change(session, options.change, "PUT", cluster_path(options.cluster, "/security"),
                    {{"enabled", options.state == "on"}, {"confirm", options.confirm}});
}

int print_authority(const Session& session, const SecurityOptions& options) {
  const auto security = session.get(cluster_path(options.cluster, "/security"));
  if (!security) return print_error(security.error());
  const json::value* certificate = security->if_contains("ca_certificate");
  if (certificate == nullptr) {
    return print_error(fail(ErrorCode::kConflict, "cluster " + options.cluster +
                                                      (security->at("enabled").as_bool() ? " has not started a node yet"
                                                                                         : " has no security"))
                           .error());
  }
  std::cout << certificate->as_string().c_str();
  return kSuccess;
}

int replace_authority(const Session& session, const SecurityOptions& options) {
  return run_change(session, options.change, "POST", cluster_path(options.cluster, "/restart"),
                    {{"authority", options.state}});
}

int list_users(const Session& session, const SecurityOptions& options) {
  const auto security = session.get(cluster_path(options.cluster, "/security"));
  if (!security) return print_error(security.error());
  return session.print_items(security->at("users").as_array(), {{"USER", "name"}, {"ROLE", "role"}});
}

int set_user(const Session& session, const SecurityOptions& options) {
  json::object body;
  if (!options.role.empty()) body["role"] = options.role;
  if (const std::string& file = options.password_file; !file.empty()) {
    const auto password = file == "-" ? store::read_secret(std::cin, "the standard input", "password-file")
                                      : store::read_secret(file, "password-file");
    if (!password) return print_error(password.error());
    body["password"] = *password;
  }
  return run_change(session, options.change, "PUT", user_path(options), body);
}

int remove_user(const Session& session, const SecurityOptions& options) {
  return run_change(session, options.change, "DELETE", user_path(options), {});
}

}  // namespace

void add_security_commands(CLI::App& cluster, Session& session, Action& action) {
  const auto options = std::make_shared<SecurityOptions>();
  const auto offer = [&](CLI::App& parent, const char* name, const char* help,
                         int (*run)(const Session&, const SecurityOptions&)) {
    CLI::App* command = parent.add_subcommand(name, help);
    command->add_option("cluster", options->cluster, "The cluster's name")->required();
    return command->callback(
        [options, run, &session, &action] { action = [options, run, &session] { return run(session, *options); }; });
  };
  auto* security = offer(cluster, "security", "Turn TLS and users on or off; all nodes restart at once", set_security);
  security->add_option("state", options->state, "on or off")
      ->required()
      ->transform(CLI::IsMember({"on", "off"}, CLI::ignore_case));
  security->add_option("--confirm", options->confirm, "The cluster's name again");
  offer(cluster, "ca", "Print the certificate authority that clients of a secured cluster must trust", print_authority);
  auto* replace =
      offer(cluster, "replace-ca", "Replace the certificate authority, by three rolling restarts", replace_authority);
  replace->add_option("step", options->state, "add a new one; use it, once clients trust it; drop the old one")
      ->required()
      ->transform(CLI::IsMember({"add", "use", "drop"}, CLI::ignore_case));
  auto* user = cluster.add_subcommand("user", "Manage the users of a secured cluster")->require_subcommand(1);
  offer(*user, "list", "List the users and their roles", list_users);
  auto* set = offer(*user, "set", "Add a user, or change a role or password", set_user);
  set->add_option("--role", options->role, "reader, writer or admin");
  set->add_option("--password-file", options->password_file,
                  "File with the password in its first line; - for standard input");
  auto* remove = offer(*user, "remove", "Remove a user", remove_user);
  for (CLI::App* command : {set, remove}) command->add_option("user", options->user, "The user's name")->required();
  for (CLI::App* command : {security, replace, set, remove}) add_change_options(*command, options->change);
}

}  // namespace esaas::api::cli
