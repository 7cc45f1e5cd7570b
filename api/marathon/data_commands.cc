// The commands that move an imported cluster's data.

#include <fmt/format.h>

#include <algorithm>

#include "api/marathon/proposal.h"
#include "reconcilers/clusters/following/write_blocks.h"
#include "reconcilers/engines/launch/shell_text.h"

namespace esaas::marathon {

std::vector<std::string> take_over_commands(const Proposal& proposal) {
  const model::CreateCluster& create = proposal.create;
  if (!proposal.may_be_in_catalogue || proposal.old_version.empty() ||
      proposal.old_version != create.spec().version() || create.tenant().empty())
    return {};
  const std::string& name = create.name();
  const std::string adopt = fmt::format(R"(esaas cluster adopt {} --from "$OLD" --tenant {})", name, create.tenant());
  return {
      "# Set OLD to the URL of an old node. An administrator allows it with take_over = true in a [[remote]] table.",
      adopt + " --dry-run",
      adopt + " --wait",
      fmt::format("esaas cluster label {} {} --wait", name,
                  es::shell_word(std::string(kOriginLabel) + "=" + proposal.origin)),
      "# Repeat the import with --apply, which now adds only the companions. Move the clients to the proxies.",
      fmt::format(R"(esaas cluster move {} --platform "${{PLATFORM:-mesos}}")", name),
      "# Repeat for each old node, and kill its task in Marathon with scale=true:",
      "esaas cluster old-node wait " + name};
}

std::vector<std::string> data_commands(const Proposal& proposal) {
  const std::string& name = proposal.create.name();
  std::vector<std::string> lines{
      "# Set OLD to the old cluster's URL. An administrator allows it with a [[remote]] table in the configuration.",
      fmt::format(R"(esaas cluster follower create "$OLD" {} --standby --wait)", name),
      "# Stop all writers now, the old indexers too. Then block writes there, and end the copy:",
      reconcile::command_that_blocks_writes("$OLD"),
      fmt::format("esaas cluster follower switch {} --wait", name),
      "# Users are not copied. Move the clients to:",
      "esaas cluster show --endpoints " + name};
  if (std::ranges::any_of(proposal.companions, &CompanionRequest::is_indexer))
    lines.emplace_back("# With the old indexers stopped, repeat the import with --apply --start-indexers KAFKA.");
  return lines;
}

}  // namespace esaas::marathon
