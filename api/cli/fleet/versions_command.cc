// esaas versions

#include <boost/json/array.hpp>

#include <memory>

#include "api/cli/commands.h"
#include "core/base/json_reading.h"

namespace esaas::api::cli {
namespace {

int print_versions(const Session& session, const std::string& tenant) {
  const auto answer = session.get(with_query("/v1/versions", {{"tenant", tenant}}));
  if (!answer) return print_error(answer.error());
  boost::json::array items = array_at(*answer, {"items"});
  for (boost::json::value& item : items) {
    const std::string date = text_at(item, {"end_of_life"});
    const std::string reached = date.empty() ? "reached" : "reached on " + date;
    if (!session.json)
      item.as_object()["life"] = is_true(item, {"is_end_of_life"}) ? reached : date.empty() ? "not announced" : date;
  }
  return session.print_items(items, {{"VERSION", "version"},
                                     {"CLUSTERS", "clusters"},
                                     {"NODES", "nodes"},
                                     {"TENANTS", "tenants"},
                                     {"END OF LIFE", "life"}});
}

}  // namespace

void add_versions_command(CLI::App& app, const Session& session, Action& action) {
  const auto tenant = std::make_shared<std::string>();
  auto* command = app.add_subcommand("versions", "List the versions that clusters run, and their end of life");
  command->add_option("--tenant", *tenant, "Only this tenant's");
  command->callback(
      [tenant, &session, &action] { action = [tenant, &session] { return print_versions(session, *tenant); }; });
}

}  // namespace esaas::api::cli
