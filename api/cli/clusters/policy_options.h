#pragma once
// The options of `cluster policies` and `tenant policies`, and the policies that they lead to.

#include "api/cli/change.h"
#include "api/cli/commands.h"

namespace esaas::api::cli {

struct PolicyOptions {
  std::optional<std::uint32_t> replicas_min, shards_per_node_max, node_start_s, node_stop_s, every_s, keep,
      drill_every_s;
  std::string repository, file;
  std::vector<std::string> removed;
  bool correct = false, none = false;

  friend bool operator==(const PolicyOptions&, const PolicyOptions&) = default;
};

void add_policy_options(CLI::App& command, PolicyOptions& options);

/// The `present` policies with the named changes. A file or --none takes the place of the present ones.
Result<boost::json::object> changed_policies(const PolicyOptions& options, ChangeOptions& change,
                                             const std::function<Result<boost::json::object>()>& present);

}  // namespace esaas::api::cli
