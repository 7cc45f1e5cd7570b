// esaas person ...

#include <iostream>
#include <memory>
#include <optional>

#include "api/cli/commands.h"
#include "api/cli/compared_change.h"
#include "core/base/text.h"
#include "core/base/url.h"
#include "store/os/secret_file.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

struct PersonOptions {
  std::string name;
  std::optional<std::string> display_name;
  std::vector<std::string> roles;
  std::string password_file;
  std::optional<bool> disabled;
};

struct PersonRequest {
  std::string_view method;
  std::string_view path_end;
  std::string_view done;
};

Result<json::object> account_body(const PersonOptions& options) {
  json::object body;
  if (options.display_name) body["display_name"] = *options.display_name;
  if (options.disabled) body["disabled"] = *options.disabled;
  json::array grants;
  for (const std::string& role : options.roles) {
    const std::size_t colon = role.find(':');
    if (colon == std::string::npos || colon + 1 == role.size())
      return fail(ErrorCode::kInvalidArgument, "--role: must be ROLE:TENANT, or 'ROLE:*' for all tenants");
    const std::string tenant = role.substr(colon + 1);
    grants.push_back(json::object{{"role", role.substr(0, colon)}, {"tenant", tenant == "*" ? "" : tenant}});
  }
  if (!grants.empty()) body["grants"] = std::move(grants);
  if (options.password_file.empty()) return body;
  ESAAS_TRY(body["password"], options.password_file == "-" ? store::read_secret(std::cin, "standard input")
                                                           : store::read_secret(options.password_file));
  if (is_valid_utf8(body["password"].as_string())) return body;
  return fail(ErrorCode::kInvalidArgument, options.password_file + " is not UTF-8 text: save it as UTF-8");
}

int send_person(const Session& session, const PersonOptions& options, const PersonRequest& request) {
  auto body = account_body(options);
  if (body && body->empty() && request.method == "PATCH")
    body = fail(ErrorCode::kInvalidArgument,
                "nothing to change: give --full-name, --role, --password-file, --disable or --enable");
  if (!body) {
    print_error(body.error());
    return kUsage;
  }
  std::string target = "/v1/people";
  if (request.method == "POST") {
    (*body)["name"] = options.name;
  } else {
    target.append("/").append(percent_encode(options.name)).append(request.path_end);
  }
  const auto answer = send_and_compare(session, {}, request.method, target, *body);
  if (!answer) return print_error(answer.error());
  session.print_outcome(*answer, options.name + " " + std::string(request.done));
  return kSuccess;
}

int print_people(const Session& session) {
  auto people = session.list("/v1/people", 0);
  if (people && !session.json) {
    for (json::value& person : *people) {
      std::string roles;
      for (const json::value& grant : person.at("grants").as_array()) {
        const std::string_view tenant = grant.at("tenant").as_string();
        roles.append(roles.empty() ? "" : " ")
            .append(cell(grant.as_object(), "role"))
            .append(":")
            .append(tenant.empty() ? "*" : tenant);
      }
      person.as_object()["grants"] = roles;
    }
  }
  return session.print_items(people, {{"NAME", "name"},
                                      {"ROLES", "grants"},
                                      {"SOURCE", "source"},
                                      {"DISABLED", "disabled"},
                                      {"SIGNED IN", "signed_in_at"},
                                      {"FULL NAME", "display_name"}});
}

}  // namespace

void add_person_commands(CLI::App& app, Session& session, Action& action) {
  auto* person = app.add_subcommand("person", "List, create, change and remove the accounts of the console");
  person->require_subcommand(1);
  person->add_subcommand("list", "List accounts")->callback([&session, &action] {
    action = [&session] { return print_people(session); };
  });
  const auto options = std::make_shared<PersonOptions>();
  const auto add = [&](const char* name, const char* help, PersonRequest request) {
    auto* command = person->add_subcommand(name, help);
    command->add_option("name", options->name, "User name")->required();
    command->callback([options, request, &session, &action] {
      action = [options, request, &session] { return send_person(session, *options, request); };
    });
    return command;
  };
  auto* create = add("create", "Create a local account", {"POST", "", "created"});
  auto* set =
      add("set", "Change an account; a new password ends its sessions and its lock-out", {"PATCH", "", "changed"});
  for (auto* command : {create, set}) {
    command->add_option("--full-name", options->display_name, "Name shown in the console and the audit log");
    command
        ->add_option(
            "--role", options->roles,
            "ROLE:TENANT or 'ROLE:*', with viewer, searcher, operator, billing or admin; repeat it for each role. "
            "Replaces all roles")
        ->allow_extra_args(false)
        ->required(command == create);
    command
        ->add_option("--password-file", options->password_file,
                     "File with the password in its first line; - for standard input")
        ->required(command == create);
  }
  auto* disable = set->add_flag_callback(
      "--disable", [options] { options->disabled = true; }, "Refuse sign-ins, end sessions and revoke personal tokens");
  set->add_flag_callback(
         "--enable", [options] { options->disabled = false; }, "Allow sign-ins again")
      ->excludes(disable);
  add("sign-out", "End all sessions of a person", {"DELETE", "/sessions", "signed out"});
  add("remove", "Remove an account with its sessions and personal tokens", {"DELETE", "", "removed"});
}

}  // namespace esaas::api::cli
