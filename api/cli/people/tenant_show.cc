// esaas tenant show

#include <iostream>
#include <memory>

#include "api/cli/commands.h"
#include "core/base/url.h"

namespace esaas::api::cli {
namespace {

/// With those of its parts that the caller's role may see.
int show_tenant(const Session& session, const std::string& name) {
  const std::string path = "/v1/tenants/" + percent_encode(name);
  auto tenant = session.get(path);
  if (!tenant) return print_error(tenant.error());
  std::string text = field(*tenant, {"name", "name"});
  for (const char* member : {"quota", "budget", "policies", "retention"}) {
    auto part = session.get(path + "/" + member);
    if (!part && part.error().rule == "role_allows_route") continue;
    if (!part) return print_error(part.error());
    part->erase("tenant");
    (*tenant)[member] = std::move(*part);
    text += field(*tenant, {member, member});
  }
  std::cout << (session.json ? session.data_text(*tenant) : session.prose(text));
  return kSuccess;
}

}  // namespace

void add_tenant_show(CLI::App& tenant, const Session& session, Action& action) {
  const auto name = std::make_shared<std::string>();
  auto* command = tenant.add_subcommand("show", "Show a tenant with its quota, budget, policies and retention");
  command->add_option("tenant", *name, "The tenant's name")->required();
  command->callback([name, &session, &action] { action = [name, &session] { return show_tenant(session, *name); }; });
}

}  // namespace esaas::api::cli
