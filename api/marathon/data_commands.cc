// The commands that move an imported cluster's data.

#include <fmt/format.h>

#include <algorithm>

#include "api/marathon/proposal.h"
#include "core/commands/validate.h"
#include "core/model/upgrade_path.h"

namespace esaas::marathon {

std::vector<std::string> data_commands(const Proposal& proposal) {
  const std::string& name = proposal.create.name();
  const std::string& old = proposal.old_version;
  const std::string& version = proposal.create.spec().version();
  if (!old.empty() && old != version && model::upgrade_path(old, version).kind == model::UpgradeKind::kRefused) {
    return {fmt::format("# {} cannot follow {}, so do not rely on restoring its snapshots.",
                        model::engine_title(version), model::engine_title(old)),
            "# Import with the old version, restore there, and then change the engine with `esaas cluster copy`."};
  }
  const std::string folder = fmt::format("$REPOSITORY_ROOT/{}/marathon-{}", proposal.create.tenant(), name);
  const std::string put = R"(curl -sS --fail-with-body -X PUT "$OLD/_snapshot/marathon)";
  std::vector<std::string> lines{
      "# `esaas cluster copy` reads only clusters that ESaaS manages, so the data moves by snapshot.",
      "# Set OLD to the old cluster's URL, and REPOSITORY_ROOT to repository_root of the configuration.",
      "# The old nodes need that folder mounted and in path.repo.",
      put + R"(" -H 'Content-Type: application/json' -d '{"type":"fs","settings":{"location":"'")" + folder +
          R"("'"}}')",
      put + R"(/first?wait_for_completion=true")",
      "# Stop all writers now. The second snapshot adds only what has changed; its state must be SUCCESS.",
      put + R"(/final?wait_for_completion=true")",
      fmt::format(R"(esaas cluster snapshot register {} marathon "{}" --read-only --wait)", name, folder)};
  if (std::ranges::count(proposal.companions, command::kKibanaGroup, &CompanionRequest::group) != 0)
    lines.push_back(
        fmt::format("esaas cluster indices close {} '.kibana*' --wait  # if the new Kibana has made one", name));
  lines.push_back(fmt::format("esaas cluster snapshot restore {} marathon final --wait", name));
  lines.emplace_back(
      "# Index templates and cluster settings are not restored: set them again. Then move the clients to:");
  lines.push_back("esaas cluster endpoints " + name);
  if (std::ranges::any_of(proposal.companions, &CompanionRequest::is_indexer))
    lines.emplace_back("# With the old indexers stopped, repeat the import with --apply --start-indexers KAFKA.");
  return lines;
}

}  // namespace esaas::marathon
