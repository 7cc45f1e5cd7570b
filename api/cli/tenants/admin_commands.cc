// esaas tenant ..., esaas token ...

#include <boost/json/array.hpp>

#include <fcntl.h>
#include <unistd.h>

#include <iostream>
#include <memory>
#include <optional>

#include "api/cli/commands.h"
#include "core/base/url.h"
#include "store/os/durable_file.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

struct AdminOptions {
  std::string name, tenant, role, description, service, expires_at, out;
};
using Options = std::shared_ptr<AdminOptions>;

/// A new file that only its owner reads, for a token as its one line. It is made before the token, which nobody would
/// know if it could not be; and is gone when nothing was written to it.
class TokenFile {
 public:
  explicit TokenFile(std::string path)
      : path_(std::move(path)), descriptor_(::open(path_.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600)) {}
  ~TokenFile() {
    if (descriptor_ < 0) return;
    ::close(descriptor_);
    if (!is_written_) ::unlink(path_.c_str());
  }
  TokenFile(const TokenFile&) = delete;
  TokenFile& operator=(const TokenFile&) = delete;

  [[nodiscard]] Result<void> check() const {
    if (descriptor_ >= 0) return {};
    return fail(ErrorCode::kInvalidArgument, "cannot create " + path_ + " (it must not exist yet)", "out");
  }
  Result<void> write(const std::string& token) {
    const auto line = token + "\n";
    is_written_ =
        ::write(descriptor_, line.data(), line.size()) == static_cast<ssize_t>(line.size()) && store::sync_file(path_);
    if (is_written_) return {};
    return fail(ErrorCode::kInternal, "cannot write " + path_, "out");
  }

 private:
  const std::string path_;
  const int descriptor_;
  bool is_written_ = false;
};

int issue(const Session& session, const AdminOptions& options) {
  json::object body{{"role", options.role}};
  if (!options.tenant.empty()) body["tenant"] = options.tenant;
  if (!options.description.empty()) body["description"] = options.description;
  if (!options.service.empty()) body["service"] = options.service;
  if (!options.expires_at.empty()) body["expires_at"] = from_local_time(options.expires_at);
  std::optional<TokenFile> file;
  if (!options.out.empty()) {
    const auto made = file.emplace(options.out).check();
    if (!made) return print_error(made.error());
  }
  auto answer = send_change(session, {}, "POST", "/v1/tokens", body);
  if (!answer) return print_error(answer.error());
  if (file) {
    const auto written = file->write(cell(*answer, "token"));
    if (!written) {
      // Nobody knows it, and nobody shall find it alive.
      const auto revoked = send_change(session, {}, "DELETE", "/v1/tokens/" + cell(*answer, "token_id"), {});
      if (!revoked) print_error(revoked.error());
      return print_error(written.error());
    }
    answer->erase("token");
  }
  if (session.json) {
    session.print_data(*answer);
    return kSuccess;
  }
  std::cout << cell(*answer, "token_id") << " (" << cell(*answer, "role") << ") expires " << cell(*answer, "expires_at")
            << "\n";
  if (options.out.empty()) std::cout << cell(*answer, "token") << "\nIt is shown only now.\n";
  return kSuccess;
}

void add_delete_tenant(CLI::App& tenant, Session& session, Action& action) {
  const auto name = std::make_shared<std::string>();
  const auto reason = std::make_shared<ChangeOptions>();
  auto* command = tenant.add_subcommand(
      "delete", "Delete a tenant that has no clusters and no quota; its tokens are revoked immediately");
  command->add_option("tenant", *name, "The tenant")->required();
  command->add_option("--reason", reason->reason, "Reason for the change, kept in the audit log");
  command->callback([name, reason, &session, &action] {
    action = [name, reason, &session] {
      return run_logged_change(session, *reason, "DELETE", "/v1/tenants/" + percent_encode(*name), {},
                               "tenant " + *name + " deleted");
    };
  });
}

void add_tenants(CLI::App& app, Session& session, Action& action) {
  auto* tenant = app.add_subcommand("tenant", "List, create and delete tenants; their quotas, budgets and policies");
  tenant->require_subcommand(1);
  add_quota_commands(*tenant, session, action);
  add_tenant_budget(*tenant, session, action);
  add_tenant_retention(*tenant, session, action);
  add_tenant_policies(*tenant, session, action);
  add_delete_tenant(*tenant, session, action);
  tenant->add_subcommand("list", "List the tenants")->callback([&session, &action] {
    action = [&session] { return session.print_list("/v1/tenants", 0, {{"NAME", "name"}}); };
  });
  auto options = std::make_shared<AdminOptions>();
  auto* create = tenant->add_subcommand("create", "Create a tenant");
  create->add_option("name", options->name, "Lower-case letters, digits and dashes")->required();
  create->callback([options, &session, &action] {
    action = [options, &session] {
      return run_logged_change(session, {}, "POST", "/v1/tenants", {{"name", options->name}},
                               "tenant " + options->name + " created");
    };
  });
}

}  // namespace

void add_admin_commands(CLI::App& app, Session& session, Action& action) {
  add_tenants(app, session, action);
  auto* token = app.add_subcommand("token", "List, issue and revoke API tokens");
  token->require_subcommand(1);
  token->add_subcommand("list", "List the tokens (never their secrets)")->callback([&session, &action] {
    action = [&session] {
      return session.print_list("/v1/tokens", 0,
                                {{"ID", "token_id"},
                                 {"ROLE", "role"},
                                 {"TENANT", "tenant"},
                                 {"EXPIRES", "expires_at"},
                                 {"DESCRIPTION", "description"},
                                 {"PERSON", "person"},
                                 {"SERVICE", "service"}});
    };
  });

  auto issued = std::make_shared<AdminOptions>();
  auto* issue_command = token->add_subcommand("issue", "Issue a token; its secret is shown once");
  issue_command->add_option("role", issued->role, "viewer, searcher, operator, billing, admin or gateway")->required();
  issue_command->add_option("--tenant", issued->tenant, "Limit the token to this tenant; default: all tenants");
  issue_command->add_option("--description", issued->description, "Purpose of the token");
  issue_command->add_option("--service", issued->service, "Name of the program that uses it, shown in the audit log");
  issue_command->add_option("--expires-at", issued->expires_at, "A date or an RFC 3339 time; default: in 90 days");
  issue_command->add_option("--out", issued->out, "Write the token to this new file (mode 0600) and do not show it");
  issue_command->callback(
      [issued, &session, &action] { action = [issued, &session] { return issue(session, *issued); }; });

  auto revoked = std::make_shared<AdminOptions>();
  auto* revoke = token->add_subcommand("revoke", "Revoke a token at once");
  revoke->add_option("id", revoked->name, "The token's id, such as tok-1f2e3d4c5b6a")->required();
  revoke->callback([revoked, &session, &action] {
    action = [revoked, &session] {
      return run_logged_change(session, {}, "DELETE", "/v1/tokens/" + percent_encode(revoked->name), {},
                               revoked->name + " revoked");
    };
  });
}

}  // namespace esaas::api::cli
