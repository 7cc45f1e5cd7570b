#include "api/marathon/report.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/proto_json.h"
#include "core/model/engine.h"

namespace esaas::marathon {
namespace {

namespace json = boost::json;

/// A file's control characters do not reach the terminal.
std::string as_line(std::string text) {
  std::ranges::replace_if(text, [](unsigned char c) { return c < ' '; }, ' ');
  return text + "\n";
}

}  // namespace

std::string report_text(const std::vector<Finding>& findings) {
  std::string text;
  std::string_view app;
  for (const Finding& finding : findings) {
    if (finding.app != app) text += as_line("  " + finding.app);
    app = finding.app;
    text +=
        as_line(fmt::format("    {:<12}{}: {}", finding.maps ? "maps" : "not mapped", finding.what, finding.detail));
  }
  return text;
}

std::string report_text(const Proposal& proposal) {
  const model::CreateCluster& create = proposal.create;
  std::string text = "Cluster " + create.name();
  if (!create.tenant().empty()) text += " of tenant " + create.tenant();
  if (!create.spec().version().empty()) text += ", " + model::engine_title(create.spec().version());
  text += "\n" + report_text(proposal.findings);
  const auto take_over = take_over_commands(proposal);
  if (!take_over.empty()) text += "  To take it over while it serves, with a way back:\n";
  for (const std::string& line : take_over) text += as_line("    " + line);
  for (const std::string& blocker : proposal.blockers) text += as_line("  Cannot be created: " + blocker);
  if (!proposal.blockers.empty()) return text;
  text += take_over.empty() ? "  To move the data once the cluster exists:\n"
                            : "  Or create a new cluster with --apply, and copy the data:\n";
  for (const std::string& line : data_commands(proposal)) text += "    " + line + "\n";
  return text;
}

json::array report_json(const std::vector<Finding>& findings) {
  json::array all;
  for (const Finding& one : findings)
    all.push_back(json::object{{"app", one.app}, {"maps", one.maps}, {"what", one.what}, {"detail", one.detail}});
  return all;
}

json::object report_json(const Proposal& proposal) {
  json::array companions;
  for (const CompanionRequest& one : proposal.companions) {
    companions.push_back(json::object{
        {"method", one.method}, {"path", "/v1/clusters/" + proposal.create.name() + one.path}, {"body", one.body}});
  }
  const auto commands = proposal.blockers.empty() ? data_commands(proposal) : std::vector<std::string>{};
  const auto take_over = take_over_commands(proposal);
  return {{"create", to_json(proposal.create)},
          {"companions", std::move(companions)},
          {"findings", report_json(proposal.findings)},
          {"blockers", json::array(proposal.blockers.begin(), proposal.blockers.end())},
          {"take_over_commands", json::array(take_over.begin(), take_over.end())},
          {"data_commands", json::array(commands.begin(), commands.end())}};
}

}  // namespace esaas::marathon
