// The commands that move an imported cluster's data.

#include <fmt/format.h>

#include <algorithm>

#include "api/marathon/proposal.h"
#include "reconcilers/clusters/following/write_blocks.h"

namespace esaas::marathon {

std::vector<std::string> data_commands(const Proposal& proposal) {
  const std::string& name = proposal.create.name();
  std::vector<std::string> lines{
      "# Set OLD to the old cluster's URL. An administrator allows it with a [[remote]] table in the configuration.",
      fmt::format(R"(esaas cluster copy "$OLD" {} --standby --wait)", name),
      "# Stop all writers now, the old indexers too. Then block writes there, and end the copy:",
      reconcile::command_that_blocks_writes("$OLD"),
      fmt::format("esaas cluster switch {} --wait", name),
      "# Users are not copied. Move the clients to:",
      "esaas cluster endpoints " + name};
  if (std::ranges::any_of(proposal.companions, &CompanionRequest::is_indexer))
    lines.emplace_back("# With the old indexers stopped, repeat the import with --apply --start-indexers KAFKA.");
  return lines;
}

}  // namespace esaas::marathon
